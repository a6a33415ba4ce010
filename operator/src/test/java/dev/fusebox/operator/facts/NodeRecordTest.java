package dev.fusebox.operator.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeRecord.Entry;
import dev.fusebox.operator.facts.NodeRecord.What;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeRecordTest {
    private static final String GROUP = "ml/train";
    private static final NodeRecord NONE = new NodeRecord("boot-1", List.of());

    private static Instant minute(long minutes) {
        return Instant.EPOCH.plus(Duration.ofMinutes(minutes));
    }

    /** Returns a record with one event in each minute, from minute 0 on. */
    private static NodeRecord recordOf(What... events) {
        NodeRecord record = NONE;
        for (int i = 0; i < events.length; i++) {
            record = record.with(minute(i), events[i], GROUP);
        }
        return record;
    }

    private static NodeRecord rebooted(NodeRecord record) {
        return new NodeRecord("boot-2", record.entries());
    }

    @Test
    void entriesAreNewestFirstAndInWholeSeconds() {
        NodeRecord record =
                NONE.with(minute(2).plusMillis(900), What.HANG, GROUP).with(minute(1), What.CRASH, GROUP);

        assertThat(record.entries())
                .containsExactly(
                        new Entry(minute(2), What.HANG, GROUP, "boot-1"),
                        new Entry(minute(1), What.CRASH, GROUP, "boot-1"));
    }

    @Test
    void eventThatIsToldAgainChangesNothingEvenAfterABoot() {
        NodeRecord record = rebooted(recordOf(What.CRASH));

        assertThat(record.with(minute(0).plusMillis(5), What.CRASH, GROUP)).isEqualTo(record);
        assertThat(record.with(minute(0), What.CRASH, "ml/other").entries()).hasSize(2);
    }

    @Test
    void hundredFailuresLeaveTheNewestTwelve() {
        NodeRecord record = NONE;
        for (int i = 1; i <= 100; i++) {
            record = record.with(minute(i), What.CRASH, GROUP);
        }

        assertThat(record.entries())
                .hasSize(12)
                .extracting(Entry::at)
                .startsWith(minute(100))
                .endsWith(minute(89));
    }

    @Test
    void manyFailuresEndNeitherTheBackOffNorTheAvoidance() {
        NodeRecord record = recordOf(What.LEFT, What.NO_ROOM);
        for (int i = 2; i < 20; i++) {
            record = record.with(minute(i), What.CRASH, GROUP);
        }

        assertThat(record.backsOff(minute(20))).isTrue();
        assertThat(record.leftAndUnproved()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"CRASH, 1", "UNREADY, 1", "NO_ROOM, 1", "LEFT, 14"})
    void recordExpiresADayAfterAFailureAndTwoWeeksAfterAMove(What what, int days) {
        NodeRecord record = recordOf(what);
        Instant end = minute(0).plus(Duration.ofDays(days));

        assertThat(record.current(end.minusSeconds(1))).isEqualTo(record);
        assertThat(record.current(end)).isEqualTo(NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "CRASH, 1",
        "HANG, 1",
        "BROKEN_LINK, 1",
        "LOST_POD, 1",
        "REFUSED_POD, 1",
        "LEFT, 1",
        "UNREADY, 0",
        "NO_ROOM, 0"
    })
    void onlyFailuresAndMovesSpeakAgainstTheNode(What what, int count) {
        assertThat(recordOf(what).failuresBefore(minute(1))).isEqualTo(count);
    }

    @Test
    void failureCountsNeitherAgainstItselfNorAfterADay() {
        NodeRecord record = recordOf(What.CRASH);

        assertThat(record.failuresBefore(minute(0).plusMillis(500))).isZero();
        assertThat(record.failuresBefore(minute(24 * 60))).isZero();
    }

    @Test
    void moveBeforeARepairDoesNotProlongALaterFailure() {
        NodeRecord record = rebooted(recordOf(What.LEFT)).with(minute(60), What.CRASH, "ml/train");

        assertThat(record.failuresBefore(minute(24 * 60))).isOne();
        assertThat(record.failuresBefore(minute(25 * 60))).isZero();
    }

    @Test
    void bootEndsEveryCountButThatOfRecoveries() {
        NodeRecord record = rebooted(recordOf(What.UNREADY, What.CRASH, What.LEFT, What.NO_ROOM));

        assertThat(record.failuresBefore(minute(5))).isZero();
        assertThat(record.timesLeft()).isZero();
        assertThat(record.leftAndUnproved()).isEmpty();
        assertThat(record.backsOff(minute(5))).isFalse();
        assertThat(record.recoveries()).isEqualTo(1);
    }

    @Test
    void workProvesANodeUntilItIsLeftAgain() {
        assertThat(recordOf(What.LEFT, What.CRASH).leftAndUnproved()).isPresent();
        assertThat(recordOf(What.LEFT, What.WORKED).leftAndUnproved()).isEmpty();
        assertThat(recordOf(What.LEFT, What.WORKED, What.LEFT).leftAndUnproved())
                .map(Entry::at)
                .contains(minute(2));
    }

    @Test
    void workIsNotedOnlyOnceAfterAMove() {
        assertThat(recordOf(What.WORKED)).isEqualTo(NONE);
        assertThat(recordOf(What.LEFT, What.WORKED, What.WORKED)).isEqualTo(recordOf(What.LEFT, What.WORKED));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 4", "6, 32", "9, 32"})
    void backOffDoublesWithEachWaitForRoomUpToALimit(int waits, int hours) {
        NodeRecord record = NONE;
        for (int i = 1; i <= waits; i++) {
            record = record.with(minute(i), What.NO_ROOM, GROUP);
        }

        assertThat(record.backsOff(minute(waits + hours * 60L - 1))).isTrue();
        assertThat(record.backsOff(minute(waits + hours * 60L))).isFalse();
    }

    @Test
    void withdrawalKeepsEarlierEntriesAndThoseOfOtherGroups() {
        NodeRecord kept = recordOf(What.HANG).with(minute(3), What.CRASH, "ml/other");
        NodeRecord all = kept.with(minute(1), What.CRASH, GROUP).with(minute(2), What.LEFT, GROUP);

        assertThat(all.without(GROUP, minute(1))).isEqualTo(kept);
    }
}
