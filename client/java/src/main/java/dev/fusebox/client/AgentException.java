package dev.fusebox.client;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;

/** A request to the agent failed or was refused. The message is one line. */
public final class AgentException extends IOException {
    private static final long serialVersionUID = 1;

    /** The kinds of error that a caller can distinguish. */
    public enum Reason {
        /** The agent did not answer, or not in time. */
        UNREACHABLE,
        /** No group of this pod has that name. */
        NO_SUCH_GROUP,
        /** The group did not become Intact in time. */
        NOT_WHOLE,
        /** The agent refused the request; the message gives its reason. */
        REFUSED,
        /** The server is not an agent, or implements an older version of the API. */
        NOT_UNDERSTOOD
    }

    private final Reason reason;

    AgentException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    private AgentException(Reason reason, String message, IOException cause) {
        super(message, cause);
        this.reason = reason;
    }

    /**
     * Wraps an I/O error in a readable message, keeping the original as the cause.
     *
     * @param at {@code " at ADDRESS"}; empty for a connection that was already established
     */
    static AgentException of(String at, IOException broken) {
        return switch (broken) {
            case AgentException known -> known;
            case Exchange.NotHttpException other ->
                new AgentException(
                        Reason.NOT_UNDERSTOOD,
                        "the server" + at + " is not a Fusebox agent: " + other.getMessage(),
                        other);
            case SocketTimeoutException late ->
                new AgentException(Reason.UNREACHABLE, "the agent" + at + " did not answer in time", late);
            case EOFException early ->
                new AgentException(Reason.UNREACHABLE, "lost the agent" + at + ": it closed the connection", early);
            default ->
                new AgentException(
                        Reason.UNREACHABLE, "cannot reach the agent" + at + ": " + broken.getMessage(), broken);
        };
    }

    public Reason reason() {
        return reason;
    }
}
