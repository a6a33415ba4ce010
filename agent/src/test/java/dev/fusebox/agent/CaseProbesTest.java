package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.CaseProbes.Finding;
import dev.fusebox.agent.CaseProbes.Probe;
import dev.fusebox.agent.CaseProbes.Step;
import dev.fusebox.agent.CaseProbes.Subject;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CaseProbesTest {
    private static final Subject A = new Subject(new MemberId("a"), "a:1");

    private long nonce;
    private long nowNanos = Nanos.ofMillis(1_000);
    private final CaseProbes probes = new CaseProbes(() -> ++nonce);
    private final List<Probe> sentProbes = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();
    private boolean answers;

    private void run(long milliseconds) {
        long end = nowNanos + Nanos.ofMillis(milliseconds);
        while (probes.nextDeadlineNanos() <= end) {
            nowNanos = Math.max(nowNanos, probes.nextDeadlineNanos());
            Step step = probes.advance(nowNanos);
            sentProbes.addAll(step.probes());
            step.findings().forEach(f -> findings.add(text(f)));
            for (Probe probe : step.probes()) {
                if (answers) {
                    probes.answered(probe.subject().member(), probe.nonce(), nowNanos);
                }
            }
        }
        nowNanos = end;
    }

    private static String text(Finding finding) {
        return (finding.reachable() ? "up " : "down ") + Nanos.toMillis(finding.forNanos());
    }

    @Test
    void failedMemberIsProbedOncePerSecondWithAFreshNonce() {
        probes.watch(List.of(A), nowNanos);
        run(9_999);
        assertThat(sentProbes).hasSize(10).allMatch(q -> q.subject().equals(A));
        assertThat(sentProbes.stream().map(Probe::nonce).distinct()).hasSize(10);
    }

    @Test
    void unansweredProbesAreReportedAtTheTimeoutAndThenEveryFiveSeconds() {
        probes.watch(List.of(A), nowNanos);
        run(799);
        assertThat(findings).isEmpty();
        run(12_000);
        assertThat(findings).containsExactly("down 0", "down 5000", "down 10000");
    }

    @Test
    void changeInAProbedMembersReachabilityIsReportedAtOnce() {
        probes.watch(List.of(A), nowNanos);
        run(2_500);
        findings.clear();
        answers = true;
        run(600);
        assertThat(findings).containsExactly("up 0");
        answers = false;
        run(2_000);
        assertThat(findings).containsExactly("up 0", "down 0");
    }

    @Test
    void refusedProbeIsReportedAsUnreachableAtOnce() {
        probes.watch(List.of(A), nowNanos);
        Step step = probes.advance(nowNanos);
        assertThat(probes.refused(A.member(), step.probes().getFirst().nonce(), nowNanos))
                .isTrue();
        assertThat(probes.advance(nowNanos).findings()).containsExactly(new Finding(A.member(), false, 0));
    }

    @Test
    void probeReplyThatIsLateOrHasAWrongNonceOrMemberIsIgnored() {
        probes.watch(List.of(A), nowNanos);
        run(500);
        assertThat(probes.answered(A.member(), 99, nowNanos)).isFalse();
        assertThat(probes.answered(new MemberId("b"), 1, nowNanos)).isFalse();
        run(400);
        assertThat(probes.answered(A.member(), 1, nowNanos)).isFalse();
        assertThat(findings).containsExactly("down 0");
    }

    @Test
    void newListOfMembersToProbeReplacesTheOldOneAndIsCapped() {
        probes.watch(List.of(A), nowNanos);
        run(1_500);
        findings.clear();
        List<Subject> many = new ArrayList<>(List.of(A));
        IntStream.range(0, 40).forEach(i -> many.add(new Subject(new MemberId("m" + i), "m:" + i)));
        sentProbes.clear();
        probes.watch(many, nowNanos);
        run(0);
        assertThat(sentProbes).as("a is not asked again for it").hasSize(CaseProbes.MAX_SUBJECTS - 1);
        probes.watch(List.of(), nowNanos);
        assertThat(probes.nextDeadlineNanos()).isEqualTo(Nanos.NEVER);
    }
}
