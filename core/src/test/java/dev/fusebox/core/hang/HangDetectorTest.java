package dev.fusebox.core.hang;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last progress is at time 0, and m0 blocks. Whole jobs are in the simulator's JobHangTest. */
class HangDetectorTest {
    private static final Roster ROSTER = new Roster(
            new GroupEpoch("g", 1),
            1,
            IntStream.range(0, 3)
                    .mapToObj(i -> new RosterMember(new MemberId("m" + i), "trainer-" + i, "", "", "", 1))
                    .toList(),
            new DetectionSettings(
                    DetectorKind.PHI_ACCRUAL,
                    1_000,
                    200,
                    8_000,
                    5,
                    3,
                    250,
                    30,
                    false,
                    2_000,
                    new HangSettings(2, 10, 0)),
            Fate.NOTIFY,
            false);

    private final HangDetector detector = new HangDetector();
    private Activity.Signal signal = Activity.Signal.STEADY;
    private PauseHistory pauses = PauseHistory.NONE;
    private long leadMillis = 200;
    private boolean onlyStartTraffic;

    private Progress at(long millis, int... reporters) {
        for (int i : reporters) {
            detector.record(
                    new Activity(
                            new MemberId("m" + i),
                            signal,
                            0,
                            millis,
                            millis + (i == 0 ? leadMillis : 0),
                            i == 0 ? Activity.Role.BLOCKS : Activity.Role.WAITS,
                            false,
                            OptionalLong.empty(),
                            pauses,
                            new Diagnosis("sleeping", List.of(), List.of()),
                            0,
                            onlyStartTraffic,
                            RankActivity.NONE,
                            new Vitals(0, 0, 0, LifeSign.UNKNOWN)),
                    millis);
        }
        return detector.evaluate(ROSTER, member -> false, millis);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "no earlier pause, 0, 0, 200, 2000",
        "an earlier checkpoint, 20000, 0, 200, 26000",
        "an earlier evaluation does not delay a clear hang, 0, 20000, 200, 2000",
        "but one that could be another evaluation, 0, 20000, 4, 26000",
        "the last to finish an evaluation, 0, 20000, 20000, 10000"
    })
    void hangIsReportedAtATimeLimitThatDependsOnEarlierPausesOfTheJob(
            String name, long ownMillis, long unnamedMillis, long lead, long limitMillis) {
        pauses = new PauseHistory(ownMillis, unnamedMillis);
        leadMillis = lead;

        assertThat(at(limitMillis - 1, 0, 1, 2).state()).as(name).isEqualTo(Progress.State.PROGRESSING);
        assertThat(at(limitMillis, 0, 1, 2).hang().map(Hang::text))
                .hasValue(
                        "No progress for " + limitMillis / 1_000 + " s. 2 members wait for trainer-0. It is sleeping.");
    }

    @Test
    void hangDetectorReportsLearningInsteadOfAHangForAJobThatJustStarted() {
        signal = Activity.Signal.NEW;

        assertThat(at(60_000, 0, 1, 2).state()).isEqualTo(Progress.State.LEARNING);
        assertThat(detector.dueBurn(new MemberId("m0"))).isEmpty();
    }

    @Test
    void hangDetectorIgnoresOutdatedActivityReports() {
        at(1_000, 0, 1, 2);

        assertThat(at(6_000, 1, 2).hang()).isEmpty();
        assertThat(at(30_000, 1).state()).isEqualTo(Progress.State.NO_TRAFFIC);
    }

    @Test
    void hangBurnsTheEpochOnlyAfterEveryMemberHasReportedPastTheTimeLimit() {
        at(9_900, 0, 1, 2);
        at(10_000, 1, 2);
        assertThat(detector.dueBurn(new MemberId("m0"))).isEmpty();
        at(10_100, 0);
        assertThat(detector.dueBurn(new MemberId("m0"))).isPresent();
    }

    @Test
    void hangDiagnosisIsTruncatedToTheLastErrorLinesAndTheFirstOutputLines() {
        List<String> lines = List.of("first", "x".repeat(5_000), "last");
        Diagnosis diagnosis = new Diagnosis("", lines, lines);

        assertThat(String.join("\n", diagnosis.errorLines())).hasSize(1_024).endsWith("last");
        assertThat(String.join("\n", diagnosis.output())).hasSize(2_048).startsWith("first");
    }

    @Test
    void silenceAfterTheTrafficOfAStartBurnsNothing() {
        onlyStartTraffic = true;
        at(600_000, 0, 1, 2);

        assertThat(detector.dueBurn(new MemberId("m0"))).isEmpty();
    }
}
