package dev.fusebox.lab.replay;

import dev.fusebox.lab.text.InputLines;
import java.io.Reader;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a trace line by line: {@code <millis> beat [<sequence>]} or {@code <millis> level}. Times must not decrease,
 * and may have up to six decimals. Skips blank lines and lines that begin with {@code #}.
 */
public final class TraceReader {
    private static final Pattern LINE = Pattern.compile("(\\S+)\\s+(?:(level)|beat(?:\\s+(\\S+))?)");
    private static final Pattern MILLIS = Pattern.compile("\\d{1,13}(\\.\\d{1,6})?");
    private static final Pattern SEQUENCE = Pattern.compile("\\d{1,18}");

    private static final BigDecimal MAX_MILLIS = BigDecimal.valueOf(InputLines.MAX_MILLIS);

    private final InputLines lines;
    private String lastMillis = "0";
    private long lastNanos;

    /**
     * Creates a reader.
     *
     * @param name the file name, for error messages
     */
    public TraceReader(Reader in, String name) {
        this.lines = new InputLines(in, name);
    }

    /** Returns the next line, or empty at the end of the input. */
    public Optional<TraceLine> next() {
        return lines.next().map(this::parse);
    }

    private TraceLine parse(String text) {
        Matcher matcher = LINE.matcher(text);
        if (!matcher.matches()) {
            throw lines.error("expected 'MILLIS beat [SEQUENCE]' or 'MILLIS level', not " + InputLines.quoted(text));
        }
        String millis = matcher.group(1);
        long nanos = nanos(millis);
        if (nanos < lastNanos) {
            throw lines.timeWentBackwards(lastMillis, millis);
        }
        lastNanos = nanos;
        lastMillis = millis;
        return matcher.group(2) != null
                ? new TraceLine.Level(millis, nanos)
                : new TraceLine.Beat(millis, nanos, sequence(Optional.ofNullable(matcher.group(3))));
    }

    private long nanos(String millis) {
        if (!MILLIS.matcher(millis).matches() || new BigDecimal(millis).compareTo(MAX_MILLIS) > 0) {
            throw lines.error(
                    "expected a time in milliseconds, 0 to " + MAX_MILLIS + ", not " + InputLines.quoted(millis));
        }
        return new BigDecimal(millis).movePointRight(6).longValueExact();
    }

    private OptionalLong sequence(Optional<String> text) {
        if (text.isEmpty()) {
            return OptionalLong.empty();
        }
        if (!SEQUENCE.matcher(text.get()).matches()) {
            throw lines.error("expected a sequence number of up to 18 digits, not " + InputLines.quoted(text.get()));
        }
        return OptionalLong.of(Long.parseLong(text.get()));
    }
}
