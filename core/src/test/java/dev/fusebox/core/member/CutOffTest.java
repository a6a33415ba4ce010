package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.EPOCH;
import static dev.fusebox.core.member.LoneMember.hello;
import static dev.fusebox.core.member.LoneMember.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.ProbeReplyProof;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A member that hears no peer, or no longer hears one subject. */
class CutOffTest {
    private static LoneMember silencedFor(long milliseconds) {
        LoneMember lone = LoneMember.formed(4);
        for (int i = 1; i < 4; i++) {
            lone.beat(peer(i));
        }
        lone.talking.clear();
        lone.log.clear();
        lone.run(milliseconds);
        return lone;
    }

    private static List<Evidence> statements(LoneMember lone) {
        return lone.effects(Effect.Report.class).stream()
                .map(Effect.Report::evidence)
                .toList();
    }

    /** The timeout is one interval, plus more time than the other members need for a verdict. */
    @Test
    void memberHearingNoPeerDeclaresItselfIsolatedAtItsTimeoutAndNotBefore() {
        LoneMember lone = silencedFor(1_140);
        assertThat(lone.view().fuse()).isEqualTo(FuseState.INTACT);
        lone.run(20);
        assertThat(lone.view().fuse()).isEqualTo(FuseState.BURNT);
        assertThat(lone.told(Notice.MemberFailed.class))
                .singleElement()
                .satisfies(f -> assertThat(f.verdict().kind()).isEqualTo(VerdictKind.ISOLATED));
    }

    /** A network that has just come back needs a moment, and heartbeats need an interval. */
    private static List<Effect.ConnectProbe> finalProbe(LoneMember lone) {
        lone.log.clear();
        lone.run(35);
        return lone.effects(Effect.ConnectProbe.class);
    }

    @Test
    void memberProbesEveryPeerOnceMoreJustBeforeDeclaringItselfIsolated() {
        assertThat(finalProbe(silencedFor(1_098)))
                .extracting(Effect.ConnectProbe::subject)
                .contains(peer(1), peer(2), peer(3));
    }

    @Test
    void memberIsNotIsolatedWhenPeersAnswerItsFinalProbes() {
        LoneMember lone = silencedFor(1_098);
        finalProbe(lone)
                .forEach(asked -> lone.give(new Input.FreshProbeAnswered(
                        asked.subject(), new ProbeReply(asked.nonce(), 0, ProbeReplyProof.NONE))));
        lone.run(200);
        assertThat(lone.view().fuse()).isEqualTo(FuseState.INTACT);
    }

    /** The network works, and all other members are starved of CPU. */
    @Test
    void memberIsNotIsolatedWhenPeerHostsAcceptItsFinalProbeConnections() {
        LoneMember lone = silencedFor(1_098);
        finalProbe(lone).forEach(asked -> lone.give(new Input.FreshProbeAccepted(asked.subject(), asked.nonce())));
        lone.run(200);
        assertThat(lone.view().fuse()).isEqualTo(FuseState.INTACT);
    }

    @Test
    void memberWhoseSubjectLeavesDuringTheFinalProbeProbesAgainBeforeDeclaringItselfIsolated() {
        LoneMember lone = silencedFor(1_140);
        lone.give(new Input.FactReported(EPOCH, peer(3), Input.FactReported.Fact.POD_LEFT, "deleted"));
        lone.run(45);
        assertThat(lone.view().fuse()).isEqualTo(FuseState.INTACT);
        lone.run(10);
        assertThat(lone.view().fuse()).isEqualTo(FuseState.BURNT);
    }

    /** Without its stalls, this member has heard its subjects a moment ago. */
    @Test
    void memberThatStallsAgainAndAgainProbesEveryPeerBeforeDeclaringItselfIsolated() {
        LoneMember lone = silencedFor(0);
        for (int stall = 0; stall < 2; stall++) {
            lone.stall(700);
            lone.give(new Input.TimerFired());
        }
        assertThat(lone.effects(Effect.ConnectProbe.class))
                .extracting(Effect.ConnectProbe::subject)
                .contains(peer(1), peer(2), peer(3));
    }

    @Test
    void voteIsWithdrawnWhenTheAcceptedConnectionOfItsRoundIsReadLate() {
        LoneMember lone = LoneMember.formed(4);
        lone.run(2_000);
        lone.talking.remove(peer(3));
        lone.log.clear();
        for (int waited = 0; waited < 1_000 && statements(lone).isEmpty(); waited++) {
            lone.run(1);
        }
        long nonce = lone.effects(Effect.ConnectProbe.class).getLast().nonce();
        lone.give(new Input.FreshProbeAccepted(peer(3), nonce));
        assertThat(statements(lone))
                .extracting(Evidence::statement)
                .hasExactlyElementsOfTypes(Evidence.Vote.class, Evidence.Withdrawal.class);
    }

    /** An isolated member cannot know whether its peers are silent or it cannot receive. */
    @Test
    void isolatedMemberWithdrawsItsVotesAgainstItsPeers() {
        LoneMember lone = silencedFor(1_140);
        assertThat(statements(lone))
                .filteredOn(e -> e.statement() instanceof Evidence.Vote)
                .extracting(Evidence::subject)
                .containsExactlyInAnyOrder(peer(1), peer(2), peer(3));
        lone.log.clear();
        lone.run(250);
        assertThat(statements(lone))
                .filteredOn(e -> e.statement() instanceof Evidence.Withdrawal)
                .extracting(Evidence::subject)
                .containsExactlyInAnyOrder(peer(1), peer(2), peer(3));
        lone.log.clear();
        lone.run(5_000);
        assertThat(statements(lone)).isEmpty();
    }

    /** Returns a member with one silent subject and two healthy ones. */
    private static LoneMember votingAgainst3() {
        LoneMember lone = LoneMember.formed(4);
        lone.talking.remove(peer(3));
        lone.give(new Input.StreamClosed(peer(3)));
        lone.run(150);
        assertThat(statements(lone))
                .singleElement()
                .satisfies(e -> assertThat(e.statement()).isInstanceOf(Evidence.Vote.class));
        lone.log.clear();
        return lone;
    }

    @Test
    void activeFailureVoteIsResentToAPeerThatRestarted() {
        LoneMember lone = votingAgainst3();
        lone.give(new Input.StreamClosed(peer(2)));
        lone.give(new Input.StreamOpened(peer(2)));
        lone.log.clear();
        lone.receive(peer(2), hello(peer(2), 2));
        assertThat(lone.sentTo(Evidence.class, Set.of(peer(2))))
                .anyMatch(e -> e.subject().equals(peer(3)) && e.statement() instanceof Evidence.Vote);
    }

    @Test
    void failureVoteIsWithdrawnWhenTheOperatorReportsThatTheSubjectLeft() {
        LoneMember lone = votingAgainst3();
        lone.give(new Input.FactReported(EPOCH, peer(3), Input.FactReported.Fact.POD_LEFT, "deleted"));
        assertThat(statements(lone))
                .singleElement()
                .satisfies(e -> assertThat(e.statement()).isInstanceOf(Evidence.Withdrawal.class));
    }

    @Test
    void memberDoesNotDeclareItselfIsolatedOnceTheEpochHasBurnt() {
        LoneMember lone = silencedFor(500);
        lone.give(new Input.Signalled("g", Trigger.REQUESTED, "test"));
        lone.run(5_000);
        assertThat(lone.told(Notice.MemberFailed.class))
                .noneMatch(f -> f.verdict().kind() == VerdictKind.ISOLATED);
    }
}
