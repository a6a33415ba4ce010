package dev.fusebox.operator.forecast;

import dev.fusebox.proto.v1.ProgressReport;

/**
 * What the agents have seen of a job's work, which no option can promise. It outlasts the epoch.
 *
 * @param ranks whether all PyTorch ranks have had probes
 * @param progress whether probes, steps or traffic have shown progress
 * @param blind whether the agents have found that the probes do not show the whole job
 */
record SeenWork(boolean ranks, boolean progress, boolean blind) {
    static final SeenWork NOTHING = new SeenWork(false, false, false);

    SeenWork after(ProgressReport report) {
        boolean nowBlind =
                report.getHindrance() == ProgressReport.Hindrance.BLIND || (blind && !report.getRanksWatched());
        return new SeenWork(
                !nowBlind && (ranks || report.getRanksWatched()),
                progress || report.getState() == ProgressReport.State.PROGRESSING,
                nowBlind);
    }
}
