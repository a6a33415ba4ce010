package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.TextFormat;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.CaseReport;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that are copied into a status must fit the CRD, or the API server refuses the whole status. */
class MessageCheckTest {
    private static Optional<String> fault(String start, Object value, String end) throws TextFormat.ParseException {
        return MessageCheck.fault(TextFormat.parse(start + value + end, AgentMessage.class));
    }

    @ParameterizedTest
    @CsvSource({"votes, 1000", "observers, 1000", "level_milli, 300000"})
    void memberReportIsRefusedIfVotesObserversOrLevelAreOutOfRange(String field, int max)
            throws TextFormat.ParseException {
        String start = "member { group_epoch { group: 'g' epoch: 1 } subject: 'b' state: FAILED " + field + ": ";
        assertThat(fault(start, 0, "}")).isEmpty();
        assertThat(fault(start, max, "}")).isEmpty();
        assertThat(fault(start, max + 1, "}")).isPresent();
        assertThat(fault(start, 1L << 31, "}")).as("negative as an int").isPresent();
    }

    @Test
    void supervisorReportWithAGraceOfOverADayOrANegativeFenceTimeIsRefused() throws TextFormat.ParseException {
        String hello = "hello { member: 'a' supervisors { reports { grace_milliseconds: ";
        assertThat(fault(hello, 86_400_000, "}}}")).isEmpty();
        assertThat(fault(hello, 86_400_001, "}}}")).isPresent();
        assertThat(fault("idle { supervisors { reports { fence_milliseconds: ", 1L << 31, "}}}"))
                .isPresent();
    }

    @Test
    void probeResultWithALineBreakInItsOnlyTextIsRefused() throws TextFormat.ParseException {
        assertThat(fault("probed { subject: '", "a", "'}")).isEmpty();
        assertThat(fault("probed { subject: '", "a\\n", "'}")).isPresent();
        assertThat(CaseReport.getDescriptor().getFields())
                .as("MessageCheck checks no other text of a probe result")
                .filteredOn(field -> field.getJavaType() == JavaType.STRING || field.getJavaType() == JavaType.MESSAGE)
                .hasSize(1);
    }

    @Test
    void failureWithADecisiveLineOfOver1024CharactersIsRefused() throws TextFormat.ParseException {
        String start = "idle { failure { group_epoch { group: 'g' epoch: 1 } decisive_line: '";
        assertThat(fault(start, "x".repeat(1024), "'}}")).isEmpty();
        assertThat(fault(start, "x".repeat(1025), "'}}")).isPresent();
    }

    @Test
    void paceReportPastItsLimitsIsRefused() throws TextFormat.ParseException {
        String rank = "idle { pace { ranks { collectives { at_milliseconds: -5 } rank: ";
        assertThat(fault(rank, 16_383, "}}}")).isEmpty();
        assertThat(fault(rank, 16_384, "}}}")).isPresent();
        assertThat(fault("idle { pace { steps { total: ", 1L << 53, "}}}")).isPresent();
        assertThat(fault("idle { pace { ranks { samples_outside: ", 1L << 53, "}}}"))
                .isPresent();
        assertThat(fault("idle { pace { ", "ranks {} ".repeat(33), "}}")).isPresent();
        assertThat(fault("idle { pace { links { ", "links {} ".repeat(64), "}}}"))
                .isEmpty();
        assertThat(fault("idle { pace { links { ", "links {} ".repeat(65), "}}}"))
                .isPresent();
        assertThat(fault("idle { pace { links { links { name: '", "x".repeat(65), "'}}}}"))
                .isPresent();
    }

    @Test
    void helloWithAnEpochOfTwoToThe53IsRefused() throws TextFormat.ParseException {
        String start = "hello { member: 'a' groups { fuse: INTACT group_epoch { group: 'g' epoch: ";
        assertThat(fault(start, (1L << 53) - 1, "}}}")).isEmpty();
        assertThat(fault(start, 1L << 53, "}}}")).isPresent();
    }

    @Test
    void burnReportWithASubjectIdOver63CharactersIsRefused() throws TextFormat.ParseException {
        String start = "group { group_epoch { group: 'g' epoch: 1 } fuse: BURNT cause { subjects: 'a' subjects: '";
        assertThat(fault(start, "b".repeat(63), "'}}")).isEmpty();
        assertThat(fault(start, "b".repeat(64), "'}}")).isPresent();
    }
}
