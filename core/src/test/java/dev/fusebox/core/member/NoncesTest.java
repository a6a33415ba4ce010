package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.SELF;
import static dev.fusebox.core.member.LoneMember.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message.EpochList;
import dev.fusebox.core.message.Message.HelpRequest;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Peers can predict a member's own generator: each nonce is drawn by its identity. */
class NoncesTest {
    private static final long MOST = 1_000;

    /** Its nonces are 1, 2, 3 and so on; those of a random generator would hardly ever be so small. */
    private static final class Counting implements MemberAuthenticator {
        private long last;

        @Override
        public MemberId self() {
            return SELF;
        }

        @Override
        public boolean isAnswerOf(RosterMember subject, ProbeReply reply) {
            return true;
        }

        @Override
        public long nonce(RandomGenerator random) {
            return ++last << 1;
        }
    }

    @Test
    void noncesOfProbesVotesAndEpochListsAllComeFromTheAuthenticator() {
        LoneMember lone = new LoneMember(new Counting(), PersistedState.NONE);
        lone.give(new Input.RosterReceived(LoneMember.roster(4)));
        for (int i = 1; i < 4; i++) {
            lone.greet(peer(i));
            lone.talking.add(peer(i));
        }
        lone.run(3_000);
        lone.talking.remove(peer(3));
        lone.run(600);
        lone.give(new Input.StreamClosed(peer(3)));
        lone.run(600);
        lone.stall(1_500);
        lone.run(10);

        assertThat(lone.effects(Effect.ConnectProbe.class))
                .isNotEmpty()
                .allMatch(connectProbe -> connectProbe.nonce() <= MOST);
        assertThat(lone.effects(Effect.SendFreshProbe.class))
                .isNotEmpty()
                .allMatch(probe -> probe.query().nonce() <= MOST);
        assertThat(lone.sent(HelpRequest.class)).isNotEmpty().allMatch(request -> request.nonce() <= MOST);
        assertThat(lone.sent(Evidence.class))
                .isNotEmpty()
                .allMatch(said -> !(said.statement() instanceof Evidence.Vote vote) || vote.nonce() <= MOST);
        assertThat(lone.sent(EpochList.class))
                .anyMatch(list -> list.nonce() > 0)
                .allMatch(list -> list.nonce() <= MOST);
    }
}
