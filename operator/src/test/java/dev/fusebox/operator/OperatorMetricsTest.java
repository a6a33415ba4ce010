package dev.fusebox.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.RemediationView.Stall;
import org.junit.jupiter.api.Test;

class OperatorMetricsTest {
    @Test
    void messageOfAStallIsShownOnlyToAuthorizedReaders() {
        Stall stall = new Stall(Stall.Kind.MEMBERS_CANNOT_START, "secret-project-0 fits no node.");
        assertThat(OperatorMetrics.shownMessage(stall, true)).isEqualTo(stall.message());
        assertThat(OperatorMetrics.shownMessage(stall, false)).isEqualTo("The condition Stalled says what to do.");
    }
}
