package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.roster.MemberId;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Observers from an earlier epoch keep probing a member. */
class StrangersProbeTest {
    private final LoneMember lone = LoneMember.formed(4);

    private int answers(int times) {
        lone.log.clear();
        for (int i = 0; i < times; i++) {
            lone.give(new Input.FreshProbeReceived(
                    i, new ProbeQuery(new MemberId("stranger"), SELF, 5, OptionalLong.empty())));
        }
        return lone.effects(Effect.AnswerFreshProbe.class).size();
    }

    @Test
    void memberAnswersAProbeFromASenderOutsideItsGroup() {
        assertThat(answers(1)).isEqualTo(1);
    }

    @Test
    void answersToProbesFromNonMembersAreRateLimitedPerSecond() {
        assertThat(answers(100)).isEqualTo(MessageReceiver.MAX_STRANGERS);
        lone.run(1_000);
        assertThat(answers(1)).isEqualTo(1);
    }
}
