package dev.fusebox.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.loop.EffectHandlers;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.proto.v1.Burn;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.Heartbeat;
import dev.fusebox.proto.v1.PeerMessage;
import dev.fusebox.proto.v1.Reliable;
import dev.fusebox.proto.v1.Vote;
import io.grpc.Server;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Invalid input from a peer is counted and dropped, without other effects. Uses a real member and a real socket. */
@Timeout(60)
class BadInputTest {
    private static final MemberId SELF = new MemberId("b");

    private final LoopThread thread = new LoopThread();
    private final AgentCounters counts = new AgentCounters();
    private final List<Notice> notices = new CopyOnWriteArrayList<>();
    private final ProtocolLoop loop = new ProtocolLoop(
            new Member(
                    TlsCredentials.insecure(SELF).identity(),
                    PersistedState.NONE,
                    new SplittableRandom(1),
                    System.nanoTime()),
            DelayScheduler.on(thread.eventLoop()),
            System::nanoTime);
    private final PeerTransport transport = new PeerTransport(
            thread.eventLoop(),
            TlsCredentials.insecure(SELF),
            loop::accept,
            id -> id.value().equals("a"),
            id -> false,
            new MemberAddresses(List::of),
            System::nanoTime,
            counts);
    private final Server server = transport.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    private final RawPeer peer = new RawPeer("a", "b", server.getPort());

    BadInputTest() throws Exception {}

    @BeforeEach
    void joinGroup() throws Exception {
        thread.run(() -> {
            loop.start(new EffectHandlers(
                    transport, state -> {}, List.of((notice, at) -> notices.add(notice)), e -> {}, counts::count));
            loop.accept(new Input.RosterReceived(new Roster(
                    new GroupEpoch("g", 3),
                    1,
                    List.of(member("a"), member("b")),
                    DetectionSettings.DEFAULTS,
                    Fate.NOTIFY,
                    false)));
        });
        peer.hello();
        peer.awaitProcessed();
    }

    @AfterEach
    void close() throws Exception {
        peer.close();
        thread.run(transport::close);
        server.shutdownNow();
        assertThat(server.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        thread.close();
    }

    @Test
    void unparsablePeerBytesAreDroppedAndCountedWithoutEndingTheStream() throws Exception {
        assertDropped(MetricCounter.DROPPED_MALFORMED, "\377\377 no protobuf".getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void peerMessageWithoutABodyIsDroppedAndCounted() throws Exception {
        assertDropped(MetricCounter.DROPPED_MALFORMED, new byte[0]);
    }

    @Test
    void heartbeatWithAnOutOfRangeFieldIsDroppedAndCounted() throws Exception {
        assertDropped(
                MetricCounter.DROPPED_MALFORMED,
                PeerMessage.newBuilder()
                        .setHeartbeat(Heartbeat.newBuilder().setSequence(1).setLocalHealth(99))
                        .build()
                        .toByteArray());
    }

    @Test
    void voteForAnUnknownGroupIsDroppedAndCounted() throws Exception {
        assertDropped(MetricCounter.DROPPED_UNKNOWN_GROUP, vote("other", 3));
    }

    @Test
    void voteForAWrongEpochIsDroppedAndCounted() throws Exception {
        assertDropped(MetricCounter.DROPPED_WRONG_EPOCH, vote("g", 2));
    }

    @Test
    void burnForAnUnknownGroupIsDroppedAndCounted() throws Exception {
        assertDropped(MetricCounter.DROPPED_UNKNOWN_GROUP, burn("other", 3));
    }

    @Test
    void burnForAWrongEpochIsDroppedAndCounted() throws Exception {
        assertDropped(MetricCounter.DROPPED_WRONG_EPOCH, burn("g", 2));
    }

    @Test
    void oversizedPeerMessageClosesOnlyItsStream() throws Exception {
        List<GroupView> before = thread.call(loop::views);
        peer.send(new byte[PeerGrpcMethods.MAX_MESSAGE_BYTES + 1]);
        peer.awaitClosed();

        assertThat(thread.call(() -> counts.of(DropReason.OVERSIZED))).isEqualTo(1);
        assertUnchanged(before);
        try (RawPeer again = new RawPeer("a", "b", server.getPort())) {
            again.hello();
            again.awaitProcessed();
        }
    }

    @Test
    void agentEndsAnIncomingProbeCallThatSendsNoQueryAtItsTimeout() throws Exception {
        assertThat(peer.probeInSilence().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
    }

    @Test
    void peerStreamIsAbortedWhenTheCallerHalfClosesItWithOrWithoutAHello() throws Exception {
        peer.halfClose();
        assertThat(peer.awaitClosed().getCode()).isEqualTo(Status.Code.ABORTED);

        try (RawPeer nameless = new RawPeer("a", "b", server.getPort())) {
            nameless.halfClose();
            assertThat(nameless.awaitClosed().getCode()).isEqualTo(Status.Code.ABORTED);
        }
    }

    private void assertDropped(MetricCounter counter, byte[] message) throws Exception {
        List<GroupView> before = thread.call(loop::views);
        peer.send(message);
        peer.awaitProcessed();

        assertThat(counts.of(counter)).isEqualTo(1);
        assertUnchanged(before);
    }

    private void assertUnchanged(List<GroupView> before) throws Exception {
        assertThat(thread.call(loop::views)).isEqualTo(before);
        assertThat(notices).allMatch(notice -> notice instanceof Notice.RosterAcknowledged);
    }

    private static byte[] vote(String group, long epoch) {
        return PeerMessage.newBuilder()
                .setEvidence(Evidence.newBuilder()
                        .setGroupEpoch(dev.fusebox.proto.v1.GroupEpoch.newBuilder()
                                .setGroup(group)
                                .setEpoch(epoch))
                        .setObserver("a")
                        .setSubject("b")
                        .setSequence(1)
                        .setVote(Vote.newBuilder().setWeight(1)))
                .build()
                .toByteArray();
    }

    private static byte[] burn(String group, long epoch) {
        return PeerMessage.newBuilder()
                .setReliable(Reliable.newBuilder()
                        .setSequence(1)
                        .setBurn(Burn.newBuilder()
                                .setGroupEpoch(dev.fusebox.proto.v1.GroupEpoch.newBuilder()
                                        .setGroup(group)
                                        .setEpoch(epoch))
                                .setCause(Cause.newBuilder()
                                        .setKind(Cause.Kind.SIGNAL)
                                        .setOrigin("a"))))
                .build()
                .toByteArray();
    }

    private static RosterMember member(String id) {
        return new RosterMember(new MemberId(id), id, "127.0.0.1:1", "node-" + id, "", 1);
    }
}
