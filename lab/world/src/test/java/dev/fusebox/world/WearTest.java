package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.IdleTime;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.ProgramProbes;
import dev.fusebox.world.cluster.Retained;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.LastingFault;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A job of three pods meets bursts of thirty faults, seven hours apart. Its first pod outlives all the others. */
@Tag("long")
class WearTest {
    private static final int BURST = 30;

    /** The rarest fault comes nine more times after the first burst, so a collection that it fills exceeds this. */
    private static final int SLACK = 8;

    /** The collections that keep their newest entries, with their limits for this job. None grows with a job's size. */
    private static final Map<String, Integer> LIMITS = Map.ofEntries(
            Map.entry("AgentState.probed", 3 * 32),
            Map.entry("AgentStates.ofDeletedPods", 1_024),
            Map.entry("AgentStates.shared", 4_096),
            Map.entry("BurnCause.subjects", 64 + SLACK),
            Map.entry("Dismissals.deleted", 128),
            Map.entry("HeldNodes.ownEvictions", 4_096),
            Map.entry("NodeRecord.entries", 6 * NodeRecord.MAX_ENTRIES),
            Map.entry("NodeRecords.written", 4_096),
            Map.entry("ReportBuilder.causes", 64),
            Map.entry("ReportBuilder.timings", 64),
            Map.entry("ReportedSupervisors.reports", 1_024 + 3));

    private final World world = new World(1, 6, UnattendedJob.GRANTS, 400);
    private final Program program = new Program(world, 3);
    private final IdleTime idle = new IdleTime(world, program::rests);
    private final UnattendedJob job = new UnattendedJob(world, UnattendedJob.Shape.of(SimOwner.STATEFUL_SET, 3));
    private int statusBytes;

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void statusAndCollectionsAreNoLargerAfterThreeHundredFaultsThanAfterThirty() {
        start();
        SimPod oldest = job.workload.pod(0);
        double firstSeconds = playBurst();
        int firstBytes = statusBytes;
        Map<String, Integer> first = retained(oldest);
        double lastSeconds = 0;
        for (int burst = 2; burst <= 10; burst++) {
            lastSeconds = playBurst();
        }
        Map<String, Integer> last = retained(oldest);
        System.out.printf(
                "after 30 and 300 faults: status of %d and %d bytes, %d and %d entries, bursts of %.0f and %.0f s%n",
                firstBytes, statusBytes, sum(first), sum(last), firstSeconds, lastSeconds);

        assertThat(last)
                .containsKeys(LIMITS.keySet().toArray(String[]::new))
                .allSatisfy((field, entries) -> assertThat(entries)
                        .as(field)
                        .isLessThanOrEqualTo(LIMITS.getOrDefault(field, first.getOrDefault(field, 0) + SLACK)));
        // The numbers in the status get more digits.
        assertThat(statusBytes).isLessThan(firstBytes + firstBytes / 20);
        assertThat(lastSeconds).isLessThan(1.2 * firstSeconds);
        assertThat(job.workload.pod(0)).isSameAs(oldest);
        assertThat(job.violations()).isEmpty();
    }

    private void start() {
        world.operators.busy = true;
        world.operators.onStatusWrite =
                group -> statusBytes = Serialization.asJson(group.getStatus()).length();
        job.job.saveSeconds = OptionalDouble.of(0.1);
        job.run(program);
        ProgramProbes.watch(world, job.job, program);
        program.reportsSteps = true;
        program.failsWithPeers = true;
        world.run(Limits.WARM_UP_SECONDS + 30);
    }

    /** Returns for how many seconds the burst has stopped the job. The job saves a checkpoint between two faults. */
    private double playBurst() {
        double lostSeconds = 0;
        for (int fault = 0; fault < BURST; fault++) {
            int starts = program.starts();
            double from = world.now();
            inject(fault, job.workload.pod(1 + fault % 2));
            assertThat(world.runUntil(() -> program.starts() > starts && program.isSteady(), 900))
                    .as(world::timeline)
                    .isTrue();
            lostSeconds += world.now() - from;
            world.run(32);
            world.forgetDeletedPods();
        }
        idle.runUntil(() -> false, 7 * UnattendedScenario.HOUR, program::skip);
        return lostSeconds;
    }

    private void inject(int fault, SimPod pod) {
        switch (fault) {
            case 0, 5, 10, 15, 20, 25 -> program.crash(pod, Crash.EXCEPTION);
            case 2, 7, 12, 17, 22, 27 -> pod.killForMemory();
            case 3 -> program.hang(pod);
            case 4, 19 -> LastingFault.POD_FROZEN.inject(world, job, pod);
            case 9 -> {
                pod.node.powerOff();
                world.after(40, pod.node::powerOn);
            }
            default -> pod.evict();
        }
    }

    private Map<String, Integer> retained(SimPod pod) {
        Map<String, Integer> entries =
                new TreeMap<>(Retained.by(world.operators.leader().orElseThrow()));
        Retained.byAgentOf(pod).forEach((field, count) -> entries.merge(field, count, Integer::sum));
        return entries;
    }

    private static int sum(Map<String, Integer> entries) {
        return entries.values().stream().mapToInt(Integer::intValue).sum();
    }
}
