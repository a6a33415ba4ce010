package dev.fusebox.operator.health.input;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates.ProbeResult;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.EvidenceRule;
import dev.fusebox.proto.v1.CaseReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Decides whether a pod that was declared failed is still unreachable. The operator asks before it repairs or replaces
 * the pod, and before it lets the pod back into its group.
 *
 * <p>The evidence is peer probes: the agents of other pods, the probers, keep trying to connect to the pod's agent, and
 * report the result. They are unrelated to the kubelet's probes. No other class reads these results, so all decisions
 * agree on which ones count. Pure.
 *
 * @param nowNanos the monotonic time at which the results are judged
 */
public record ProbeJudge(AgentStates agents, long nowNanos) {
    /**
     * The age up to which a result counts. Agents repeat their reports every 5 s, so this allows for one lost report.
     */
    private static final long FRESH_PROBE_NANOS = 12_000_000_000L;

    /** The time that probers get to find an agent that has returned, possibly at a new address. */
    private static final long REDISCOVERY_NANOS = 2_000_000_000L;

    /** Returns whether the report says the same as that prober's last one, so that no decision can change by it. */
    public boolean isRepeated(String prober, CaseReport report) {
        return agents.probed(prober, report.getSubject())
                .filter(last -> last.reachable() == report.getReachable())
                .isPresent();
    }

    /** Returns whether a report that arrived at that time still counts for a repair or a replacement. */
    public boolean isFresh(long atNanos) {
        return nowNanos - atNanos < FRESH_PROBE_NANOS;
    }

    /** Returns whether any of the probers reaches the pod; empty without a fresh result. */
    public Optional<Boolean> reaches(List<String> probers, String uid) {
        return anyReaches(results(probers.stream(), uid).filter(result -> isFresh(result.atNanos())));
    }

    /**
     * Returns whether there are fresh peer probes of the pod, and all of them fail.
     *
     * @param returnedNanos when the pod's agent reconnected to the operator after the group's last failure. Results
     *     from before then, or shortly after, are ignored, because the probers may not have found the agent yet
     */
    public boolean isOutOfReach(Stream<String> probers, String uid, Optional<Long> returnedNanos) {
        Stream<ProbeResult> fresh = results(probers, uid)
                .filter(result -> nowNanos - result.atNanos() <= FRESH_PROBE_NANOS)
                .filter(result ->
                        returnedNanos.isEmpty() || result.atNanos() - returnedNanos.get() >= REDISCOVERY_NANOS);
        return !anyReaches(fresh).orElse(true);
    }

    /**
     * Counts the fresh results since the pod's failure, so that the repair rules can tell whether enough probers agree.
     * A prober that has not reached the pod for {@link EvidenceRule#STEADY_SECONDS} is also counted as steady. When
     * Kubernetes shows no sign of the failure, the probes are the only evidence, so the rules require steady probers.
     *
     * @param asked the probers, whose agents must be connected to the operator
     * @param needsTwoZones whether the probers that fail must be in at least two zones, because failures from one zone
     *     may only show a broken link between zones
     */
    public Evidence.Probes count(List<PodFact> asked, String uid, long failedNanos, boolean needsTwoZones) {
        List<PodFact> failing = new ArrayList<>();
        int steady = 0;
        boolean reached = false;
        for (PodFact prober : asked) {
            Optional<ProbeResult> result = agents.probed(prober.uid(), uid)
                    .filter(r -> r.atNanos() - failedNanos >= 0 && isFresh(r.atNanos()));
            if (result.isPresent() && result.get().reachable()) {
                reached = true;
            } else if (result.isPresent()) {
                failing.add(prober);
                // To count as steady, the prober must also have been connected to the operator for STEADY_SECONDS. When
                // it has only just reconnected, the failed pod's agent may be about to reconnect too.
                long attachedNanos =
                        agents.connection(prober.uid()).orElseThrow().sinceNanos();
                long nanos = Math.min(
                        nowNanos - attachedNanos, nowNanos - result.get().sinceNanos());
                steady += TimeUnit.NANOSECONDS.toSeconds(nanos) >= EvidenceRule.STEADY_SECONDS ? 1 : 0;
            }
        }
        boolean oneZoneOnly = needsTwoZones && !spansZones(failing);
        return new Evidence.Probes(asked.size(), failing.size(), steady, oneZoneOnly, reached);
    }

    /** Returns whether the pods are in at least two known zones. */
    private static boolean spansZones(List<PodFact> pods) {
        Stream<String> zones = pods.stream().map(PodFact::zone).filter(zone -> !zone.isEmpty());
        return zones.distinct().count() > 1;
    }

    private Stream<ProbeResult> results(Stream<String> probers, String uid) {
        return probers.flatMap(prober -> agents.probed(prober, uid).stream());
    }

    private static Optional<Boolean> anyReaches(Stream<ProbeResult> results) {
        return results.map(ProbeResult::reachable).reduce(Boolean::logicalOr);
    }
}
