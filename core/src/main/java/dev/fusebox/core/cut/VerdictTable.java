package dev.fusebox.core.cut;

import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rows 1 to 8 of the protocol's verdict table (docs/develop/protocol.md), one method per row. The first row that
 * applies decides. Row 9 concerns the evaluator itself and is in {@link IsolationRule}.
 */
public final class VerdictTable {
    /** Minimum time that L votes must be active before they declare a member failed. */
    public static final long UNSTABLE_TIMEOUT_NANOS = Nanos.ofMillis(1_500);

    /** A member finds itself isolated less than this long after the suspicion timeout. */
    private static final long ISOLATION_NANOS = Nanos.ofMillis(1_000);

    private static final List<Function<VerdictInput, Optional<Ruling>>> ROWS = List.of(
            VerdictTable::row1Silent,
            VerdictTable::row2Left,
            VerdictTable::row3SelfReport,
            VerdictTable::row4Reported,
            VerdictTable::row5LinkDegraded,
            VerdictTable::row6Unreachable,
            VerdictTable::row7UnreachableSlowly,
            VerdictTable::row8TwoMembers);

    private VerdictTable() {}

    /**
     * The result of the row that applies.
     *
     * @param verdict the conclusion; empty for row 1
     * @param uncorroborated whether a verdict based on votes lacks two explicit voters or a full quorum
     * @param detail human-readable text
     */
    public record Ruling(Optional<VerdictKind> verdict, boolean uncorroborated, String detail) {
        private static Ruling none() {
            return new Ruling(Optional.empty(), false, "");
        }

        private static Ruling of(VerdictKind kind, String detail) {
            return new Ruling(Optional.of(kind), false, detail);
        }

        private static Ruling unreachable(VerdictInput s) {
            String detail = s.count().votes() + " of " + s.count().quorum().size() + " votes";
            boolean uncorroborated =
                    s.count().explicitVoters().size() < 2 || !s.count().atLeastHigh();
            return new Ruling(Optional.of(VerdictKind.UNREACHABLE), uncorroborated, detail);
        }
    }

    /** Returns the result of the first row that applies; empty if none does. */
    public static Optional<Ruling> judge(VerdictInput input) {
        return ROWS.stream().flatMap(row -> row.apply(input).stream()).findFirst();
    }

    /**
     * Returns how long L votes must be active for a verdict. In a small group the own vote is enough, so a member that
     * is cut off must find itself isolated first, or it would blame a peer.
     */
    public static long slowTimeoutNanos(long timeoutNanos) {
        return timeoutNanos > UNSTABLE_TIMEOUT_NANOS ? timeoutNanos + ISOLATION_NANOS : UNSTABLE_TIMEOUT_NANOS;
    }

    static Optional<Ruling> row1Silent(VerdictInput s) {
        return when(s.evaluatorSilent(), Ruling.none());
    }

    static Optional<Ruling> row2Left(VerdictInput s) {
        return when(s.reports().left(), Ruling.of(VerdictKind.LEFT, "a planned exit, and onLeave is Burn"));
    }

    static Optional<Ruling> row3SelfReport(VerdictInput s) {
        return s.reports().ownFailure().map(detail -> Ruling.of(VerdictKind.APPLICATION_FAILED, detail));
    }

    static Optional<Ruling> row4Reported(VerdictInput s) {
        return s.reports().fromOperator().map(detail -> Ruling.of(VerdictKind.REPORTED, detail));
    }

    static Optional<Ruling> row5LinkDegraded(VerdictInput s) {
        boolean vouched = !s.count().vouchers().isEmpty() && !s.tally().vouchesVoid();
        return when(s.count().atLeastLow() && vouched, Ruling.of(VerdictKind.LINK_DEGRADED, ""));
    }

    static Optional<Ruling> row6Unreachable(VerdictInput s) {
        boolean voided = !s.count().vouchers().isEmpty()
                && s.tally().vouchesVoid()
                && s.count().atLeastLow();
        long heldNanos = voided ? s.tally().unansweredNanos() : s.tally().quorumNanos();
        boolean enough = s.silentToMe() && (s.count().atLeastHigh() || voided);
        return when(enough && heldNanos >= s.timeoutNanos(), Ruling.unreachable(s));
    }

    static Optional<Ruling> row7UnreachableSlowly(VerdictInput s) {
        long dwellNanos = slowTimeoutNanos(s.timeoutNanos());
        boolean enough = s.silentToMe() && s.count().atLeastLow();
        return when(enough && s.tally().unansweredNanos() >= dwellNanos, Ruling.unreachable(s));
    }

    static Optional<Ruling> row8TwoMembers(VerdictInput s) {
        boolean enough =
                s.silentToMe() && s.count().quorum().size() == 1 && s.count().votes() == 1;
        return when(enough && s.tally().unansweredNanos() >= s.timeoutNanos(), Ruling.unreachable(s));
    }

    private static Optional<Ruling> when(boolean applies, Ruling ruling) {
        return applies ? Optional.of(ruling) : Optional.empty();
    }
}
