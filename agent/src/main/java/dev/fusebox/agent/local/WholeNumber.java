package dev.fusebox.agent.local;

import java.math.BigDecimal;
import java.util.OptionalLong;

/** Reads a whole number in any decimal notation, because many languages write 2 as {@code 2.0}. */
final class WholeNumber {
    private WholeNumber() {}

    /** Returns the number; empty if the text is no whole number from {@code min} to {@code max}. */
    static OptionalLong parse(String text, long min, long max) {
        try {
            long value = new BigDecimal(text.strip()).longValueExact();
            return value >= min && value <= max ? OptionalLong.of(value) : OptionalLong.empty();
        } catch (NumberFormatException | ArithmeticException notWhole) {
            return OptionalLong.empty();
        }
    }
}
