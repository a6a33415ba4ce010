package dev.fusebox.operator.workload.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BudgetFeedTest {
    private static final String LIST = "GET poddisruptionbudgets";

    private final TestingNamespace ml = new TestingNamespace();

    private void start(String profile) {
        ml.granted = true;
        new TestingWorkloads(ml)
                .job("train", "parallelism: 2", "fusebox.dev/group: " + profile)
                .start(2);
        ml.run(10);
    }

    @Test
    void budgetsAreNotReadForAGroupThatEvictsNothing() {
        start("training");
        assertThat(ml.requests).doesNotContain(LIST);
    }

    @Test
    void laterBudgetReachesTheHubWithinHalfAMinuteAndOutlastsAFailedRead() {
        start("unattended");
        assertThat(ml.budgets).contains(List.of());
        ml.put("poddisruptionbudgets", "all", "spec: {selector: {}}");
        ml.run(30);
        ml.failures.put(LIST, 503);
        ml.run(30);
        assertThat(ml.budgets.orElseThrow()).hasSize(1);
        assertThat(ml.requests).filteredOn(LIST::equals).hasSize(3);
    }
}
