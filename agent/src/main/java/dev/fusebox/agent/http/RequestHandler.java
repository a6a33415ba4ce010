package dev.fusebox.agent.http;

import java.util.Map;

/** Answers requests. On the loop's thread; must not block. */
@FunctionalInterface
public interface RequestHandler {
    void handle(Request request, HttpResponder responder);

    /** Returns the paths that take a longer body than {@link Request#MAX_BODY_BYTES}, with their limits in bytes. */
    default Map<String, Integer> bodyLimits() {
        return Map.of();
    }
}
