package dev.fusebox.core.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevalidationPollTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");

    @Test
    void revalidationPollIsClosedAndIgnoresConfirmationsBeforeAnyStall() {
        assertThat(RevalidationPoll.NONE.open()).isFalse();
        assertThat(RevalidationPoll.NONE.confirmed(A, true, 0)).isEqualTo(RevalidationPoll.NONE);
    }

    @Test
    void revalidationPollClosesOnOneConfirmationFromAPeerThatDidNotStall() {
        assertThat(RevalidationPoll.begun(7).confirmed(A, false, 7).open()).isFalse();
    }

    @Test
    void revalidationPollIgnoresAConfirmationWithTheWrongNonce() {
        assertThat(RevalidationPoll.begun(7).confirmed(A, false, 6).open()).isTrue();
        assertThat(RevalidationPoll.begun(7).confirmed(A, false, 0).open()).isTrue();
        assertThat(RevalidationPoll.begun(8).confirmed(A, false, 7).open()).isTrue();
    }

    @Test
    void revalidationPollNeedsEveryPeerToConfirmWhenAllPeersStalledToo() {
        RevalidationPoll half = RevalidationPoll.begun(7).confirmed(A, true, 7).settled(List.of(A, B), false);
        assertThat(half.open()).isTrue();
        assertThat(half.confirmed(B, true, 7).settled(List.of(A, B), false).open())
                .isFalse();
    }

    @Test
    void overdueRevalidationPollClosesOnlyIfAtLeastOnePeerHasAnswered() {
        RevalidationPoll doubt = RevalidationPoll.begun(7);
        assertThat(doubt.settled(List.of(A, B), true).open())
                .as("nobody said anything: that is isolation")
                .isTrue();
        RevalidationPoll half = doubt.confirmed(A, true, 7);
        assertThat(half.settled(List.of(A, B), false).open()).isTrue();
        assertThat(half.settled(List.of(A, B), true).open()).isFalse();
    }

    @Test
    void newRevalidationPollDoesNotCountConfirmationsOfAnEarlierPoll() {
        assertThat(RevalidationPoll.begun(7).confirmed(A, true, 7)).isNotEqualTo(RevalidationPoll.begun(7));
        assertThat(RevalidationPoll.begun(8).settled(List.of(A), false).open()).isTrue();
    }

    @Test
    void revalidationPollClosesWhenNoPeerIsLeftToAsk() {
        assertThat(RevalidationPoll.begun(7).settled(List.of(), false).open()).isFalse();
    }
}
