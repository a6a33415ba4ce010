package dev.fusebox.load.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ApiProxyTest {
    private static final String STATUS = "/apis/fusebox.dev/v1alpha1/namespaces/a/failuregroups/b/status?force=true";
    private static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/a/leases/b";
    private static final Duration ANSWERED = Duration.ofMinutes(2);

    /** For requests that must get no answer, so a slow machine cannot fail the test. */
    private static final Duration UNANSWERED = Duration.ofMillis(200);

    private HttpsServer echo;
    private SSLContext tls;
    private ApiProxy proxy;
    private URI url;
    private Route route;

    @BeforeEach
    void start(@TempDir Path pki) throws Exception {
        String openssl = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test"
                + " -addext subjectAltName=IP:127.0.0.1 -keyout apiserver.key -out apiserver.crt";
        assertThat(new ProcessBuilder(openssl.split(" "))
                        .directory(pki.toFile())
                        .start()
                        .waitFor())
                .isZero();
        File certificate =
                Files.copy(pki.resolve("apiserver.crt"), pki.resolve("ca.crt")).toFile();
        tls = ((JdkSslContext) SslContextBuilder.forServer(
                                certificate, pki.resolve("apiserver.key").toFile())
                        .trustManager(certificate)
                        .sslProvider(SslProvider.JDK)
                        .build())
                .context();
        echo = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        echo.setHttpsConfigurator(new HttpsConfigurator(tls));
        echo.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        echo.start();
        proxy = new ApiProxy(URI.create("https://127.0.0.1:" + echo.getAddress().getPort()), pki);
        url = proxy.listen("replica");
        route = proxy.route("replica");
    }

    @AfterEach
    void stop() {
        proxy.close();
        echo.stop(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void requestIsRefusedUntilTheRouteIsRestored(HttpClient.Version version) throws Exception {
        HttpClient client = client(version);
        route.refuse(429, 100);
        assertThat(patch(client, LEASE, ANSWERED).statusCode()).isEqualTo(429);

        route.restore();
        HttpResponse<String> passed = patch(client, LEASE, ANSWERED);

        assertThat(passed.body()).isEqualTo("patch");
        assertThat(passed.version()).isEqualTo(version);
    }

    @Test
    void silencedConnectionStaysSilentWhileANewOneWorks() throws Exception {
        HttpClient client = client(HttpClient.Version.HTTP_2);
        patch(client, LEASE, ANSWERED);

        route.silenceConnections();
        route.restore();

        assertThat(patch(client(HttpClient.Version.HTTP_2), LEASE, ANSWERED).statusCode())
                .isEqualTo(200);
        assertThatThrownBy(() -> patch(client, LEASE, UNANSWERED)).isInstanceOf(HttpTimeoutException.class);
    }

    @Test
    void delayOfStatusWritesHoldsNoOtherRequest() throws Exception {
        HttpClient client = client(HttpClient.Version.HTTP_2);
        route.delayStatusWrites(Duration.ofHours(1));

        assertThat(patch(client, LEASE, ANSWERED).statusCode()).isEqualTo(200);
        assertThatThrownBy(() -> patch(client, STATUS, UNANSWERED)).isInstanceOf(HttpTimeoutException.class);
    }

    @Test
    void routeThatIsDownClosesNewConnections() {
        route.takeDown();

        assertThatThrownBy(() -> patch(client(HttpClient.Version.HTTP_1_1), LEASE, ANSWERED))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(HttpTimeoutException.class);
    }

    private HttpClient client(HttpClient.Version version) {
        return HttpClient.newBuilder().version(version).sslContext(tls).build();
    }

    private HttpResponse<String> patch(HttpClient client, String target, Duration timeout) throws Exception {
        return client.send(
                HttpRequest.newBuilder(url.resolve(target))
                        .method("PATCH", HttpRequest.BodyPublishers.ofString("patch"))
                        .timeout(timeout)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
