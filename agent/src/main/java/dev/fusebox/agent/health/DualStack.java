package dev.fusebox.agent.health;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/**
 * Finds the second address of a dual-stack pod. The kubelet sends an HTTP preStop hook to the container runtime's first
 * address, which need not be {@code status.podIP}. The wildcard address would serve too, but would expose a pod on the
 * node's network on all of the node's interfaces.
 */
public final class DualStack {
    private DualStack() {}

    /** Returns the address of the other IP family on the same interface, if there is one that is not link-local. */
    public static Optional<InetAddress> otherAddress(InetAddress own) throws SocketException {
        return Optional.ofNullable(NetworkInterface.getByInetAddress(own)).stream()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(other -> (other instanceof Inet4Address) != (own instanceof Inet4Address))
                .filter(other -> !other.isLinkLocalAddress())
                .findFirst();
    }
}
