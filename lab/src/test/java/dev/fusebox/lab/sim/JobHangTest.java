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
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hang detection by real members, over the simulator's model of a job. */
class JobHangTest {
    /** Collects what each member is notified of. */
    private static final class Notices implements RunListener {
        final Map<Integer, List<String>> byMember = new TreeMap<>();
        double lastDetectionSeconds;

        @Override
        public void onNotice(long atNanos, int member, Session session, Notice notice) {
            List<String> own = byMember.computeIfAbsent(member, _ -> new ArrayList<>());
            switch (notice) {
                case Notice.HangDetected n -> {
                    own.add("hang " + n.hang().members());
                    lastDetectionSeconds = atNanos / 1e9;
                }
                case Notice.HangEnded n -> own.add("end");
                case Notice.FuseBurnt n -> own.add("burn " + n.cause().subjects());
                default -> {}
            }
        }

        void allAre(String... expected) {
            assertThat(byMember.values()).containsOnly(List.of(expected));
        }
    }

    private static Notices run(String yaml, long seed) {
        Notices notices = new Notices();
        assertThat(ScenarioRun.of(ScenarioFile.parse("test.yaml", yaml), seed, notices)
                        .invariantsViolated())
                .isEmpty();
        return notices;
    }

    @ParameterizedTest
    @ValueSource(strings = {"AllReduce", "Pipeline", "Server"})
    void hungMemberOfAJobIsNamedToAllMembersWithoutABurnByDefault(String pattern) {
        for (int seed = 0; seed < 18; seed++) {
            Notices notices = run(
                    "{members: 6, duration: 30s, job: {pattern: %s, step: 50ms, pauses: [{at: 15s, members: [m%d]}]}}"
                            .formatted(pattern, seed % 6),
                    seed);

            notices.allAre("hang [m" + seed % 6 + "]");
            assertThat(notices.lastDetectionSeconds).isBetween(17.0, 18.5);
        }
    }

    @Test
    void onlyTheFirstCheckpointPauseIsReportedAsAHangAndOnlyARealHangBurns() throws IOException {
        for (int seed = 0; seed < 5; seed++) {
            Notices notices = run(Files.readString(Path.of("scenarios/job-hangs.yaml")), seed);

            notices.allAre("hang [m0]", "end", "hang [m3]", "burn [m3]", "end");
            assertThat(notices.lastDetectionSeconds).isLessThan(103.5);
        }
    }

    @Test
    void hangDetectionLearnsAHarmlessPauseAcrossEpochsButNotAPauseThatBurnt() {
        Notices notices = run("""
                members: 4
                duration: 100s
                detection: {hang: {burnAfterSeconds: 15}}
                job: {pauses: [{at: 15s, members: [m1], for: 10s}, {at: 30s, members: [m2]}, {at: 70s, members: [m1], for: 10s}, {at: 90s, members: [m2]}]}
                """, 1);

        notices.allAre("hang [m1]", "end", "hang [m2]", "burn [m2]", "end", "hang [m2]");
    }

    @Test
    void jobPauseShorterThanReportAfterSecondsIsNeitherReportedNorBurnsTheEpoch() {
        run(
                        "{members: 4, detection: {hang: {reportAfterSeconds: 30, burnAfterSeconds: 5}}, job: {pauses: [{at: 15s, members: [m1], for: 29s}]}}",
                        1)
                .allAre();
    }

    @ParameterizedTest
    @ValueSource(strings = {"AllReduce", "Pipeline", "Server"})
    void slowTrainingStepsAreNotReportedAsHangsButARealHangIs(String pattern) {
        run(
                        "{members: 4, duration: 20min, job: {pattern: %s, step: 10s, pauses: [{at: 15min, members: [m2]}]}}"
                                .formatted(pattern),
                        1)
                .allAre("hang [m2]");
    }

    @Test
    void hungMemberInAGroupOf150IsNamedToAllWithinFiveSeconds() {
        Notices notices = run("{members: 150, duration: 22s, job: {pauses: [{at: 15s, members: [m77]}]}}", 1);

        notices.allAre("hang [m77]");
        assertThat(notices.lastDetectionSeconds).isLessThan(20);
    }

    @Test
    void hangIsStillDetectedAfterTheCoordinatingMemberLeaves() {
        Notices notices =
                run("{members: 6, faults: [{at: 15s, leave: [m0]}], job: {pauses: [{at: 20s, members: [m3]}]}}", 1);
        notices.byMember.remove(0);

        notices.allAre("hang [m3]");
    }
}
