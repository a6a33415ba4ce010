package dev.fusebox.agent.local;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.fusebox.agent.http.Request;
import java.util.Optional;

/**
 * Rejects requests from programs that were merely pointed at the agent's address: browsers, link previews and webhooks.
 * These also run in the pod, so the source address proves nothing; only an intentional client sends the header
 * {@value #CLIENT_HEADER}.
 */
final class RequestOriginCheck {
    private static final String CLIENT_HEADER = "Fusebox-Client";

    private RequestOriginCheck() {}

    /** Returns a one-line reason to refuse the request; empty if the request is allowed. */
    static Optional<String> refusal(Request request) {
        Optional<String> browserHeader = request.headers().keySet().stream()
                .filter(RequestOriginCheck::isBrowserHeader)
                .min(String::compareTo);
        if (browserHeader.isPresent()) {
            return Optional.of("the header " + browserHeader.get() + " says that a web page or a redirect led here:"
                    + " call the agent from a program of the pod, without that header");
        }
        if (!request.header("host").map(RequestOriginCheck::isLoopback).orElse(true)) {
            return Optional.of("the header Host names neither localhost nor a loopback address:"
                    + " call the agent at http://127.0.0.1 and its port");
        }
        if (hasEffects(request) && !hasClientHeader(request)) {
            return Optional.of("the agent refuses a POST or a lifeline without the header " + CLIENT_HEADER
                    + ": send it, with any value");
        }
        return Optional.empty();
    }

    static boolean hasClientHeader(Request request) {
        return request.header("fusebox-client").isPresent();
    }

    /**
     * Matches headers that browsers add automatically. HTTP libraries also add a Referer when following a redirect.
     * Node's fetch always sends Sec-Fetch-Mode; a browser that sends it also sends Sec-Fetch-Site.
     */
    private static boolean isBrowserHeader(String header) {
        return header.equals("origin")
                || header.equals("referer")
                || (header.startsWith("sec-") && !header.equals("sec-fetch-mode"));
    }

    /** Guards against DNS rebinding: any domain can resolve to 127.0.0.1, and its pages could then read responses. */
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

    /** Returns whether the request changes state. Opening a lifeline does, because closing it reports a failure. */
    private static boolean hasEffects(Request request) {
        return !request.method().equals("GET") || request.hasPath("v1", "lifeline");
    }
}
