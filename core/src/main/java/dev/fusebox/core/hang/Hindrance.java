package dev.fusebox.core.hang;

/**
 * Why the limit for a lifeless job restarts nothing.
 *
 * @param text the cause and its remedy, in sentences; cut at {@value #MAX_TEXT} characters
 */
public record Hindrance(Kind kind, String text) {
    public static final Hindrance NONE = new Hindrance(Kind.NONE, "");
    public static final int MAX_TEXT = 600;

    public enum Kind {
        NONE,
        /** The probes do not show the whole job. */
        BLIND,
        /** A pause has outlasted the limit, but shows a sign of life. */
        ALIVE
    }

    public Hindrance {
        text = text.substring(0, Math.min(text.length(), MAX_TEXT));
    }
}
