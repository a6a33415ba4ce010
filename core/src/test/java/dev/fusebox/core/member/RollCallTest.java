package dev.fusebox.core.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.message.OutageStance;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.time.Nanos;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The group is no mesh, so most members know of each other only through their contacts. */
class RollCallTest {
    private static final int SIZE = 70;
    private static final int LAST = SIZE - 1;

    private final VirtualGroup group = new VirtualGroup(SIZE, 35, 5).formed();
    private final GroupEpoch epoch = group.node(0).member.rosters().getFirst().groupEpoch();

    private void burn() {
        group.give(0, new Input.Signalled(epoch.group(), Trigger.REQUESTED, "test"));
        group.run(100);
    }

    private void callFiveTimes(IntPredicate who, OutageStance stance) {
        for (int round = 0; round < 5; round++) {
            IntStream.range(0, SIZE).filter(who).forEach(one -> group.give(one, new Input.RollCalled(epoch, stance)));
            group.run(200);
        }
    }

    private long contactNanos() {
        return group.node(0).member.contactNanos(epoch);
    }

    @Test
    void contactGoesOnAfterTheBurnWhileAllMembersAnswer() {
        burn();
        long burntNanos = group.now();

        callFiveTimes(_ -> true, OutageStance.WAITS);

        assertThat(contactNanos()).isBetween(burntNanos - Nanos.ofMillis(10), group.now());
    }

    @Test
    void memberThatHasNeverAnsweredAllowsNoContact() {
        burn();

        callFiveTimes(one -> one != LAST, OutageStance.WAITS);

        assertThat(contactNanos()).isEqualTo(Long.MIN_VALUE);
    }

    @Test
    void noContactIsLaterThanTheLastAnswerThatAnyMemberReports() {
        group.giveAll(new Input.ContactWanted(epoch, 30_000));
        group.run(100);
        burn();
        callFiveTimes(_ -> true, OutageStance.WAITS);

        group.give(LAST, new Input.OperatorMayHear());
        var reported = group.node(LAST).member.lastAnswers();
        callFiveTimes(one -> one != LAST, OutageStance.WAITS);

        assertThat(group.node(LAST).member.lastAnswers()).isEqualTo(reported);
        assertThat(reported).isNotEmpty().allMatch(last -> last.atNanos() >= contactNanos());
    }

    @Test
    void memberThatIsGoneCountsAsIfItAnswered() {
        burn();
        group.give(LAST, new Input.RollCalled(epoch, OutageStance.GONE));
        assertThat(group.node(LAST).member.settled()).isFalse();
        group.run(50);
        assertThat(group.node(LAST).member.settled()).isTrue();
        group.pause(LAST);
        long goneNanos = group.now();

        callFiveTimes(one -> one != LAST, OutageStance.WAITS);

        assertThat(contactNanos()).isGreaterThan(goneNanos - Nanos.ofMillis(10));
    }

    @Test
    void allAgreeOnlyOnceTheLastMemberDoes() {
        burn();
        callFiveTimes(one -> one != LAST, OutageStance.AGREES);
        assertThat(group.node(0).member.rollCall(epoch).allAgree()).isFalse();

        callFiveTimes(_ -> true, OutageStance.AGREES);

        assertThat(group.node(0).member.rollCall(epoch).allAgree()).isTrue();
    }
}
