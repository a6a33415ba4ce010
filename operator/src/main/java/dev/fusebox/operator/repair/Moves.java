package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.incident.Crash;
import dev.fusebox.operator.health.incident.Crashes;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodDiagnosis;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.RepairHistory;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Moves a pod off a node on which it crashes, and judges the result. An error's text cannot tell a bad GPU from a bug,
 * so the move is the test. Not thread-safe; time is an argument.
 */
final class Moves {
    private static final int NO_ROOM_SECONDS = 600;
    private static final long JITTER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The moves that have not helped, while their nodes are still held. */
    private final Map<RemovalId, Job.Acquittal> acquittals = new HashMap<>();

    private Optional<Long> noRoomSinceNanos = Optional.empty();
    private boolean holdsNodes;

    /** A move that is due. Its node comes first, so that the new pod cannot land there. */
    record Move(PodFact pod, boolean onNode, Removal removal) {}

    /** Judges the group's earlier moves, and returns the step that is due now. */
    Optional<Move> review(RepairPlanner.Group group, RepairHistory history, ClusterView cluster) {
        judge(group, history, cluster);
        Instant now = cluster.now().wall();
        return group.crashes()
                .groundToMove()
                .filter(ground -> group.replaces() && !group.awaitsResume())
                .flatMap(ground -> group.crashes()
                        .newest()
                        .flatMap(Crash::alone)
                        .filter(pod -> cluster.isSupervised(pod, group.spec().key()))
                        .filter(pod -> !stays(RemovalId.rankOf(pod), history, now)
                                && !stays(RemovalId.ALL_RANKS, history, now))
                        .flatMap(pod -> step(pod, ground, group.state().epoch(), cluster)));
    }

    private boolean stays(String rank, RepairHistory history, Instant now) {
        return history.latest(RemovalId.Kind.STAY, rank, now).isPresent()
                || acquittals.values().stream()
                        .anyMatch(known -> known.stay().rank().equals(rank));
    }

    private static Optional<Move> step(PodFact pod, Removal.Ground ground, long epoch, ClusterView cluster) {
        Optional<BadNodeMark> mark = Optional.ofNullable(cluster.bad().marks().get(pod.node()));
        int round = mark.map(known -> known.move().round())
                .or(() -> cluster.facts()
                        .node(pod.node())
                        .map(node -> BadNodeMark.nextRound(node, cluster.now().wall())))
                .orElse(1);
        RemovalId id = new RemovalId(RemovalId.Kind.MOVE, epoch, RemovalId.rankOf(pod), round);
        boolean tainted =
                cluster.facts().node(pod.node()).filter(NodeFact::tainted).isPresent();
        boolean left = cluster.facts().pod(pod.uid()).filter(PodFact::live).isEmpty();
        // A node that was released after this move is not tainted again for the same crash.
        boolean over = left && (tainted || cluster.bad().hasSeen(pod.node(), epoch, id.rank()));
        return over ? Optional.empty() : Optional.of(new Move(pod, !tainted, new Removal(ground, id, List.of())));
    }

    private void judge(RepairPlanner.Group group, RepairHistory history, ClusterView cluster) {
        Moment now = cluster.now();
        Map<String, RemovalId> moves = cluster.bad().movesOf(group.spec().key());
        // The node's watch can be ahead of the group's, which brings the history.
        acquittals
                .entrySet()
                .removeIf(known -> !moves.containsValue(known.getKey())
                        && (group.state().fuse() == Fuse.INTACT
                                || history.contains(known.getValue().stay().text(), now.wall())));
        holdsNodes = !moves.isEmpty();
        boolean noRoom = holdsNodes
                && group.state().selected().stream().anyMatch(pod -> pod.diagnosis(PodDiagnosis.Kind.UNSCHEDULABLE)
                        .isPresent());
        noRoomSinceNanos = noRoom ? Optional.of(noRoomSinceNanos.orElse(now.nanos())) : Optional.empty();
        moves.forEach((node, move) -> group.crashes()
                .newest()
                .filter(crash -> crash.epoch() > move.epoch())
                .filter(crash ->
                        crash.alone().filter(pod -> pod.node().equals(node)).isEmpty())
                .flatMap(crash -> followed(move, crash, group.crashes()))
                .or(() -> noRoomSinceNanos
                        .filter(since -> now.secondsSince(since) >= NO_ROOM_SECONDS)
                        .map(since -> acquittal(
                                move, RemovalId.ALL_RANKS, "the job has found no other room for ten minutes")))
                .ifPresent(found -> acquittals.putIfAbsent(move, found)));
    }

    private static Optional<Job.Acquittal> followed(RemovalId move, Crash later, Crashes crashes) {
        Optional<Crash> before = crashes.of(move.epoch());
        boolean sameError = before.map(crash -> crash.failure().hasSameErrorAs(later.failure()))
                .orElse(true);
        boolean twice = crashes.groundToMove().equals(Optional.of(Removal.Ground.REPEATED_FAILURE));
        Optional<PodFact> moved =
                later.alone().filter(pod -> RemovalId.rankOf(pod).equals(move.rank()));
        if (moved.isPresent() && (sameError || twice)) {
            return moved.map(pod -> acquittal(
                    move,
                    move.rank(),
                    "the failure has followed " + pod.name() + " to node " + pod.node()
                            + ", so the program is the cause"));
        }
        // If all ranks have a bug, the fastest one ends the others and seems to fail alone.
        return before.filter(crash -> sameError && (later.alone().isEmpty() || gotNoFurther(crash, later)))
                .map(crash -> acquittal(
                        move,
                        RemovalId.ALL_RANKS,
                        "the job fails in the same way without it, so the program is the cause"));
    }

    private static boolean gotNoFurther(Crash before, Crash later) {
        return later.epoch() == before.epoch() + 1 && later.ranNanos() <= 2 * before.ranNanos() + JITTER_NANOS;
    }

    private static Job.Acquittal acquittal(RemovalId move, String rank, String why) {
        return new Job.Acquittal(new RemovalId(RemovalId.Kind.STAY, move.epoch(), rank, 1), why);
    }

    /** Returns why that move's node is given back early, if it is. */
    Optional<Job.Acquittal> acquittalOf(RemovalId move) {
        return Optional.ofNullable(acquittals.get(move));
    }

    boolean isIdle() {
        return !holdsNodes && acquittals.isEmpty();
    }
}
