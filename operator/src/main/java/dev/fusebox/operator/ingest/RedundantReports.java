package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.MemberReport;
import java.util.BitSet;

/**
 * Recognizes the reports on one stream that name no problem and take none back. Agents of earlier releases send one for
 * each healthy member: a million in a group of 1000, which would overflow the hub's queue.
 *
 * <p>Problems are remembered as bits of a hash, in 2 KiB at most. A collision lets a redundant report pass, and never
 * hides a needed one. Not thread-safe.
 */
public final class RedundantReports {
    private static final int HASH_BITS = 14;

    /** Fibonacci hashing, which spreads the similar hash codes of similar ids. */
    private static final int SPREAD = 0x9E3779B9;

    private final BitSet problems = new BitSet();

    /** Records the report, and returns whether the hub needs it. */
    public boolean admit(MemberReport report) {
        int hash = (report.getGroupEpoch().hashCode() * SPREAD
                        + report.getSubject().hashCode())
                * SPREAD;
        int bit = hash >>> (Integer.SIZE - HASH_BITS);
        boolean well =
                report.getState() == MemberReport.State.HEALTHY || report.getState() == MemberReport.State.HAS_LEFT;
        if (!well || report.getBlindObserversCount() > 0) {
            problems.set(bit);
        }
        return problems.get(bit);
    }
}
