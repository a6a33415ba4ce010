package dev.fusebox.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.pod.ApplicationCheck;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartRule;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.time.Nanos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationChecksTest implements ApplicationChecks.Environment {
    private static final ApplicationCheck.Kind TCP = new ApplicationCheck.TcpPort(80);

    private final PriorityQueue<Due> due = new PriorityQueue<>(Comparator.comparingLong(Due::atNanos));
    private final List<String> reported = new ArrayList<>();
    private final List<Consumer<Boolean>> underWay = new ArrayList<>();
    private final List<Consumer<Boolean>> patient = new ArrayList<>();
    private long nowNanos;
    private long progress;
    private ApplicationChecks checks = session(Optional.empty());

    private ApplicationChecks session(Optional<Path> folder) {
        return new ApplicationChecks(
                this,
                (kind, timeout, well) -> (timeout == ApplicationChecks.PATIENT_MILLISECONDS ? patient : underWay)
                        .add(passes ->
                                well.accept(passes ? CheckAttempt.Result.PASSED : CheckAttempt.Result.TIMED_OUT)),
                () -> progress,
                () -> Instant.EPOCH.plusNanos(nowNanos),
                new PassFile(folder));
    }

    private record Due(long atNanos, Runnable action) {}

    @Override
    public void after(long nanos, Runnable action) {
        due.add(new Due(nowNanos + nanos, action));
    }

    @Override
    public long nowNanos() {
        return nowNanos;
    }

    @Override
    public void failed(String reason) {
        reported.add(reason);
    }

    @Override
    public void recovered() {
        reported.add("recovered");
    }

    private void run(long milliseconds) {
        long end = nowNanos + Nanos.ofMillis(milliseconds);
        while (!due.isEmpty() && due.peek().atNanos <= end) {
            Due next = due.remove();
            nowNanos = next.atNanos;
            next.action.run();
        }
        nowNanos = end;
    }

    private void want(long epoch, ApplicationCheck.Kind kind) {
        checks.rules(rules(epoch, kind));
    }

    private void restartAgent(Path folder) {
        due.clear();
        checks = session(Optional.of(folder));
        checks.restore(List.of(rules(1, TCP)));
    }

    private static PodRules rules(long epoch, ApplicationCheck.Kind kind) {
        return new PodRules(
                new GroupEpoch("g", epoch),
                false,
                RestartRule.FORBIDDEN,
                Optional.of(new ApplicationCheck(kind, 1_000, 500, 3)));
    }

    private void answer(boolean well) {
        run(1_000);
        underWay.removeFirst().accept(well);
    }

    private void progresses(int periods) {
        for (int i = 0; i < periods; i++) {
            run(500);
            progress++;
            run(500);
        }
    }

    @Test
    void durationsOfChecksAreCountedFromTheFirstSuccessAndIncludeMisses() {
        want(1, TCP);
        for (boolean well : List.of(false, true, false)) {
            run(1_000 + (well ? 20 : 500));
            underWay.removeFirst().accept(well);
        }

        assertThat(checks.durations().count()).isEqualTo(2);
        assertThat(checks.durations().sumSeconds()).isEqualTo(0.52);
    }

    @Test
    void restartedAgentNamesAnEarlierPassUntilItsCheckPassesOrChanges(@TempDir Path folder) {
        restartAgent(folder);
        answer(false);
        assertThat(checks.lastPass()).isEmpty();
        for (int pass = 0; pass < 10; pass++) {
            answer(true);
        }

        restartAgent(folder);
        answer(false);
        assertThat(checks.lastPass()).contains(Instant.ofEpochSecond(7));
        assertThat(reported).isEmpty();
        answer(true);
        assertThat(checks.lastPass()).isEmpty();

        want(2, new ApplicationCheck.TcpPort(81));
        assertThat(checks.lastPass()).isEmpty();
        restartAgent(folder);
        assertThat(checks.lastPass()).isEmpty();
    }

    @Test
    void corruptFileCountsAsNoPass(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("checks-passed"), "2026-01");
        restartAgent(folder);
        assertThat(checks.lastPass()).isEmpty();
    }

    @Test
    void failingCheckSaysWhenItLastPassed() {
        want(1, TCP);
        answer(true);
        answer(true);
        answer(false);
        answer(false);
        assertThat(checks.lastPass()).isEmpty();

        answer(false);
        assertThat(checks.lastPass()).contains(Instant.ofEpochSecond(2));

        answer(true);
        assertThat(checks.lastPass()).isEmpty();
    }

    @Test
    void progressCheckIsArmedOnlyByTheFirstProgressReport() {
        want(1, new ApplicationCheck.Progress());
        run(60_000);
        assertThat(reported).isEmpty();
        assertThat(checks.armed()).isFalse();
        progresses(1);
        assertThat(checks.armed()).isTrue();
    }

    @Test
    void progressCheckFailsOnceAfterThreeMissedPeriodsAndRecoversOnProgress() {
        want(1, new ApplicationCheck.Progress());
        progresses(5);
        run(2_999);
        assertThat(reported).isEmpty();
        run(1);
        assertThat(reported).containsExactly("progress missed 3 times");
        run(60_000);
        assertThat(reported).hasSize(1);
        progresses(1);
        assertThat(reported).containsExactly("progress missed 3 times", "recovered");
    }

    @Test
    void passedApplicationCheckResetsTheCountOfConsecutiveMisses() {
        want(1, TCP);
        for (boolean well : new boolean[] {true, false, false, true, false, false}) {
            answer(well);
        }
        assertThat(reported).isEmpty();
        answer(false);
        assertThat(reported).containsExactly("connecting to port 80 missed 3 times");
        assertThat(checks.succeeded()).isEqualTo(2);
        assertThat(checks.missed()).isEqualTo(5);
    }

    @Test
    void failedApplicationChecksAreIgnoredUntilOneHasPassed() {
        want(1, TCP);
        for (int i = 0; i < 10; i++) {
            answer(false);
        }
        assertThat(reported).isEmpty();
        assertThat(checks.missed()).isZero();
    }

    @Test
    void applicationCheckDoesNotStartWhileThePreviousOneIsPending() {
        want(1, TCP);
        run(60_000);
        assertThat(underWay).hasSize(1);
    }

    @Test
    void checkIsPendingUntilItsFirstSuccess() {
        assertThat(checks.pending()).isFalse();
        want(1, TCP);
        answer(false);
        assertThat(checks.pending()).isTrue();
        answer(true);
        assertThat(checks.pending()).isFalse();
    }

    @Test
    void onePatientAttemptAtATimeTellsASlowApplicationFromAHungOne() {
        want(1, TCP);
        answer(true);
        assertThat(patient).isEmpty();
        for (int i = 0; i < 3; i++) {
            answer(false);
        }
        assertThat(patient).hasSize(1);

        patient.removeFirst().accept(true);
        assertThat(checks.answersLate()).isTrue();
        assertThat(reported).containsExactly("connecting to port 80 missed 3 times");

        answer(false);
        patient.removeFirst().accept(false);
        assertThat(checks.answersLate()).isFalse();
    }

    @Test
    void applicationThatAnswersInTimeAgainIsNotLate() {
        want(1, TCP);
        answer(false);
        patient.removeFirst().accept(true);
        answer(false);
        answer(true);
        assertThat(checks.answersLate()).isFalse();

        patient.removeFirst().accept(true);
        assertThat(checks.answersLate()).isFalse();
    }

    @Test
    void unchangedApplicationCheckKeepsItsMissCountAcrossEpochs() {
        want(1, TCP);
        answer(true);
        answer(false);
        want(2, TCP);
        answer(false);
        answer(false);
        assertThat(reported).hasSize(1);
    }

    @Test
    void removingAGroupStopsItsApplicationCheckAndClearsTheFailure() {
        want(1, TCP);
        answer(true);
        for (int i = 0; i < 3; i++) {
            answer(false);
        }
        checks.removed("g");
        assertThat(reported).containsExactly("connecting to port 80 missed 3 times", "recovered");
        run(60_000);
        assertThat(underWay).isEmpty();
    }

    @Test
    void resetClearsAFailedApplicationCheckAndDisarmsItUntilTheNextSuccess() {
        want(1, new ApplicationCheck.Progress());
        progress++;
        run(60_000);
        checks.reset(true);
        run(60_000);
        assertThat(reported).hasSize(2).endsWith("recovered");
        progress++;
        run(60_000);
        assertThat(reported).hasSize(3);
    }
}
