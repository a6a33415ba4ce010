package dev.fusebox.harness.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AlarmTest {
    private static final long SECOND = 1_000_000_000;

    private static List<String> lines(List<SampleLog> logs) {
        return Alarm.between(SECOND, 100 * SECOND, logs).stream()
                .map(alarm -> alarm.line(0).strip())
                .toList();
    }

    private static SampleLog log(String pod, String... lines) {
        return SampleLog.read(pod, String.join("\n", lines));
    }

    @Test
    void noticesOfOneBurnInSeveralLogsBecomeOneAlarm() {
        assertThat(lines(List.of(
                        log(
                                "a",
                                "told fuse-burnt 3000000000 ns/g 7 cause=VERDICT verdict=UNREACHABLE subjects=c origin=a"),
                        log(
                                "b",
                                "told fuse-burnt 2000000000 ns/g 7 cause=VERDICT verdict=UNREACHABLE subjects=c origin=b"),
                        log("c", "told fuse-burnt 9000000000 ns/g 8 cause=SIGNAL origin=c"))))
                .containsExactly(
                        "2.0 s  epoch 7  fuse-burnt cause=VERDICT verdict=UNREACHABLE subjects=c origin=b, heard by 2",
                        "9.0 s  epoch 8  fuse-burnt cause=SIGNAL origin=c, heard by 1");
    }

    @Test
    void suspicionRepeatedSecondsLaterIsASeparateAlarm() {
        assertThat(lines(List.of(
                        log(
                                "a",
                                "told member-suspected 2000000000 ns/g 7 member=c",
                                "told member-suspected 5000000000 ns/g 7 member=c"),
                        log("b", "told member-suspected 3000000000 ns/g 7 member=c"))))
                .containsExactly(
                        "2.0 s  epoch 7  member-suspected c, heard by 2",
                        "5.0 s  epoch 7  member-suspected c, heard by 1");
    }

    @Test
    void intactNoticesAndNoticesOutsideTheWindowAreNoAlarms() {
        assertThat(lines(List.of(log(
                        "a",
                        "told member-failed 900000000 ns/g 7 member=c",
                        "told fuse-intact 2000000000 ns/g 7",
                        "told member-failed 100000000000 ns/g 7 member=c"))))
                .isEmpty();
    }
}
