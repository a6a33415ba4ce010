package dev.fusebox.lab.qos.group;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.lab.qos.conditions.ExperimentConditions;
import dev.fusebox.lab.qos.metrics.DetectionTimes;
import dev.fusebox.lab.qos.metrics.QosCurve;
import dev.fusebox.lab.qos.metrics.QosFigure;
import dev.fusebox.lab.qos.metrics.QosMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Measures every detector that a group can select, under all conditions, at one level. Each setting gets one long run
 * without a crash for the mistakes, and short runs with a crash at a random time for the detection times.
 * Deterministic: the same seed and durations give the same figures.
 *
 * @param conditions the conditions to measure under
 * @param detectors the detectors to measure
 * @param calmNanos the length of the long run
 * @param crashes the number of short runs; all settings get the same crashes
 * @param seed the random seed
 * @param progress called with the name of each stage before it starts
 */
public record GroupExperiment(
        GroupLevel level,
        List<ExperimentConditions> conditions,
        List<DetectorKind> detectors,
        long calmNanos,
        int crashes,
        long seed,
        Consumer<String> progress) {
    private static final long SPREAD_NANOS = 30_000_000_000L;

    /** Time allowed for detection, enough for every setting. An undetected crash counts up to the end of its run. */
    private static final long LONGEST_NANOS = 20_000_000_000L;

    private static final int LONGEST_INTERVALS = 40;

    /** Runs the experiment and returns one figure for each of the conditions. */
    public List<QosFigure> figures() {
        List<QosFigure> figures = new ArrayList<>();
        for (ExperimentConditions each : conditions) {
            List<QosCurve> curves = new ArrayList<>();
            for (GroupSweep sweep : GroupSweep.of(detectors)) {
                progress.accept(each.key() + ", " + sweep.label());
                curves.add(new QosCurve(
                        sweep.label(),
                        sweep.usual(),
                        sweep.settings().stream()
                                .map(setting -> measure(setting, each))
                                .toList()));
            }
            figures.add(new QosFigure(each.key(), each.title(), curves));
        }
        return figures;
    }

    private QosMetrics measure(SweepPoint setting, ExperimentConditions under) {
        List<LevelMeter> failures = new ArrayList<>();
        DetectionTimes times = new DetectionTimes();
        SplittableRandom random = new SplittableRandom(seed + 1);
        for (int i = 0; i < crashes; i++) {
            LevelMeter meter = crash(setting.detection(), under, random.split());
            meter.addTo(times);
            failures.add(meter);
        }
        GroupRun calm = GroupRun.calm(under, setting.detection(), level.fate(), calmNanos, seed);
        LevelMeter meter = run(calm);
        calm.cause().ifPresent(outage -> failures.add(meter));
        failures.removeIf(failure -> !failure.failureApplies());
        return new QosMetrics(
                setting.parameter(),
                times.isEmpty() ? Double.NaN : times.meanNanos(),
                times.isEmpty() ? Double.NaN : times.quantileNanos(0.99),
                meter.mistakes(),
                meter.mistakeNanos(),
                meter.upNanos(),
                failures.size(),
                (int) failures.stream().filter(LevelMeter::detectedByAll).count());
    }

    private LevelMeter crash(DetectionSettings detection, ExperimentConditions under, SplittableRandom random) {
        int member = random.nextInt(GroupRun.MEMBERS);
        long at = GroupRun.WARM_UP_NANOS + random.nextLong(SPREAD_NANOS);
        long end = at + LONGEST_NANOS + LONGEST_INTERVALS * detection.intervalNanos();
        return run(new GroupRun(
                under,
                detection,
                level.fate(),
                end,
                Optional.of(InjectedFailure.crash(member, at)),
                random.nextLong()));
    }

    private LevelMeter run(GroupRun groupRun) {
        LevelMeter meter = level.meter(groupRun.cause());
        groupRun.run(meter);
        return meter;
    }
}
