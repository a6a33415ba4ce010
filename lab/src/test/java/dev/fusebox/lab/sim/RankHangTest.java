package dev.fusebox.lab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.scenario.ScenarioFile;
import dev.fusebox.lab.sim.watch.RunListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real members judge a job with eight ranks each. Invariants check that no innocent rank is named, and each burn. */
class RankHangTest {

    /** Returns what the member m1 is told. */
    private static List<String> run(String yaml, long seed) {
        List<String> told = new ArrayList<>();
        RunListener listener = new RunListener() {
            @Override
            public void onNotice(long atNanos, int member, Session session, Notice notice) {
                if (member == 1 && notice instanceof Notice.HangDetected detected) {
                    told.add(detected.hang().because());
                } else if (member == 1 && notice instanceof Notice.FuseBurnt burnt) {
                    told.add(burnt.cause().detail());
                }
            }
        };
        assertThat(ScenarioRun.of(ScenarioFile.parse("test.yaml", yaml), seed, listener)
                        .invariantsViolated())
                .as("seed %d of %s", seed, yaml)
                .isEmpty();
        return told;
    }

    @Test
    void checkpointsBurnNothingButAHungRankAndAStuckLinkDo() throws IOException {
        assertThat(run(Files.readString(Path.of("scenarios/rank-hangs.yaml")), 1))
                .zipSatisfy(
                        List.of(
                                "Rank 0 (",
                                "Rank 19 (",
                                "MemberHangs: No progress for 3",
                                "All 32 ranks wait",
                                "AllRanksWait: No progress for 4"),
                        (text, start) -> assertThat(text).startsWith(start));
    }

    @ParameterizedTest
    @CsvSource({"4, 20s, 0ms, OpenOperation", "4, 45s, 500ms, Code", "70, 15s, 0ms, Code"})
    void rankIsNamedDespiteAnOpenOperationASideGroupOrRelays(
            int members, String duration, String sideGroup, String cause) {
        String yaml =
                "{members: %d, duration: %s, job: {ranks: {queue: 12, sideGroup: %s}, pauses: [{at: 8s, members: [m2], process: 3, cause: %s}]}}"
                        .formatted(members, duration, sideGroup, cause);

        assertThat(run(yaml, 1)).singleElement().asString().startsWith("Rank 19 (");
    }

    @ParameterizedTest
    @CsvSource({"8, Rank 0 (", "9, None of the 80 ranks stands out"})
    void ranksAreNamedInAtMostEightMembers(int hung, String report) {
        List<String> members =
                IntStream.range(0, hung).mapToObj(member -> "m" + member).toList();
        String yaml =
                "{members: 10, duration: 20s, job: {ranks: {queue: 12}, pauses: [{at: 8s, members: %s, cause: Stopped}]}}"
                        .formatted(members);

        assertThat(run(yaml, 1)).singleElement().asString().contains(report);
    }

    /** Returns the burns of a job with two ranks in each member, and a limit of 10 s for lifeless pauses. */
    private static List<String> lifelessBurns(int members, String pause) {
        String yaml = """
                members: %d
                duration: 24s
                detection: {hang: {burnWhenLifelessAfterSeconds: 10}}
                job: {ranks: {perMember: 2}, pauses: [{at: 8s, %s}]}
                """.formatted(members, pause);
        return burns(run(yaml, 1));
    }

    private static List<String> burns(List<String> told) {
        return told.stream().filter(text -> text.contains(": No progress")).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4  | members: [m2]                            | MemberHangs
            4  | members: [m1, m2], cause: InterpreterLock | MemberHangs
            4  | members: [m2], cause: Link               | AllRanksWait
            70 | cause: Stopped                           | JobHangs
            """)
    void lifelessJobBurnsWithOrWithoutANameAndThroughRelays(int members, String pause, String reason) {
        assertThat(lifelessBurns(members, pause + ", life: Silent"))
                .singleElement()
                .asString()
                .matches(reason + ": No progress for 1[0-4] s. No sign of life for 10 s.*");
    }

    @Test
    void pauseBurnsNothingIfARankWorks() {
        assertThat(lifelessBurns(4, "members: [m2], life: Works")).isEmpty();
    }

    @Test
    void silentPauseOfFiveLimitsAtEachCheckpointCostsThreeRestarts() throws IOException {
        assertThat(burns(run(Files.readString(Path.of("scenarios/silent-checkpoints.yaml")), 1)))
                .zipSatisfy(
                        List.of(10, 20, 40),
                        (text, limit) -> assertThat(text).contains("No sign of life for " + limit + " s"));
    }
}
