package dev.fusebox.operator.kubernetes.readers;

import io.fabric8.kubernetes.api.model.Probe;
import java.util.Objects;

/** The timing of a kubelet's probe, with the defaults of Kubernetes. Pure. */
final class ProbeTimes {
    private static final int DEFAULT_PERIOD_SECONDS = 10;
    private static final int DEFAULT_FAILURE_THRESHOLD = 3;

    private ProbeTimes() {}

    /** Returns the number of failed attempts in a row after which the kubelet acts. */
    static long attempts(Probe probe) {
        return Objects.requireNonNullElse(probe.getFailureThreshold(), DEFAULT_FAILURE_THRESHOLD);
    }

    /** Returns the longest time from one attempt to the next. */
    static long attemptSeconds(Probe probe) {
        return Math.max(
                Objects.requireNonNullElse(probe.getPeriodSeconds(), DEFAULT_PERIOD_SECONDS),
                Objects.requireNonNullElse(probe.getTimeoutSeconds(), 1));
    }
}
