package dev.fusebox.lab.text;

/** Signals unusable input. The message is one line for the user: file, line, and what was expected. */
public final class BadInput extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message. */
    public BadInput(String message) {
        super(message);
    }
}
