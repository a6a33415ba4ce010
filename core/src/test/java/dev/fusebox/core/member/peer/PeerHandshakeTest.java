package dev.fusebox.core.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MemberFixtures;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.member.peer.PeerHandshake.Result;
import dev.fusebox.core.message.Message.Burn;
import dev.fusebox.core.message.Message.Hello;
import dev.fusebox.core.message.Message.Reliable;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.roster.Session;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Member a hears hellos on its stream with b. */
class PeerHandshakeTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final Session FIFTH = new Session(5, 55);

    private final EffectCollector out = new EffectCollector();
    private final OwnState self = MemberFixtures.self(A);
    private final PeerConnections peers = new PeerConnections(self, out);
    private final PeerHandshake handshake = new PeerHandshake(A, peers, out);

    PeerHandshakeTest() {
        peers.retain(List.of(new RosterMember(B, "b", "b:1", "n", "", 1)), 0);
    }

    private Peer b() {
        return peers.find(B).orElseThrow();
    }

    private Result hello(Session session, long link) {
        return hello(new Hello(PeerConnections.PROTOCOL_VERSION, B, A, session, 0, link));
    }

    private Result hello(Hello hello) {
        return handshake.hello(b(), hello, 0);
    }

    @Test
    void handshakeDistinguishesFirstContactSameSessionAndNewSession() {
        assertThat(hello(FIFTH, 1)).isEqualTo(Result.FIRST_CONTACT);
        assertThat(hello(FIFTH, 1)).isEqualTo(Result.SAME_SESSION);
        assertThat(hello(new Session(6, 66), 1)).isEqualTo(Result.NEW_SESSION);
    }

    @Test
    void handshakeReportsALinkResetForANewLinkIdInTheSameSession() {
        hello(FIFTH, 1);
        assertThat(hello(FIFTH, 2)).isEqualTo(Result.LINK_RESET);
    }

    @Test
    void handshakeRefusesAHelloFromAnEarlierSessionAndDropsTheStream() {
        hello(FIFTH, 1);
        MemberFixtures.empty(out);
        assertThat(hello(new Session(4, 44), 1)).isEqualTo(Result.REFUSED);
        assertThat(b().greeted()).isFalse();
        assertThat(b().session()).contains(FIFTH);
        assertThat(MemberFixtures.empty(out)).contains(new Effect.Drop(B));
    }

    /** The peer lost its state file and counts sessions from 1 again. */
    @Test
    void handshakeAcceptsSessionOneAsNewFromAPeerThatLostItsState() {
        hello(FIFTH, 1);
        assertThat(hello(new Session(1, 99), 1)).isEqualTo(Result.NEW_SESSION);
    }

    @Test
    void handshakeRefusesAWrongSenderOrAddresseeOrAnOlderProtocolVersion() {
        int version = PeerConnections.PROTOCOL_VERSION;
        assertThat(hello(new Hello(version, B, B, FIFTH, 0, 1))).isEqualTo(Result.REFUSED);
        assertThat(hello(new Hello(version, A, A, FIFTH, 0, 1))).isEqualTo(Result.REFUSED);
        assertThat(hello(new Hello(version - 1, B, A, FIFTH, 0, 1))).isEqualTo(Result.REFUSED);
        assertThat(hello(new Hello(version + 1, B, A, FIFTH, 0, 1))).isEqualTo(Result.FIRST_CONTACT);
    }

    /** Only unacknowledged messages are sent to the new session, numbered from 1. */
    @Test
    void handshakeWithANewPeerSessionResendsOnlyUnacknowledgedMessages() {
        hello(FIFTH, 1);
        burn(1);
        burn(2);
        peers.acknowledged(b(), 1, 0);
        MemberFixtures.empty(out);
        hello(new Session(6, 66), 1);
        assertThat(MemberFixtures.empty(out))
                .filteredOn(effect -> effect instanceof Effect.Send)
                .containsExactly(new Effect.Send(B, new Reliable(1, 1, payload(2))));
    }

    private void burn(long epoch) {
        peers.sendReliably(B, payload(epoch), 0);
    }

    private static Burn payload(long epoch) {
        return new Burn(new GroupEpoch("g", epoch), BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), A, "test"));
    }
}
