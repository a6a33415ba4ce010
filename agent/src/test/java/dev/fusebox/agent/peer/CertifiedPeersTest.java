package dev.fusebox.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.identity.ProbeSignatures;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.identity.CertificateRejection;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthority;
import io.netty.handler.ssl.SslProvider;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members with certificates, members without, and both on one port. */
@Timeout(60)
class CertifiedPeersTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final MemberId C = new MemberId("c");
    private static final Duration DAY = Duration.ofDays(1);
    private static final long SECOND = 1_000_000_000;
    private static final InstantSource CLOCK = InstantSource.system();

    /** How far the members' clocks are ahead of the test's clock. */
    private volatile Duration passed = Duration.ZERO;

    private final BlockingQueue<CertificateRejection> refused = new LinkedBlockingQueue<>();
    private final CertificateAuthority authority = CertificateAuthority.create("cluster.local", CLOCK.instant(), DAY);
    private final TlsCredentials ofA = new TlsCredentials(A, this::now, refused::add, this::providerOfA);
    private final TlsCredentials ofB = new TlsCredentials(B, this::now, refused::add, this::providerOfB);
    private final TestAgent a = new TestAgent(ofA, id -> bothCertified(), "a", "b");
    private final TestAgent b = new TestAgent(ofB, id -> bothCertified(), "a", "b");

    CertifiedPeersTest() throws Exception {}

    @AfterEach
    void close() throws Exception {
        a.close();
        b.close();
    }

    SslProvider providerOfA() {
        return SslProvider.OPENSSL;
    }

    SslProvider providerOfB() {
        return SslProvider.OPENSSL;
    }

    private Instant now() {
        return CLOCK.instant().plus(passed);
    }

    /** Returns whether a roster would list both members with TLS. */
    private boolean bothCertified() {
        return ofA.isCertified() && ofB.isCertified();
    }

    private Credential certificate(CertificateAuthority by, String pod) {
        return certificate(by, pod, CLOCK.instant());
    }

    private static Credential certificate(CertificateAuthority by, String pod, Instant from) {
        KeyPair keys = Credential.newKeys();
        SpiffeId name = SpiffeId.of("cluster.local", new SpiffeId.Pod("team", "default", pod));
        return new Credential(
                keys.getPrivate(), by.issue(name, keys.getPublic(), from, DAY), List.of(by.certificate()));
    }

    private void dial(String scheme) throws Exception {
        a.loop.run(() -> a.transport.dial(B, scheme + b.address()));
    }

    private void greet() throws Exception {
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
    void twoPeersWithCertificatesConnectOverTls() throws Exception {
        ofA.use(certificate(authority, "a"));
        ofB.use(certificate(authority, "b"));

        dial("tls:");

        greet();
        assertThat(refused).isEmpty();
    }

    @Test
    void certificateRenewalKeepsPeerStreamsOpen() throws Exception {
        ofA.use(certificate(authority, "a"));
        ofB.use(certificate(authority, "b"));
        dial("tls:");
        greet();

        ofA.use(certificate(authority, "a"));
        ofB.use(certificate(authority, "b"));
        a.send("b", heartbeat(1));

        assertThat(b.inputs.next()).isEqualTo(new Input.Received(A, heartbeat(1)));
    }

    /** The first certificates arrive while the members are connected; a gap in traffic would look like a failure. */
    @Test
    void peersSwitchFromPlainTextToTlsWithoutLosingHeartbeats() throws Exception {
        dial("");
        greet();
        ofA.use(certificate(authority, "a"));
        ofB.use(certificate(authority, "b"));

        dial("tls:");
        a.send("b", heartbeat(1));
        assertThat(b.inputs.next()).isEqualTo(new Input.Received(A, heartbeat(1)));

        greet();
        a.send("b", heartbeat(2));
        assertThat(b.inputs.next()).isEqualTo(new Input.Received(A, heartbeat(2)));
        assertThat(a.inputs.isEmpty()).isTrue();
    }

    @Test
    void failedTlsDialKeepsTheExistingPeerStream() throws Exception {
        dial("");
        greet();
        ofA.use(certificate(CertificateAuthority.create("cluster.local", CLOCK.instant(), DAY), "a"));
        ofB.use(certificate(authority, "b"));

        dial("tls:");
        assertThat(refused.poll(30, TimeUnit.SECONDS)).isEqualTo(CertificateRejection.FOREIGN_AUTHORITY);

        a.send("b", heartbeat(1));
        assertThat(b.inputs.next()).isEqualTo(new Input.Received(A, heartbeat(1)));
        assertThat(a.inputs.isEmpty()).isTrue();
    }

    @Test
    void peerWithoutACertificateYetAcceptsAPlainTextStream() throws Exception {
        ofA.use(certificate(authority, "a"));

        dial("");

        greet();
    }

    @Test
    void plainTextStreamFromAMemberListedWithTlsIsRefused() throws Exception {
        ofA.use(certificate(authority, "a"));
        ofB.use(certificate(authority, "b"));

        dial("");

        assertThat(a.inputs.next()).isEqualTo(new Input.StreamOpened(B));
        a.send("b", a.helloTo("b"));
        assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));
        assertThat(b.counts.of(MetricCounter.DROPPED_STRANGER)).isEqualTo(1);
        assertThat(b.inputs.isEmpty()).isTrue();
    }

    @Test
    void peerWhoseCertificateNamesAnotherMemberIsRefused() throws Exception {
        ofA.use(certificate(authority, "mallory"));
        ofB.use(certificate(authority, "b"));

        dial("tls:");

        assertThat(a.inputs.next()).isEqualTo(new Input.StreamOpened(B));
        a.send("b", a.helloTo("b"));
        assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));
        assertThat(b.counts.of(MetricCounter.DROPPED_STRANGER)).isEqualTo(1);
        assertThat(b.inputs.isEmpty()).isTrue();
    }

    @Test
    void peerCertificateFromAForeignAuthorityIsRefusedInTheHandshake() throws Exception {
        ofA.use(certificate(CertificateAuthority.create("cluster.local", CLOCK.instant(), DAY), "a"));
        ofB.use(certificate(authority, "b"));

        dial("tls:");

        assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));
        assertThat(refused.poll(30, TimeUnit.SECONDS)).isEqualTo(CertificateRejection.FOREIGN_AUTHORITY);
        assertThat(b.inputs.isEmpty()).isTrue();
    }

    @Test
    void peersWithExpiredCertificatesConnectOnlyIfNeitherCanRenew() throws Exception {
        Instant before = CLOCK.instant().minus(DAY.multipliedBy(2));
        CertificateAuthority old = CertificateAuthority.create("cluster.local", before, DAY.multipliedBy(30));
        ofA.use(certificate(old, "a", before));
        ofB.use(certificate(old, "b", before));
        dial("tls:");
        assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));
        assertThat(refused.poll(30, TimeUnit.SECONDS)).isEqualTo(CertificateRejection.EXPIRED);

        ofA.cannotRenew();
        ofB.cannotRenew();
        dial("tls:");

        greet();
    }

    /** The members resume the TLS session of the first connection, which skips certificate validation. */
    @Test
    void expiredPeerCertificateIsRefusedOnAResumedTlsSession() throws Exception {
        ofA.use(certificate(authority, "a"));
        ofB.use(certificate(authority, "b"));
        dial("tls:");
        greet();
        a.drop("b");
        assertThat(b.inputs.next()).isEqualTo(new Input.StreamClosed(A));

        passed = DAY.plusMinutes(1);
        dial("tls:");
        assertThat(a.inputs.next()).isEqualTo(new Input.StreamOpened(B));
        a.send("b", a.helloTo("b"));

        assertThat(a.inputs.next()).isEqualTo(new Input.StreamClosed(B));
        assertThat(b.counts.of(MetricCounter.DROPPED_STRANGER)).isEqualTo(1);
        assertThat(refused).as("refused by a handshake").isEmpty();
    }

    private void probe(long nonce) throws Exception {
        probe(A, nonce);
    }

    private void probe(MemberId asker, long nonce) throws Exception {
        a.loop.run(() -> a.transport.sendFreshProbe(
                "tls:" + b.address(), new Message.ProbeQuery(asker, B, nonce, OptionalLong.empty()), SECOND));
    }

    @Test
    void probeBetweenPeersWithCertificatesIsAnsweredOverTls() throws Exception {
        ofA.use(certificate(authority, "a"));
        ofB.use(certificate(authority, "b"));

        probe(7);

        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAccepted(B, 7));
        Input.FreshProbeReceived received = (Input.FreshProbeReceived) b.inputs.next();
        b.loop.run(() ->
                b.transport.answerFreshProbe(received.callToken(), new Message.ProbeReply(7, 1, ProbeReplyProof.NONE)));
        assertThat(a.inputs.next())
                .isEqualTo(new Input.FreshProbeAnswered(B, new Message.ProbeReply(7, 1, ProbeReplyProof.NONE)));
    }

    /** C asks about B, and A helps. */
    private Message.ProbeReply askedThroughA(long nonce) throws Exception {
        a.loop.run(() -> a.transport.sendFreshProbe(
                "tls:" + b.address(), new Message.ProbeQuery(C, B, nonce, OptionalLong.empty()), SECOND));
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAccepted(B, nonce));
        Input.FreshProbeReceived received = (Input.FreshProbeReceived) b.inputs.next();
        b.loop.run(() -> b.transport.answerFreshProbe(
                received.callToken(), new Message.ProbeReply(nonce, 1, ProbeReplyProof.NONE)));
        return ((Input.FreshProbeAnswered) a.inputs.next()).reply();
    }

    private static RosterMember certified(MemberId id) {
        return new RosterMember(id, "", "tls:127.0.0.1:7946", "", "", 1);
    }

    @Test
    void helperCanRelayASignedProbeReplyButCannotForgeOrReplayOne() throws Exception {
        ofA.use(certificate(authority, "a"));
        ofB.use(certificate(authority, "b"));
        TlsCredentials ofC = new TlsCredentials(C, CLOCK, refused::add);
        ofC.use(certificate(authority, "c"));

        Message.ProbeReply word = askedThroughA(7);

        ProbeSignatures c = ofC.identity();
        assertThat(c.isAnswerOf(certified(B), word)).isTrue();
        assertThat(c.isAnswerOf(certified(B), new Message.ProbeReply(8, 1, word.proof())))
                .as("to another question")
                .isFalse();
        assertThat(ofA.identity().isAnswerOf(certified(B), word))
                .as("to another asker")
                .isFalse();
        ProbeReplyProof own = ofA.identity().prove(C, 7);
        assertThat(c.isAnswerOf(certified(B), new Message.ProbeReply(7, 1, own)))
                .as("in the name of another")
                .isFalse();
        assertThat(c.isAnswerOf(certified(B), new Message.ProbeReply(7, 1, ProbeReplyProof.NONE)))
                .isFalse();
        assertThat(c.isAnswerOf(certified(B), new Message.ProbeReply(7, 1, new ProbeReplyProof("ff00"))))
                .isFalse();
    }

    @Test
    void unsignedProbeReplyIsAcceptedFromAMemberWithoutACertificate() throws Exception {
        ofA.use(certificate(authority, "a"));

        assertThat(ofA.identity()
                        .isAnswerOf(
                                new RosterMember(B, "", "127.0.0.1:7946", "", "", 1),
                                new Message.ProbeReply(7, 1, ProbeReplyProof.NONE)))
                .isTrue();
    }

    @Test
    void agentWithACertificateTrustsAnUnsignedReplyOnlyOfAMemberWithoutOne() throws Exception {
        RosterMember plain = new RosterMember(B, "", "127.0.0.1:7946", "", "", 1);
        Message.ProbeReply unsigned = new Message.ProbeReply(7, 1, ProbeReplyProof.NONE);
        assertThat(ofA.identity().isAnswerOf(certified(B), unsigned))
                .as("to one without a certificate")
                .isTrue();

        ofA.use(certificate(authority, "a"));

        assertThat(ofA.identity().isAnswerOf(certified(B), unsigned)).isFalse();
        assertThat(ofA.identity().isAnswerOf(plain, unsigned)).isTrue();
    }

    /**
     * Both members are alive. Treating the failed handshake as a dead process would burn a group over an expired
     * certificate.
     */
    @Test
    void probeWhoseTlsHandshakeFailsIsNotReportedAsRefused() throws Exception {
        ofA.use(certificate(authority, "a"));

        probe(7);
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAccepted(B, 7));
        ofB.use(certificate(CertificateAuthority.create("cluster.local", CLOCK.instant(), DAY), "b"));
        // The first call may still be pending, and the same asker would get no second one.
        probe(C, 8);
        assertThat(a.inputs.next()).isEqualTo(new Input.FreshProbeAccepted(B, 8));

        assertThat(refused.poll(30, TimeUnit.SECONDS)).isEqualTo(CertificateRejection.FOREIGN_AUTHORITY);
        a.loop.run(() -> {});
        assertThat(a.inputs.isEmpty()).isTrue();
    }
}
