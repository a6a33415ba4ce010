package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.group.GroupLevel;
import dev.fusebox.lab.text.BadInput;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** The level at which quality of service is measured, with its chart labels. */
enum QosLevel {
    PAIR(
            "pair",
            12,
            Optional.empty(),
            new ChartLabels(
                    "threshold",
                    "mean detection time, ms",
                    "mistakes per hour",
                    "mean duration of a mistake, ms",
                    "mistakes")),
    VERDICT(
            "verdict",
            0.2,
            Optional.of(GroupLevel.VERDICT),
            new ChartLabels(
                    "set to",
                    "mean time from a crash to a verdict, ms",
                    "wrong verdicts per hour and pair",
                    "mean duration of a wrong verdict, ms",
                    "wrong verdicts")),
    FUSE(
            "fuse",
            0.2,
            Optional.of(GroupLevel.FUSE),
            new ChartLabels(
                    "set to",
                    "mean time from a crash to the last member told, ms",
                    "burns per hour of a healthy group",
                    "mean time until all are intact again, ms",
                    "burns without a cause"));

    /**
     * The chart labels of a level.
     *
     * @param parameter the text before the value of the swept parameter
     * @param detection the label of the x axis
     * @param rate the label of the y axis for the mistake rate
     * @param duration the label of the y axis for the mistake duration
     * @param mistakes the plural noun for mistakes
     */
    record ChartLabels(String parameter, String detection, String rate, String duration, String mistakes) {}

    private final String key;
    private final double usualHours;
    private final Optional<GroupLevel> group;
    private final ChartLabels labels;

    QosLevel(String key, double usualHours, Optional<GroupLevel> group, ChartLabels labels) {
        this.key = key;
        this.usualHours = usualHours;
        this.group = group;
        this.labels = labels;
    }

    /** Returns the level with the given key. */
    static QosLevel of(String key) {
        return Arrays.stream(values())
                .filter(l -> l.key.equals(key))
                .findFirst()
                .orElseThrow(() -> new BadInput("--level: expected "
                        + Arrays.stream(values()).map(QosLevel::key).collect(Collectors.joining(" or ")) + ", not "
                        + key));
    }

    /** Returns the name used on the command line and in files. */
    String key() {
        return key;
    }

    /** Returns the default observation time. */
    double usualHours() {
        return usualHours;
    }

    /** Returns the group level, or empty for a single observer. */
    Optional<GroupLevel> group() {
        return group;
    }

    ChartLabels labels() {
        return labels;
    }
}
