package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.Input.FactReported.Fact;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.LeaveTable;
import dev.fusebox.core.overlay.StableHash;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Leaves and returns that reach a member through other members: their order, their trust, and mixed groups. */
class RelayedLeaveTest {
    private static final GroupEpoch EPOCH = new GroupEpoch(VirtualGroup.GROUP, 1);
    private static final int MEMBERS = 70;
    private static final int SUBJECT = 7;
    private static final int LIAR = 3;

    private final VirtualGroup group = new VirtualGroup(MEMBERS, MEMBERS, 9);
    private final Roster roster = group.roster(1, 1, VirtualGroup.upTo(MEMBERS));

    @Test
    void everyMemberIsNotifiedOnceOfALeaveAndThenSeesTheReturn() {
        receive(roster);
        give(new Input.ApplicationLeaving("done"));
        assertOthersSee(MemberState.LEFT);
        give(new Input.ApplicationReturned());
        assertOthersSee(MemberState.HEALTHY);
        others().forEach(i ->
                assertThat(group.notices(i, Notice.MemberLeft.class)).hasSize(1));
    }

    @Test
    void lastOfSeveralQuickLeavesAndReturnsHoldsAtEveryMember() {
        receive(roster);
        for (int i = 0; i < 3; i++) {
            group.give(SUBJECT, new Input.ApplicationLeaving("done"));
            group.run(30);
            group.give(SUBJECT, new Input.ApplicationReturned());
            group.run(30);
        }
        give(new Input.ApplicationLeaving("done"));
        assertOthersSee(MemberState.LEFT);
    }

    @Test
    void oldTableThatArrivesAfterAReturnChangesNothing() {
        receive(roster);
        give(new Input.ApplicationLeaving("done"));
        give(new Input.ApplicationReturned());
        stateAsLeft(IntStream.of(SUBJECT));
        assertOthersSee(MemberState.HEALTHY);
    }

    @Test
    void agentThatRestartsAfterItsLeaveTakesPartAgainForEveryMember() {
        receive(roster);
        give(new Input.ApplicationLeaving("done"));
        group.kill(SUBJECT);
        group.restart(SUBJECT);
        group.run(2_000);
        assertOthersSee(MemberState.HEALTHY);
    }

    @Test
    void memberThatJoinsLaterLearnsOfAnEarlierLeave() {
        receive(roster);
        give(new Input.ApplicationLeaving("done"));
        group.kill(SUBJECT);
        group.add(MEMBERS);
        List<RosterMember> members = new ArrayList<>(roster.members());
        members.add(group.entry(MEMBERS, 2));
        receive(new Roster(EPOCH, 2, members, roster.detection(), roster.fate(), false));
        assertOthersSee(MemberState.LEFT);
    }

    @Test
    void leaveBurnsEveryFuseOnceWithTheVerdictLeftIfOnLeaveIsBurn() {
        receive(new Roster(EPOCH, 1, roster.members(), roster.detection(), roster.fate(), true));
        give(new Input.ApplicationLeaving("done"));
        assertOthersBurnt(VerdictKind.LEFT);
    }

    @Test
    void agentThatLeftCanExitOnlyOnceNoMoreLeavesArrive() {
        receive(roster);
        group.give(SUBJECT, new Input.Leaving("preStop"));
        group.run(300);
        group.give(0, new Input.Leaving("preStop"));
        group.run(300);
        assertThat(group.node(SUBJECT).member.settled()).isFalse();
        group.run(400);
        assertThat(group.node(SUBJECT).member.settled()).isTrue();
    }

    @Test
    void falseLeaveOfAMemberThatDiesDoesNotHideItsFailure() {
        receive(roster);
        group.kill(SUBJECT);
        stateAsLeft(IntStream.of(SUBJECT));
        group.run(1_000);
        assertOthersBurnt(VerdictKind.UNREACHABLE);
    }

    @Test
    void falseLeavesOfAllMembersDoNotHideTheFailureOfOne() {
        receive(roster);
        group.kill(SUBJECT);
        stateAsLeft(IntStream.range(0, MEMBERS));
        group.run(1_000);
        assertOthersBurnt(VerdictKind.UNREACHABLE);
    }

    @Test
    void falseLeaveOfALivingMemberIsRefuted() {
        receive(roster);
        stateAsLeft(IntStream.of(SUBJECT));
        group.run(1_000);
        assertThat(others().filter(
                                i -> !group.notices(i, Notice.MemberLeft.class).isEmpty()))
                .isNotEmpty();
        assertOthersSee(MemberState.HEALTHY);
    }

    @Test
    void relayedLeaveDoesNotReplaceAFailureThatTheOperatorReported() {
        receive(group.roster(EPOCH, 1, DetectionSettings.DEFAULTS, Fate.NONE, VirtualGroup.upTo(MEMBERS)));
        group.giveAll(new Input.FactReported(EPOCH, m(SUBJECT), Fact.POD_FAILED, "exit code 1"));
        group.kill(SUBJECT);
        stateAsLeft(IntStream.of(SUBJECT));
        group.run(500);
        assertOthersSee(MemberState.FAILED);
    }

    @Test
    void groupThatIsAFullMeshIgnoresTables() {
        VirtualGroup small = new VirtualGroup(3, 3, 9);
        small.give(0, new Input.RosterReceived(small.roster(1, 1, 0, 1, 2)));
        small.give(1, new Input.RosterReceived(small.roster(1, 1, 0, 1, 2)));
        small.run(1_000);
        small.give(0, new Input.Received(m(1), tableOfLeft(IntStream.of(2))));
        assertThat(small.view(0, VirtualGroup.GROUP).members()).noneMatch(view -> view.state() == MemberState.LEFT);
    }

    private void receive(Roster given) {
        group.giveAll(new Input.RosterReceived(given));
        group.run(1_000);
    }

    private void give(Input input) {
        group.give(SUBJECT, input);
        group.run(500);
    }

    /** Sends a table in the liar's name to all its contacts. */
    private void stateAsLeft(IntStream members) {
        group.giveAll(new Input.Received(m(LIAR), tableOfLeft(members)));
    }

    private static Message tableOfLeft(IntStream members) {
        List<LeaveTable.Entry> entries = members.mapToObj(i -> new LeaveTable.Entry(StableHash.of(m(i).value()), 1))
                .toList();
        return new Message.Reliable(1_000, 0, new LeaveTable(EPOCH, entries));
    }

    private IntStream others() {
        return IntStream.range(0, group.nodes.size()).filter(i -> i != SUBJECT);
    }

    private MemberState stateAt(int member) {
        return group.view(member, VirtualGroup.GROUP).members().get(SUBJECT).state();
    }

    private void assertOthersSee(MemberState state) {
        others().forEach(i -> {
            assertThat(group.burns(i)).as("burns at m%d", i).isEmpty();
            assertThat(stateAt(i)).as("state at m%d", i).isEqualTo(state);
        });
    }

    private void assertOthersBurnt(VerdictKind verdict) {
        others().forEach(i -> assertThat(group.burns(i)).singleElement().satisfies(burn -> {
            assertThat(burn.cause().verdict()).contains(verdict);
            assertThat(burn.cause().subjects()).containsExactly(m(SUBJECT));
        }));
    }
}
