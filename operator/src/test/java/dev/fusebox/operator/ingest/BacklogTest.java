package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private final List<Runnable> waiting = new ArrayList<>();
    private final List<Integer> acknowledgedAt = new ArrayList<>();
    private int second;
    private final Backlog backlog = new Backlog(waiting::add, () -> acknowledgedAt.add(second));

    private void pass(int seconds, boolean readersKeepUp) {
        for (int end = second + seconds; second < end; second++) {
            if (readersKeepUp) {
                waiting.forEach(Runnable::run);
                waiting.clear();
            }
            backlog.check();
        }
    }

    @Test
    void readersThatKeepUpCauseNoAcknowledgement() {
        pass(20, true);
        assertThat(acknowledgedAt).isEmpty();
    }

    @Test
    void readersThatAreBehindCauseAnAcknowledgementEveryThreeSecondsUntilTheyCatchUp() {
        pass(5, true);
        pass(8, false);
        assertThat(waiting).hasSize(1);
        pass(20, true);
        assertThat(acknowledgedAt).containsExactly(5, 8, 11);
    }
}
