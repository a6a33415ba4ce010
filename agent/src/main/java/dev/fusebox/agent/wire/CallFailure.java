package dev.fusebox.agent.wire;

import com.google.common.base.Throwables;
import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;

/**
 * Why a call to the operator has failed. gRPC's own description is often only "io exception", so this adds the
 * underlying error.
 *
 * @param kind equal for failures of the same cause, even if details of the text differ
 * @param text one printable line
 * @param unanswered whether the failure arose on the way to the operator, and not in it
 */
public record CallFailure(String kind, String text, boolean unanswered) {
    private static final int MAX_TEXT_LENGTH = 400;

    /** Describes the status with which a call has ended. */
    public static CallFailure of(Status status) {
        Optional<Throwable> root = Optional.ofNullable(status.getCause()).map(Throwables::getRootCause);
        String text = status.getCode()
                + Optional.ofNullable(status.getDescription())
                        .map(description -> " " + firstLine(description))
                        .orElse("")
                + root.map(error -> ": " + firstLine(Objects.requireNonNullElse(error.getMessage(), error.toString())))
                        .orElse("");
        return new CallFailure(
                status.getCode() + root.map(error -> " " + error.getClass()).orElse(""),
                PrintableText.of(text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH))),
                root.isPresent() || status.getCode() == Status.Code.DEADLINE_EXCEEDED);
    }

    /** Returns a copy for a caller that knows whether its connection was ever established. */
    public CallFailure afterConnecting(boolean connected) {
        return new CallFailure(kind, text, !connected);
    }

    /** Returns a sentence to append, with its leading full stop; empty if the operator's answer says enough. */
    public String advice() {
        return unanswered ? ". Check that the operator runs, and that no NetworkPolicy blocks this port or DNS" : "";
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }
}
