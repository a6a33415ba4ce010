package dev.fusebox.agent.wire;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * A peer's address: {@code 198.18.0.10:7946} or {@code [2001:db8::1]:7946}, prefixed with {@code tls:} if that member
 * has a certificate. Host names are rejected, so that members do not depend on DNS.
 *
 * @param tls whether the peer accepts TLS; if so, members with a certificate use only TLS with it
 */
public record PeerAddress(InetSocketAddress socket, boolean tls) {
    private static final String TLS = "tls:";

    /** Parses an address; returns empty if it is not an IP address and a port. */
    public static Optional<PeerAddress> parse(String address) {
        try {
            boolean tls = isTls(address);
            HostAndPort parts = HostAndPort.fromString(hostAndPort(address));
            int port = parts.getPort();
            return port == 0
                    ? Optional.empty()
                    : Optional.of(new PeerAddress(
                            new InetSocketAddress(InetAddresses.forString(parts.getHost()), port), tls));
        } catch (IllegalArgumentException | IllegalStateException notOne) {
            return Optional.empty();
        }
    }

    /** Joins the two fields of the wire format into one address. */
    public static String text(String hostAndPort, boolean tls) {
        return tls ? TLS + hostAndPort : hostAndPort;
    }

    /** Returns whether a roster address has the TLS prefix. */
    public static boolean isTls(String address) {
        return address.startsWith(TLS);
    }

    /** Returns the address without the TLS prefix, for programs other than agents. */
    public static String hostAndPort(String address) {
        return isTls(address) ? address.substring(TLS.length()) : address;
    }
}
