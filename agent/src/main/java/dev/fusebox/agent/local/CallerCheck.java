package dev.fusebox.agent.local;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.fusebox.agent.http.Request;
import java.util.Optional;

/**
 * Tells programs that mean to call the agent from those that were led to its address: browsers, link previews and web hooks. They all run in the pod,
 * so where a request comes from says nothing; only a program that means the agent sends the header {@value #CLIENT_HEADER}.
 */
final class CallerCheck {
    private static final String CLIENT_HEADER = "Fusebox-Client";

    private CallerCheck() {}

    /**
     * Why a request is refused, in one line; empty if it is not.
     *
     * @param clientHeaderNeeded whether a request with effects needs the client's header
     */
    static Optional<String> refusal(Request request, boolean clientHeaderNeeded) {
        Optional<String> browserHeader = request.headers().keySet().stream()
                .filter(CallerCheck::isBrowserHeader)
                .min(String::compareTo);
        if (browserHeader.isPresent()) {
            return Optional.of("the header " + browserHeader.get() + " says that a web page or a redirect led here:"
                    + " call the agent from a program of the pod, without that header");
        }
        if (!request.header("host").map(CallerCheck::isLoopback).orElse(true)) {
            return Optional.of("the header Host names neither localhost nor a loopback address:"
                    + " call the agent at http://127.0.0.1 and its port");
        }
        if (clientHeaderNeeded
                && hasEffects(request)
                && request.header("fusebox-client").isEmpty()) {
            return Optional.of("this agent runs with --require-client-header: send the header " + CLIENT_HEADER
                    + ", with any value");
        }
        return Optional.empty();
    }

    /** Browsers add these by themselves, and HTTP libraries add a Referer where they follow a redirect. */
    private static boolean isBrowserHeader(String header) {
        return header.equals("origin") || header.equals("referer") || header.startsWith("sec-");
    }

    /** Any domain's owner can let its name lead to 127.0.0.1; then a page of that domain may read the answers. */
    private static boolean isLoopback(String hostAndPort) {
        try {
            String host = HostAndPort.fromString(hostAndPort).getHost();
            return host.equalsIgnoreCase("localhost")
                    || (InetAddresses.isInetAddress(host)
                            && InetAddresses.forString(host).isLoopbackAddress());
        } catch (IllegalArgumentException notOne) {
            return false;
        }
    }

    /** The end of a lifeline is a failure of the application, so to open one is no mere question. */
    private static boolean hasEffects(Request request) {
        return !request.method().equals("GET") || request.hasPath("v1", "lifeline");
    }
}
