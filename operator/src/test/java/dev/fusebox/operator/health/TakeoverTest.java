package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.groupReport;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.TestingPod;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.RosterMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a new leader tells the members of an epoch that an earlier one formed. */
class TakeoverTest {
    @Test
    void newLeaderDoesNotRequireTlsOfAnExistingMemberUntilItAttaches() {
        VirtualCluster cluster = new VirtualCluster(new GroupState.EpochState(7, Fuse.INTACT)).pods(3);
        cluster.pods.replaceAll((uid, pod) ->
                TestingPod.like(pod).certifiable(true).running(true).fact());
        cluster.attach(0, groupReport(7, 4, FuseState.INTACT));
        cluster.attach(1, groupReport(7, 4, FuseState.INTACT));
        cluster.run(100);
        cluster.run(15_000);
        assertThat(cluster.rosters(0).getLast().getMembersList())
                .extracting(RosterMember::getTls)
                .containsExactly(true, true, false);

        PodFact old = cluster.pods.values().iterator().next();
        cluster.pods.put(uid(3), TestingPod.like(old, uid(3)).fact());
        cluster.run(100);
        assertThat(cluster.rosters(0).getLast().getMembersList())
                .as("a pod that is new must have a certificate")
                .extracting(RosterMember::getTls)
                .containsExactly(true, true, false, true);

        cluster.attach(2, groupReport(7, 4, FuseState.INTACT));
        cluster.run(100);
        assertThat(cluster.rosters(0).getLast().getMembersList()).allMatch(RosterMember::getTls);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void newLeaderKeepsTheDetectionSettingsThatMostAgentsReport(int reporters, boolean kept) {
        Detection earlier = VirtualCluster.SPEC.detection().toBuilder()
                .setPhiThresholdMilli(12_345)
                .build();
        GroupReport plain = VirtualCluster.groupReport(1, 1, FuseState.INTACT);
        VirtualCluster cluster = new VirtualCluster(new GroupState.EpochState(1, Fuse.INTACT)).pods(3);
        for (int i = 0; i < 3; i++) {
            cluster.attach(
                    i, i < reporters ? plain.toBuilder().setDetection(earlier).build() : plain);
        }
        cluster.run(100);

        assertThat(cluster.rosters(0).getLast().getDetection())
                .isEqualTo(kept ? earlier : VirtualCluster.SPEC.detection());
    }

    @Test
    void newLeaderDoesNotWaitForAMemberThatWasLostWithTheOldLeader() {
        VirtualCluster cluster = new VirtualCluster(new GroupState.EpochState(7, Fuse.INTACT)).pods(4);
        for (int survivor : new int[] {0, 2, 3}) {
            assertThat(cluster.run(1_000).epoch())
                    .as("before %d attaches", survivor)
                    .isEqualTo(7);
            cluster.attach(survivor, groupReport(7, 4, FuseState.BURNT));
            cluster.accuse(survivor, 1, 7);
        }
        assertThat(cluster.run(100).roster()).containsExactly(uid(0), uid(2), uid(3));
        assertThat(cluster.state().epoch()).isEqualTo(8);
    }

    @Test
    void reportedEpochNearTheLargestStorableNumberIsNotAdopted() {
        VirtualCluster group = VirtualCluster.intact(3);
        group.attach(0, VirtualCluster.groupReport((1L << 53) - 1, 1, FuseState.BURNT));
        assertThat(group.run(100).epoch()).isEqualTo(1);
    }
}
