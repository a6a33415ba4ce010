package dev.fusebox.core.member;

import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import java.util.random.RandomGenerator;

/**
 * This member's identity, and the check for forwarded replies. A peer's own statements are authenticated by its
 * connection.
 */
public interface MemberAuthenticator {
    /** Returns this member's id. */
    MemberId self();

    /** Returns whether the subject itself produced this reply for this member. */
    boolean isAnswerOf(RosterMember subject, ProbeReply reply);

    /**
     * Draws a nonce for a request. If proofs are checked, nonces must be unpredictable: otherwise a helper could
     * collect the subject's replies to future probes and present them after the subject has died.
     *
     * @param random the member's own generator, which is sufficient without proofs and in simulations
     */
    default long nonce(RandomGenerator random) {
        return random.nextLong();
    }

    /** Returns an identity that trusts every peer, for members without certificates. */
    static MemberAuthenticator insecure(MemberId self) {
        return new MemberAuthenticator() {
            @Override
            public MemberId self() {
                return self;
            }

            @Override
            public boolean isAnswerOf(RosterMember subject, ProbeReply reply) {
                return true;
            }
        };
    }
}
