package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.FirstError;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the member whose command failed first in an epoch. When one rank fails, the others fail too, and may report
 * sooner; so reports are ordered by when the failures began. Not thread-safe; time is an argument.
 */
final class FirstErrorTracker {
    private final Set<String> reporters = new HashSet<>();
    private long epoch;
    private Optional<Report> earliest = Optional.empty();
    private boolean burntByCommand;

    /** Members with a verdict. They are remembered, because a case closes when its pod is deleted. */
    private final Set<String> failed = new HashSet<>();

    /** The first error of the latest earlier epoch that had one. */
    private Optional<FirstError> previous;

    private record Report(String podName, CommandFailure failure, long beganNanos) {}

    FirstErrorTracker(Optional<FirstError> stored) {
        previous = stored;
    }

    /** Records a report about the current epoch. */
    void record(PodFact pod, CommandFailure failure, long nowNanos) {
        moveTo(failure.getGroupEpoch().getEpoch());
        long beganNanos = nowNanos - failure.getAgeMilliseconds() * 1_000_000L;
        reporters.add(pod.uid());
        burntByCommand |= failure.getBurntFuse();
        if (earliest.filter(known -> known.beganNanos() - beganNanos <= 0).isEmpty()) {
            earliest = Optional.of(new Report(pod.name(), failure, beganNanos));
        }
    }

    /** Returns the first error of the current epoch, which has burnt. */
    Optional<FirstError> update(long currentEpoch, List<Case> cases) {
        moveTo(currentEpoch);
        cases.stream().filter(open -> open.epoch() == epoch).forEach(open -> failed.add(open.uid()));
        return previous.filter(stored -> stored.getEpoch() == epoch).or(this::first);
    }

    private void moveTo(long currentEpoch) {
        if (currentEpoch != epoch) {
            previous = first().or(() -> previous);
            epoch = currentEpoch;
            earliest = Optional.empty();
            burntByCommand = false;
            reporters.clear();
            failed.clear();
        }
    }

    /** If something else ended the epoch, or a member failed without a report, the reported errors are only effects. */
    private Optional<FirstError> first() {
        return earliest.filter(report -> burntByCommand && reporters.containsAll(failed))
                .map(report -> {
                    CommandError error = report.failure().getError();
                    int repeats = 1
                            + previous.filter(before -> !before.getGivenUp() && isSame(before.getError(), error))
                                    .map(FirstError::getRepeats)
                                    .orElse(0);
                    int limit = report.failure().getGiveUpAfter();
                    return FirstError.newBuilder()
                            .setEpoch(epoch)
                            .setPodName(report.podName())
                            .setError(error)
                            .setRepeats(repeats)
                            .setGivenUp(limit > 0 && repeats >= limit && error.hasStep())
                            .build();
                });
    }

    /** Without steps, nothing shows that the job made no progress in between. An unknown exit code matches any. */
    private static boolean isSame(CommandError one, CommandError other) {
        return one.hasStep()
                && other.hasStep()
                && one.getStep() == other.getStep()
                && (one.getExitCode() == other.getExitCode() || one.getExitCode() == 0 || other.getExitCode() == 0);
    }
}
