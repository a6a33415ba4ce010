package dev.fusebox.world.cluster;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Skips the time in which all is well. The wall clock and the operators' monotonic clocks jump, in steps of a fiftieth
 * of the quiet time so far. After each step, the hubs get the renewals that they have missed, and do a round of their
 * periodic work. So a deadline of the operator fires at most 2 % and 14 s late, and its first effect ends the skip.
 * Agents and supervisors stand still, and their monotonic clocks leave the time out.
 */
public final class IdleTime {
    /** Outlasts the node controller's grace, and the timeouts of the profiles. */
    private static final long SETTLE_NANOS = World.nanos(70);

    /** Agents renew their contact with the operator in this time before an alarm. */
    private static final long LEAD_NANOS = World.nanos(20);

    /** A hub evaluates a group at rest once in 25 ticks. It takes its loop for late for ten seconds after a jump. */
    private static final int TICKS = 25;

    private static final long TICK_NANOS = World.nanos(0.56);
    private static final int STEPS_PER_QUIET_TIME = 50;

    private final World world;
    private final BooleanSupplier workloadsRest;
    private long busyNanos;

    /** Takes the condition under which the workloads would only go on as they are. */
    public IdleTime(World world, BooleanSupplier workloadsRest) {
        this.world = world;
        this.workloadsRest = workloadsRest;
        world.api.model.watch(change -> {
            if (!change.path().contains("/leases/")) {
                busyNanos = world.alarms.nowNanos();
            }
        });
    }

    /** Skips up to that many seconds if all has been well for a while, and returns how many. Call it once per second. */
    public int skip(int atMost) {
        Alarms alarms = world.alarms;
        long from = alarms.nowNanos();
        busyNanos = rests() ? Math.max(busyNanos, alarms.rangNanos()) : from;
        long until = Math.min(from + World.nanos(atMost), alarms.nextNanos() - LEAD_NANOS);
        if (from - busyNanos < SETTLE_NANOS || until - from < TICKS * TICK_NANOS) {
            return 0;
        }
        List<Replica> replicas = world.operators.running();
        while (until - alarms.nowNanos() >= TICKS * TICK_NANOS) {
            long room = until - alarms.nowNanos() - TICKS * TICK_NANOS;
            long step = replicas.isEmpty() ? room : (alarms.nowNanos() - busyNanos) / STEPS_PER_QUIET_TIME;
            alarms.skip(World.nanos(Math.floor(Math.min(room, step) / 1e9)));
            if (!staysIdle(replicas)) {
                busyNanos = alarms.nowNanos();
                break;
            }
        }
        replicas.forEach(Replica::catchUp);
        alarms.rearm();
        return (int) Math.round((alarms.nowNanos() - from) / 1e9);
    }

    private boolean rests() {
        return workloadsRest.getAsBoolean()
                && world.api.isUp()
                && world.operators.running().stream().allMatch(Replica::rests)
                && world.pods.stream().noneMatch(pod -> pod.isLive() && !pod.node.reachesApi());
    }

    private boolean staysIdle(List<Replica> replicas) {
        replicas.forEach(Replica::catchUp);
        boolean idle = true;
        for (int tick = 0; tick < TICKS && idle; tick++) {
            world.alarms.skip(TICK_NANOS);
            for (Replica replica : replicas) {
                idle &= replica.turnsWithoutEffect();
            }
        }
        return idle;
    }
}
