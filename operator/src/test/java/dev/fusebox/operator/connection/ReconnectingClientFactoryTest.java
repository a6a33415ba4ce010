package dev.fusebox.operator.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;

class ReconnectingClientFactoryTest {
    @Test
    void clientOffersChaCha20FirstAndKeepsAllOtherCipherSuites() throws NoSuchAlgorithmException {
        HttpClient client = new ReconnectingClientFactory(new WatchMonitor(Duration.ofSeconds(5), () -> 0))
                .createNewHttpClientBuilder()
                .sslParameters(new SSLParameters())
                .build();

        assertThat(client.sslParameters().getCipherSuites())
                .startsWith("TLS_CHACHA20_POLY1305_SHA256")
                .containsExactlyInAnyOrder(
                        SSLContext.getDefault().getDefaultSSLParameters().getCipherSuites());
    }
}
