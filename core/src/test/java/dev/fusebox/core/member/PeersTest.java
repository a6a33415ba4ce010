package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.EPOCH;
import static dev.fusebox.core.member.LoneMember.SELF;
import static dev.fusebox.core.member.LoneMember.hello;
import static dev.fusebox.core.member.LoneMember.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message.Ack;
import dev.fusebox.core.message.Message.Burn;
import dev.fusebox.core.message.Message.Hello;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.Message.Reliable;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.overlay.WatchGraph;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.roster.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeersTest {
    private static final long MS = 1_000_000L;

    private static List<Long> dialsMillis(LoneMember lone) {
        return lone.log.stream()
                .filter(s -> s.effect() instanceof Effect.Dial)
                .map(s -> s.atNanos() / MS)
                .toList();
    }

    @Test
    void memberWithTheSmallerIdDialsItsPeerAndSendsHelloWhenTheStreamOpens() {
        LoneMember lone = new LoneMember(MemberAuthenticator.insecure(SELF), PersistedState.NONE);
        List<Effect> effects = lone.give(new Input.RosterReceived(LoneMember.roster(3)));
        assertThat(effects).contains(new Effect.Dial(peer(1), "m1:1"), new Effect.Dial(peer(2), "m2:1"));
        assertThat(lone.give(new Input.StreamOpened(peer(1))))
                .filteredOn(e -> e instanceof Effect.Send send && send.message() instanceof Hello)
                .hasSize(1);
    }

    @Test
    void memberWithTheLargerIdDoesNotDialItsPeer() {
        Roster roster = LoneMember.roster(2);
        LoneMember larger = new LoneMember(MemberAuthenticator.insecure(peer(1)), PersistedState.NONE);
        larger.give(new Input.RosterReceived(roster));
        larger.run(5_000);
        assertThat(dialsMillis(larger)).isEmpty();
    }

    @Test
    void failedDialIsRetriedWithExponentialBackoffOfUpToTwoSeconds() {
        LoneMember lone = new LoneMember(MemberAuthenticator.insecure(SELF), PersistedState.NONE);
        lone.give(new Input.RosterReceived(LoneMember.roster(2)));
        List<Long> gaps = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            long before = dialsMillis(lone).get(dialsMillis(lone).size() - 1);
            lone.give(new Input.StreamClosed(peer(1)));
            int dials = dialsMillis(lone).size();
            for (int step = 0; step < 2_100 && dialsMillis(lone).size() == dials; step += 10) {
                lone.run(10);
            }
            gaps.add(dialsMillis(lone).get(dialsMillis(lone).size() - 1) - before);
        }
        assertThat(gaps.get(0)).isLessThanOrEqualTo(110);
        assertThat(gaps).allMatch(gap -> gap <= 2_010);
        assertThat(gaps.subList(6, 60).stream().mapToLong(g -> g).average().orElseThrow())
                .isBetween(700.0, 1_300.0);
    }

    @Test
    void unansweredDialIsAbandonedAfterTenSecondsAndRetried() {
        LoneMember lone = new LoneMember(MemberAuthenticator.insecure(SELF), PersistedState.NONE);
        lone.give(new Input.RosterReceived(LoneMember.roster(2)));
        lone.run(9_990);
        assertThat(lone.effects(Effect.Drop.class)).isEmpty();
        lone.run(20);
        assertThat(lone.effects(Effect.Drop.class)).containsExactly(new Effect.Drop(peer(1)));
        lone.run(110);
        assertThat(dialsMillis(lone)).hasSize(2);
    }

    @Test
    void peerStreamThatIsSilentForTwoSecondsIsDroppedAndRedialled() {
        LoneMember lone = LoneMember.formed(3);
        lone.beat(peer(2));
        lone.talking.remove(peer(2));
        lone.log.clear();
        lone.run(1_990);
        assertThat(lone.effects(Effect.Drop.class)).isEmpty();
        lone.run(20);
        assertThat(lone.effects(Effect.Drop.class)).containsExactly(new Effect.Drop(peer(2)));
        lone.run(200);
        assertThat(lone.effects(Effect.Dial.class)).contains(new Effect.Dial(peer(2), "m2:1"));
    }

    /** The peer is running, but its heartbeats are lost on the stream. */
    @Test
    void silentPeerStreamIsDroppedSoonerWhenThePeerAnswersAProbe() {
        LoneMember lone = LoneMember.formed(3);
        lone.beat(peer(2));
        lone.talking.remove(peer(2));
        lone.log.clear();
        lone.run(1_050);
        lone.give(new Input.FreshProbeAnswered(peer(2), new ProbeReply(1, 0, ProbeReplyProof.NONE)));
        lone.run(290);
        assertThat(lone.effects(Effect.Drop.class)).isEmpty();
        lone.run(20);
        assertThat(lone.effects(Effect.Drop.class)).containsExactly(new Effect.Drop(peer(2)));
    }

    /** A peer that is not a subject may be silent for hours. It still gets two seconds to acknowledge a message. */
    @Test
    void idlePeerStreamIsDroppedOnlyAfterAMessageGoesUnacknowledgedForTwoSeconds() {
        LoneMember lone = LoneMember.formed(16);
        WatchGraph graph = new WatchGraph(
                EPOCH,
                LoneMember.roster(16).members(),
                LoneMember.roster(16).detection().observersPerMember());
        MemberId dead = graph.subjectsOf(SELF).iterator().next();
        MemberId quiet = graph.observersOf(dead).stream()
                .filter(id -> !id.equals(SELF) && !graph.subjectsOf(SELF).contains(id))
                .findFirst()
                .orElseThrow();
        lone.talking.remove(quiet);
        lone.run(10_000);
        lone.talking.remove(dead);
        lone.log.clear();
        lone.give(new Input.StreamClosed(dead));
        lone.run(150);
        assertThat(lone.sentTo(Evidence.class, Set.of(quiet))).isNotEmpty();
        lone.run(1_800);
        assertThat(lone.effects(Effect.Drop.class)).doesNotContain(new Effect.Drop(quiet));
        lone.run(250);
        assertThat(lone.effects(Effect.Drop.class)).contains(new Effect.Drop(quiet));
    }

    @Test
    void changedPeerAddressIsDialledWithoutFirstDroppingTheOpenStream() {
        LoneMember lone = LoneMember.formed(3);
        List<RosterMember> members = new ArrayList<>(LoneMember.roster(3).members());
        members.set(2, new RosterMember(peer(2), "m2", "elsewhere:9", "n2", "", 1));
        Roster old = LoneMember.roster(3);
        lone.log.clear();
        lone.give(new Input.RosterReceived(
                new Roster(EPOCH, 2, members, old.detection(), old.fate(), old.burnOnLeave())));
        assertThat(lone.effects(Effect.Dial.class)).containsExactly(new Effect.Dial(peer(2), "elsewhere:9"));
        assertThat(lone.effects(Effect.Drop.class)).isEmpty();
    }

    @Test
    void pendingDialIsAbandonedAndRedialledWhenThePeerAddressChanges() {
        LoneMember lone = new LoneMember(MemberAuthenticator.insecure(SELF), PersistedState.NONE);
        Roster old = LoneMember.roster(2);
        lone.give(new Input.RosterReceived(old));
        List<RosterMember> members = new ArrayList<>(old.members());
        members.set(1, new RosterMember(peer(1), "m1", "elsewhere:9", "n1", "", 1));
        lone.log.clear();
        lone.give(new Input.RosterReceived(
                new Roster(EPOCH, 2, members, old.detection(), old.fate(), old.burnOnLeave())));
        assertThat(lone.effects(Effect.Drop.class)).containsExactly(new Effect.Drop(peer(1)));
        lone.run(110);
        assertThat(lone.effects(Effect.Dial.class)).containsExactly(new Effect.Dial(peer(1), "elsewhere:9"));
    }

    @Test
    void streamToAPeerIsDroppedWhenThePeerIsNoLongerInAnyRoster() {
        LoneMember lone = LoneMember.formed(3);
        lone.log.clear();
        lone.give(new Input.RosterReceived(LoneMember.roster(EPOCH, 2, 2)));
        assertThat(lone.effects(Effect.Drop.class)).containsExactly(new Effect.Drop(peer(2)));
    }

    @Test
    void burnMessageIsResentOnEachNewStreamUntilItIsAcknowledged() {
        LoneMember lone = LoneMember.formed(2);
        lone.talking.clear();
        lone.log.clear();
        lone.give(new Input.Signalled("g", Trigger.REQUESTED, "test"));
        lone.run(100);
        assertThat(lone.sent(Burn.class)).hasSize(1);
        lone.give(new Input.StreamClosed(peer(1)));
        lone.log.clear();
        lone.run(100);
        assertThat(lone.sent(Burn.class)).isEmpty();
        lone.give(new Input.StreamOpened(peer(1)));
        lone.receive(peer(1), hello(peer(1), 1));
        assertThat(lone.sent(Burn.class)).hasSize(1);
        assertThat(lone.member.settled()).isFalse();
        lone.receive(peer(1), new Ack(lone.sent(Reliable.class).getFirst().sequence()));
        assertThat(lone.member.settled()).isTrue();
        lone.give(new Input.StreamClosed(peer(1)));
        lone.give(new Input.StreamOpened(peer(1)));
        lone.log.clear();
        lone.receive(peer(1), hello(peer(1), 1));
        assertThat(lone.sent(Burn.class)).isEmpty();
    }

    @Test
    void burnMessageReceivedTwiceIsNotifiedOnceAndAcknowledgedTwice() {
        LoneMember lone = LoneMember.formed(3);
        Reliable burn =
                new Reliable(1, 1, new Burn(EPOCH, BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), peer(1), "x")));
        lone.log.clear();
        lone.receive(peer(1), burn);
        lone.receive(peer(1), burn);
        assertThat(lone.told(Notice.FuseBurnt.class)).hasSize(1);
        assertThat(lone.sentTo(Ack.class, Set.of(peer(1)))).hasSize(2);
    }

    /** One side had the other in its roster all the time; the other side forgot it and met it again. */
    @Test
    void burnReachesAPeerThatWasDroppedFromTheRosterAndLaterAddedAgain() {
        VirtualGroup group = new VirtualGroup(3, 3, 5).formed();
        group.give(0, new Input.Signalled(VirtualGroup.GROUP, Trigger.REQUESTED, "first"));
        group.give(1, new Input.Signalled(VirtualGroup.GROUP, Trigger.REQUESTED, "first"));
        group.run(1_000);
        Roster without1 = group.roster(2, 1, 0, 2);
        group.give(0, new Input.RosterReceived(without1));
        group.give(2, new Input.RosterReceived(without1));
        group.run(3_000);
        Roster together = group.roster(3, 1, 0, 1, 2);
        for (int i = 0; i < 3; i++) {
            group.give(i, new Input.RosterReceived(together));
        }
        group.run(5_000);
        assertThat(group.fuse(0)).isEqualTo(FuseState.INTACT);
        group.give(0, new Input.Signalled(VirtualGroup.GROUP, Trigger.REQUESTED, "second"));
        group.run(300);
        assertThat(group.burns(1))
                .last()
                .satisfies(b -> assertThat(b.cause().detail()).isEqualTo("second"));
        assertThat(group.node(0).member.settled()).isTrue();
        assertThat(group.node(1).member.settled()).isTrue();
    }

    @Test
    void messagesNumberedFromOneAreAcceptedAfterAPeerResetsItsLinkInTheSameSession() {
        LoneMember lone = LoneMember.formed(4);
        lone.receive(peer(1), new Reliable(1, 1, lone.vote(peer(1), peer(2), 1, 0)));
        assertThat(lone.view().members()).anyMatch(m -> m.votes() == 1);
        lone.give(new Input.StreamClosed(peer(1)));
        lone.give(new Input.StreamOpened(peer(1)));
        lone.receive(peer(1), new Hello(PeerConnections.PROTOCOL_VERSION, peer(1), SELF, new Session(1, 1), 0, 9));
        Evidence takenBack = new Evidence(EPOCH, peer(1), peer(2), 2, 0, new Evidence.Withdrawal());
        lone.receive(peer(1), new Reliable(1, 1, takenBack));
        assertThat(lone.view().members()).allMatch(m -> m.votes() == 0);
    }
}
