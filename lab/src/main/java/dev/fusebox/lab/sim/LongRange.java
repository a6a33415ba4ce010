package dev.fusebox.lab.sim;

import dev.fusebox.lab.text.BadInput;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An inclusive range of seeds or group sizes.
 *
 * @param from the first value
 * @param to the last value
 */
public record LongRange(long from, long to) {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,18})\\.\\.([0-9]{1,18})");

    /** Parses {@code A..B}. The option's name is used in error messages. */
    public static LongRange parse(String option, String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new BadInput(option + " must be A..B as in 1..100, not \"" + text + "\"");
        }
        LongRange range = new LongRange(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
        if (range.to < range.from) {
            throw new BadInput(option + " must be A..B with A at most B, not \"" + text + "\"");
        }
        return range;
    }

    /** Returns the number of values in the range. */
    public long count() {
        return to - from + 1;
    }
}
