package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.Replica;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.LastingFault;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;

/** The base of tests that play one story of an unattended job. Pod {@code mi} has index i, and starts on {@code ni}. */
abstract class UnattendedScenario {
    static final int HOUR = 3_600;
    static final String OPT_OUT = "{'metadata':{'labels':{'" + NodeFact.EXCLUDE + "':'true'}}}";

    @SuppressWarnings("NullAway.Init") // Each test calls start first.
    World world;

    @SuppressWarnings("NullAway.Init")
    UnattendedJob job;

    /** Starts a JobSet of three pods on six nodes. */
    void start() {
        start(UnattendedJob.Shape.of(SimOwner.JOB_SET, 3), 6);
    }

    void start(UnattendedJob.Shape shape, int nodes) {
        start(shape, nodes, UnattendedJob.GRANTS);
    }

    /** Starts a job whose commands save at once, and whose pods Kubernetes leaves on lost nodes. */
    void start(UnattendedJob.Shape shape, int nodes, Grants grants) {
        world = new World(1, nodes, grants);
        world.run(Limits.WARM_UP_SECONDS);
        job = new UnattendedJob(world, shape);
        job.job.saveSeconds = OptionalDouble.of(0.1);
        job.group.tolerationSeconds = Integer.MAX_VALUE;
        await(job::works, 60);
        world.run(5);
    }

    SimPod pod(int index) {
        return job.workload.pod(index);
    }

    SimNode node(int number) {
        return world.nodes.get(number);
    }

    Replica leader() {
        return world.operators.leader().orElseThrow();
    }

    void inject(LastingFault fault, int index) {
        fault.inject(world, job, pod(index));
    }

    void await(BooleanSupplier condition, double seconds) {
        assertThat(world.runUntil(condition, seconds)).as(world::timeline).isTrue();
    }

    /** Demands that all ranks work in a later epoch within that time. */
    void expectRecoveryWithin(double seconds) {
        long epoch = job.job.referee.latestEpoch();
        await(() -> job.job.referee.latestEpoch() > epoch && job.works(), seconds);
    }

    /** Lets that time pass, and checks all actions since the start. */
    void expectAfter(double seconds, String... actions) {
        world.run(seconds);
        assertThat(world.referee.actions()).as(world::timeline).containsExactly(actions);
    }

    List<String> actions(String verb) {
        return world.referee.actions().stream()
                .filter(action -> action.startsWith(verb))
                .toList();
    }

    void expectForced(String... pods) {
        assertThat(world.referee.forced.pods()).as(world::timeline).containsExactlyInAnyOrder(pods);
    }

    boolean isStalled() {
        return job.group.condition("Stalled").path("status").asText().equals("True");
    }

    @AfterEach
    void noInvariantIsBroken() {
        world.close();
        assertThat(job.violations()).as(world::timeline).isEmpty();
    }
}
