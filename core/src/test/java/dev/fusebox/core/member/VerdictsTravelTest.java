package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.EPOCH;
import static dev.fusebox.core.member.LoneMember.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message.Burn;
import dev.fusebox.core.message.Message.Payload;
import dev.fusebox.core.message.Message.Reliable;
import dev.fusebox.core.overlay.WatchGraph;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Votes stay among the observers; a verdict goes to all members, in a burn. Member 0 of a hundred keeps streams with a
 * few of them only; nothing burns here, so that only the verdict is seen.
 */
class VerdictsTravelTest {
    private static final Roster ROSTER = withoutFate(100);

    private final WatchGraph graph =
            new WatchGraph(EPOCH, ROSTER.members(), ROSTER.detection().observersPerMember());
    private final LoneMember lone = LoneMember.formed(ROSTER, MemberAuthenticator.insecure(SELF));
    private final MemberId near = graph.subjectsOf(SELF).iterator().next();
    private final MemberId far = ROSTER.members().stream()
            .map(member -> member.id())
            .filter(id -> !id.equals(SELF) && !graph.subjectsOf(SELF).contains(id))
            .findFirst()
            .orElseThrow();

    /** The peer that delivers all verdicts. */
    private final MemberId sender = graph.observersOf(SELF).stream()
            .filter(id -> !graph.subjectsOf(SELF).contains(id))
            .findFirst()
            .orElseThrow();

    private final Map<MemberId, Long> numbers = new HashMap<>();

    VerdictsTravelTest() {
        lone.log.clear();
    }

    private static Roster withoutFate(int members) {
        Roster roster = LoneMember.roster(members);
        return new Roster(EPOCH, 1, roster.members(), roster.detection(), Fate.NONE, false);
    }

    private void hearVerdict(MemberId subject) {
        hearVerdict(sender, subject, false);
    }

    private void hearVerdict(MemberId from, MemberId subject, boolean uncorroborated) {
        Optional<VerdictKind> verdict = Optional.of(VerdictKind.UNREACHABLE);
        hear(
                from,
                new Burn(
                        EPOCH,
                        new BurnCause(
                                BurnCause.Kind.VERDICT,
                                verdict,
                                List.of(subject),
                                from,
                                "",
                                uncorroborated,
                                Trigger.NONE)));
    }

    /** Delivers an observer's objection, which a neighbour repeats in its own name. */
    private void hearThatItLives(MemberId subject) {
        long sequence = 1 + numbers.getOrDefault(sender, 0L);
        hear(sender, new Evidence(EPOCH, sender, subject, sequence, 0, new Evidence.Vouch()).flood());
    }

    private void hear(MemberId from, Payload payload) {
        lone.receive(from, new Reliable(numbers.merge(from, 1L, Long::sum), 1, payload));
    }

    /** Makes all observers of the subject, including this member, vote against it. */
    private void add(MemberId subject) {
        lone.talking.remove(subject);
        lone.give(new Input.StreamClosed(subject));
        graph.observersOf(subject).forEach(observer -> lone.receive(observer, lone.vote(observer, subject, 1, 0)));
        lone.run(1_000);
        assertThat(state(subject)).isEqualTo(GroupView.MemberState.FAILED);
    }

    private GroupView.MemberState state(MemberId member) {
        return lone.view().members().stream()
                .filter(m -> m.member().id().equals(member))
                .findFirst()
                .orElseThrow()
                .state();
    }

    private Set<MemberId> neighboursButTeller() {
        Set<MemberId> neighbours = new HashSet<>(graph.observersOf(SELF));
        neighbours.addAll(graph.subjectsOf(SELF));
        neighbours.remove(sender);
        return neighbours;
    }

    private List<MemberId> sentTo(Class<?> payload) {
        List<MemberId> receivers = new ArrayList<>();
        for (Effect.Send send : lone.effects(Effect.Send.class)) {
            if (send.message() instanceof Reliable reliable && payload.isInstance(reliable.payload())) {
                receivers.add(send.to());
            }
        }
        return receivers;
    }

    @Test
    void nonObserverAdoptsAReceivedVerdictIfNoObserverObjectsIn100Milliseconds() {
        hearVerdict(far);
        hearVerdict(far);
        lone.run(99);
        assertThat(lone.told(Notice.MemberFailed.class)).isEmpty();
        lone.run(1);
        assertThat(lone.told(Notice.MemberFailed.class)).hasSize(1);
        assertThat(state(far)).isEqualTo(GroupView.MemberState.FAILED);
    }

    @Test
    void receivedVerdictIsForwardedToNeighboursImmediatelyAndOnlyOnce() {
        hearVerdict(far);
        hearVerdict(far);
        assertThat(sentTo(Burn.class)).containsExactlyInAnyOrderElementsOf(neighboursButTeller());
    }

    /** The subject's observers have the best and earliest information. */
    @Test
    void timelyObjectionFromAnObserverStopsAReceivedVerdictFromBeingAdopted() {
        hearVerdict(far);
        hearThatItLives(far);
        lone.run(1_000);
        hearVerdict(far);
        lone.run(1_000);
        assertThat(lone.told(Notice.MemberFailed.class)).isEmpty();
    }

    @Test
    void lateObjectionFromAnObserverRevokesAnAdoptedVerdictAndIsForwardedOnce() {
        hearVerdict(far);
        lone.run(1_000);
        lone.log.clear();
        hearThatItLives(far);
        hearThatItLives(far);
        assertThat(state(far)).isEqualTo(GroupView.MemberState.HEALTHY);
        assertThat(lone.told(Notice.MemberRecovered.class)).hasSize(1);
        assertThat(sentTo(Evidence.class)).containsExactlyInAnyOrderElementsOf(neighboursButTeller());
    }

    @Test
    void uncorroboratedVerdictFromAPeerIsNotAdoptedWhileOtherObserversRemain() {
        hearVerdict(sender, far, true);
        lone.run(1_000);
        assertThat(lone.told(Notice.MemberFailed.class)).isEmpty();
    }

    @Test
    void observerThatJustHeardTheSubjectObjectsOnceToAVerdictAndDoesNotForwardIt() {
        lone.beat(near);
        hearVerdict(near);
        hearVerdict(near);
        assertThat(sentTo(Burn.class)).isEmpty();
        assertThat(sentTo(Evidence.class)).doesNotHaveDuplicates().containsAll(neighboursButTeller());
        assertThat(lone.sent(Evidence.class)).allMatch(Evidence::flooded);
        lone.run(1_000);
        assertThat(state(near)).isEqualTo(GroupView.MemberState.HEALTHY);
    }

    /** An observer relies on its own probes. */
    @Test
    void observerOfASubjectDoesNotAdoptAPeersVerdictAboutThatSubject() {
        lone.talking.remove(near);
        lone.run(300);
        hearVerdict(near);
        lone.run(101);
        assertThat(lone.told(Notice.MemberFailed.class)).isEmpty();
    }

    /** A member that is cut off declares all others failed. */
    @Test
    void verdictSentByAMemberThatIsItselfDeclaredFailedIsIgnored() {
        hearVerdict(graph.subjectsOf(SELF).iterator().next(), sender, false);
        lone.run(200);
        assertThat(state(sender)).isEqualTo(GroupView.MemberState.FAILED);
        hearVerdict(far);
        lone.run(1_000);
        assertThat(state(far)).isEqualTo(GroupView.MemberState.HEALTHY);
    }

    @Test
    void verdictSentByAMemberOfAnotherGroupIsNeitherAdoptedNorForwarded() {
        RosterMember outsider = new RosterMember(new MemberId("x"), "x", "x:1", "nx", "", 1);
        List<RosterMember> pair = List.of(ROSTER.member(SELF).orElseThrow(), outsider);
        GroupEpoch other = new GroupEpoch("other", 1);
        lone.give(new Input.RosterReceived(new Roster(other, 1, pair, ROSTER.detection(), Fate.NONE, false)));
        lone.greet(outsider.id());
        lone.beat(near);
        lone.log.clear();
        hearVerdict(outsider.id(), far, false);
        hearVerdict(outsider.id(), near, false);
        assertThat(sentTo(Payload.class)).isEmpty();
        lone.run(200);
        assertThat(state(far)).isEqualTo(GroupView.MemberState.HEALTHY);
    }

    /** The fuse does not burn here, so the verdict needs a broadcast of its own. */
    @Test
    void observerSendsItsOwnFailureVerdictOnceToEachReachableNeighbour() {
        add(near);
        Set<MemberId> reachable = neighboursButTeller();
        reachable.add(sender);
        reachable.remove(near);
        assertThat(sentTo(Burn.class)).containsExactlyInAnyOrderElementsOf(reachable);
        assertThat(lone.sent(Burn.class))
                .allSatisfy(burn -> assertThat(burn.cause().subjects()).containsExactly(near));
    }

    /** Only observers can see the recovery themselves. */
    @Test
    void observerFloodsTheRecoveryOfAFailedMemberToAllNeighbours() {
        add(near);
        graph.observersOf(near)
                .forEach(observer ->
                        lone.receive(observer, new Evidence(EPOCH, observer, near, 2, 0, new Evidence.Withdrawal())));
        lone.greet(near);
        lone.talking.add(near);
        lone.run(29_000);
        lone.log.clear();
        lone.run(2_000);
        assertThat(state(near)).isEqualTo(GroupView.MemberState.HEALTHY);
        assertThat(sentTo(Evidence.class)).contains(sender).containsAll(neighboursButTeller());
        assertThat(lone.sent(Evidence.class)).allMatch(Evidence::flooded);
    }

    @Test
    void memberIgnoresAReceivedVerdictThatDeclaresItselfUnreachable() {
        hearVerdict(SELF);
        lone.run(1_000);
        assertThat(state(SELF)).isEqualTo(GroupView.MemberState.HEALTHY);
    }

    /** A burn caused by a failed application, a leave or a signal says nothing about reachability. */
    @Test
    void burnCausedByASignalDoesNotMarkTheSignallingMemberAsFailed() {
        BurnCause signal = BurnCause.of(BurnCause.Kind.SIGNAL, List.of(far), far, "test");
        hear(sender, new Burn(EPOCH, signal));
        lone.run(1_000);
        assertThat(state(far)).isEqualTo(GroupView.MemberState.HEALTHY);
    }
}
