package dev.fusebox.agent;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Keeps probing the subjects of open cases after their epoch has ended. Probes each subject once per second on a new
 * connection, and reports when the result changes and every 5 s. Pure: time is an argument, nonces come from a
 * generator. Memory is bounded by the list of subjects. Not thread-safe.
 */
final class CaseProbes {
    /** Maximum number of subjects. */
    public static final int MAX_SUBJECTS = 32;

    /** Interval between probes of one subject. */
    public static final long PERIOD_NANOS = Nanos.ofMillis(1_000);

    /** Probe timeout. Shorter than the interval, so that a subject has at most one probe in flight. */
    public static final long TIMEOUT_NANOS = Nanos.ofMillis(800);

    private static final long REPORT_NANOS = Nanos.ofMillis(5_000);

    private final LongSupplier nonces;
    private final Map<MemberId, SubjectState> subjects = new LinkedHashMap<>();

    /** A member to probe, and its address. */
    public record Subject(MemberId member, String address) {}

    /** A probe to send. */
    public record Probe(Subject subject, long nonce) {}

    /** A result to report: whether the subject is reachable, and for how long that has been unchanged. */
    public record Finding(MemberId subject, boolean reachable, long forNanos) {}

    /** The probes and reports that are due. */
    public record Step(List<Probe> probes, List<Finding> findings) {}

    private static final class SubjectState {
        private Subject subject;
        private long nextNanos;
        private long nonce;
        private long timeoutNanos = Nanos.NEVER;
        private boolean known;
        private boolean reachable;
        private long sinceNanos;
        private long reportNanos = Nanos.NEVER;

        SubjectState(Subject subject, long nowNanos) {
            this.subject = subject;
            this.nextNanos = nowNanos;
        }

        void recordResult(boolean answers, long nowNanos) {
            timeoutNanos = Nanos.NEVER;
            if (!known || reachable != answers) {
                known = true;
                reachable = answers;
                sinceNanos = nowNanos;
                reportNanos = nowNanos;
            }
        }
    }

    /** Creates an instance without subjects. */
    public CaseProbes(LongSupplier nonces) {
        this.nonces = nonces;
    }

    /** Replaces the list of subjects. A subject that stays in the list keeps its schedule and its result. */
    public void watch(List<Subject> wanted, long nowNanos) {
        Map<MemberId, SubjectState> before = new LinkedHashMap<>(subjects);
        subjects.clear();
        for (Subject subject : wanted.subList(0, Math.min(MAX_SUBJECTS, wanted.size()))) {
            SubjectState probed = before.getOrDefault(subject.member(), new SubjectState(subject, nowNanos));
            probed.subject = subject;
            subjects.put(subject.member(), probed);
        }
    }

    /** Records a reply. Returns whether it matches a pending probe. */
    public boolean answered(MemberId subject, long nonce, long nowNanos) {
        return onResult(subject, nonce, true, nowNanos);
    }

    /** Records a refusal: the host is up, the agent is not. Returns whether it matches a pending probe. */
    public boolean refused(MemberId subject, long nonce, long nowNanos) {
        return onResult(subject, nonce, false, nowNanos);
    }

    /** Cancels a probe that this agent could not send, without a result. Returns whether it matches a probe. */
    public boolean notSent(MemberId subject, long nonce) {
        SubjectState probed = subjects.get(subject);
        if (probed == null || probed.nonce != nonce) {
            return false;
        }
        probed.timeoutNanos = Nanos.NEVER;
        return true;
    }

    private boolean onResult(MemberId subject, long nonce, boolean answers, long nowNanos) {
        SubjectState probed = subjects.get(subject);
        if (probed == null || probed.nonce != nonce || probed.timeoutNanos == Nanos.NEVER) {
            return false;
        }
        probed.recordResult(answers, nowNanos);
        return true;
    }

    /** Expires unanswered probes, and returns the probes and reports that are due. */
    public Step advance(long nowNanos) {
        List<Probe> probes = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        for (SubjectState probed : subjects.values()) {
            if (nowNanos >= probed.timeoutNanos) {
                probed.recordResult(false, nowNanos);
            }
            if (nowNanos >= probed.nextNanos) {
                probed.nextNanos = nowNanos + PERIOD_NANOS;
                probed.timeoutNanos = nowNanos + TIMEOUT_NANOS;
                probed.nonce = nonces.getAsLong();
                probes.add(new Probe(probed.subject, probed.nonce));
            }
            if (nowNanos >= probed.reportNanos) {
                probed.reportNanos = nowNanos + REPORT_NANOS;
                findings.add(new Finding(probed.subject.member(), probed.reachable, nowNanos - probed.sinceNanos));
            }
        }
        return new Step(probes, findings);
    }

    /** Returns when {@link #advance} must be called next. */
    public long nextDeadlineNanos() {
        long next = Nanos.NEVER;
        for (SubjectState probed : subjects.values()) {
            next = Math.min(next, Math.min(probed.nextNanos, Math.min(probed.timeoutNanos, probed.reportNanos)));
        }
        return next;
    }
}
