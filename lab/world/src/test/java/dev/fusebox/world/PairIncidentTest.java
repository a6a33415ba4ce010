package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.fault.LastingFault;
import dev.fusebox.world.fault.NodeCutOff;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The survivor of a pair finds itself cut off, and must not be named for it. */
class PairIncidentTest extends UnattendedScenario {
    @BeforeEach
    void startPair() {
        start(UnattendedJob.Shape.of(SimOwner.JOB, 2), 6);
    }

    @ParameterizedTest
    @EnumSource(names = {"NODE_LOST", "POD_CUT_OFF", "POD_FROZEN"})
    void incidentNamesThePodThatIsLost(LastingFault fault) {
        inject(fault, 1);
        expectIncidentOf(pod(1).name);
    }

    @ParameterizedTest
    @ValueSource(ints = {14, 25})
    void incidentStillNamesThePodWhenItIsBack(int seconds) {
        new NodeCutOff().inject(world, pod(1), seconds);
        expectIncidentOf(pod(1).name);
    }

    private void expectIncidentOf(String pod) {
        expectRecoveryWithin(300);
        world.run(10);
        assertThat(job.group.status().at("/incidents/0/members").findValuesAsText("name"))
                .as("%s", job.group.status().path("incidents"))
                .containsExactly(pod);
    }
}
