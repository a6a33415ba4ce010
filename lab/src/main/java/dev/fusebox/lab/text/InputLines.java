package dev.fusebox.lab.text;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;

/** Reads text line by line and tracks the line number for error messages. Not thread-safe. */
public final class InputLines {
    /** The largest timestamp, in the year 2096: Unix times in milliseconds fit, and nanoseconds stay below 2^62. */
    public static final long MAX_MILLIS = 4_000_000_000_000L;

    private static final int LONGEST_SHOWN = 60;
    private static final String CUT = "...";

    private final BufferedReader in;
    private final String name;
    private long line;

    /**
     * Creates a reader.
     *
     * @param name the file name, for error messages
     */
    public InputLines(Reader in, String name) {
        this.in = new BufferedReader(in);
        this.name = name;
    }

    /** Returns the next line, stripped, or empty at the end. Skips blank lines and lines that begin with {@code #}. */
    public Optional<String> next() {
        try {
            for (String text = in.readLine(); text != null; text = in.readLine()) {
                line++;
                String trimmed = text.strip();
                if (!trimmed.isEmpty() && !trimmed.startsWith("#")) {
                    return Optional.of(trimmed);
                }
            }
            return Optional.empty();
        } catch (IOException unreadable) {
            throw error("cannot be read: " + unreadable.getMessage());
        }
    }

    /** Returns an error about the line that was read last. */
    public BadInput error(String message) {
        return new BadInput(name + ":" + line + ": " + message);
    }

    /** Quotes the text for an error message, and truncates it if it is long. */
    public static String quoted(String text) {
        return "'" + (text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN - CUT.length()) + CUT)
                + "'";
    }

    /** Returns the error for a timestamp that is earlier than the previous one. Both are milliseconds, as written. */
    public BadInput timeWentBackwards(String lastMillis, String millis) {
        return error("expected a time of at least " + lastMillis + " ms, which is that before, not " + millis);
    }
}
