package dev.fusebox.operator.history;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.Moment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds what one group's failures have cost beyond its stored status, which an earlier leader has counted. A counter
 * cannot fall, so each charge waits until its incident can no longer be withdrawn. Not thread-safe.
 */
final class GroupCosts {
    /** An incident can be withdrawn for 10 s. Its cause is found, and the status is written, within that time too. */
    static final long SETTLE_NANOS = 12_000_000_000L;

    private static final int MAX_PENDING = 256;
    private static final int MAX_PODS = 2_048;

    /** A cost, and the nodes that caused it; none if that is unknown. */
    record Charge(Cost cost, Set<String> nodes) {}

    /** What is known of one incident so far. */
    private static final class Burn {
        private final long epoch;
        private List<String> blamed = List.of();
        private Set<String> nodes = Set.of();
        private boolean byDeletion;
        private boolean noFailure;

        Burn(long epoch) {
            this.epoch = epoch;
        }
    }

    private record Pending(Cost cost, Burn cause, long sinceNanos) {}

    private final Deque<Pending> pending = new ArrayDeque<>();

    /** Keeps deleted pods while the group is in trouble, because a cause may be found after its pod has gone. */
    private final Map<String, String> nodeOfPod = new BoundedMap<>(MAX_PODS);

    private Burn newest;

    /** The burn that began the latest interruption. */
    private Burn interrupting;

    private TimeLost lost;

    GroupCosts(RestoredStatus stored) {
        newest = new Burn(
                stored.incidents().stream().findFirst().map(Incident::epoch).orElse(0L));
        lost = stored.timeLost();
        long epoch = lost.ongoing().map(TimeLost.Interruption::epoch).orElse(newest.epoch);
        interrupting = epoch == newest.epoch ? newest : new Burn(epoch);
    }

    /** Records the result of an evaluation. {@code pods} includes those that have ended. */
    void observe(GroupState state, List<PodFact> pods, long nowNanos) {
        if (state.atRest() && nodeOfPod.size() > pods.size()) {
            nodeOfPod.clear();
        }
        pods.forEach(pod -> nodeOfPod.put(pod.uid(), pod.node()));
        state.incidents().stream().findFirst().ifPresent(incident -> onIncident(incident, pods, nowNanos));
        // A service goes on while its epoch is interrupted, so it loses no time.
        if (state.isService()) {
            lost = state.timeLost().with(Optional.empty());
        } else {
            onTimeLost(state.timeLost(), nowNanos);
        }
    }

    /** Removes and returns the charges that have waited long enough. */
    List<Charge> drainSettled(long nowNanos) {
        List<Charge> charges = new ArrayList<>();
        while (!pending.isEmpty() && nowNanos - pending.getFirst().sinceNanos() >= SETTLE_NANOS) {
            Pending settled = pending.removeFirst();
            if (!settled.cause().noFailure) {
                charges.add(new Charge(settled.cost(), settled.cause().nodes));
            }
        }
        return charges;
    }

    /** Returns the last charges of a deleted group, with the interruption from which it never recovered. */
    List<Charge> close(Moment now) {
        // The deletion of a job may remove its group before the last pod, and so before the incident is withdrawn.
        pending.stream()
                .filter(one -> one.cost().incidents() > 0 && one.cause().byDeletion)
                .forEach(one -> one.cause().noFailure = true);
        lost.ongoing().ifPresent(ongoing -> onTimeLost(lost.plus(ongoing, 0, now.wall()), now.nanos()));
        return drainSettled(now.nanos() + SETTLE_NANOS);
    }

    private void onIncident(Incident incident, List<PodFact> pods, long nowNanos) {
        boolean isNew = incident.epoch() > newest.epoch;
        if (isNew) {
            newest = new Burn(incident.epoch());
            queue(Cost.INCIDENT, newest, nowNanos);
        }
        newest.byDeletion = incident.isByDeletion();
        // A pod that completes after the group has recovered did fail before.
        boolean interrupted = isNew || lost.ongoing().isPresent();
        newest.noFailure |= incident.withdrawn() || (interrupted && isCompletion(incident, pods));
        if (!incident.failedPods().equals(newest.blamed)) {
            newest.blamed = incident.failedPods();
            newest.nodes = newest.blamed.stream()
                    .map(uid -> nodeOfPod.getOrDefault(uid, ""))
                    .filter(node -> !node.isEmpty())
                    .collect(Collectors.toSet());
        }
    }

    private static boolean isCompletion(Incident incident, List<PodFact> pods) {
        Set<String> completed = pods.stream()
                .filter(pod -> pod.finished() && pod.failure().isEmpty())
                .map(PodFact::uid)
                .collect(Collectors.toSet());
        return !incident.subjects().isEmpty() && completed.containsAll(incident.subjects());
    }

    private void onTimeLost(TimeLost next, long nowNanos) {
        if (lost.ongoing().isEmpty()) {
            interrupting = newest;
        }
        long seconds = next.seconds() - lost.seconds();
        long memberSeconds = next.memberSeconds() - lost.memberSeconds();
        if (memberSeconds > 0) {
            queue(new Cost(0, seconds, memberSeconds), interrupting, nowNanos);
        }
        lost = next;
    }

    private void queue(Cost cost, Burn cause, long nowNanos) {
        if (pending.size() < MAX_PENDING) {
            pending.add(new Pending(cost, cause, nowNanos));
        }
    }
}
