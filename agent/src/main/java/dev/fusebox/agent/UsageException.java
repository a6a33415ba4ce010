package dev.fusebox.agent;

/** The command line or the environment is invalid. The message is one line that says what to do. */
final class UsageException extends Exception {
    private static final long serialVersionUID = 1;

    UsageException(String message) {
        super(message);
    }
}
