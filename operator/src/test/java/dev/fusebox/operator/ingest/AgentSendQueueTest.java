package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReportedFact;
import dev.fusebox.proto.v1.RestartRule;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterDiff;
import dev.fusebox.proto.v1.RosterMember;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AgentSendQueueTest {
    private static final String GROUP = "shop/cart";

    private final TestingStream stream = new TestingStream();
    private final AgentSendQueue queue = new AgentSendQueue(stream, new RosterDiffs());

    /** Returns a roster with one member for each letter. */
    static OperatorMessage lettered(long revision, String members) {
        Roster.Builder roster = Roster.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setGroup(GROUP).setEpoch(1))
                .setRevision(revision);
        members.chars()
                .mapToObj(Character::toString)
                .forEach(id -> roster.addMembersBuilder().setId(id).setName("a-pod-with-the-name-" + id));
        return OperatorMessage.newBuilder().setRoster(roster).build();
    }

    @BeforeEach
    void sendTheFirstRoster() {
        queue.offer(lettered(1, "bcdfg"));
    }

    @Test
    void streamsWithTheSameRosterShareOneDifferenceAndASlowStreamGetsItsOwn() {
        RosterDiffs diffs = new RosterDiffs();
        RosterDiffEncoder one = new RosterDiffEncoder(diffs);
        RosterDiffEncoder other = new RosterDiffEncoder(diffs);
        RosterDiffEncoder slow = new RosterDiffEncoder(diffs);
        OperatorMessage first = lettered(1, "abcde");
        OperatorMessage second = lettered(2, "abcd");
        OperatorMessage third = lettered(3, "abc");
        List.of(one, other, slow).forEach(encoder -> encoder.encode(first));
        assertThat(one.encode(second)).isSameAs(other.encode(second));
        assertThat(one.encode(third).getRosterDiff().getRemovedList()).containsExactly("d");
        assertThat(slow.encode(third).getRosterDiff().getRemovedList()).containsExactly("d", "e");
    }

    @Test
    void rosterDiffContainsChangedAndRemovedMembersAndAllSettings() {
        OperatorMessage.Builder next = lettered(2, "acdef").toBuilder();
        next.getRosterBuilder().setRestartRule(RestartRule.newBuilder().setMaxActions(3));
        next.getRosterBuilder().getMembersBuilder(1).setTls(true);
        queue.offer(next.build());

        RosterDiff diff = stream.written.getLast().getRosterDiff();
        assertThat(diff.getRemovedList()).containsExactly("b", "g");
        assertThat(diff.getChanged().getMembersList()).map(RosterMember::getId).containsExactly("a", "c", "e");
        assertThat(diff.getChanged().getRestartRule().getMaxActions()).isEqualTo(3);
        assertThat(diff.getSize()).isEqualTo(5);
    }

    @Test
    void slowAgentGetsARosterDiffAgainstTheLastRosterSentToIt() {
        queue.offer(lettered(2, "bcdf"));
        stream.ready = false;
        queue.offer(lettered(3, "cdf"));
        queue.offer(lettered(4, "df"));
        stream.ready = true;
        queue.drain();

        RosterDiff diff = stream.written.getLast().getRosterDiff();
        assertThat(diff.getBaseRevision()).isEqualTo(2);
        assertThat(diff.getRemovedList()).containsExactly("b", "c");
    }

    @Test
    void agentGetsAFullRosterAfterItsOwnDismissalOrWhenThatIsSmallerThanTheDiff() {
        queue.offer(AgentPush.dismissal("b", GROUP, GroupRemoved.Reason.NOT_SELECTED)
                .message());
        queue.offer(lettered(2, "bcdfg"));
        queue.offer(lettered(3, "xy"));

        assertThat(stream.written).endsWith(lettered(2, "bcdfg"), lettered(3, "xy"));
    }

    @Test
    void floodOfPodFactsDoesNotPushARosterOutOfTheSendQueue() {
        stream.ready = false;
        queue.offer(lettered(2, "xy"));
        for (int i = 0; i < 333; i++) {
            queue.offer(OperatorMessage.newBuilder()
                    .setFact(ReportedFact.newBuilder().setMember("m" + i))
                    .build());
        }
        stream.ready = true;
        queue.drain();

        assertThat(stream.written).hasSize(1 + AgentSendQueue.CAPACITY).contains(lettered(2, "xy"));
    }

    private static final class TestingStream extends ServerCallStreamObserver<OperatorMessage> {
        final List<OperatorMessage> written = new ArrayList<>();
        boolean ready = true;

        @Override
        public void onNext(OperatorMessage message) {
            written.add(message);
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {}
    }
}
