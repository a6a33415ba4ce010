package dev.fusebox.agent;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.Optional;

/**
 * The health port, if {@code run/cmd/respawn} has opened it and passed it as standard input. It stays open while the
 * agent restarts, so the kubelet's readiness probe waits instead of failing.
 */
final class InheritedPort {
    private InheritedPort() {}

    /** Returns the inherited socket if it listens on that address. */
    static Optional<ServerSocketChannel> at(InetSocketAddress address) throws IOException {
        return System.inheritedChannel() instanceof ServerSocketChannel socket
                        && address.equals(socket.getLocalAddress())
                ? Optional.of(socket)
                : Optional.empty();
    }
}
