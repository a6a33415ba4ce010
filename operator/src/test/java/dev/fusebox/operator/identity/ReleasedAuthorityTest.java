package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.Pem;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthorities;
import dev.fusebox.operator.Recording;
import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
class ReleasedAuthorityTest {
    static List<Recording> recordings() throws IOException {
        return Recording.since("0.1.0");
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void secretOfEachReleaseSignsCertificatesThatItsAgentsTrust(Recording recording) throws Exception {
        JsonNode published = recording.objects("operator", "configmaps").getFirst();
        X509Certificate trusted =
                Pem.certificates(published.at("/data/authorities.pem").asText()).getFirst();
        Instant now = trusted.getNotBefore().toInstant().plus(Duration.ofDays(1));
        try (TestingApi api = new TestingApi();
                KubernetesClient client = api.client()) {
            for (var object : recording.objects("operator").entrySet()) {
                api.put(object.getKey(), object.getValue().toString());
            }

            CertificateAuthorities read = new AuthorityStore(client, "system", "two").at("cluster.local", now);

            assertThat(read.certificates()).containsExactly(trusted);
            SpiffeId agent = SpiffeId.of(read.trustDomain(), new SpiffeId.Pod("team", "default", "uid"));
            read.signer(now)
                    .issue(agent, Credential.newKeys().getPublic(), now, Duration.ofDays(1))
                    .verify(trusted.getPublicKey());
        }
    }
}
