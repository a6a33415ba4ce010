package dev.fusebox.operator.health.input;

import dev.fusebox.operator.health.input.AgentStates.ProbeResult;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.EvidenceRule;
import dev.fusebox.proto.v1.CaseReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Says what the agents' probes show of a pod at one monotonic time. No other class reads their results. Pure. */
public record ProbeJudge(AgentStates agents, long nowNanos) {
    /** Maximum age of a result. Agents repeat their probes every 5 s, so one may be lost. */
    private static final long FRESH_PROBE_NANOS = 12_000_000_000L;

    /** Time for observers to probe an agent that returned after a burn, possibly at a new address. */
    private static final long FOUND_NANOS = 2_000_000_000L;

    /** Returns whether the report says the same as that prober's last one. */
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

    /** Returns whether all fresh probes fail. {@code returnedNanos} is when the pod's agent attached after a burn. */
    public boolean isOutOfReach(Stream<String> probers, String uid, Optional<Long> returnedNanos) {
        Stream<ProbeResult> fresh = results(probers, uid)
                .filter(result -> nowNanos - result.atNanos() <= FRESH_PROBE_NANOS)
                .filter(result -> returnedNanos.isEmpty() || result.atNanos() - returnedNanos.get() >= FOUND_NANOS);
        return !anyReaches(fresh).orElse(true);
    }

    /** Counts the fresh results since the pod's failure, for a quorum. The probers must be attached. */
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
                // If this prober has only just reached the operator again, the suspect's agent may be about to.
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
