package dev.fusebox.agent.identity;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.core.member.MemberAuthenticator;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.Pem;
import dev.fusebox.proto.v1.LifeProof;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.random.RandomGenerator;

/**
 * Signs and verifies replies to indirect probes. A helper relays the reply, and could claim that a dead member is
 * alive, so the subject signs the asker's id and the nonce. Thread-safe.
 */
public final class ProbeSignatures implements MemberAuthenticator {
    private static final String ALGORITHM = "SHA256withECDSA";

    private final MemberId self;
    private final TlsCredentials credentials;
    private final SecureRandom nonces = new SecureRandom();

    ProbeSignatures(MemberId self, TlsCredentials credentials) {
        this.self = self;
        this.credentials = credentials;
    }

    @Override
    public MemberId self() {
        return self;
    }

    /** Returns a signed proof of life for the asker; {@link ProbeReplyProof#NONE} without a certificate. */
    public ProbeReplyProof prove(MemberId asker, long nonce) {
        return credentials
                .own()
                .map(own -> ProbeReplyProof.of(LifeProof.newBuilder()
                        .setCertificate(ByteString.copyFrom(Pem.der(own.certificate())))
                        .setSignature(ByteString.copyFrom(sign(own, payload(asker, nonce))))
                        .build()
                        .toByteArray()))
                .orElse(ProbeReplyProof.NONE);
    }

    /** Returns whether an unsigned reply is trusted: true if that member or this one has no certificate. */
    private boolean mayQuote(RosterMember member) {
        return !credentials.isCertified() || !PeerAddress.isTls(member.address());
    }

    /** Verifies a relayed reply. A signature is required only if both members have certificates. */
    @Override
    public boolean isAnswerOf(RosterMember subject, ProbeReply reply) {
        return mayQuote(subject) || isSigned(subject.id(), reply);
    }

    /** Returns a secure nonce. The member's own generator is fast, but predictable from its earlier output. */
    @Override
    public long nonce(RandomGenerator random) {
        return nonces.nextLong();
    }

    private boolean isSigned(MemberId subject, ProbeReply reply) {
        try {
            LifeProof proof = LifeProof.parseFrom(reply.proof().bytes());
            X509Certificate certificate = Pem.certificate(proof.getCertificate().toByteArray());
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(certificate.getPublicKey());
            signature.update(payload(self, reply.nonce()));
            return signature.verify(proof.getSignature().toByteArray())
                    && credentials.accepts(certificate, name -> name.isAgentOf(subject.value()));
        } catch (InvalidProtocolBufferException | GeneralSecurityException forged) {
            return false;
        }
    }

    private static byte[] sign(Credential own, byte[] payload) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(own.key());
            signature.update(payload);
            return signature.sign();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("a key that makes connections cannot sign", impossible);
        }
    }

    private static byte[] payload(MemberId asker, long nonce) {
        return ("fusebox.dev/life " + asker.value() + " " + nonce).getBytes(StandardCharsets.UTF_8);
    }
}
