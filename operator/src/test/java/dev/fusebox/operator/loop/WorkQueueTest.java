package dev.fusebox.operator.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Agents may fill so much of it and no more; what Kubernetes says always finds room. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WorkQueueTest {
    private final WorkQueue inbox = new WorkQueue(Duration.ZERO);

    @Test
    void fullWorkQueueRefusesAgentInputButAcceptsKubernetesInput() throws InterruptedException {
        AtomicInteger ran = new AtomicInteger();
        for (int i = 0; i < WorkQueue.FROM_AGENTS; i++) {
            assertThat(inbox.submitFromAgent(ran::incrementAndGet)).isTrue();
        }
        assertThat(inbox.submitFromAgent(ran::incrementAndGet)).isFalse();
        inbox.submit(ran::incrementAndGet);
        inbox.take(0).forEach(Runnable::run);
        assertThat(ran.get()).isEqualTo(WorkQueue.FROM_AGENTS + 1);
        assertThat(inbox.submitFromAgent(ran::incrementAndGet)).isTrue();
    }

    @Test
    void emptyWorkQueueReturnsNoTasks() throws InterruptedException {
        assertThat(inbox.take(0)).isEmpty();
    }

    @Test
    void agentInputWaitsForRoomInAFullWorkQueue() throws Exception {
        WorkQueue queue = new WorkQueue(Duration.ofHours(1));
        for (int i = 0; i < WorkQueue.FROM_AGENTS; i++) {
            queue.submitFromAgent(() -> {});
        }
        FutureTask<Boolean> accepted = new FutureTask<>(() -> queue.submitFromAgent(() -> {}));
        Thread agent = Thread.ofPlatform().daemon().start(accepted);
        while (agent.isAlive() && agent.getState() != Thread.State.TIMED_WAITING) {
            LockSupport.parkNanos(1_000_000);
        }
        assertThat(accepted.isDone()).isFalse();
        queue.take(0).forEach(Runnable::run);
        assertThat(accepted.get()).isTrue();
    }
}
