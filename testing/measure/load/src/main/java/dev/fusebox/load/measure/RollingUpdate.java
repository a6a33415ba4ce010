package dev.fusebox.load.measure;

import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.load.agents.Member;
import dev.fusebox.load.agents.Swarm;
import dev.fusebox.load.agents.SwarmGroup;
import dev.fusebox.load.cluster.Layout;
import dev.fusebox.load.cluster.Population;
import java.time.Duration;
import java.util.List;

/**
 * Replaces the pods of the first group one by one, and counts the bytes that the operator sends. Each step waits until
 * all members have its roster, so the operator cannot combine any two.
 */
public record RollingUpdate(Population population, Swarm swarm, Layout layout) {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration STEP_LIMIT = Duration.ofSeconds(60);
    private static final double MOST_MEGABYTES = 100;
    private static final int PODS_PER_LINE = 25;

    /** Replaces these pods, which are the first ones of the group. */
    public Bound measure(List<Member> pods, Lines lines) {
        SwarmGroup group = swarm.group(layout.key(0));
        long before = swarm.receivedBytes();
        for (int i = 0; i < pods.size(); i++) {
            if (i % PODS_PER_LINE == 0) {
                lines.say("replacing pod " + (i + 1) + " of " + pods.size());
            }
            population.terminate(pods.get(i));
            group.leave(pods.get(i));
            awaitWhole(group, layout.groupSize() - 1);
            population.remove(pods.get(i));
            swarm.add(layout.key(0), List.of(population.pod(0, i)), 0);
            awaitWhole(group, layout.groupSize());
        }
        return new Bound(
                "rolling update of " + pods.size() + " pods: sent by the operator",
                (swarm.receivedBytes() - before) / 1e6,
                MOST_MEGABYTES,
                "MB");
    }

    private static void awaitWhole(SwarmGroup group, int members) {
        long deadline = System.nanoTime() + STEP_LIMIT.toNanos();
        while (!group.isIntact(members)) {
            if (System.nanoTime() > deadline) {
                throw new CommandFailure(
                        "not all agents have a roster of " + members + " after " + STEP_LIMIT.toSeconds() + " s");
            }
            Pause.sleep(POLL);
        }
    }
}
