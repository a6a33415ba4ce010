package dev.fusebox.lab.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Formats numbers like C's {@code printf}, so that the output can be compared with that of other programs. */
public final class NumberFormatter {
    private static final int SIGNIFICANT = 6;
    private static final int SMALLEST_PLAIN_EXPONENT = -4;

    private NumberFormatter() {}

    /** Formats like {@code %.6g}: six significant digits, no trailing zeros, an exponent below 1e-4 and from 1e6 on. */
    public static String six(double value) {
        if (value == 0) {
            return "0";
        }
        BigDecimal rounded = new BigDecimal(value).round(new MathContext(SIGNIFICANT, RoundingMode.HALF_EVEN));
        int exponent = rounded.precision() - rounded.scale() - 1;
        if (exponent >= SMALLEST_PLAIN_EXPONENT && exponent < SIGNIFICANT) {
            return rounded.stripTrailingZeros().toPlainString();
        }
        String mantissa =
                rounded.scaleByPowerOfTen(-exponent).stripTrailingZeros().toPlainString();
        return mantissa + (exponent < 0 ? "e-" : "e+") + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
    }

    /** Formats a whole number without a fraction, and any other with all its digits. */
    public static String plain(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }
}
