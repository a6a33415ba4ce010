package dev.fusebox.lab.detectors;

import dev.fusebox.core.detect.ChenEstimate;
import dev.fusebox.core.detect.Detector;
import dev.fusebox.core.detect.FixedTimeout;
import dev.fusebox.core.detect.PhiAccrual;
import dev.fusebox.lab.text.BadInput;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * A detector that needs only arrival times, as configured on the command line.
 *
 * @param threshold the level from which the subject is suspected
 * @param unused the keys that were set but that this detector does not have
 * @param start creates a detector that starts watching at the given time
 */
public record TraceDetector(double threshold, List<String> unused, LongFunction<Detector> start) {
    /** The valid values of {@code --detector}. */
    public static final List<String> NAMES = List.of("phi", "deadline", "ping", "chen");

    /**
     * Returns the detector with the given name.
     *
     * @param set parameter values by key; missing parameters have their defaults
     * @throws BadInput if the name, a key or a value is invalid
     */
    public static TraceDetector of(String name, Map<String, String> set) {
        return switch (name) {
            case "phi" -> configured("PhiAccrual", set, TraceDetector::phi);
            case "deadline" -> configured("HeartbeatDeadline", set, values -> fixed(values, false));
            case "ping" -> configured("Ping", set, values -> fixed(values, true));
            case "chen" -> configured("ChenEstimate", set, TraceDetector::chen);
            default ->
                throw new BadInput("--detector: expected " + String.join(" or ", NAMES) + ", not '" + name + "'");
        };
    }

    private static TraceDetector configured(
            String name, Map<String, String> set, Function<ParameterValues, LongFunction<Detector>> start) {
        DetectorDescription description = DetectorCatalogue.all().stream()
                .filter(d -> d.name().equals(name))
                .findFirst()
                .orElseThrow();
        ParameterValues values = new ParameterValues(description, set);
        return new TraceDetector(values.number("threshold"), values.unused(), start.apply(values));
    }

    private static LongFunction<Detector> fixed(ParameterValues values, boolean ping) {
        long interval = values.nanos("intervalMillis");
        long timeout = values.nanos("timeoutMillis");
        return now -> ping ? FixedTimeout.ping(interval, timeout, now) : FixedTimeout.deadline(interval, timeout, now);
    }

    /**
     * Configures PhiAccrual. The first estimate and the deviation floor are derived from the interval unless they are
     * set. If only the first interval is set, it is also used as the interval.
     */
    private static LongFunction<Detector> phi(ParameterValues values) {
        String intervalKey = values.isSet("intervalMillis") || !values.isSet("firstIntervalMillis")
                ? "intervalMillis"
                : "firstIntervalMillis";
        double interval = values.number(intervalKey);
        double first = values.isSet("firstIntervalMillis") ? values.number("firstIntervalMillis") : interval;
        double floor = values.isSet("minStdDevMillis")
                ? values.number("minStdDevMillis")
                : interval / PhiAccrual.DEVIATION_FLOOR_DIVISOR;
        PhiAccrual.Settings settings = new PhiAccrual.Settings(
                values.number("threshold"),
                values.count("windowSize"),
                AlternativeDistribution.of(values.word("distribution")),
                ParameterValues.nanos(first),
                ParameterValues.nanos(floor),
                values.nanos("acceptablePauseMillis"),
                values.nanos("maxIntervalMillis"));
        return now -> new PhiAccrual(settings, now);
    }

    private static LongFunction<Detector> chen(ParameterValues values) {
        double threshold = values.number("threshold");
        long interval = values.nanos("intervalMillis");
        int windowSize = values.count("windowSize");
        long alpha = values.nanos("alphaMillis");
        return now -> new ChenEstimate(threshold, interval, windowSize, alpha, now);
    }
}
