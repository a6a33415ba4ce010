package dev.fusebox.agent.operator;

import dev.fusebox.agent.wire.HangCodec;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Map;

/** Adds the groups' progress to the summary for the operator, and tells when that must not wait. Not thread-safe. */
final class ProgressReporter {
    /** Leaves room in the operator's limit of 64 KiB for a message. */
    private static final int MAX_BYTES = 40 * 1024;

    private Map<GroupEpoch, Progress> reported = Map.of();

    /** Forgets what was reported, because a new stream may lead to a new leader. */
    void reset() {
        reported = Map.of();
    }

    boolean hasChanged(Map<GroupEpoch, Progress> current) {
        for (Map.Entry<GroupEpoch, Progress> group : current.entrySet()) {
            if (group.getValue().differsFrom(reported.getOrDefault(group.getKey(), Progress.UNKNOWN))) {
                return true;
            }
        }
        return false;
    }

    IdleSummary addTo(IdleSummary summary, Map<GroupEpoch, Progress> current) {
        reported = current;
        IdleSummary.Builder extended = summary.toBuilder();
        int bytes = 0;
        for (Map.Entry<GroupEpoch, Progress> group : current.entrySet()) {
            ProgressReport report = HangCodec.encode(group.getKey(), group.getValue());
            bytes += report.getSerializedSize();
            if (bytes <= MAX_BYTES) {
                extended.addProgress(report);
            }
        }
        return extended.build();
    }
}
