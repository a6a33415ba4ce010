package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.EPOCH;
import static dev.fusebox.core.member.LoneMember.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.message.Evidence;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All pending input is read before a verdict. Member 0 of four cannot reach 3, and 1 also votes against 3. */
class ReadFirstTest {
    private static final long DWELL_NANOS = 250 * 1_000_000L;

    private final LoneMember lone = LoneMember.formed(4);

    ReadFirstTest() {
        lone.talking.remove(peer(3));
        lone.give(new Input.StreamClosed(peer(3)));
        lone.run(200);
    }

    private List<Effect> say(long sequence, Evidence.Statement statement) {
        Evidence evidence = new Evidence(EPOCH, peer(1), peer(3), sequence, 0, statement);
        return lone.member.receive(new Input.Received(peer(1), evidence), lone.now);
    }

    private List<Notice.MemberFailed> failed() {
        return MemberFixtures.told(lone.member.advance(lone.now), Notice.MemberFailed.class);
    }

    /** One wake-up before the dwell is over, so that nothing but the withdrawal comes between. */
    private void quorumThatHasStoodForItsDwell() {
        say(1, new Evidence.Vote(9_000, 1));
        lone.member.advance(lone.now);
        lone.run(DWELL_NANOS / 1_000_000 - 1);
        lone.now += 1_000_000;
    }

    @Test
    void memberIsDeclaredFailedOnceAQuorumOfVotesHasHeldForTheSuspicionTimeout() {
        quorumThatHasStoodForItsDwell();
        assertThat(failed()).hasSize(1);
    }

    @Test
    void voteWithdrawalThatArrivesAtTheSuspicionDeadlinePreventsTheVerdict() {
        quorumThatHasStoodForItsDwell();
        say(2, new Evidence.Withdrawal());
        assertThat(failed()).isEmpty();
    }

    /** Both the vote and its withdrawal were queued while the member waited for CPU. */
    @Test
    void voteAndItsWithdrawalQueuedDuringAStallLeaveTheVoteCountUnchanged() {
        lone.run(1_000);
        int before = lone.view().members().get(3).votes();
        lone.stall(900);
        say(1, new Evidence.Vote(9_000, 1));
        say(2, new Evidence.Withdrawal());
        lone.member.advance(lone.now);
        assertThat(lone.view().members().get(3).votes()).isEqualTo(before).isEqualTo(1);
    }

    @Test
    void receivingAMessageTriggersNoVerdictBeforeAllPendingInputIsRead() {
        quorumThatHasStoodForItsDwell();
        assertThat(say(2, new Evidence.Vote(9_000, 2))).noneMatch(effect -> effect instanceof Effect.Notify);
    }
}
