package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.pod.CaseSubject;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.CaseReport;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CaseProbeRunnerTest {
    private static final CaseSubject B = new CaseSubject(new MemberId("b"), "127.0.0.1:1");
    private static final CaseSubject C = new CaseSubject(new MemberId("c"), "127.0.0.1:2");

    private final VirtualEnvironment environment = new VirtualEnvironment();
    private final CaseProbeRunner cases = new CaseProbeRunner(new MemberId("a"), new SplittableRandom(1), environment);

    /** An added subject must be probed before the pending timer fires. */
    @Test
    void probeRunnerKeepsOneTimerWhenAnEarlierProbeIsScheduled() {
        cases.watch(List.of(C));
        environment.run(780);
        cases.watch(List.of(B));
        cases.consumes(new Input.FreshProbeRefused(B.member(), environment.lastNonce));
        environment.run(120);
        assertThat(environment.timers()).isEqualTo(1);

        cases.watch(List.of(B, C));
        environment.run(10_000);

        assertThat(environment.timers()).isEqualTo(1);
    }

    @Test
    void probeThatWasNeverSentIsNotReportedAsAFailure() {
        cases.watch(List.of(B));
        cases.consumes(new Input.FreshProbeNotSent(B.member(), environment.lastNonce));
        environment.run(999);

        assertThat(environment.reports).isZero();
    }

    /** Time passes when the test says so. */
    private static final class VirtualEnvironment implements CaseProbeRunner.Environment {
        private final PriorityQueue<Due> queue = new PriorityQueue<>(Comparator.comparingLong(Due::atNanos));
        private long nowNanos = Nanos.ofMillis(1_000);
        private int reports;
        private long lastNonce;

        private record Due(long atNanos, Runnable action) {}

        void run(long milliseconds) {
            long end = nowNanos + Nanos.ofMillis(milliseconds);
            while (!queue.isEmpty() && queue.peek().atNanos <= end) {
                Due due = queue.remove();
                nowNanos = due.atNanos;
                due.action.run();
            }
            nowNanos = end;
        }

        int timers() {
            return queue.size();
        }

        @Override
        public long nowNanos() {
            return nowNanos;
        }

        @Override
        public void after(long nanos, Runnable action) {
            queue.add(new Due(nowNanos + nanos, action));
        }

        @Override
        public void probe(String address, Message.ProbeQuery query, long timeoutNanos) {
            lastNonce = query.nonce();
        }

        @Override
        public void report(CaseReport report) {
            reports++;
        }
    }
}
