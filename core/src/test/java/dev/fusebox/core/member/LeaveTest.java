package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.Input.FactReported.Fact;
import dev.fusebox.core.roster.GroupEpoch;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member that has left still learns, and how an application's leave ends. */
class LeaveTest {
    private static final GroupEpoch EPOCH = new GroupEpoch("g", 1);

    private static VirtualGroup afterLeaveOfFirst(int members) {
        VirtualGroup group = new VirtualGroup(members, members, 3).formed();
        group.give(0, new Input.ApplicationLeaving("done"));
        group.give(0, new Input.ApplicationFailing("lifeline closed"));
        group.run(5_000);
        return group;
    }

    private static VirtualGroup afterReturnOfFirst(int members) {
        VirtualGroup group = afterLeaveOfFirst(members);
        group.give(0, new Input.ApplicationReturned());
        group.run(5_000);
        assertThat(group.burns(1)).isEmpty();
        return group;
    }

    @Test
    void applicationThatFailsAfterLeavingAndReturningBurnsTheEpochForAllMembers() {
        VirtualGroup group = afterReturnOfFirst(3);
        group.give(0, new Input.ApplicationFailing("lifeline closed"));
        group.run(150);
        for (int i = 0; i < 3; i++) {
            assertThat(group.burns(i)).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 6, 66})
    void memberWhoseApplicationLeftAndReturnedIsMonitoredAgain(int members) {
        VirtualGroup group = afterReturnOfFirst(members);
        for (int i = 1; i < members; i++) {
            assertThat(group.view(i, "g").members())
                    .allMatch(member -> member.state() == GroupView.MemberState.HEALTHY);
        }
        group.kill(0);
        group.run(1_000);
        assertThat(group.burns(1)).hasSize(1);
    }

    @Test
    void memberThatLeftAndReturnedDetectsItsOwnIsolation() {
        VirtualGroup group = afterReturnOfFirst(4);
        group.cut(Set.of(m(0)));
        group.run(1_500);
        assertThat(group.burns(0)).hasSize(1);
    }

    @Test
    void secondLeaveOfAnApplicationThatReturnedIsAnnouncedToPeersAgain() {
        VirtualGroup group = afterReturnOfFirst(3);
        group.give(0, new Input.ApplicationLeaving("done again"));
        group.run(100);
        assertThat(group.notices(1, Notice.MemberLeft.class)).hasSize(2);
    }

    @Test
    void leaveOfThePodIsFinalEvenIfItsApplicationReturnsAndFails() {
        VirtualGroup group = afterLeaveOfFirst(3);
        group.give(0, new Input.Leaving("preStop"));
        group.give(0, new Input.ApplicationLeaving("done"));
        group.give(0, new Input.ApplicationReturned());
        group.give(0, new Input.ApplicationFailing("lifeline closed"));
        group.run(1_000);
        group.kill(0);
        group.run(3_000);
        assertThat(group.burns(1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 8})
    void memberThatLeftIsStillNotifiedWhenAnotherMemberDies(int members) {
        VirtualGroup group = afterLeaveOfFirst(members);
        group.kill(1);
        group.run(1_000);
        assertThat(group.burns(0)).hasSize(1);
        assertThat(group.verdicts(0, 1)).containsExactly(VerdictKind.UNREACHABLE);
        assertThat(group.view(0, "g").members().get(1).uncorroborated()).isEqualTo(members <= 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void memberThatLeftDoesNotProbeHealthyMembers(int members) {
        assertThat(afterLeaveOfFirst(members).count(0, MetricCounter.PROBE_ROUNDS))
                .isZero();
    }

    @Test
    void epochDoesNotBurnWhenAMemberThatLeftIsCutOffFromTheNetwork() {
        VirtualGroup group = afterLeaveOfFirst(3);
        group.cut(Set.of(m(0)));
        group.run(5_000);
        group.heal();
        group.run(5_000);
        assertThat(group.burns(1)).isEmpty();
    }

    @Test
    void memberThatLeftOneEpochDetectsFailuresAgainInTheNextEpoch() {
        VirtualGroup group = afterLeaveOfFirst(2);
        group.formed(group.roster(2, 1, 0, 1)).kill(1);
        group.run(1_000);
        assertThat(group.fuse(0)).isEqualTo(FuseState.BURNT);
    }

    @Test
    void terminationAfterALeaveCountsAsPlannedEvenInTheNextEpoch() {
        VirtualGroup group = afterLeaveOfFirst(3);
        group.formed(group.roster(2, 1, 0, 1, 2)).give(0, new Input.Terminating());
        group.run(400);
        group.kill(0);
        group.run(3_000);
        assertThat(group.fuse(1)).isEqualTo(FuseState.INTACT);
    }

    @Test
    void onlyTheContainerRestartThatFollowsALeaveIsNotTreatedAsAFailure() {
        Input restarted = new Input.FactReported(EPOCH, m(0), Fact.CONTAINER_RESTARTED, "");
        VirtualGroup group = afterLeaveOfFirst(3);
        group.giveAll(restarted);
        group.give(0, new Input.ApplicationReturned());
        group.run(3_000);
        group.giveAll(restarted);
        group.run(8_000);
        assertThat(group.burns(1)).isEmpty();
        group.giveAll(restarted);
        assertThat(group.burns(1)).hasSize(1);
    }

    @Test
    void returnedMemberDoesNotSuspectPeersThatStillTreatItAsLeft() {
        VirtualGroup group = afterReturnOfFirst(3);
        // The operator's fact makes the peers keep the leave.
        group.give(1, new Input.FactReported(EPOCH, m(0), Fact.POD_LEFT, ""));
        group.give(2, new Input.FactReported(EPOCH, m(0), Fact.POD_LEFT, ""));
        for (int i = 0; i < 50; i++) {
            group.pause(1);
            group.run(400);
            group.resume(1);
            group.run(130);
        }
        assertThat(group.notices(0, Notice.MemberSuspected.class)).isEmpty();
        assertThat(group.burns(0)).isEmpty();
    }

    @Test
    void crashedMemberStaysFailedRatherThanLeftWhenItsPodIsDeleted() {
        VirtualGroup group = new VirtualGroup(3, 3, 3).formed();
        group.give(0, new Input.ApplicationFailing("lifeline closed"));
        group.run(500);
        group.giveAll(new Input.FactReported(EPOCH, m(0), Fact.POD_LEFT, "pod is ending"));
        group.run(500);
        assertThat(group.notices(1, Notice.MemberLeft.class)).isEmpty();
        assertThat(group.view(1, "g").members().getFirst().state()).isEqualTo(GroupView.MemberState.FAILED);
    }
}
