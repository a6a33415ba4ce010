package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import java.time.Instant;

/**
 * Ends a taint that only unattended.namespaces grants. The {@link ReleaseRule} follows the group's spec, with which a
 * tenant could hold a live node for ever.
 */
public final class TaintLimit {
    /** For a taint whose mark has no time. */
    private static final int MAX_ALIVE_SECONDS = 3_600;

    private TaintLimit() {}

    /** Returns whether the taint's time is over, on a node that has been ready with a fresh Lease for so long. */
    public static boolean isReached(NodeFact node, Grants grants, long aliveSeconds, Instant now) {
        boolean limited = NodeMark.parse(node.marker())
                .filter(mark -> mark.taint() && grants.limitsTaintsOf(mark.namespace()))
                .isPresent();
        return limited
                && !node.excluded()
                && BadNodeMark.of(node)
                        .map(bad -> !now.isBefore(bad.until()))
                        .orElse(aliveSeconds >= MAX_ALIVE_SECONDS);
    }
}
