package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.List;

/** The true pace of a job's last day of training, in parts of five minutes. Starts, saves and evaluations are left out. */
public final class PaceHistory {
    /** An alert is due at 5 %. The operator's blocks and this half hour do not begin together. */
    public static final double LEAST_SLOWDOWN = 0.04;

    private static final int PART_SECONDS = 300;
    private static final int HALF_HOUR = 6;
    private static final int HOUR = 12;
    private static final int DAY = 24 * HOUR;

    /** Steps per second, oldest first. */
    private final List<Double> parts = new ArrayList<>();

    /** The pace before a slowdown that had an alert, and has neither ended nor been accepted; otherwise 0. */
    private double held;

    private double seconds;
    private double steps;

    void add(double moreSeconds, double moreSteps) {
        seconds += moreSeconds;
        steps += moreSteps;
        if (seconds >= PART_SECONDS) {
            parts.add(steps / seconds);
            seconds = 0;
            steps = 0;
            keep(DAY);
            if (held > 0 && held / mean(parts.size() - HALF_HOUR, HALF_HOUR) - 1 < LEAST_SLOWDOWN) {
                held = 0;
            }
        }
    }

    /** Makes the last half hour the whole past, as when a person accepts its pace. */
    public void accept() {
        keep(HALF_HOUR);
        held = 0;
    }

    /** Keeps the pace before the present slowdown for as long as that lasts. Returns false if it is kept already. */
    public boolean hold() {
        boolean isNew = held == 0;
        held = fastestHour();
        return isNew;
    }

    /** Returns by how much a step of the last half hour was longer than one of the fastest hour before; 0 without a past. */
    public double slowdown() {
        double fastest = fastestHour();
        return fastest == 0 ? 0 : fastest / mean(parts.size() - HALF_HOUR, HALF_HOUR) - 1;
    }

    private double fastestHour() {
        int past = parts.size() - HALF_HOUR;
        int length = Math.min(HOUR, past);
        double fastest = held;
        for (int from = 0; length > 0 && from + length <= past; from++) {
            fastest = Math.max(fastest, mean(from, length));
        }
        return fastest;
    }

    private double mean(int from, int length) {
        return parts.subList(from, from + length).stream()
                        .mapToDouble(Double::doubleValue)
                        .sum()
                / length;
    }

    private void keep(int count) {
        parts.subList(0, Math.max(0, parts.size() - count)).clear();
    }
}
