package dev.fusebox.agent.peer;

import static com.google.common.util.concurrent.Uninterruptibles.awaitUninterruptibly;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.count.DropReason;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeerTransportTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final long SECOND = 1_000_000_000;

    private final TestAgent a = new TestAgent("a", "a", "b");
    private final TestAgent b = new TestAgent("b", "a", "b");

    PeerTransportTest() throws Exception {}

    @AfterEach
    void close() throws Exception {
        a.close();
        b.close();
    }

    private void connect() throws Exception {
        a.dial(b);
        assertThat(a.inputs.next()).isEqualTo(new Input.StreamOpened(B));
        a.send("b", a.helloTo("b"));
        assertThat(b.inputs.next()).isEqualTo(new Input.StreamOpened(A));
        assertThat(b.inputs.next()).isEqualTo(new Input.Received(A, a.helloTo("b")));
        b.send("a", b.helloTo("a"));
        assertThat(a.inputs.next()).isEqualTo(new Input.Received(B, b.helloTo("a")));
    }

    private static Message heartbeat(long sequence) {
        return new Message.Heartbeat(sequence, 0, 0, false, 0);
    }

    @Test
    void peerStreamCarriesMessagesBothWays() throws Exception {
        connect();
        a.send("b", heartbeat(1));
        b.send("a", heartbeat(2));

        assertThat(b.inputs.next()).isEqualTo(new Input.Received(A, heartbeat(1)));
        assertThat(a.inputs.next()).isEqualTo(new Input.Received(B, heartbeat(2)));
    }

    @Test
    void droppingAPeerStreamIsReportedAsClosedOnlyOnTheRemoteSide() throws Exception {
        connect();
        a.drop("b");

        assertThat(b.inputs.next()).isEqualTo(new Input.StreamClosed(A));
        a.send("b", heartbeat(1));
        assertThat(a.counts.of(DropReason.NO_STREAM)).isEqualTo(1);
        assertThat(a.inputs.isEmpty()).isTrue();
    }

    @Test
    void newPeerStreamReplacesTheOldOneWithoutACloseOnTheDiallingSide() throws Exception {
        connect();
        a.dial(b);
        assertThat(a.inputs.next()).isEqualTo(new Input.StreamOpened(B));
        a.send("b", a.helloTo("b"));

        Input first = b.inputs.next();
        if (first.equals(new Input.StreamClosed(A))) {
            // The end of the old stream was faster than the new one's Hello.
            first = b.inputs.next();
        }
        assertThat(first).isEqualTo(new Input.StreamOpened(A));
        assertThat(b.inputs.next()).isEqualTo(new Input.Received(A, a.helloTo("b")));
        a.send("b", heartbeat(3));
        assertThat(b.inputs.next()).isEqualTo(new Input.Received(A, heartbeat(3)));
        assertThat(a.inputs.isEmpty()).isTrue();
    }

    @Test
    void peerShutdownIsReportedAsAClosedStream() throws Exception {
        connect();
        b.server.shutdownNow();

        assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));
    }

    @Test
    void closedPortEndsADialAsAClosedStreamAndAProbeAsRefused() throws Exception {
        // A bound socket that does not listen keeps other processes off the port.
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress("127.0.0.1", 0));
            String address = "127.0.0.1:" + reserved.getLocalPort();
            a.loop.run(() -> a.transport.dial(B, address));
            assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));

            a.loop.run(() -> a.transport.sendFreshProbe(address, query(5), SECOND));
            assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeRefused(B, 5));
        }
    }

    @Test
    void frozenPeerTimesOutADialWhileItsHostStillAcceptsProbes() throws Exception {
        // The kernel completes the connection, but no process answers.
        try (ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + frozen.getLocalPort();
            a.loop.run(() -> a.transport.sendFreshProbe(address, query(5), SECOND));
            assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAccepted(B, 5));

            a.loop.run(() -> a.transport.dial(B, address));
            assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));
            assertThat(a.inputs.isEmpty()).isTrue();
        }
    }

    @Test
    void directProbeIsReportedAsAcceptedByTheHostAndThenAnsweredByThePeer() throws Exception {
        a.loop.run(() -> a.transport.sendFreshProbe(b.address(), query(9), SECOND));
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAccepted(B, 9));

        answer(9);
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAnswered(B, reply(9)));
    }

    /** One probe call stays pending beyond its round; further probes only check that the host accepts connections. */
    @Test
    void stalledPeerGetsOnlyOneProbeQueryAndItsLateReplyCounts() throws Exception {
        CountDownLatch processor = new CountDownLatch(1);
        b.loop.eventLoop().execute(() -> awaitUninterruptibly(processor));
        for (int nonce = 1; nonce <= 3; nonce++) {
            long asked = nonce;
            a.loop.run(() -> a.transport.sendFreshProbe(b.address(), query(asked), SECOND));
            assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAccepted(B, nonce));
        }
        // The reply must come after the timeout of the probes.
        a.loop.eventLoop().schedule(processor::countDown, 1_100, TimeUnit.MILLISECONDS);

        answer(1);
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAnswered(B, reply(1)));
        assertThat(b.inputs.isEmpty()).isTrue();

        a.loop.run(() -> a.transport.sendFreshProbe(b.address(), query(4), SECOND));
        answer(4);
    }

    @Test
    void pendingAndNewProbesAreRefusedOnceThePeerStopsListening() throws Exception {
        ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        String address = "127.0.0.1:" + frozen.getLocalPort();
        a.loop.run(() -> a.transport.sendFreshProbe(address, query(5), SECOND));
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAccepted(B, 5));

        frozen.close();
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeRefused(B, 5));
        a.loop.run(() -> a.transport.sendFreshProbe(address, query(6), SECOND));
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeRefused(B, 6));
    }

    @Test
    void probesOverTheConcurrencyLimitAreCountedAndReportedAsNotSent() throws Exception {
        a.loop.run(() -> {
            for (int i = 0; i < DirectProbes.MAX_AT_ONCE + 3; i++) {
                a.transport.sendFreshProbe(b.address(), query(i), SECOND);
            }
        });

        assertThat(a.counts.of(DropReason.PROBE_LIMIT)).isEqualTo(3);
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeNotSent(B, DirectProbes.MAX_AT_ONCE));
    }

    @Test
    void dialToAnInvalidAddressIsCountedAndReportedAsAClosedStream() throws Exception {
        a.loop.run(() -> a.transport.dial(B, "somewhere:7946"));

        assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));
        assertThat(a.counts.of(DropReason.ADDRESS)).isEqualTo(1);
    }

    @Test
    void peerStreamFromANonMemberIsClosedAndCounted() throws Exception {
        try (TestAgent stranger = new TestAgent("s", "b")) {
            stranger.dial(b);
            assertThat(stranger.inputs.next()).isEqualTo(new Input.StreamOpened(B));
            stranger.send("b", stranger.helloTo("b"));

            assertThat(stranger.inputs.next()).isEqualTo(new Input.StreamClosed(B));
            assertThat(b.counts.of(MetricCounter.DROPPED_STRANGER)).isEqualTo(1);
            assertThat(b.inputs.isEmpty()).isTrue();
        }
    }

    @Test
    void peerStreamWhoseHelloAddressesAnotherMemberIsClosedAndCounted() throws Exception {
        a.dial(b);
        assertThat(a.inputs.next()).isEqualTo(new Input.StreamOpened(B));
        a.send("b", a.helloTo("c"));

        assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));
        assertThat(b.counts.of(MetricCounter.DROPPED_STRANGER)).isEqualTo(1);
        assertThat(b.inputs.isEmpty()).isTrue();
    }

    /** Waits until the probe reaches b, and answers it as b's member. */
    private void answer(long nonce) throws Exception {
        Input.FreshProbeReceived received = (Input.FreshProbeReceived) b.inputs.next();
        assertThat(received.query()).isEqualTo(query(nonce));
        b.loop.run(() -> b.transport.answerFreshProbe(received.callToken(), reply(nonce)));
    }

    private static Message.ProbeReply reply(long nonce) {
        return new Message.ProbeReply(nonce, 4, ProbeReplyProof.NONE, List.of(new GroupEpoch("g", 1)));
    }

    private static Message.ProbeQuery query(long nonce) {
        return new Message.ProbeQuery(A, B, nonce, OptionalLong.empty(), List.of(new GroupEpoch("g", 1)));
    }
}
