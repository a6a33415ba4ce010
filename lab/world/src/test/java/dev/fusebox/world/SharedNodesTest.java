package dev.fusebox.world;

import static dev.fusebox.world.UnattendedScenario.HOUR;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.IdleTime;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Jobs of two namespaces share eight nodes. The referee of replacements knows only one job, so the
 * tests name the closed nodes themselves.
 */
class SharedNodesTest {
    private final World world = new World(1, 8, new Grants(Set.of(), Set.of("job", "other"), false, false));
    private final List<UnattendedJob> jobs = new ArrayList<>();

    @BeforeEach
    void warmUp() {
        world.operators.busy = true;
        world.run(Limits.WARM_UP_SECONDS);
    }

    @AfterEach
    void noRankRunsTwice() {
        world.close();
        jobs.forEach(job ->
                assertThat(job.job.referee.violations()).as(world::timeline).isEmpty());
    }

    @Test
    void secondJobGetsANodeThatWasLeftOnlyForLackOfOthersAndLeavesItAtItsFirstFailure() {
        UnattendedJob first = submit("job", 2);
        SimNode bad = first.workload.pod(0).node;
        crash(first, 0);
        crash(first, 0);
        expectClosed("n0");
        assertThat(new IdleTime(world, first::works).runUntil(() -> bad.softTaints() > 0, 2 * HOUR, skipped -> {}))
                .as(world::timeline)
                .isTrue();

        UnattendedJob second = submit("other", 2);
        assertThat(bad.pods()).as(world::timeline).isEmpty();

        world.nodes.stream().filter(node -> node != bad).forEach(second.workload.scheduler.taken::add);
        recovers(second, second.workload.pod(0)::evict);
        assertThat(second.workload.pod(0).node).as(world::timeline).isSameAs(bad);

        second.workload.scheduler.taken.clear();
        crash(second, 0);
        expectClosed("n0");
        assertThat(bad.pods()).as(world::timeline).isEmpty();
    }

    @Test
    void oneNamespaceClosesTwoOfEightNodesAndBothTogetherThree() {
        UnattendedJob first = submit("job", 2);
        UnattendedJob second = submit("other", 2);

        breakDevice(first, 0);
        breakDevice(first, 1);
        expectClosed("n0", "n1");
        breakDevice(first, 0);
        expectClosed("n0", "n1");

        breakDevice(second, 0);
        expectClosed("n0", "n1", "n2");
        breakDevice(second, 1);
        expectClosed("n0", "n1", "n2");
    }

    @Test
    void closedNodeThatIsDownTakesNothingFromTheQuota() {
        UnattendedJob job = submit("job", 3);
        recovers(job, job.workload.pod(0).node::powerOff);

        breakDevice(job, 1);
        breakDevice(job, 2);
        expectClosed("n0", "n1", "n2");
    }

    @Test
    void closedNodeOfAnotherPoolTakesNothingFromTheQuota() {
        world.nodes
                .subList(0, 2)
                .forEach(node -> world.api.merge(
                        node.path, "{'metadata':{'labels':{'node.kubernetes.io/instance-type':'small'}}}"));
        UnattendedJob job = submit("job", 2);

        breakDevice(job, 0);
        breakDevice(job, 0);
        breakDevice(job, 0);
        expectClosed("n0", "n2", "n3");
    }

    private UnattendedJob submit(String namespace, int pods) {
        UnattendedJob job = new UnattendedJob(
                world,
                namespace,
                UnattendedJob.Shape.of(SimOwner.JOB_SET, pods),
                "unattended",
                FailurePolicy.RECOMMENDED_JOB_SET,
                0);
        world.referee.judgeOnlyNotices();
        job.job.saveSeconds = OptionalDouble.of(0.1);
        jobs.add(job);
        await(job::works);
        return job;
    }

    /** The kubelet reports the pod's device as unhealthy until the job has restarted. */
    private void breakDevice(UnattendedJob job, int index) {
        SimPod pod = job.workload.pod(index);
        pod.unhealthyDevice = true;
        crash(job, index);
        pod.unhealthyDevice = false;
    }

    private void crash(UnattendedJob job, int index) {
        recovers(job, () -> job.crash(job.workload.pod(index), Crash.EXCEPTION));
    }

    private void recovers(UnattendedJob job, Runnable fault) {
        world.run(5);
        long epoch = job.job.referee.latestEpoch();
        fault.run();
        await(() -> job.job.referee.latestEpoch() > epoch && job.works());
    }

    private void await(BooleanSupplier condition) {
        assertThat(world.runUntil(condition, 120)).as(world::timeline).isTrue();
    }

    private void expectClosed(String... names) {
        assertThat(world.nodes.stream().filter(SimNode::isHeld).map(node -> node.name))
                .as(world::timeline)
                .containsExactly(names);
    }
}
