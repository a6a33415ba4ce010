package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.proto.v1.Cause;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Counts which pod crashes where, for remediation.replace. While a pod is due to leave its node, the next epoch waits
 * for the planner, because the pod would crash there again. Not thread-safe; time is an argument.
 */
public final class Crashes {
    /** Outlasts a new leader's warm-up. */
    private static final long LONGEST_HOLD_NANOS = TimeUnit.SECONDS.toNanos(Limits.WARM_UP_SECONDS + 30L);

    private static final int MAX_CRASHES = 256;

    private final CurrentEpoch epoch;
    private final IncidentTracker incidents;
    private final Map<Long, Crash> byEpoch = new BoundedMap<>(MAX_CRASHES);
    private Function<String, Optional<NodeFact>> nodes = name -> Optional.empty();
    private Optional<Crash> settled = Optional.empty();
    private Optional<Removal.Ground> ground = Optional.empty();
    private long declinedEpoch;
    private long formedNanos;
    private long settledNanos;

    public Crashes(CurrentEpoch epoch, IncidentTracker incidents, long nowNanos) {
        this.epoch = epoch;
        this.incidents = incidents;
        this.formedNanos = nowNanos;
    }

    /** Sets the source of the nodes, by name. */
    public void nodes(Function<String, Optional<NodeFact>> byName) {
        nodes = byName;
    }

    /**
     * Weighs the end of the current epoch. Returns whether the next one has to wait.
     *
     * @param commandsEnded until then, the report of another command can change the cause
     */
    public boolean update(Evaluation now, boolean commandsEnded) {
        long number = epoch.number();
        RemediationPolicy policy = epoch.spec().remediation();
        formedNanos = epoch.fuse() == Fuse.FORMING ? now.nowNanos() : formedNanos;
        Optional<Crash> crash = incidents
                .ofThisRun()
                .filter(incident -> policy.replace() && incident.epoch == number)
                .flatMap(incident -> read(incident, now));
        crash.ifPresentOrElse(found -> byEpoch.put(number, found), () -> byEpoch.remove(number));
        ground = Optional.empty();
        if (crash.isEmpty() || !commandsEnded) {
            return false;
        }
        settledNanos = settled.filter(known -> known.epoch() == number).isPresent() ? settledNanos : now.nowNanos();
        settled = crash;
        ground = crash.get().alone().flatMap(pod -> ground(crash.get(), pod, policy));
        return ground.isPresent() && declinedEpoch != number && now.nowNanos() - settledNanos < LONGEST_HOLD_NANOS;
    }

    private Optional<Crash> read(OpenIncident incident, Evaluation now) {
        Explanation explained = incident.explanation;
        List<String> causes = explained.how() == FailureKind.UNHEALTHY || explained.how() == FailureKind.HUNG
                ? explained.members()
                : explained
                        .finding()
                        .filter(Finding::namesError)
                        .map(found -> suspects(found, incident.evidence))
                        .orElse(List.of());
        Optional<PodFact> known =
                Optional.ofNullable(byEpoch.get(incident.epoch)).flatMap(Crash::alone);
        Optional<PodFact> alone = causes.size() != 1
                ? firstOnCommonNode(causes, now)
                        .or(() -> known.filter(pod ->
                                causes.contains(pod.uid()) && !now.byUid().containsKey(pod.uid())))
                : Optional.ofNullable(now.byUid().get(causes.getFirst()))
                        .or(() -> known.filter(pod -> causes.contains(pod.uid())));
        boolean excused = incident.burn.getTrigger() == Cause.Trigger.REQUESTED
                || explained
                        .finding()
                        .flatMap(Finding::error)
                        .filter(CommandReport::ranOutOfMemory)
                        .isPresent();
        return ProgramFailure.of(incident)
                .filter(failure -> !excused)
                .map(failure -> new Crash(
                        incident.epoch, alone, failure, epoch.burntNanos(), epoch.burntNanos() - formedNanos));
    }

    /** If several commands have failed at once, it may be unclear which was first, but not on which node they ran. */
    private static List<String> suspects(Finding found, EpochEvidence evidence) {
        List<String> failed = evidence.reports.values().stream()
                .filter(CommandReport::isFatal)
                .map(CommandReport::uid)
                .toList();
        boolean rivals = found.kind() == Finding.Kind.UNCLEAR && failed.containsAll(found.subjects());
        return rivals ? failed : found.charged();
    }

    /** Pods that share a node count as one cause, unless the job has no other node to compare it with. */
    private static Optional<PodFact> firstOnCommonNode(List<String> causes, Evaluation now) {
        List<PodFact> pods = causes.stream()
                .flatMap(uid -> Stream.ofNullable(now.byUid().get(uid)))
                .toList();
        return pods.stream()
                .min(Comparator.comparing(PodFact::name))
                .filter(first -> pods.size() == causes.size()
                        && pods.stream().allMatch(pod -> pod.node().equals(first.node())))
                .filter(first -> now.byUid().values().stream()
                        .anyMatch(pod -> !pod.node().equals(first.node())));
    }

    private Optional<Removal.Ground> ground(Crash crash, PodFact pod, RemediationPolicy policy) {
        Optional<NodeFact> node = nodes.apply(pod.node());
        if (pod.containers().unhealthyDevice()) {
            return Optional.of(Removal.Ground.UNHEALTHY_DEVICE);
        }
        if (node.filter(policy::namesFaultOf).isPresent()) {
            return Optional.of(Removal.Ground.NODE_CONDITION);
        }
        boolean repeated = byEpoch.values().stream()
                .filter(earlier -> earlier.epoch() < crash.epoch() && earlier.isRepeatedBy(crash))
                .anyMatch(earlier ->
                        crash.atNanos() - earlier.atNanos() < TimeUnit.SECONDS.toNanos(RepairHistory.MEMORY_SECONDS));
        return repeated
                ? Optional.of(Removal.Ground.REPEATED_FAILURE)
                : node.filter(NodeFact::tainted).flatMap(BadNodeMark::of).map(mark -> Removal.Ground.TAINTED_NODE);
    }

    /** Returns the newest crash whose cause is settled. */
    public Optional<Crash> newest() {
        return settled;
    }

    /** Returns the crash that has ended that epoch, if this leader has seen it. */
    public Optional<Crash> of(long number) {
        return Optional.ofNullable(byEpoch.get(number));
    }

    /** Returns why the pod of the newest crash is due to leave its node; empty once the next epoch has begun. */
    public Optional<Removal.Ground> groundToMove() {
        return ground.filter(
                any -> settled.filter(crash -> crash.epoch() == epoch.number()).isPresent());
    }

    /** Records whether the planner still works on the move that is due. If not, the next epoch may begin. */
    public void moveIsUnderWay(boolean underWay) {
        declinedEpoch = underWay ? 0 : epoch.number();
    }
}
