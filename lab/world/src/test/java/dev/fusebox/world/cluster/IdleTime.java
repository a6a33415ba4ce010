package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * Skips the time in which nothing happens. The wall clock and the operators' monotonic clocks jump, in steps of a
 * fiftieth of the quiet time so far. After each step, the hubs get the renewals that they have missed, and do a round of
 * their periodic work. So a deadline of the operator fires at most 2 % and 14 s late, and its first effect ends the skip.
 * Within a long step, the leader gets the reports of each job's pace at short intervals.
 *
 * <p>The agents of a job that works stand still, and their monotonic clocks leave the time out, because they would take
 * a jump for a freeze. While a job has no command, its agents' clocks jump too, and the world runs after each step.
 */
public final class IdleTime {
    /** Outlasts the ten seconds between an agent's summaries, and the delay of a status. */
    private static final long SETTLE_NANOS = World.nanos(20);

    /** Agents renew their contact with the operator in this time before an alarm that may harm a job. */
    private static final long LEAD_NANOS = World.nanos(20);

    /** A hub evaluates a group at rest once in 25 ticks. It takes its loop for late for ten seconds after a jump. */
    private static final int TICKS = 25;

    private static final long TICK_NANOS = World.nanos(0.56);
    private static final long ROUND_NANOS = TICKS * TICK_NANOS;
    private static final int STEPS_PER_QUIET_TIME = 50;

    private static final int LONG_STEPS_PER_QUIET_TIME = 5;

    /** Two such gaps just fill a block of five minutes, so the operator's blocks are as long as with real summaries. */
    private static final long REPORT_NANOS = World.nanos(155);

    /** Within a step, the leader evaluates the job after this many reports. Evaluations take most of a run's time. */
    public int reportsPerEvaluation = 48;

    /** While this holds, the steps are a fifth of the quiet time, so a deadline of the operator may be that late. */
    public BooleanSupplier takesLongSteps = () -> false;

    private final World world;
    private final Alarms alarms;
    private final BooleanSupplier workloadsRest;

    /** Takes the condition under which the workloads would only go on as they are. */
    public IdleTime(World world, BooleanSupplier workloadsRest) {
        this.world = world;
        this.alarms = world.alarms;
        this.workloadsRest = workloadsRest;
        world.api.model.watch(change -> {
            if (!change.path().contains("/leases/") && !changesOnlyPace(change)) {
                alarms.stir();
            }
        });
    }

    /** Such a write ends a skip too, but no agent or controller reacts to it, so the next skip may follow at once. */
    private static boolean changesOnlyPace(ApiServerModel.Change change) {
        return change.after().path("status").has("pace")
                && change.before().path("status").has("pace")
                && withoutPace(change.before()).equals(withoutPace(change.after()));
    }

    /** The messages of the conditions repeat the figures. */
    private static JsonNode withoutPace(JsonNode group) {
        ObjectNode copy = group.deepCopy();
        copy.withObjectProperty("metadata").remove("resourceVersion");
        copy.withObjectProperty("status").remove(List.of("pace", "problems"));
        copy.at("/status/conditions").forEach(condition -> ((ObjectNode) condition).remove("message"));
        return copy;
    }

    /** Runs until the condition holds, at most for that long, and passes the skipped seconds on. Returns whether it holds. */
    public boolean runUntil(BooleanSupplier condition, int seconds, IntConsumer onSkip) {
        double end = world.now() + seconds;
        while (!condition.getAsBoolean() && world.now() < end) {
            onSkip.accept(skip((int) (end - world.now())));
            world.run(1);
        }
        return condition.getAsBoolean();
    }

    /** Skips up to that many seconds if nothing has happened for a while, and returns how many. Call it once per second. */
    public int skip(int atMost) {
        if (!workloadsRest.getAsBoolean()) {
            alarms.stir();
        }
        long from = alarms.nowNanos();
        long until = Math.min(from + World.nanos(atMost), alarms.nextNanos(LEAD_NANOS));
        if (alarms.quietNanos() < SETTLE_NANOS || until - from < ROUND_NANOS) {
            return 0;
        }
        List<SimGroup> waiting = world.groups.stream()
                .filter(group -> group.job.filter(job -> job.commands.isEmpty()).isPresent())
                .toList();
        if (!clusterRests() || !waiting.stream().allMatch(this::hasOnlySoundPods)) {
            alarms.stir();
            return 0;
        }

        List<Replica> replicas = world.operators.running();
        // A follower holds no groups, so it needs no rounds.
        List<Replica> working = world.operators.leader().map(List::of).orElse(replicas);
        int steps = takesLongSteps.getAsBoolean() ? LONG_STEPS_PER_QUIET_TIME : STEPS_PER_QUIET_TIME;
        boolean idle;
        do {
            long room = until - alarms.nowNanos() - ROUND_NANOS;
            boolean wholeWay = replicas.isEmpty() && waiting.isEmpty();
            idle = step(working, wholeWay ? room : Math.min(room, alarms.quietNanos() / steps));
        } while (idle && waiting.isEmpty() && until - alarms.nowNanos() >= ROUND_NANOS);

        long skipped = alarms.nowNanos() - from;
        world.pods.stream()
                .filter(pod -> waiting.contains(pod.group))
                .flatMap(pod -> pod.agent().stream())
                .forEach(agent -> agent.process.jump(skipped));
        replicas.forEach(Replica::catchUp);
        alarms.rearm();
        return (int) Math.round(skipped / 1e9);
    }

    private boolean clusterRests() {
        return world.api.isUp()
                && world.operators.running().stream().allMatch(Replica::rests)
                && world.nodes.stream().noneMatch(SimNode::isOverdue)
                && world.pods.stream().allMatch(IdleTime::rests)
                && world.groups.stream()
                        .flatMap(group -> group.job.stream())
                        .allMatch(job -> job.commands.stream().allMatch(SimCommand::isUndisturbed));
    }

    /** Kubernetes will evict a live pod from a silent node, and a kubelet will end a terminating one. */
    private static boolean rests(SimPod pod) {
        return pod.node.reachesApi() ? pod.isGone() || !pod.isTerminating() : !pod.isLive();
    }

    /** Without a running job, evidence against a pod comes from probes, which a skip would interrupt. */
    private boolean hasOnlySoundPods(SimGroup group) {
        return world.pods.stream()
                .filter(pod -> pod.group == group && !pod.isGone() && world.api.has(pod.path))
                .allMatch(pod -> pod.isUntouched() && !pod.operatorBlocked);
    }

    /** Jumps that far, and then does a round. Returns whether the hubs have had no effect. */
    private boolean step(List<Replica> replicas, long jumpNanos) {
        boolean reports = !replicas.isEmpty()
                && world.groups.stream()
                        .anyMatch(group -> group.job.flatMap(job -> job.pace).isPresent());
        long left = World.nanos(Math.floor(jumpNanos / 1e9));
        boolean idle = true;
        for (int report = 1; reports && idle && left > REPORT_NANOS; report++) {
            alarms.skip(REPORT_NANOS);
            left -= REPORT_NANOS;
            if (report % reportsPerEvaluation == 0) {
                replicas.forEach(Replica::catchUp);
                idle = all(replicas, Replica::turnsWithoutEffect);
                left = replicas.stream().anyMatch(Replica::defersStatus) ? 0 : left;
            } else {
                idle = all(replicas, Replica::readsPaceWithoutEffect);
            }
        }
        if (idle) {
            alarms.skip(left);
            replicas.forEach(Replica::catchUp);
        }
        for (int tick = 0; tick < TICKS && idle; tick++) {
            alarms.skip(TICK_NANOS);
            idle = all(replicas, Replica::turnsWithoutEffect);
        }
        return idle;
    }

    private static boolean all(List<Replica> replicas, Predicate<Replica> hasNoEffect) {
        boolean idle = true;
        for (Replica replica : replicas) {
            idle &= hasNoEffect.test(replica);
        }
        return idle;
    }
}
