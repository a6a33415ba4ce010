package dev.fusebox.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.operator.health.incident.TimelineEvent;
import dev.fusebox.operator.health.job.recovery.Attempt;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.job.recovery.Rung;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentStoryTest {
    private static final long EPOCH = 4;
    private static final String CRASH = "pod-a crashed on n1. ";
    private static final String RESTART = "Fusebox started all commands again, because they can only go on together.";
    private static final String NO_REPAIR = "Fusebox made no repair.";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NEW_POD      | Fusebox asked for a new pod, because a restart in the old one would not help.
            ANOTHER_NODE | Fusebox asked for a pod on another node, because the evidence points to this one.
            HAND_OVER    | Fusebox handed the job over to its controller; the event SteppedAside gives the reason.
            """)
    void rungAboveARestartIsToldAtOnceAndAlsoAfterTheCommandsHaveStarted(Rung rung, String sentence) {
        Attempts job = job(failure(EPOCH, 1, Optional.of(rung)));

        assertThat(story(crash(), job)).isEqualTo(CRASH + sentence);
        assertThat(story(crash(TimelineEvent.COMMANDS_STARTED), job)).isEqualTo(CRASH + sentence);
    }

    @Test
    void restartIsToldOnlyOnceTheCommandsHaveStarted() {
        Attempts job = job(failure(EPOCH, 1, Optional.of(Rung.RESTART)));

        assertThat(story(crash(), job)).isEqualTo(CRASH + NO_REPAIR);
        assertThat(story(crash(TimelineEvent.WHOLE, TimelineEvent.COMMANDS_STARTED), job))
                .isEqualTo(CRASH + RESTART + " The group was whole again after 1 s.");
    }

    @Test
    void rungAndStreakOfAnotherEpochAreNotTold() {
        Attempts job = job(failure(EPOCH + 1, 3, Optional.of(Rung.HAND_OVER)));

        assertThat(story(crash(TimelineEvent.COMMANDS_STARTED), job)).isEqualTo(CRASH + RESTART);
    }

    @Test
    void streakIsToldFromTheSecondFailure() {
        assertThat(story(crash(), job(failure(EPOCH, 1, Optional.empty())))).isEqualTo(CRASH + NO_REPAIR);
        assertThat(story(crash(), job(failure(EPOCH, 2, Optional.empty()))))
                .isEqualTo(CRASH + "The job had failed 2 times in a row without getting further. " + NO_REPAIR);
    }

    @Test
    void interruptionWithinAStreakIsNotToldAsOneOfItsFailures() {
        Attempts job = job(entry(EPOCH, Attempt.End.INTERRUPTED, 2, Optional.empty()));

        assertThat(story(crash(), job)).isEqualTo(CRASH + NO_REPAIR);
    }

    @Test
    void serviceHasNeitherAStreakNorARung() {
        Attempts attempts = job(failure(EPOCH, 3, Optional.of(Rung.NEW_POD)));

        assertThat(new IncidentStory(crash(), true, attempts).text()).doesNotContain("job", "new pod");
    }

    @Test
    void modeObserveIsToldWithoutAdviceAndWithoutAPendingRepair() {
        IncidentStatus incident = crash();
        incident.result = Reason.MODE_OBSERVE.text();

        assertThat(story(incident, job(failure(EPOCH, 1, Optional.empty()))))
                .isEqualTo(CRASH
                        + "Fusebox made no repair, because this group asks only for notifications (mode Observe).");
    }

    private static String story(IncidentStatus incident, Attempts attempts) {
        return new IncidentStory(incident, false, attempts).text();
    }

    /** The later events follow the command's failure, one each second. */
    private static IncidentStatus crash(TimelineEvent... later) {
        IncidentStatus.Member member = new IncidentStatus.Member();
        member.name = "pod-a";
        member.node = "n1";
        IncidentStatus incident = new IncidentStatus();
        incident.epoch = EPOCH;
        incident.how = "Crashed";
        incident.members = List.of(member);
        incident.timeline = IntStream.rangeClosed(0, later.length)
                .mapToObj(second -> point(second == 0 ? TimelineEvent.COMMAND_FAILED : later[second - 1], second))
                .toList();
        return incident;
    }

    private static IncidentStatus.Point point(TimelineEvent event, int second) {
        IncidentStatus.Point point = new IncidentStatus.Point();
        point.event = event.word();
        point.milliseconds = second * 1_000L;
        return point;
    }

    private static Attempts.Entry failure(long epoch, int streak, Optional<Rung> next) {
        return entry(epoch, Attempt.End.FAILED, streak, next);
    }

    private static Attempts.Entry entry(long epoch, Attempt.End end, int streak, Optional<Rung> next) {
        Attempt attempt =
                new Attempt(epoch, Groups.EARLY, end, Attempt.Run.NONE, Attempt.Failure.NONE, Optional.empty());
        return new Attempts.Entry(attempt, streak, Optional.empty(), next);
    }

    private static Attempts job(Attempts.Entry entry) {
        return new Attempts(List.of(), List.of(entry), Attempts.Tries.NONE);
    }
}
