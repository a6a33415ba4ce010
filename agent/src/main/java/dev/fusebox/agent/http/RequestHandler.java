package dev.fusebox.agent.http;

/** Answers requests. On the loop's thread; must not block. */
@FunctionalInterface
public interface RequestHandler {
    void handle(Request request, HttpResponder responder);
}
