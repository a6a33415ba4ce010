package dev.fusebox.demo.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
final class NetworkTest {
    private static final int SILENCE_MILLIS = 200;

    private final Network network = new Network();
    private final ServerSocket server = new ServerSocket(0, 50, Loopback.HOST);

    NetworkTest() throws IOException {
        List.of("a", "b", "server").forEach(network::add);
    }

    @AfterEach
    void close() throws IOException {
        network.remove("server");
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "server"})
    void connectionIsNeitherAcceptedNorRefusedWhileEitherHostIsCutOff(String host) throws IOException {
        int port = portFor("a");
        network.cut(host);
        try (Socket caller = new Socket()) {
            assertThatThrownBy(() -> caller.connect(Loopback.address(port), SILENCE_MILLIS))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void dataSentDuringACutArrivesAfterIt() throws IOException {
        try (Socket caller = new Socket(Loopback.HOST, portFor("a"));
                Socket accepted = server.accept()) {
            network.cut("a");
            caller.getOutputStream().write(7);
            accepted.setSoTimeout(SILENCE_MILLIS);
            assertThatThrownBy(accepted.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);

            network.heal("a");
            accepted.setSoTimeout(30_000);
            assertThat(accepted.getInputStream().read()).isEqualTo(7);
        }
    }

    @Test
    void otherHostsTalkWhileOneIsCutOff() throws IOException {
        network.cut("a");
        try (Socket caller = new Socket(Loopback.HOST, portFor("b"));
                Socket accepted = server.accept()) {
            accepted.getOutputStream().write(7);
            caller.setSoTimeout(30_000);
            assertThat(caller.getInputStream().read()).isEqualTo(7);
        }
    }

    @Test
    void connectionIsAcceptedAgainAfterACut() throws IOException {
        int port = portFor("a");
        network.cut("a");
        network.heal("a");
        try (Socket caller = new Socket()) {
            caller.connect(Loopback.address(port), 30_000);
            assertThat(caller.isConnected()).isTrue();
        }
    }

    private int portFor(String caller) {
        return HostAndPort.fromString(network.address(caller, "server", server.getLocalPort()))
                .getPort();
    }
}
