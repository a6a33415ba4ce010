package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Identity;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.Proof;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.lab.sim.engine.RandomStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Proofs of life that nobody in the world can forge: keyed 64-bit hashes, where agents sign with the key of their certificate. */
final class ProbeSigner {
    private final Map<MemberId, Long> keys = new HashMap<>();

    /** A secret for a member. */
    void add(MemberId member, long key) {
        keys.put(member, key);
    }

    /** The subject's word to that asker. */
    Proof prove(MemberId subject, MemberId asker, long nonce) {
        long key = Objects.requireNonNull(keys.get(subject))
                ^ RandomStream.mix(asker.value().hashCode());
        return new Proof("%016x".formatted(RandomStream.mix(key ^ RandomStream.mix(nonce))));
    }

    /** Who that member is. */
    Identity identity(MemberId self) {
        return new Identity() {
            @Override
            public MemberId self() {
                return self;
            }

            @Override
            public boolean mayQuote(RosterMember member) {
                return false;
            }

            @Override
            public boolean isAnswerOf(RosterMember subject, ProbeReply reply) {
                return prove(subject.id(), self, reply.nonce()).equals(reply.proof());
            }
        };
    }
}
