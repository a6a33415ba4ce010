package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.job.barrier.Fence;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.LastAnswer;
import dev.fusebox.proto.v1.WitnessRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The wait for pod 1, which is lost and deleted with a grace period of 120 s. Its witnesses are the pods 0 and 2. */
class HardLeaseTest extends SupervisedGroupFixture {
    private Fence fence() {
        return cluster.controller.fence();
    }

    private GroupEpoch epoch(int number) {
        return GroupEpoch.newBuilder().setGroup("shop/cart").setEpoch(number).build();
    }

    private WitnessRequest.Builder request() {
        return WitnessRequest.newBuilder()
                .setGroupEpoch(epoch(1))
                .setRevision(cluster.rosters(1).getLast().getRevision())
                .setWitnesses(2)
                .setHeldMilliseconds(30_000);
    }

    private void answered(int witness, int secondsAgo, WitnessRequest.Builder request) {
        LastAnswer last = LastAnswer.newBuilder()
                .setMember(uid(1))
                .setRequest(request)
                .setAgeMilliseconds(1_000 * secondsAgo)
                .build();
        cluster.controller.onLastAnswer(uid(witness), last, cluster.nowNanos);
    }

    private boolean confirm(String uid, boolean epochOver) {
        ContactRequest request = ContactRequest.newBuilder()
                .setGroupEpoch(epoch(1))
                .setHeldMilliseconds(30_000)
                .setEpochOver(epochOver)
                .build();
        return cluster.controller.confirm(uid, cluster.pods.containsKey(uid), request, cluster.nowNanos);
    }

    private long secondsLeft() {
        cluster.run(0);
        return (fence().mayRunUntilNanos(uid(1)) - cluster.nowNanos) / 1_000_000_000L;
    }

    @BeforeEach
    void losePod() {
        training(2);
        losePod1();
        delete(1, 120);
        cluster.run(0);
        answered(0, 12, request());
    }

    @Test
    void waitEnds31SecondsAfterAMajorityLastAnsweredAndAForcedDeletionDoesNotRestartIt() {
        assertThat(fence().coversForcedDeletion(uid(1))).isFalse();
        answered(2, 11, request());
        assertThat(fence().coversForcedDeletion(uid(1))).isTrue();

        assertThat(epochAfter(15_000)).isEqualTo(1);
        cluster.pods.remove(uid(1));

        assertThat(epochAfter(4_900)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void answerProvesNothingWithoutAHeldLeaseOrAboutAnotherRosterOrFromAStranger() {
        answered(7, 11, request());
        assertThat(secondsLeft()).isEqualTo(122);
        for (WitnessRequest.Builder other : List.of(
                request().setHeldMilliseconds(0),
                request().setRevision(9),
                request().setWitnesses(4),
                request().setGroupEpoch(epoch(2)))) {
            answered(2, 11, other);
            assertThat(secondsLeft()).as(other::toString).isEqualTo(122);
        }
    }

    @Test
    void answersProveNothingOnceThePodMayHaveALaterRoster() {
        cluster = new VirtualCluster(new EpochState(0, Fuse.NONE));
        training(2);
        WitnessRequest.Builder earlier = request();
        cluster.pod(3, true, false);
        attach(3);
        cluster.run(100);
        losePod1();
        delete(1, 120);

        answered(0, 12, earlier);
        answered(2, 11, earlier);
        assertThat(secondsLeft()).isEqualTo(122);

        answered(0, 12, request());
        answered(2, 11, request());
        assertThat(secondsLeft()).isEqualTo(20);
    }

    @Test
    void waitCountsFromTheLeadersOwnLastConfirmation() {
        answered(2, 11, request());

        assertThat(confirm(uid(1), false)).isTrue();

        assertThat(secondsLeft()).isEqualTo(31);
    }

    @Test
    void podThatKnowsOfTheEndOfItsEpochNeedsNoWitnesses() {
        confirm(uid(1), false);
        assertThat(secondsLeft()).isEqualTo(122);

        confirm(uid(1), true);
        assertThat(secondsLeft()).isEqualTo(31);
    }

    @Test
    void leaderConfirmsNeitherAnUnknownPodNorADeletedOneBeyondItsGrace() {
        cluster.pods.remove(uid(1));

        assertThat(confirm("unknown", true)).isFalse();
        assertThat(confirm(uid(1), true)).isFalse();
    }

    @Test
    void replicaThatMayHaveBeenDeposedDoesNotCountOnTheHardLease() {
        answered(2, 11, request());

        cluster.controller.leading(false);

        assertThat(secondsLeft()).isEqualTo(122);
    }
}
