package dev.fusebox.operator.forecast.setup;

import dev.fusebox.proto.v1.ProgressReport;

/**
 * Remembers which signs of a job's progress the agents in its pods have really seen. Fusebox can end a hang only in a
 * job whose progress it sees, and no option guarantees that. So the forecast promises a restart after a hang only on
 * the basis of this record. It is kept across restarts of the job.
 *
 * <p>A rank probe is Fusebox's code inside a PyTorch process, which reports that rank's collective operations.
 *
 * @param ranks whether every PyTorch rank has had a rank probe; false while the job is {@code blind}
 * @param progress whether rank probes, training steps or network traffic have ever shown progress
 * @param blind whether the agents have found that the rank probes do not show the whole job. It stays true until a
 *     report says that all ranks are watched
 */
public record ObservedWork(boolean ranks, boolean progress, boolean blind) {
    public static final ObservedWork NOTHING = new ObservedWork(false, false, false);

    /** Returns what is known once the agents' next progress report is taken into account. */
    public ObservedWork after(ProgressReport report) {
        boolean nowBlind =
                report.getHindrance() == ProgressReport.Hindrance.BLIND || (blind && !report.getRanksWatched());
        return new ObservedWork(
                !nowBlind && (ranks || report.getRanksWatched()),
                progress || report.getState() == ProgressReport.State.PROGRESSING,
                nowBlind);
    }
}
