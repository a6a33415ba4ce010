package dev.fusebox.core.hang;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** Finds the {@link Hindrance} of one epoch. Not thread-safe. */
final class HindranceFinder {
    private static final String NEEDS_PROBE = " Each PyTorch rank needs the probe of fusebox-run --watch-ranks."
            + " A script that sets PYTHONPATH must keep its value: PYTHONPATH=$PYTHONPATH:/code.";
    private static final String USE_STEPS = " report steps, and set detection.hang.burnAfterSeconds.";

    private OptionalLong incompleteFromMillis = OptionalLong.empty();
    private Hindrance shown = Hindrance.NONE;
    private long shownMillis;

    /** Returns the hindrance. While its kind stays, its text changes at most once in each limit. */
    Hindrance find(JobReports job, long limitMillis) {
        incompleteFromMillis = job.probed().isEmpty()
                ? OptionalLong.of(incompleteFromMillis.orElse(job.nowMillis()))
                : OptionalLong.empty();
        Hindrance found = job.settings().burnsWhenLifeless() ? current(job, limitMillis) : Hindrance.NONE;
        if (found.kind() != shown.kind() || job.nowMillis() - shownMillis >= limitMillis) {
            shown = found;
            shownMillis = job.nowMillis();
        }
        return shown;
    }

    private Hindrance current(JobReports job, long limitMillis) {
        if (incompleteFromMillis.isPresent()) {
            // Ranks come and go one by one at a job's start and end.
            return job.nowMillis() - incompleteFromMillis.getAsLong() < limitMillis
                    ? Hindrance.NONE
                    : blind(job, missingRanks(job));
        }
        if (job.all().stream().anyMatch(m -> m.ranks().sight() == Sight.CUDA_GRAPH)) {
            return blind(job, "a CUDA graph hides which ranks wait for their GPU. To restart them," + USE_STEPS);
        }
        JobPause pause = new JobPause(job.probed());
        // After a sign of life early in the pause, the restart comes only a little late.
        boolean overdue = job.isPaused()
                && pause.millis() >= limitMillis
                && pause.millis() - job.lifelessMillis() >= limitMillis / 2;
        return overdue && !pause.waiting().isEmpty() ? alive(job, limitMillis) : Hindrance.NONE;
    }

    private static Hindrance blind(JobReports job, String because) {
        String unless = job.settings().burnAfterSeconds() > 0 ? " before burnAfterSeconds runs out" : "";
        return new Hindrance(Hindrance.Kind.BLIND, "Hangs will not be restarted" + unless + ", because " + because);
    }

    private static String missingRanks(JobReports job) {
        List<TimedActivity> probed = job.where(m -> m.ranks().count() > 0);
        if (probed.isEmpty()) {
            return "no rank reports. The job may still be starting." + NEEDS_PROBE + " Without PyTorch," + USE_STEPS;
        }
        int count = probed.stream().mapToInt(m -> m.ranks().count()).sum();
        int size = probed.getFirst().ranks().worldSize();
        return count < size && probed.stream().allMatch(m -> m.ranks().worldSize() == size)
                ? "reports come from only " + count + " of " + size + " ranks." + NEEDS_PROBE
                : "the processes that call init_process_group do not add up to one job. To restart them," + USE_STEPS;
    }

    private static Hindrance alive(JobReports job, long limitMillis) {
        TimedActivity latest = Collections.min(
                job.all(), Comparator.comparingLong(m -> m.vitals().lifelessMillis()));
        String because = latest.vitals().lifelessMillis() > job.lifelessMillis()
                ? "a member's report is missing, which counts as life"
                : new HangComposer(job.roster()).name(latest.member()) + " seems alive: "
                        + latest.vitals().sign().text();
        return new Hindrance(
                Hindrance.Kind.ALIVE,
                "The pause has outlasted the limit of " + limitMillis / 1_000
                        + " s. Fusebox holds the restart back, because " + because
                        + ". To limit such pauses too, set detection.hang.burnAfterSeconds.");
    }
}
