package dev.fusebox.operator.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The time limits guard against hanging: without deadlines these tests do not end. */
@Timeout(120)
class ResponseDeadlineTest {
    private static final ResponseDeadline SHORT = new ResponseDeadline(Duration.ofMillis(300));

    /** The client gives up on headers that do not come; on a body that does not come it never does. */
    @Test
    void apiResponseWhoseBodyNeverArrivesTimesOut() throws Exception {
        try (HalfAnswers server = new HalfAnswers();
                KubernetesClient client = client(server.port())) {
            assertThatThrownBy(() -> client.nodes().withName("n1").get())
                    .isInstanceOf(KubernetesClientException.class)
                    .hasRootCauseInstanceOf(TimeoutException.class);
            assertThatThrownBy(() -> client.nodes().list()).isInstanceOf(KubernetesClientException.class);
            assertThat(server.answered()).isEqualTo(2);
        }
    }

    private static KubernetesClient client(int port) {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + port)
                        .withRequestRetryBackoffLimit(0)
                        .withRequestTimeout(30_000)
                        .build())
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("deadline", SHORT))
                .build();
    }
}
