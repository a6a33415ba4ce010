package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PlainTextNoticeTest {
    private static final String PATH = "/api/v1/namespaces/shop/configmaps/fusebox-authorities";

    /** Agents look for a file of that name, which the kubelet makes of the key. */
    @Test
    void plainTextInstallationPublishesItsMarkerInTheAuthoritiesConfigMap() throws IOException {
        try (TestingApi api = new TestingApi();
                KubernetesClient client = api.client()) {
            api.put(PATH, """
                    apiVersion: v1
                    kind: ConfigMap
                    metadata: {name: fusebox-authorities, namespace: shop}
                    """);
            AuthorityStore.publishPlainText(client, "shop");
            assertThat(Serialization.asJson(api.get(PATH).orElseThrow())).contains("\"plain-text\"");
        }
    }
}
