package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.Input.FactReported.Fact;
import dev.fusebox.core.roster.Roster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodEndBeforeRosterTest {
    @ParameterizedTest
    @CsvSource({"POD_LEFT, true, BURNT", "POD_LEFT, false, INTACT", "POD_FAILED, false, BURNT"})
    void endOfAPodIsJudgedWhenItIsReadTogetherWithTheRosterThatDropsIt(Fact fact, boolean burnOnLeave, FuseState fuse) {
        LoneMember lone = LoneMember.formed(roster(1, 4, burnOnLeave), MemberAuthenticator.insecure(LoneMember.SELF));
        lone.member.receive(new Input.FactReported(EPOCH, LoneMember.peer(3), fact, ""), lone.now);
        lone.give(new Input.RosterReceived(roster(2, 3, burnOnLeave)));
        assertThat(lone.view().fuse()).isEqualTo(fuse);
    }

    private static Roster roster(long revision, int members, boolean burnOnLeave) {
        Roster base = LoneMember.roster(members);
        return new Roster(EPOCH, revision, base.members(), base.detection(), base.fate(), burnOnLeave);
    }
}
