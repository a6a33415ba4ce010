package dev.fusebox.operator.kubernetes.requests;

import io.fabric8.kubernetes.client.KubernetesClientException;

/** Formats an exception as one line. Often the cause has no message, but the exception that wraps it does. */
public final class ErrorText {
    private ErrorText() {}

    /** Returns the API server's message if there is one; otherwise the root cause's type and the innermost message. */
    public static String line(Throwable thrown) {
        if (thrown instanceof KubernetesClientException refused && refused.getStatus() != null) {
            return refused.getCode() + " " + refused.getStatus().getMessage();
        }
        Throwable cause = thrown;
        String message = thrown.getMessage();
        while (cause.getCause() != null) {
            cause = cause.getCause();
            message = cause.getMessage() == null ? message : cause.getMessage();
        }
        String name = cause.getClass().getSimpleName();
        return message == null || message.isBlank()
                ? name
                : name + ": " + message.strip().lines().findFirst().orElse("");
    }
}
