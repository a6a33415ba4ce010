package dev.fusebox.world.life;

import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.World;
import java.util.List;

/**
 * The person who looks into a slow job, the same for every rival. That takes a full day after an alert, and a week
 * without one. The person finds every slow node, whatever its cause, and drains those for which there is a spare.
 */
final class Person {
    private static final int ANSWER_SECONDS = Settings.DAY;
    private static final int NOTICE_SECONDS = 7 * Settings.DAY;

    /** Without an alert, a smaller slowdown is never noticed. */
    private static final double NOTICEABLE = 0.05;

    private static final int NEVER = Integer.MAX_VALUE;

    private final World world;
    private final SimulatedJob job;
    private final Machines machines;
    private final Account account;
    private int answersAt = NEVER;
    private int noticesAt = NEVER;

    Person(World world, SimulatedJob job, Machines machines, Account account) {
        this.world = world;
        this.job = job;
        this.machines = machines;
        this.account = account;
    }

    /** Returns for how long the person will do nothing, unless something else happens. */
    int idleSeconds(int now) {
        int left = Math.min(answersAt, noticesAt) - now;
        return left > 0 || job.program.isSteady() ? left : NEVER;
    }

    /** Watches the alert and the job, and acts when it is time and the job works. */
    void attend(int now) {
        answersAt = job.alerts() ? Math.min(answersAt, now + ANSWER_SECONDS) : NEVER;
        if (!job.program.isSteady()) {
            return;
        }
        noticesAt = job.program.slowdown() >= NOTICEABLE ? Math.min(noticesAt, now + NOTICE_SECONDS) : NEVER;
        if (now >= Math.min(answersAt, noticesAt)) {
            answersAt = NEVER;
            noticesAt = NEVER;
            look();
        }
    }

    private void look() {
        account.looks++;
        List<SimNode> slow = job.pods().stream()
                .map(pod -> pod.node)
                .filter(node -> node.slowdown() > 0)
                .toList();
        if (slow.isEmpty()) {
            world.log("the person accepts the pace");
            job.acceptPace();
        }
        long spares = world.nodes.stream()
                .filter(job.workload().orElseThrow().scheduler::hasRoom)
                .count();
        slow.stream().limit(spares).forEach(node -> {
            world.log("the person drains " + node);
            machines.drainForSlowness(node);
        });
    }
}
