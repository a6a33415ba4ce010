package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.List;

/** The true pace of a job's last day of training, in parts of five minutes. Starts, saves and evaluations are left out. */
public final class PaceHistory {
    private static final int PART_SECONDS = 300;
    private static final int HALF_HOUR = 6;
    private static final int HOUR = 12;
    private static final int DAY = 24 * HOUR;

    /** Steps per second, oldest first. */
    private final List<Double> parts = new ArrayList<>();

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
        }
    }

    /** Makes the last half hour the whole past, as when a person accepts its pace. */
    public void accept() {
        keep(HALF_HOUR);
    }

    /** Returns by how much a step of the last half hour was longer than one of the fastest hour before; 0 without a past. */
    public double slowdown() {
        int past = parts.size() - HALF_HOUR;
        if (past <= 0) {
            return 0;
        }
        int length = Math.min(HOUR, past);
        double fastest = 0;
        for (int from = 0; from + length <= past; from++) {
            fastest = Math.max(fastest, mean(from, length));
        }
        return fastest / mean(past, HALF_HOUR) - 1;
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
