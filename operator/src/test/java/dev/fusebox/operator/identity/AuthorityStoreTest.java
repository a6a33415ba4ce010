package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.fusebox.identity.authority.CertificateAuthorities;
import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The API server on the loopback interface has this host's clock, and the replica has another one. */
@Timeout(60)
class AuthorityStoreTest {
    private static final String SECRET = "/api/v1/namespaces/system/secrets/fusebox-authorities";
    private static final Instant NOW = InstantSource.system().instant();
    private static final Duration DAY = Duration.ofDays(1);

    /** Another one is due. */
    private final CertificateAuthorities old =
            CertificateAuthorities.first("cluster.local", NOW.minus(DAY.multipliedBy(200)));

    private final TestingApi api = new TestingApi();
    private final KubernetesClient client = api.client();
    private final AuthorityStore store = new AuthorityStore(client, "system", "one");

    AuthorityStoreTest() throws IOException {
        String pem = Base64.getEncoder().encodeToString(old.pem().getBytes(StandardCharsets.UTF_8));
        api.put(SECRET, """
                apiVersion: v1
                kind: Secret
                metadata: {name: fusebox-authorities, namespace: system}
                data: {authorities.pem: %s}
                """.formatted(pem));
    }

    @AfterEach
    void close() {
        client.close();
        api.close();
    }

    @Test
    void newCertificateAuthorityIsAddedWhenDueIfTheClockMatchesTheApiServers() throws GeneralSecurityException {
        CertificateAuthorities renewed = store.at("cluster.local", NOW.plusSeconds(60));

        assertThat(renewed.all()).hasSize(2).startsWith(old.all().get(0));
        assertThat(store.at("cluster.local", NOW)).isEqualTo(renewed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"P365D", "PT10M", "-PT10M"})
    void replicaWithAWrongClockDoesNotRotateTheCertificateAuthority(Duration ahead) throws GeneralSecurityException {
        assertThat(store.at("cluster.local", NOW.plus(ahead))).isEqualTo(old);

        assertThat(api.requests).noneMatch(request -> request.startsWith("update"));
    }

    @Test
    void replicaWithAWrongClockDoesNotCreateTheFirstCertificateAuthority() throws IOException {
        List<String> methods = new CopyOnWriteArrayList<>();
        HttpServer empty = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        empty.createContext("/", exchange -> {
            methods.add(exchange.getRequestMethod());
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        empty.start();
        try (KubernetesClient other = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(io.fabric8.kubernetes.client.Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + empty.getAddress().getPort())
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build()) {
            assertThatThrownBy(() -> new AuthorityStore(other, "system", "one").at("cluster.local", NOW.plus(DAY)))
                    .isInstanceOf(GeneralSecurityException.class)
                    .hasMessageContaining("Set the clock of this replica's node");
        } finally {
            empty.stop(0);
        }
        assertThat(methods).containsOnly("GET");
    }
}
