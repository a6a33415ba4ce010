package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.EPOCH;
import static dev.fusebox.core.member.LoneMember.SELF;
import static dev.fusebox.core.member.LoneMember.hello;
import static dev.fusebox.core.member.LoneMember.list;
import static dev.fusebox.core.member.LoneMember.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.Burn;
import dev.fusebox.core.message.Message.Heartbeat;
import dev.fusebox.core.message.Message.Hello;
import dev.fusebox.core.message.Message.HelpRequest;
import dev.fusebox.core.message.Message.HelpResult;
import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.Message.Reliable;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.overlay.StableHash;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.roster.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What does not fit is counted by its reason and changes nothing. The member is in epoch 2 of a group of four. */
class RejectionTest {
    private static final GroupEpoch NOW = new GroupEpoch("g", 2);
    private static final GroupEpoch EARLIER = EPOCH;
    private static final GroupEpoch LATER = new GroupEpoch("g", 3);
    private static final GroupEpoch UNKNOWN = new GroupEpoch("other", 1);
    private static final MemberId STRANGER = new MemberId("stranger");

    /** An input and the reason for which it is refused. */
    record Refused(String name, Input input, MetricCounter reason) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static LoneMember member() {
        LoneMember lone = new LoneMember(MemberAuthenticator.insecure(SELF), PersistedState.NONE);
        lone.digest = StableHash.of(NOW);
        lone.give(new Input.RosterReceived(LoneMember.roster(NOW, 3, 4)));
        for (int i = 1; i < 4; i++) {
            lone.give(new Input.StreamOpened(peer(i)));
            lone.receive(peer(i), hello(peer(i), 5));
            lone.receive(peer(i), list(false, 0, NOW));
            lone.talking.add(peer(i));
        }
        lone.run(3_000);
        lone.log.clear();
        return lone;
    }

    private static Evidence vote(GroupEpoch epoch, MemberId observer, MemberId subject, long incarnation) {
        return new Evidence(epoch, observer, subject, 11, incarnation, new Evidence.Vote(9_000, 1));
    }

    private static Reliable burn(GroupEpoch groupEpoch) {
        return new Reliable(1, 1, new Burn(groupEpoch, BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), peer(1), "x")));
    }

    private static Refused from1(String name, Message message, MetricCounter reason) {
        return new Refused(name, new Input.Received(peer(1), message), reason);
    }

    static Stream<Refused> inputs() {
        Session session = new Session(5, 1);
        ProbeReply reply = new ProbeReply(77, 0, ProbeReplyProof.NONE);
        ProbeQuery elsewhere = new ProbeQuery(peer(1), peer(2), 5, OptionalLong.empty());
        HelpRequest strangeHelp = new HelpRequest(NOW, STRANGER, 5, 100, OptionalLong.empty());
        HelpRequest oldHelp = new HelpRequest(EARLIER, peer(2), 5, 100, OptionalLong.empty());
        return Stream.of(
                new Refused("not decodable", new Input.Malformed(peer(1)), MetricCounter.DROPPED_MALFORMED),
                new Refused(
                        "from a stranger",
                        new Input.Received(STRANGER, new Heartbeat(1, 0, 0, false, 0)),
                        MetricCounter.DROPPED_STRANGER),
                from1(
                        "vote in an unknown group",
                        vote(UNKNOWN, peer(1), peer(2), 0),
                        MetricCounter.DROPPED_UNKNOWN_GROUP),
                from1(
                        "vote in an earlier epoch",
                        vote(EARLIER, peer(1), peer(2), 0),
                        MetricCounter.DROPPED_WRONG_EPOCH),
                from1("vote in a later epoch", vote(LATER, peer(1), peer(2), 0), MetricCounter.DROPPED_WRONG_EPOCH),
                from1("vote of another in its name", vote(NOW, peer(3), peer(2), 0), MetricCounter.DROPPED_STRANGER),
                from1("vote about a stranger", vote(NOW, peer(1), STRANGER, 0), MetricCounter.DROPPED_STRANGER),
                from1("burn of an unknown group", burn(UNKNOWN), MetricCounter.DROPPED_UNKNOWN_GROUP),
                from1("burn of an earlier epoch", burn(EARLIER), MetricCounter.DROPPED_WRONG_EPOCH),
                from1("burn of a later epoch", burn(LATER), MetricCounter.DROPPED_WRONG_EPOCH),
                from1("answer to nothing", reply, MetricCounter.DROPPED_STALE),
                from1("help for a stranger", strangeHelp, MetricCounter.DROPPED_WRONG_EPOCH),
                from1("help in an earlier epoch", oldHelp, MetricCounter.DROPPED_WRONG_EPOCH),
                new Refused(
                        "fresh probe for somebody else",
                        new Input.FreshProbeReceived(1, elsewhere),
                        MetricCounter.DROPPED_STRANGER),
                new Refused(
                        "roster of an earlier epoch",
                        new Input.RosterReceived(LoneMember.roster(EARLIER, 9, 2)),
                        MetricCounter.DROPPED_STALE),
                new Refused(
                        "roster of an earlier revision",
                        new Input.RosterReceived(LoneMember.roster(NOW, 2, 2)),
                        MetricCounter.DROPPED_STALE),
                new Refused(
                        "fact about an earlier epoch",
                        new Input.FactReported(EARLIER, peer(1), Input.FactReported.Fact.POD_GONE, ""),
                        MetricCounter.DROPPED_WRONG_EPOCH),
                from1(
                        "hello for somebody else",
                        new Hello(1, peer(1), peer(2), session, 0, 0),
                        MetricCounter.DROPPED_STRANGER),
                from1(
                        "hello of somebody else",
                        new Hello(1, peer(2), SELF, session, 0, 0),
                        MetricCounter.DROPPED_STRANGER),
                from1("hello of an earlier session", hello(peer(1), 4), MetricCounter.DROPPED_STALE),
                from1(
                        "hello of an earlier protocol",
                        new Hello(0, peer(1), SELF, session, 0, 0),
                        MetricCounter.DROPPED_STALE));
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void invalidInputToAMemberIsCountedByReasonAndChangesNoState(Refused refused) {
        LoneMember lone = member();
        GroupView before = lone.view();
        List<Effect> effects = lone.give(refused.input);
        assertThat(effects).contains(new Effect.Count(refused.reason));
        List<Effect> rest = new ArrayList<>(effects);
        rest.removeIf(e -> e instanceof Effect.Count
                || e instanceof Effect.Drop
                || (e instanceof Effect.Send send && send.message() instanceof Message.Ack));
        assertThat(rest).isEmpty();
        assertThat(lone.view()).isEqualTo(before);
    }

    @Test
    void voteWithdrawalOlderThanTheObserversLatestVoteIsDroppedAsStale() {
        LoneMember lone = member();
        lone.receive(peer(1), vote(NOW, peer(1), peer(2), 0));
        Evidence older = new Evidence(NOW, peer(1), peer(2), 10, 0, new Evidence.Withdrawal());
        assertThat(lone.receive(peer(1), older)).contains(new Effect.Count(MetricCounter.DROPPED_STALE));
        assertThat(lone.view().members()).anyMatch(m -> m.votes() == 1);
    }

    @Test
    void voteReceivedBeforeTheHelloHandshakeIsDropped() {
        LoneMember lone = member();
        lone.talking.clear();
        lone.give(new Input.StreamClosed(peer(1)));
        lone.give(new Input.StreamOpened(peer(1)));
        GroupView before = lone.view();
        assertThat(lone.receive(peer(1), vote(NOW, peer(1), peer(2), 0)))
                .contains(new Effect.Count(MetricCounter.DROPPED_STALE));
        assertThat(lone.view()).isEqualTo(before);
    }

    @Test
    void prematureBurnOfALaterEpochDoesNotPreventThatEpochFromForming() {
        LoneMember lone = member();
        lone.receive(peer(1), burn(LATER));
        lone.give(new Input.RosterReceived(LoneMember.roster(LATER, 1, 4)));
        assertThat(lone.view().groupEpoch()).isEqualTo(LATER);
        assertThat(lone.view().fuse()).isEqualTo(FuseState.INTACT);
    }

    @Test
    void voteFromAPeerCannotRaiseTheIncarnationNumberOfAnotherMember() {
        LoneMember lone = member();
        lone.receive(peer(1), vote(NOW, peer(1), peer(2), 900));
        lone.log.clear();
        lone.talking.remove(peer(3));
        lone.give(new Input.StreamClosed(peer(3)));
        lone.talking.remove(peer(2));
        lone.give(new Input.StreamClosed(peer(2)));
        lone.run(400);
        assertThat(lone.effects(Effect.Report.class))
                .filteredOn(r -> r.evidence().subject().equals(peer(2)))
                .isNotEmpty()
                .allMatch(r -> r.evidence().incarnation() == 0);
    }

    @Test
    void votesFromOneEpochAreDiscardedWhenTheNextEpochBegins() {
        LoneMember lone = member();
        lone.receive(peer(1), vote(NOW, peer(1), peer(2), 0));
        assertThat(lone.told(Notice.MemberSuspected.class)).hasSize(1);
        lone.give(new Input.RosterReceived(LoneMember.roster(LATER, 1, 4)));
        assertThat(lone.view().members()).allMatch(m -> m.votes() == 0);
    }

    @Test
    void votesOfAnObserverAreDiscardedAndRenumberedWhenItStartsANewSession() {
        LoneMember lone = member();
        lone.receive(peer(1), vote(NOW, peer(1), peer(2), 0));
        lone.give(new Input.StreamClosed(peer(1)));
        lone.give(new Input.StreamOpened(peer(1)));
        lone.receive(peer(1), hello(peer(1), 6));
        assertThat(lone.view().members()).allMatch(m -> m.votes() == 0);
        assertThat(lone.receive(peer(1), new Evidence(NOW, peer(1), peer(2), 1, 0, new Evidence.Vote(9_000, 1))))
                .doesNotContain(new Effect.Count(MetricCounter.DROPPED_STALE));
    }

    /** An identity to which only one proof is good enough. */
    private static MemberAuthenticator strict() {
        return new MemberAuthenticator() {
            @Override
            public MemberId self() {
                return SELF;
            }

            @Override
            public boolean isAnswerOf(RosterMember subject, ProbeReply reply) {
                return subject.id().equals(peer(2)) && reply.proof().equals(new ProbeReplyProof("bb"));
            }
        };
    }

    /** A helper that lies would hide a death for as long as it is asked. */
    @Test
    void probeReplyRelayedByAHelperIsDroppedIfItsProofOrNonceIsWrong() {
        LoneMember lone = LoneMember.formed(3, strict());
        lone.talking.remove(peer(2));
        lone.log.clear();
        lone.give(new Input.StreamClosed(peer(2)));
        lone.run(20);
        long nonce = lone.effects(Effect.SendFreshProbe.class).get(0).query().nonce();

        lone.receive(peer(1), answered(nonce, nonce, "aa"));
        lone.receive(peer(1), answered(nonce, nonce - 1, "bb"));
        assertThat(lone.counted(MetricCounter.DROPPED_UNPROVEN))
                .as("a made-up answer, and one to an earlier question")
                .isEqualTo(2);
        lone.run(100);
        assertThat(lone.effects(Effect.Report.class))
                .singleElement()
                .satisfies(r -> assertThat(r.evidence().statement()).isInstanceOf(Evidence.Vote.class));
    }

    @Test
    void probeReplyRelayedByAHelperWithAValidProofPreventsAFailureVote() {
        LoneMember lone = LoneMember.formed(3, strict());
        lone.talking.remove(peer(2));
        lone.log.clear();
        lone.give(new Input.StreamClosed(peer(2)));
        lone.run(20);
        long nonce = lone.effects(Effect.SendFreshProbe.class).get(0).query().nonce();

        lone.receive(peer(1), answered(nonce, nonce, "bb"));
        lone.run(100);

        assertThat(lone.counted(MetricCounter.DROPPED_UNPROVEN)).isZero();
        assertThat(lone.effects(Effect.Report.class)).isEmpty();
    }

    private static HelpResult answered(long nonce, long replied, String proof) {
        Optional<ProbeReply> reply = Optional.of(new ProbeReply(replied, 0, new ProbeReplyProof(proof)));
        return new HelpResult(nonce, peer(2), HelpResult.Outcome.ANSWERED, reply);
    }

    @Test
    void floodedEvidenceInTheNameOfAnotherMemberIsDropped() {
        LoneMember lone = LoneMember.formed(66);
        lone.log.clear();

        lone.receive(peer(1), new Evidence(EPOCH, peer(2), peer(3), 1, 0, new Evidence.Vouch()).flood());

        assertThat(lone.counted(MetricCounter.DROPPED_STRANGER)).isEqualTo(1);
    }
}
