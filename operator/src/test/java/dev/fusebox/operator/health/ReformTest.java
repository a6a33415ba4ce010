package dev.fusebox.operator.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests when, and with which members, a group forms again after a burn. */
class ReformTest {
    @Test
    void memberThatFailsItsProbesIsLeftOutOfTheNextEpochUntilReached() {
        VirtualCluster cluster = VirtualCluster.intact(4);
        List.of(0, 1, 2).forEach(observer -> {
            cluster.vote(observer, 3, 1);
            cluster.accuse(observer, 3, 1);
        });
        cluster.run(100);
        for (int i = 0; i < 4; i++) {
            cluster.report(i, 1, FuseState.BURNT);
        }
        for (int i = 0; i < 40; i++) {
            List.of(0, 1, 2).forEach(observer -> cluster.probes(observer, 3, false));
            cluster.run(100);
        }
        assertThat(cluster.state().epoch()).isEqualTo(2);
        assertThat(cluster.state().roster())
                .containsExactly(VirtualCluster.uid(0), VirtualCluster.uid(1), VirtualCluster.uid(2));

        for (int i = 0; i < 4; i++) {
            cluster.report(i, 2, FuseState.INTACT);
        }
        List.of(0, 1, 2).forEach(observer -> cluster.probes(observer, 3, true));
        cluster.run(100);
        assertThat(cluster.state().roster()).contains(VirtualCluster.uid(3));
    }

    @Test
    void memberDeclaredUnreachableDoesNotDelayTheNextEpoch() {
        assertThat(epochAfterTheBurn(Fate.NOTIFY, true, 100)).isEqualTo(2);
    }

    @Test
    void unreachableMemberThatAlsoReportsItselfIsolatedDoesNotDelayTheNextEpoch() {
        VirtualCluster cluster = VirtualCluster.intact(4);
        cluster.accuse(1, 1, 1, VerdictKind.ISOLATED);
        List.of(0, 2, 3).forEach(observer -> cluster.accuse(observer, 1, 1));
        List.of(0, 1, 2, 3).forEach(member -> cluster.report(member, 1, FuseState.BURNT));
        cluster.run(0);

        assertThat(cluster.run(100).epoch()).isEqualTo(2);
    }

    @Test
    void restartContainersFateDelaysTheNextEpochByOneSecond() {
        assertThat(epochAfterTheBurn(Fate.RESTART_CONTAINERS, true, 900)).isEqualTo(1);
        assertThat(epochAfterTheBurn(Fate.RESTART_CONTAINERS, true, 1_000)).isEqualTo(2);
    }

    @Test
    void finishedMemberIsLeftOutOfTheNextEpochUntilItStartsAgain() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.agentStates.application(VirtualCluster.uid(2), ApplicationState.APPLICATION_FINISHED);
        assertThat(cluster.run(100).roster()).as("its own epoch keeps it").hasSize(3);
        List.of(0, 1, 2).forEach(member -> cluster.report(member, 1, FuseState.BURNT));
        cluster.run(0);

        assertThat(cluster.run(1_000).epoch()).isEqualTo(2);
        assertThat(cluster.run(5_000).roster()).containsExactly(VirtualCluster.uid(0), VirtualCluster.uid(1));

        cluster.agentStates.application(VirtualCluster.uid(2), ApplicationState.APPLICATION_HEALTHY);
        assertThat(cluster.run(100).roster()).hasSize(3);
    }

    @Test
    void nextEpochWaitsForASilentMemberThatHasNoVerdict() {
        assertThat(epochAfterTheBurn(Fate.NOTIFY, false, 1_000)).isEqualTo(1);
    }

    private static long epochAfterTheBurn(Fate fate, boolean verdict, long milliseconds) {
        VirtualCluster cluster = VirtualCluster.intact(4);
        cluster.controller.spec(new TestingSpec().fate(fate).spec());
        for (int observer : List.of(0, 2, 3)) {
            if (verdict) {
                cluster.accuse(observer, 1, 1);
            }
            cluster.report(observer, 1, FuseState.BURNT);
        }
        cluster.run(0);
        return cluster.run(milliseconds).epoch();
    }

    @Test
    void incidentOfASecondBurnIsNotOverwrittenByTheFirst() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        List.of(0, 1, 2).forEach(member -> cluster.report(member, 1, FuseState.BURNT));
        List.of(0, 1_000, 0).forEach(cluster::run);
        List.of(0, 1, 2).forEach(member -> cluster.report(member, 2, FuseState.BURNT));
        cluster.run(0);

        assertThat(cluster.run(100).incidents()).extracting(Incident::epoch).containsExactly(2L);
    }

    @Test
    void killedMemberThatReattachesWithinSecondsIsInTheNextEpoch() {
        VirtualCluster cluster = returned();

        assertThat(cluster.state().epoch()).isEqualTo(2);
        assertThat(cluster.state().roster()).hasSize(3);
    }

    /** As behind a NetworkPolicy that is newer than the pod's connections were. */
    @Test
    void formingEpochStopsWaitingForAReturnedMemberThatPeersCannotReach() {
        VirtualCluster cluster = returned();
        List.of(0, 2).forEach(observer -> cluster.report(observer, 2, FuseState.INTACT));
        List.of(0, 2).forEach(observer -> cluster.probes(observer, 1, false));
        cluster.run(1_900);
        assertThat(cluster.state().fuse()).isEqualTo(Fuse.FORMING);
        List.of(0, 2).forEach(observer -> cluster.probes(observer, 1, false));
        cluster.run(100);

        assertThat(cluster.state().fuse()).isEqualTo(Fuse.INTACT);
        assertThat(cluster.state().epoch()).isEqualTo(2);
    }

    /**
     * Returns a cluster in which a member died in intact epoch 1 and reattached 4 s later; peers use its old address.
     */
    private static VirtualCluster returned() {
        VirtualCluster cluster = killed();
        List.of(0, 2).forEach(observer -> {
            cluster.vote(observer, 1, 1);
            cluster.accuse(observer, 1, 1);
        });
        cluster.run(0);
        cluster.run(4_000);
        List.of(0, 2).forEach(observer -> cluster.probes(observer, 1, false));
        assertThat(cluster.state().epoch()).isEqualTo(1);
        cluster.attach(1, VirtualCluster.groupReport(1, 1, FuseState.INTACT));
        cluster.run(100);
        return cluster;
    }

    @Test
    void killedMemberThatIsNotBackInFiveSecondsIsLeftOutOfTheNextEpoch() {
        VirtualCluster cluster = killed();
        cluster.run(4_900);
        assertThat(cluster.state().epoch()).isEqualTo(1);
        cluster.run(100);

        assertThat(cluster.state().roster()).containsExactly(VirtualCluster.uid(0), VirtualCluster.uid(2));
    }

    /** The second of three, and the others have told of the burn. */
    private static VirtualCluster killed() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.agentStates.detached(VirtualCluster.uid(1), cluster.nowNanos);
        cluster.report(0, 1, FuseState.BURNT);
        cluster.report(2, 1, FuseState.BURNT);
        cluster.run(0);
        return cluster;
    }

    /** Its workers closed their lifelines as they ended. */
    @Test
    void burntFuseIsClearedWhenAllPodsAreGoneUnlessReformIsManual() {
        VirtualCluster cluster = burntAndGone(TestingSpec::new);
        assertThat(cluster.state().life()).isEqualTo(new EpochState(1, Fuse.NONE));
        assertThat(cluster.state().incidents()).hasSize(1);
        cluster.pods(3).attachAll().run(1_000);
        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(2, Fuse.FORMING));

        VirtualCluster manual = burntAndGone(() -> new TestingSpec().manual("seen"));
        assertThat(manual.state().life()).isEqualTo(new EpochState(1, Fuse.BURNT));
    }

    private static VirtualCluster burntAndGone(Supplier<TestingSpec> spec) {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.controller.spec(spec.get().spec());
        for (int i = 0; i < 3; i++) {
            cluster.report(i, 1, FuseState.BURNT);
        }
        cluster.run(100);
        assertThat(cluster.state().fuse()).isEqualTo(Fuse.BURNT);
        cluster.pods.clear();
        cluster.run(100);
        return cluster;
    }

    private static GroupSpec manual(String resume) {
        return new TestingSpec().manual(resume).spec();
    }

    @Test
    void manualReformWaitsForANewValueOfTheResumeAnnotation() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.controller.spec(manual("seen-1"));
        cluster.run(100);
        for (int i = 0; i < 3; i++) {
            cluster.report(i, 1, FuseState.BURNT);
        }
        for (int i = 0; i < 100; i++) {
            cluster.run(100);
        }
        assertThat(cluster.state().epoch()).isEqualTo(1);
        assertThat(cluster.state().waitingFor()).contains("fusebox.dev/resume");
        cluster.controller.spec(manual("seen-2"));
        for (int i = 0; i < 30; i++) {
            cluster.run(100);
        }
        assertThat(cluster.state().epoch()).isEqualTo(2);
    }

    @Test
    void rosterOfAllPreviousMembersWaitsOnlyBrieflyForTheStatusWrite() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        for (int i = 0; i < 3; i++) {
            cluster.report(i, 1, FuseState.BURNT);
        }
        cluster.run(10);
        cluster.apiServer = false;
        assertThat(cluster.run(1_000).life()).isEqualTo(new EpochState(2, Fuse.FORMING));
        cluster.pushes.clear();

        cluster.run(190);
        assertThat(cluster.rosters(0)).isEmpty();
        cluster.run(10);
        assertThat(cluster.rosters(0)).hasSize(1);
    }

    @Test
    void burnQueuedBehindOtherStatusWritesIsStoredTogetherWithTheNextEpoch() {
        VirtualCluster cluster = VirtualCluster.intact(4);
        cluster.apiServer = false;
        cluster.report(0, 1, FuseState.BURNT);
        cluster.report(2, 1, FuseState.BURNT);
        cluster.run(100);
        cluster.run(100);
        assertThat(cluster.run(3_000).epoch()).as("in an outage").isEqualTo(1);

        cluster.controller.apiServerStored(cluster.nowNanos);
        assertThat(cluster.run(100).epoch()).isEqualTo(2);
        assertThat(cluster.run(10_000).incidents()).hasSize(1);
        assertThat(cluster.rosters(0).getLast().getGroupEpoch().getEpoch())
                .as("before the write")
                .isEqualTo(1);

        cluster.controller.confirmed(cluster.state().life());
        cluster.run(100);
        assertThat(cluster.rosters(0).getLast().getGroupEpoch().getEpoch()).isEqualTo(2);
    }
}
