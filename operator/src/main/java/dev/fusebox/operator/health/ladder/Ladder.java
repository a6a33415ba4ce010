package dev.fusebox.operator.health.ladder;

import dev.fusebox.operator.health.ladder.Recovery.Order;
import dev.fusebox.operator.roster.NewPodRules;
import dev.fusebox.operator.roster.NewPodRules.Placement;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RemovalId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides how a job recovers. docs/reference/recovery.md has the table. Pure. */
public final class Ladder {
    /** The waits for room after so many moves add up to a quarter of an hour, which is enough for an autoscaler. */
    private static final int MAX_MOVES = 4;

    private Ladder() {}

    /** Returns the step that is due, with its reason. */
    public static Recovery decide(Facts facts) {
        Optional<HandOver> fatal =
                facts.failed().flatMap(HandOver::forFatalCode).filter(any -> allows(facts, Step.HAND_OVER));
        Optional<Order> climb = facts.failed().filter(any -> fatal.isEmpty()).flatMap(failed -> failed.site()
                .flatMap(site -> climb(facts, failed.attempt(), site)));
        Optional<HandOver> handOver = facts.holdUp()
                .waiting()
                .flatMap(waiting -> HandOver.forWait(facts, waiting))
                .or(() -> fatal)
                .or(() -> facts.failed().flatMap(failed -> HandOver.forCount(facts, failed)
                        .or(() -> HandOver.forNewPods(facts, failed))))
                .filter(any -> climb.isEmpty() && allows(facts, Step.HAND_OVER));
        return new Recovery(
                climb,
                Stream.concat(ofLifeless(facts), ofLost(facts))
                        .filter(order -> allows(facts, order.step()))
                        .toList(),
                handOver);
    }

    private static Optional<Order> climb(Facts facts, Attempt last, Facts.Site site) {
        PodFact pod = site.pod();
        Recurrence recurrence = new Recurrence(facts.history(), last, facts.pods());
        Stream<Order> anotherNode = Stream.of(
                        when(pod.containers().unhealthyDevice(), Ground.UNHEALTHY_DEVICE),
                        when(site.listedCondition(), Ground.NODE_CONDITION),
                        when(recurrence.accusesNode(), Ground.REPEATED_FAILURE))
                .flatMap(Optional::stream)
                .filter(ground -> canMove(facts, pod))
                .map(ground -> order(facts, pod, ground, RemovalId.Kind.MOVE));
        Stream<Order> newPod = Stream.of(
                        when(site.closed() && rules(pod).placement() == Placement.FREE, Ground.CLOSED_NODE),
                        when(!site.closed() && recurrence.callsForNewPod(), Ground.RESTART_FAILED))
                .flatMap(Optional::stream)
                .filter(ground -> pod.live())
                .map(ground -> order(facts, pod, ground, RemovalId.Kind.RENEW));
        return Stream.concat(anotherNode, newPod)
                .filter(order ->
                        allows(facts, order.step()) && !site.blocked().contains(order.step()) && survives(pod, 1))
                .findFirst();
    }

    private static Stream<Order> ofLifeless(Facts facts) {
        Map<PodFact, RemovalId> pods = facts.holdUp().lifeless();
        return pods.entrySet().stream()
                .filter(due -> survives(due.getKey(), pods.size()))
                .map(due -> new Order(due.getKey(), new Removal(Ground.LIFELESS_RESTART, due.getValue(), List.of())));
    }

    /** The planner adds its doubts about each pod when it acts, so that they are never out of date. */
    private static Stream<Order> ofLost(Facts facts) {
        return facts.holdUp().lost().entrySet().stream().flatMap(lost -> {
            PodFact pod = lost.getKey();
            Removal removal = lost.getValue();
            if (!survives(pod, 1)) {
                return Stream.of(new Order(
                        pod, new Removal(removal.ground(), removal.id(), List.of(Reason.WOULD_END_WORKLOAD))));
            }
            // A pod that has worked on the node since the last replacement speaks for it.
            boolean moves = pod.live()
                    && removal.id().round() > 1
                    && removal.ground().isOnLiveNode()
                    && canMove(facts, pod)
                    && new Recurrence(
                                    facts.history(), Attempt.unanswered(facts.epoch(), facts.now(), pod), facts.pods())
                            .accusesNode();
            return Stream.concat(
                    when(moves, Ground.REPEATED_FAILURE)
                            .map(ground -> order(facts, pod, ground, RemovalId.Kind.MOVE))
                            .stream(),
                    Stream.of(new Order(pod, new Removal(removal.ground(), removal.id(), List.of()))));
        });
    }

    /** Returns why a node that the job has left is given back early, as a clause. */
    public static Optional<String> acquittal(History history, String node, BadNodeMark mark, Duration withoutRoom) {
        long minutes = 1L << Math.max(0, history.countInStreak(Step.ANOTHER_NODE) - 1);
        if (!mark.hasOutsideEvidence() && withoutRoom.toMinutes() >= minutes) {
            return Optional.of("the job finds no other room");
        }
        // A leader that is lost during a move may not have stored its last attempt.
        List<History.Entry> since = history.entries().reversed().stream()
                .filter(entry -> entry.attempt().epoch() <= mark.move().epoch()
                        && entry.attempt().isOn(node))
                .limit(1)
                .flatMap(last -> history.entries().stream().dropWhile(Predicate.not(last::equals)))
                .toList();
        // If all ranks have a bug, the fastest one ends the others and seems to fail alone.
        return since.stream()
                .filter(later -> later.next().isPresent()
                        && !later.attempt().isOn(node)
                        && later.attempt().hasSameErrorAs(since.getFirst().attempt()))
                .filter(later -> later.attempt().isOfRank(mark.move().rank())
                        || later.streak() > since.getFirst().streak())
                .findFirst()
                .map(later -> "the job fails in the same way without it");
    }

    private static boolean canMove(Facts facts, PodFact pod) {
        return rules(pod).placement() != Placement.PINNED
                && facts.history().countInStreak(Step.ANOTHER_NODE) < MAX_MOVES;
    }

    /** Returns whether the workload survives so many evictions. A controller that recreates all pods counts one. */
    private static boolean survives(PodFact pod, int evictions) {
        return !pod.live()
                || rules(pod).evictionsLeft() >= (pod.command().rules().recreatesAllPods() ? 1 : evictions);
    }

    private static boolean allows(Facts facts, Step step) {
        return !facts.forbidden().contains(step);
    }

    private static NewPodRules rules(PodFact pod) {
        return pod.command().rules().newPod();
    }

    private static Optional<Ground> when(boolean holds, Ground ground) {
        return holds ? Optional.of(ground) : Optional.empty();
    }

    private static Order order(Facts facts, PodFact pod, Ground ground, RemovalId.Kind kind) {
        return new Order(
                pod, new Removal(ground, new RemovalId(kind, facts.epoch(), RemovalId.rankOf(pod), 1), List.of()));
    }
}
