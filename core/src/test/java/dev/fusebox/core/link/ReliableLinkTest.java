package dev.fusebox.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.link.ReliableLink.NumberedMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReliableLinkTest {
    private final ReliableLink<String> link = new ReliableLink<>();

    private NumberedMessage<String> offer(String payload) {
        return link.offer(payload, Optional.empty());
    }

    /** One direction between two ends over streams that break, each of which loses what is on its way. */
    private static final class Wire {
        private final Random random;
        private final double loss;
        private final ReliableLink<Integer> sender = new ReliableLink<>();
        private final ReliableLink<Integer> receiver = new ReliableLink<>();
        private final List<Integer> processed = new ArrayList<>();
        private final List<NumberedMessage<Integer>> inFlight = new ArrayList<>();

        Wire(long seed, double loss) {
            this.random = new Random(seed);
            this.loss = loss;
        }

        void offer(int payload) {
            inFlight.add(sender.offer(payload, Optional.empty()));
        }

        /** Some arrive, out of order and some of them twice; then the stream breaks, or it does not. */
        void round() {
            Collections.shuffle(inFlight, random);
            int arriving = random.nextInt(inFlight.size() + 1);
            for (NumberedMessage<Integer> message : List.copyOf(inFlight.subList(0, arriving))) {
                if (random.nextInt(3) > 0) {
                    inFlight.remove(message);
                }
                if (receiver.receive(message.sequence(), message.floor())) {
                    processed.add(message.payload());
                }
            }
            if (random.nextDouble() >= loss) {
                sender.acknowledged(receiver.processedUpTo());
            }
            if (random.nextDouble() < loss) {
                inFlight.clear();
                inFlight.addAll(sender.resend());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1, 0.3, 0.8})
    void reliableLinkDeliversEachMessageExactlyOnceHoweverOftenTheStreamBreaks(double loss) {
        for (int seed = 0; seed < 50; seed++) {
            Wire wire = new Wire(seed, loss);
            int offered = 0;
            for (int round = 0; round < 6_000 && wire.processed.size() < 400; round++) {
                if (offered < 400 && wire.sender.resend().size() < ReliableLink.WINDOW) {
                    wire.offer(offered++);
                }
                wire.round();
            }
            assertThat(wire.processed)
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(
                            LongStream.range(0, 400).mapToObj(i -> (int) i).toList());
        }
    }

    /** The newest message is sent even if the window is full: a burn is never refused. */
    @Test
    void reliableLinkDropsTheOldestMessageWhenItsSendWindowIsFull() {
        for (int i = 1; i <= ReliableLink.WINDOW; i++) {
            assertThat(offer("m" + i)).isEqualTo(new NumberedMessage<>(i, 1, "m" + i));
        }
        assertThat(offer("burn")).isEqualTo(new NumberedMessage<>(ReliableLink.WINDOW + 1, 2, "burn"));
        assertThat(link.awaits("m1")).isFalse();
        assertThat(link.resend()).hasSize(ReliableLink.WINDOW);
    }

    @Test
    void reliableLinkDropsAPendingMessageThatFallsBehindTheReceiveWindow() {
        offer("oldest");
        for (int i = 0; i <= ReliableLink.SPAN; i++) {
            link.offer("vote " + i, Optional.of("x"));
        }
        assertThat(link.awaits("oldest")).isFalse();
        assertThat(link.resend())
                .containsExactly(new NumberedMessage<>(
                        ReliableLink.SPAN + 2, ReliableLink.SPAN + 2, "vote " + ReliableLink.SPAN));
    }

    @Test
    void reliableLinkRejectsASequenceNumberBeyondItsReceiveWindow() {
        assertThat(link.receive(ReliableLink.SPAN, 0)).isTrue();
        assertThat(link.receive(ReliableLink.SPAN + 1, 0)).isFalse();
        assertThat(link.receive(Long.MAX_VALUE, 0)).isFalse();
        assertThat(link.processedUpTo()).isZero();
        assertThat(link.receive(1, 0)).isTrue();
        assertThat(link.receive(ReliableLink.SPAN + 1, 0)).isTrue();
    }

    @Test
    void reliableLinkReplacesAPendingMessageWithANewerOneOnTheSameTopic() {
        offer("burn");
        link.offer("vote 1", Optional.of("x"));
        link.offer("other", Optional.of("y"));
        assertThat(link.offer("vote 2", Optional.of("x"))).isEqualTo(new NumberedMessage<>(4, 1, "vote 2"));
        assertThat(link.resend())
                .containsExactly(
                        new NumberedMessage<>(1, 1, "burn"),
                        new NumberedMessage<>(3, 1, "other"),
                        new NumberedMessage<>(4, 1, "vote 2"));
    }

    @Test
    void reliableLinkAcknowledgesPastTheSequenceGapLeftByAReplacedMessage() {
        ReliableLink<String> receiver = new ReliableLink<>();
        link.offer("vote 1", Optional.of("x"));
        NumberedMessage<String> second = link.offer("vote 2", Optional.of("x"));
        assertThat(receiver.receive(second.sequence(), second.floor())).isTrue();
        assertThat(receiver.processedUpTo()).isEqualTo(2);
        link.acknowledged(receiver.processedUpTo());
        assertThat(link.hasUnacknowledged()).isFalse();
    }

    @Test
    void reliableLinkIgnoresASequenceFloorAboveTheNumberOfTheMessageItself() {
        assertThat(link.receive(3, 900)).isTrue();
        assertThat(link.processedUpTo()).isZero();
    }

    @Test
    void fullReliableLinkDropsTheOldestMessageWithATopicBeforeOneWithout() {
        offer("burn");
        for (int i = 2; i <= ReliableLink.WINDOW; i++) {
            link.offer("vote " + i, Optional.of(i));
        }
        offer("newest");
        assertThat(link.awaits("burn")).isTrue();
        assertThat(link.awaits("vote 2")).isFalse();
        assertThat(link.resend().size()).isEqualTo(ReliableLink.WINDOW);
    }

    @Test
    void reliableLinkRejectsSequenceNumbersBelowOne() {
        assertThat(link.receive(0, 0)).isFalse();
        assertThat(link.receive(-1, 0)).isFalse();
    }

    @Test
    void reliableLinkDeliversOutOfOrderMessagesAtOnceAndAcksWhenTheGapCloses() {
        assertThat(link.receive(3, 0)).isTrue();
        assertThat(link.receive(2, 0)).isTrue();
        assertThat(link.processedUpTo()).isZero();
        assertThat(link.receive(3, 0)).isFalse();
        assertThat(link.receive(1, 0)).isTrue();
        assertThat(link.processedUpTo()).isEqualTo(3);
        assertThat(link.receive(2, 0)).isFalse();
    }

    @Test
    void reliableLinkResendsAllUnacknowledgedMessagesInOrder() {
        offer("a");
        offer("b");
        offer("c");
        link.acknowledged(1);
        assertThat(link.resend()).containsExactly(new NumberedMessage<>(2, 2, "b"), new NumberedMessage<>(3, 2, "c"));
    }

    @Test
    void reliableLinkDoesNotResendAnAcknowledgedMessage() {
        offer("a");
        link.acknowledged(Long.MAX_VALUE);
        assertThat(link.hasUnacknowledged()).isFalse();
        assertThat(link.resend()).isEmpty();
        assertThat(offer("b").sequence()).isEqualTo(2);
    }

    @Test
    void reliableLinkReportsAMessageAsPendingUntilItIsAcknowledged() {
        offer("a");
        assertThat(link.awaits("a")).isTrue();
        assertThat(link.awaits("b")).isFalse();
        link.acknowledged(1);
        assertThat(link.awaits("a")).isFalse();
    }

    @Test
    void reliableLinkRenumbersFromOneInBothDirectionsWhenThePeerRestarts() {
        offer("a");
        offer("b");
        link.acknowledged(1);
        link.receive(1, 0);
        link.receive(2, 0);
        link.receive(9, 0);
        link.peerRestarted();
        assertThat(link.processedUpTo()).isZero();
        assertThat(link.receive(1, 0)).isTrue();
        assertThat(link.receive(9, 0)).isTrue();
        assertThat(link.resend()).containsExactly(new NumberedMessage<>(1, 1, "b"));
        assertThat(offer("c").sequence()).isEqualTo(2);
    }
}
