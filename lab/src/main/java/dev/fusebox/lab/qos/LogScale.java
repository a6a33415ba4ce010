package dev.fusebox.lab.qos;

import java.util.ArrayList;
import java.util.List;

/**
 * A logarithmic axis.
 *
 * @param low the smallest value shown, above 0
 * @param high the largest value shown
 * @param start the drawing coordinate of {@code low}
 * @param end the drawing coordinate of {@code high}
 */
record LogScale(double low, double high, double start, double end) {
    private static final double[] STEPS = {1, 2, 5};

    /** Returns an axis that covers the range and ends at round values. */
    static LogScale around(double least, double most, double start, double end) {
        double wide = Math.max(most, least * 1.01);
        List<Double> round = ticks(least / 10, wide * 10);
        double low = last(round, least);
        double high = round.stream().filter(t -> t >= wide).findFirst().orElse(wide);
        return new LogScale(low, high, start, end);
    }

    private static double last(List<Double> rising, double most) {
        return rising.stream().filter(t -> t <= most).reduce((a, b) -> b).orElse(most);
    }

    /** Returns the coordinate of a value, clamped to the axis. */
    double at(double value) {
        double inside = Math.max(low, Math.min(high, value));
        return start + (end - start) * Math.log(inside / low) / Math.log(high / low);
    }

    /** Returns the tick values: 1, 2 and 5 of each decade, or only the decades if there would be too many. */
    List<Double> ticks() {
        List<Double> all = ticks(low, high);
        if (all.size() <= 8) {
            return all;
        }
        return all.stream().filter(LogScale::isDecade).toList();
    }

    private static boolean isDecade(double value) {
        double exponent = Math.log10(value);
        return Math.abs(exponent - Math.rint(exponent)) < 1e-9;
    }

    private static List<Double> ticks(double low, double high) {
        List<Double> ticks = new ArrayList<>();
        for (int decade = (int) Math.floor(Math.log10(low)); decade <= Math.ceil(Math.log10(high)); decade++) {
            for (double step : STEPS) {
                double tick = step * Math.pow(10, decade);
                if (tick >= low * 0.999_999 && tick <= high * 1.000_001) {
                    ticks.add(tick);
                }
            }
        }
        return ticks;
    }
}
