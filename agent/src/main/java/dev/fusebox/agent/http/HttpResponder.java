package dev.fusebox.agent.http;

/** Sends the response to one request. On the loop's thread. */
public interface HttpResponder {
    /** Sends a complete response. */
    void answer(int status, String contentType, String body);

    /** Starts a streaming response with status 200, which lasts until either side closes. */
    StreamingBody stream(String contentType, StreamingBody.Listener listener);

    /** Defers the response until {@link #answer} is called. Runs {@code gone} once if the connection closes first. */
    void later(Runnable gone);

    /** Answers with JSON. */
    default void json(int status, String body) {
        answer(status, "application/json", body);
    }

    /** Answers with a one-line error message. */
    default void error(int status, String reason) {
        json(status, Json.object(json -> json.writeStringField("error", reason)));
    }
}
