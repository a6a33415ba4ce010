package dev.fusebox.core.member.group;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The failures that the operator reported in one epoch. The end of a pod or node is a state, and stays. A container's
 * restart is an event: it is forgotten soon after its verdict, so that the next one is notified too. Not thread-safe.
 */
final class ReportedFailures {
    /** How long the verdict about a restart stands: enough for the operator to record it. */
    private static final long RESTART_VERDICT_NANOS = Nanos.ofMillis(1_000);

    /** The kubelet reports a restart seconds late. For this long after a return, a restart belongs to the leave. */
    private static final long PLANNED_RESTART_NANOS = Nanos.ofMillis(10_000);

    private final VerdictEvaluator verdicts;
    private final Map<MemberId, String> details = new HashMap<>();

    /** When each restart is forgotten; {@link Nanos#NEVER} before its verdict. */
    private final Map<MemberId, Long> restartsUntilNanos = new HashMap<>();

    private final Map<MemberId, Long> plannedUntilNanos = new HashMap<>();

    ReportedFailures(VerdictEvaluator verdicts) {
        this.verdicts = verdicts;
    }

    /** Returns the text of each member's current report. */
    Map<MemberId, String> details() {
        return details;
    }

    boolean contains(MemberId member) {
        return details.containsKey(member);
    }

    boolean isRestart(MemberId member) {
        return restartsUntilNanos.containsKey(member);
    }

    /** Records a fact. A restart is ignored if it was planned, or if the member already counts as failed. */
    void add(Input.FactReported fact, long nowNanos) {
        MemberId member = fact.subject();
        String detail = fact.detail().isEmpty() ? fact.fact().name() : fact.detail();
        if (fact.fact() != Input.FactReported.Fact.CONTAINER_RESTARTED) {
            details.putIfAbsent(member, detail);
            restartsUntilNanos.remove(member);
        } else if (nowNanos >= plannedUntilNanos.getOrDefault(member, Long.MIN_VALUE)
                && verdicts.verdict(member).isEmpty()
                && details.putIfAbsent(member, detail) == null) {
            restartsUntilNanos.put(member, Nanos.NEVER);
        }
    }

    /** Records the end of the member's leave. */
    void returned(MemberId member, long nowNanos) {
        plannedUntilNanos.put(member, nowNanos + PLANNED_RESTART_NANOS);
    }

    /** Forgets members that are no longer in the roster. */
    void retain(Predicate<MemberId> inRoster) {
        details.keySet().removeIf(inRoster.negate());
        restartsUntilNanos.keySet().removeIf(inRoster.negate());
        plannedUntilNanos.keySet().removeIf(inRoster.negate());
    }

    void advance(long nowNanos, EarliestDeadline next) {
        if (restartsUntilNanos.isEmpty()) {
            return;
        }
        restartsUntilNanos.replaceAll(
                (member, untilNanos) -> verdicts.verdict(member).isPresent()
                        ? Math.min(untilNanos, nowNanos + RESTART_VERDICT_NANOS)
                        : untilNanos);
        details.keySet().removeIf(member -> nowNanos >= restartsUntilNanos.getOrDefault(member, Nanos.NEVER));
        restartsUntilNanos.keySet().retainAll(details.keySet());
        restartsUntilNanos.values().forEach(next::at);
    }
}
