package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.MemberAuthenticator;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.lab.sim.engine.RandomStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Signs probe replies so that no simulated member can forge them. Uses keyed 64-bit hashes, where real agents sign with
 * the key of their certificate.
 */
final class ProbeSigner {
    private final Map<MemberId, Long> keys = new HashMap<>();

    /** Registers a member's key. */
    void add(MemberId member, long key) {
        keys.put(member, key);
    }

    /** Returns the subject's signature for the asker and the nonce. */
    ProbeReplyProof prove(MemberId subject, MemberId asker, long nonce) {
        long key = Objects.requireNonNull(keys.get(subject))
                ^ RandomStream.mix(asker.value().hashCode());
        return new ProbeReplyProof("%016x".formatted(RandomStream.mix(key ^ RandomStream.mix(nonce))));
    }

    /** Returns the member's identity, which verifies these signatures. */
    MemberAuthenticator identity(MemberId self) {
        return new MemberAuthenticator() {
            @Override
            public MemberId self() {
                return self;
            }

            @Override
            public boolean isAnswerOf(RosterMember subject, ProbeReply reply) {
                return prove(subject.id(), self, reply.nonce()).equals(reply.proof());
            }
        };
    }
}
