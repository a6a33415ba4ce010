package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A member that is absent while its group forms, or joins after all founders are gone. */
class StartingMemberTest {
    private static final GroupEpoch EPOCH = new GroupEpoch("g", 1);

    /** The third has not started. */
    private final VirtualGroup group = new VirtualGroup(3, 3, 1);

    StartingMemberTest() {
        group.kill(2);
        for (int i = 0; i < 2; i++) {
            group.give(i, new Input.RosterReceived(group.roster(1, 1, 0, 1, 2)));
        }
        group.run(3_000);
    }

    @Test
    void deletingThePodOfAMemberThatNeverStartedLetsTheGroupFormWithoutAFailure() {
        for (int i = 0; i < 2; i++) {
            group.give(i, new Input.FactReported(EPOCH, m(2), Input.FactReported.Fact.POD_GONE, "deleted"));
            group.give(i, new Input.RosterReceived(group.roster(1, 2, 0, 1)));
        }
        group.run(1_000);

        for (int i = 0; i < 2; i++) {
            assertThat(group.fuse(i)).isEqualTo(FuseState.INTACT);
            assertThat(group.burns(i)).isEmpty();
            assertThat(group.notices(i, Notice.MemberFailed.class)).isEmpty();
        }
    }

    @Test
    void memberReportsThatItCannotConnectToAPeerUntilThatPeerStarts() {
        assertThat(group.node(0).member.cannotConnect(m(2))).isTrue();
        assertThat(group.node(0).member.cannotConnect(m(1))).isFalse();

        group.restart(2);
        group.give(2, new Input.RosterReceived(group.roster(1, 1, 0, 1, 2)));
        group.run(5_000);

        assertThat(group.node(0).member.cannotConnect(m(2))).isFalse();
    }

    /** Where no founder is left to wait for, its epoch is intact before any connection stands. */
    private VirtualGroup joined() {
        VirtualGroup others = new VirtualGroup(4, 4, 1);
        others.cut(Set.of(m(3)));
        List<RosterMember> members =
                Stream.of(0, 1, 2, 3).map(i -> others.entry(i, i + 2)).toList();
        Roster roster = new Roster(EPOCH, 5, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
        for (int i = 0; i < 4; i++) {
            others.give(i, new Input.RosterReceived(roster));
        }
        return others;
    }

    @Test
    void newMemberIsNotDeclaredIsolatedWhileStillWaitingForItsFirstContact() {
        VirtualGroup others = joined();
        others.run(10_000);
        assertThat(others.fuse(3)).isEqualTo(FuseState.INTACT);

        others.heal();
        others.run(5_000);
        assertThat(others.fuse(3)).isEqualTo(FuseState.INTACT);

        others.cut(Set.of(m(3)));
        others.run(1_500);
        assertThat(others.burns(3).getFirst().cause().verdict()).contains(VerdictKind.ISOLATED);
    }

    /** As in the rolling update of a small StatefulSet. */
    @Test
    void memberIsNotDeclaredIsolatedWhenItsOnlyRemainingPeerIsStillStarting() {
        VirtualGroup pair = new VirtualGroup(2, 2, 1).formed();
        pair.add(2);
        RosterMember starting = pair.entry(2, 2);
        Roster both = new Roster(
                EPOCH,
                2,
                List.of(pair.entry(0, 1), pair.entry(1, 1), starting),
                DetectionSettings.DEFAULTS,
                Fate.NOTIFY,
                false);
        pair.give(0, new Input.RosterReceived(both));
        pair.give(1, new Input.RosterReceived(both));
        pair.give(1, new Input.Leaving("scaled down"));
        pair.run(100);
        pair.kill(1);
        pair.run(10_000);
        assertThat(pair.fuse(0)).isEqualTo(FuseState.INTACT);
    }

    /** A restarted member knows that its peers had joined, and gives them no startup grace period. */
    @Test
    void restartedMemberDetectsItsIsolationWithoutWaitingForTheStartupGrace() {
        VirtualGroup three = new VirtualGroup(3, 3, 1).formed();
        three.cut(Set.of(m(2)));
        three.restart(2);
        three.run(4_000);
        assertThat(three.burns(2).getFirst().cause().verdict()).contains(VerdictKind.ISOLATED);
    }

    @Test
    void newMemberThatHearsNoPeerWithinTheStartupGraceDeclaresItselfIsolated() {
        VirtualGroup others = joined();
        others.run(32_000);
        assertThat(others.burns(3).getFirst().cause().verdict()).contains(VerdictKind.ISOLATED);
        assertThat(others.burns(0)).isEmpty();
    }
}
