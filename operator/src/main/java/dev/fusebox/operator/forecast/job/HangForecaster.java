package dev.fusebox.operator.forecast.job;

import dev.fusebox.api.v1alpha1.HangSpec;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.forecast.setup.Consequence;
import dev.fusebox.operator.forecast.setup.GroupSetUp;
import dev.fusebox.operator.forecast.setup.ObservedWork;
import dev.fusebox.operator.forecast.setup.Suggestions;
import dev.fusebox.operator.health.input.Restarts;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.proto.v1.Detection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Forecasts what would happen if a job's program hung: whether Fusebox would notice that, and after which time it would
 * restart the job. That depends on the group's limits for hangs, and on the signs of progress that the agents have really
 * seen. Pure.
 *
 * @param job the forecaster of the job's other faults, which says what follows once a hang has counted as a failure
 * @param setUp the facts about the group's pods and workload
 * @param work the signs of progress that the agents have seen
 */
public record HangForecaster(JobForecaster job, GroupSpec spec, GroupSetUp setUp, ObservedWork work) {

    /**
     * Of the settings that end a hang, the shortest that is known to work gives the forecast. When one is set but none
     * is known to work yet, the outcome is Unknown. When none is set, or the workload allows no retry, a
     * hang is at most reported.
     */
    public Forecast hang() {
        Detection limits = spec.withHangSettings(spec.detection());
        if (setUp.restarts() != Restarts.ALLOWED) {
            return withoutLimit(limits);
        }
        Map<Boolean, List<HangLimit>> bySeen = hangLimits(limits).collect(Collectors.partitioningBy(HangLimit::seen));
        return bySeen.getOrDefault(true, List.of()).stream()
                .map(HangLimit::millis)
                .min(Comparator.naturalOrder())
                .map(millis -> job.afterFailure().of(Fault.HANG, JobForecaster.after(millis)))
                .or(() -> bySeen.getOrDefault(false, List.of()).stream()
                        .findFirst()
                        .map(limit -> Consequence.unknown(limit.needs(), "").of(Fault.HANG, JobForecaster.UNKNOWN)))
                .orElseGet(() -> withoutLimit(limits));
    }

    /** Unless its ranks are watched, a hung server cannot be told from an idle one. */
    private Forecast withoutLimit(Detection limits) {
        if (spec.groupReadiness() && !work.ranks()) {
            return new Consequence(
                            Outcome.UNNOTICED,
                            "A hung engine goes unnoticed, and gets requests until its own probe fails.",
                            againstHangs())
                    .of(Fault.HANG, JobForecaster.NEVER);
        }
        return new Consequence(
                        Outcome.REPORT,
                        work.ranks()
                                ? "A hung PyTorch rank is named, but nothing restarts. The job stays stuck."
                                : "It is reported if traffic or steps show it. Nothing restarts the job.",
                        againstHangs())
                .of(Fault.HANG, JobForecaster.after(1_000L * reportSeconds(limits)));
    }

    /**
     * A setting that restarts a hung job.
     *
     * @param millis how long the hang must last
     * @param seen whether the agents have seen the sign of progress or health on which the setting depends
     * @param needs tells the user what is missing while {@code seen} is false
     */
    private record HangLimit(long millis, boolean seen, String needs) {}

    /**
     * Returns the limits that are set: two that need watched PyTorch ranks, a fixed one, and the application check.
     * When ranks are neither watched nor expected to be, the first two are left out.
     */
    private Stream<HangLimit> hangLimits(Detection limits) {
        Stream<HangLimit> ofRanks = Stream.of(
                        limits.getHangBurnWhenLifelessAfterSeconds(), limits.getHangBurnWhenAllWaitAfterSeconds())
                .filter(seconds -> work.ranks() || awaitsRanks())
                .map(seconds -> new HangLimit(
                        1_000L * seconds,
                        work.ranks(),
                        "A restart needs the probes of all PyTorch ranks, which have not reported yet."));
        HangLimit fixed = new HangLimit(
                1_000L * limits.getHangBurnAfterSeconds(),
                work.progress(),
                "The limit counts only once probes, steps or traffic have shown progress.");
        Stream<HangLimit> ofCheck = spec.application().stream()
                .filter(setUp.reports()::seeHangsBy)
                .map(check -> new HangLimit(
                        (long) check.getPeriodMilliseconds() * check.getFailureThreshold(),
                        setUp.reports().checksPassed(),
                        JobForecaster.CHECK_NOT_PASSED));
        return Stream.of(ofRanks, Stream.of(fixed), ofCheck)
                .flatMap(each -> each)
                .filter(limit -> limit.millis() > 0);
    }

    /** Returns whether rank probes, which watch PyTorch processes from inside, may still report for this job. */
    private boolean awaitsRanks() {
        return setUp.isSupervised()
                && !work.blind()
                && (setUp.reports().watchesRanks() || !setUp.reports().complete());
    }

    private static int reportSeconds(Detection limits) {
        return limits.getHangReportAfterSeconds() > 0
                ? limits.getHangReportAfterSeconds()
                : new HangSpec().reportAfterSeconds;
    }

    /** Returns the first change that is needed for a hung job to be restarted. */
    private String againstHangs() {
        if (setUp.restarts() != Restarts.ALLOWED) {
            return RunRules.HOW_TO_GET_RESTARTS;
        }
        // The two differ only while the group is paused, which switches its limits on hangs off.
        if (!spec.withHangSettings(spec.detection()).equals(spec.detection())) {
            return Suggestions.RESUME;
        }
        // An idle server can look like a hung one, so a probe of its own is suggested instead of a limit on hangs.
        if (spec.groupReadiness()) {
            return setUp.isSupervised() ? Suggestions.UNWRAP_SERVER : Suggestions.PROBE_SERVER;
        }
        if (!setUp.isSupervised()) {
            return Suggestions.wrap(spec, setUp);
        }
        if (!work.ranks() && !awaitsRanks()) {
            return work.blind()
                    ? "Not all ranks can be watched. The problem HangsNotRestarted says why."
                    : "Use fusebox.dev/run: torchrun, or set detection.hang.burnAfterSeconds.";
        }
        return Suggestions.unattended(spec, setUp, "Set detection.hang.burnWhenLifelessAfterSeconds.");
    }
}
