package dev.fusebox.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class LivenessTest {
    private long nowNanos;
    private final Liveness liveness = new Liveness(() -> nowNanos);

    @Test
    void hubThatHasNotRunForTenSecondsIsAFault() {
        liveness.checkHub(() -> nowNanos);
        pass(9);
        assertThat(liveness.fault()).isEmpty();
        pass(1);
        assertThat(liveness.fault()).contains("the operator's loop has stalled");
    }

    @Test
    void electionIsAFaultOnlyAfterLongerThanItsRequestsCanTake() {
        liveness.checkElection(() -> nowNanos);
        pass(3 * 2 * ApiClient.TIMEOUT.toSeconds() + 2);
        assertThat(liveness.fault()).isEmpty();
        pass(30);
        assertThat(liveness.fault()).contains("the leader election has stalled");
    }

    @Test
    void jobIsAFaultOnlyWhileItHasRunForMinutes() {
        run(() -> {
            pass(200);
            assertThat(liveness.fault()).isEmpty();
            pass(40);
            assertThat(liveness.fault()).contains("a repair does not end");
            return Result.DONE;
        });
        assertThat(liveness.fault()).isEmpty();
    }

    @Test
    void jobWhoseThreadDiesIsAFaultAndOneThatThrowsAnExceptionIsNot() {
        assertThatThrownBy(() -> run(() -> {
                    throw new IllegalStateException();
                }))
                .isInstanceOf(IllegalStateException.class);
        pass(240);
        assertThat(liveness.fault()).isEmpty();

        assertThatThrownBy(() -> run(() -> {
                    throw new StackOverflowError();
                }))
                .isInstanceOf(StackOverflowError.class);
        pass(240);
        assertThat(liveness.fault()).contains("a repair does not end");
    }

    private void run(Supplier<Result> work) {
        assertThat(liveness.timed(job -> work.get()).apply(new Task.Ask("get", "pods", "", "")))
                .isEqualTo(Result.DONE);
    }

    private void pass(long seconds) {
        nowNanos += TimeUnit.SECONDS.toNanos(seconds);
    }
}
