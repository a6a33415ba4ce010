package dev.fusebox.operator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class TcpPortsTest {
    private static ServerSocket server() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static Ports.Target target(ServerSocket server) {
        return new Ports.Target(server.getInetAddress().getHostAddress(), server.getLocalPort());
    }

    @Test
    void serverThatNeverAcceptsAndAClosedPortBothAnswer() throws IOException {
        Ports.Target closed;
        try (ServerSocket ended = server()) {
            closed = target(ended);
        }
        try (ServerSocket stopped = server()) {
            Set<Ports.Target> both = Set.copyOf(List.of(closed, target(stopped)));

            assertThat(new TcpPorts().answering(both)).isEqualTo(both);
        }
    }

    /** Linux drops a request for a connection while the backlog is full, as a lost node does. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void portThatDropsPacketsDoesNotAnswer() throws IOException {
        try (ServerSocket full = server();
                Socket first = new Socket();
                Socket second = new Socket()) {
            first.connect(full.getLocalSocketAddress());
            second.connect(full.getLocalSocketAddress());

            assertThat(new TcpPorts().answering(Set.of(target(full)))).isEmpty();
        }
    }
}
