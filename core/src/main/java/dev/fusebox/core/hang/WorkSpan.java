package dev.fusebox.core.hang;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The first and the last progress of a job's work in one epoch, on the coordinator's clock. Not thread-safe. */
final class WorkSpan {
    private OptionalLong firstMillis = OptionalLong.empty();
    private long lastMillis;

    /** Continues from what an earlier coordinator had seen at that time. */
    WorkSpan(ClockReading earlier, long readMillis) {
        if (earlier.work().isPresent()) {
            firstMillis = OptionalLong.of(readMillis - earlier.work().get().sinceFirstMillis());
            lastMillis = readMillis - earlier.work().get().idleMillis();
        }
    }

    /** The work has begun once it has in half of the members that take part, or in one while the job trains. */
    void update(JobReports job) {
        List<TimedActivity> active = job.active();
        if (firstMillis.isEmpty()) {
            List<TimedActivity> begun = job.where(m -> m.vitals().workingMillis() > 0);
            // When most members only assist, the ranks or the traffic of the others show that the job trains.
            boolean trained = job.phaseByRanks() == Phase.TRAINED || job.phaseByTraffic() == Phase.TRAINED;
            if (begun.isEmpty() || (2 * begun.size() < active.size() && !trained)) {
                return;
            }
            lastMillis = JobPause.max(begun, m -> m.sampledMillis() - m.vitals().workingMillis());
            firstMillis = OptionalLong.of(lastMillis);
        }
        // A member whose ranks and connections are gone no longer knows its last progress.
        lastMillis = active.stream()
                .mapToLong(TimedActivity::progressMillis)
                .filter(millis -> millis >= firstMillis.getAsLong())
                .max()
                .orElse(lastMillis);
    }

    boolean hasBegun() {
        return firstMillis.isPresent();
    }

    Optional<ClockReading.Work> read(JobReports job) {
        long idleMillis = job.nowMillis() - lastMillis;
        boolean progresses = !job.isPaused() && idleMillis < 2 * JobPause.SAMPLE_MILLIS;
        return firstMillis.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new ClockReading.Work(job.nowMillis() - firstMillis.getAsLong(), progresses ? 0 : idleMillis));
    }
}
