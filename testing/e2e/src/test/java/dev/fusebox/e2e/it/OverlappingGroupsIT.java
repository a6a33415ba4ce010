package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.cluster.FaultTime;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.GroupWatch;
import dev.fusebox.harness.observe.LoggedNotice;
import dev.fusebox.harness.trial.Observation;
import dev.fusebox.harness.trial.Trial;
import dev.fusebox.harness.trial.TrialSetup;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A pod may be in several groups; each has a fuse of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class OverlappingGroupsIT {
    private static final int MEMBERS = 3;

    private final TestGroup group;

    OverlappingGroupsIT(ClusterFixture fixture) {
        this.group = new TestGroup(fixture, "e2e-overlap", MEMBERS);
    }

    @Test
    void survivorsInTwoGroupsAreNotifiedOfBothBurnsWhenAMemberIsKilled() {
        GenericKubernetesResource second = group.workload.failureGroup();
        second.getMetadata().setName("second");
        TestGroup.patient(second);
        group.fixture.access().client().resource(second).create();
        try (GroupWatch watch = new GroupWatch(group.fixture.access().client(), group.workload.namespace(), "second")) {
            GroupState intact = watch.await("intact", state -> state.isIntact(MEMBERS), TestGroup.TIMEOUT);
            Trial trial = group.trial();
            TrialSetup setup = trial.prepare(FaultKind.KILL, MEMBERS, 0, "");

            FaultTime injected = trial.inject(setup);
            trial.holdUntilBurnt(setup, injected);
            Observation seen = trial.collect(setup, injected, 1);

            assertThat(seen.outcome().allNotifiedOnce()).isTrue();
            Remediation.await(
                    "notified of the second burn",
                    TestGroup.TIMEOUT,
                    () -> assertThat(group.logs(setup.survivors()))
                            .hasSize(MEMBERS - 1)
                            .allMatch(log -> log.all(LoggedNotice.BURNT, watch.name(), intact.epoch())
                                            .size()
                                    == 1));
            assertThat(trial.restore(setup, injected, seen).outcome().allNotifiedOnce())
                    .isTrue();
            watch.await(
                    "intact again",
                    state -> state.epoch() > intact.epoch() && state.isIntact(MEMBERS),
                    TestGroup.TIMEOUT);
        }
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
