package dev.fusebox.agent;

import dev.fusebox.agent.pod.CaseSubject;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.CaseReport;
import java.util.List;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * Runs {@link CaseProbes}: sends the probes, intercepts their replies before the member sees them, and reports the
 * results. On the loop's thread.
 */
final class CaseProbeRunner {
    private final MemberId self;
    private final CaseProbes probes;
    private final Environment environment;
    private long wakeNanos = Nanos.NEVER;

    /** The clock, timer and I/O that the agent provides. */
    interface Environment {
        long nowNanos();

        void after(long nanos, Runnable action);

        void probe(String address, Message.ProbeQuery query, long timeoutNanos);

        void report(CaseReport report);
    }

    CaseProbeRunner(MemberId self, RandomGenerator random, Environment environment) {
        this.self = self;
        this.probes = new CaseProbes(() -> random.nextLong(1, Long.MAX_VALUE));
        this.environment = environment;
    }

    /** Replaces the list of subjects, leaving out this pod itself. */
    void watch(List<CaseSubject> subjects) {
        probes.watch(
                subjects.stream()
                        .filter(s -> !s.member().equals(self))
                        .map(s -> new CaseProbes.Subject(s.member(), s.address()))
                        .toList(),
                environment.nowNanos());
        advance();
    }

    /** Handles the result of a case probe. Returns true if the input was one; the member must then not get it. */
    boolean consumes(Input input) {
        boolean mine = switch (input) {
            case Input.FreshProbeAnswered a ->
                probes.answered(a.subject(), a.reply().nonce(), environment.nowNanos());
            case Input.FreshProbeRefused r -> probes.refused(r.subject(), r.nonce(), environment.nowNanos());
            case Input.FreshProbeNotSent n -> probes.notSent(n.subject(), n.nonce());
            default -> false;
        };
        if (mine) {
            advance();
        }
        return mine;
    }

    private void wake(long dueNanos) {
        // Ignore a timer that was superseded by one with an earlier deadline.
        if (dueNanos == wakeNanos) {
            wakeNanos = Nanos.NEVER;
            advance();
        }
    }

    private void advance() {
        CaseProbes.Step step = probes.advance(environment.nowNanos());
        for (CaseProbes.Finding finding : step.findings()) {
            environment.report(CaseReport.newBuilder()
                    .setSubject(finding.subject().value())
                    .setReachable(finding.reachable())
                    .setForMilliseconds(Nanos.toMillis(finding.forNanos()))
                    .build());
        }
        for (CaseProbes.Probe probe : step.probes()) {
            environment.probe(
                    probe.subject().address(),
                    new Message.ProbeQuery(self, probe.subject().member(), probe.nonce(), OptionalLong.empty()),
                    CaseProbes.TIMEOUT_NANOS);
        }
        long next = probes.nextDeadlineNanos();
        if (next < wakeNanos) {
            wakeNanos = next;
            environment.after(Math.max(0, next - environment.nowNanos()), () -> wake(next));
        }
    }
}
