package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AckDeadlineTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final AckDeadline deadline = new AckDeadline((nanos, action) -> {
        timers.add(action);
        return () -> timers.remove(action);
    });
    private int missed;

    @Test
    void burnReportThatTheOperatorDoesNotAcknowledgeMissesItsDeadline() {
        deadline.acknowledged();
        deadline.expect(() -> missed++);
        timers.forEach(Runnable::run);
        assertThat(missed).isOne();
    }

    @Test
    void oneAckFromTheOperatorCoversAllEarlierBurnReports() {
        deadline.acknowledged();
        deadline.expect(() -> missed++);
        deadline.expect(() -> missed++);
        deadline.acknowledged();
        timers.forEach(Runnable::run);
        assertThat(missed).isZero();
    }

    @Test
    void burnReportHasNoAckDeadlineIfTheOperatorDidNotAcknowledgeTheHello() {
        deadline.expect(() -> missed++);
        assertThat(timers).isEmpty();
    }
}
