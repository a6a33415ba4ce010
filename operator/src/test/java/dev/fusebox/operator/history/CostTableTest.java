package dev.fusebox.operator.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CostTableTest {
    private final CostTable table = new CostTable();

    @Test
    void fullTableDropsTheNameThatWasOutOfUseForLongest() {
        table.add("busy", Cost.INCIDENT, 0);
        for (int i = 0; i < CostTable.CAPACITY; i++) {
            table.add("node" + i, Cost.NONE, i);
            table.add("busy", Cost.NONE, i);
        }
        assertThat(table.sums())
                .hasSize(CostTable.CAPACITY)
                .containsEntry("busy", Cost.INCIDENT)
                .doesNotContainKey("node0");
    }

    @Test
    void nameIsDroppedAfterAWeekOutOfUse() {
        table.add("removed", Cost.INCIDENT, 0);
        table.add("busy", Cost.NONE, CostTable.RETENTION_NANOS);
        assertThat(table.sums()).containsOnlyKeys("removed", "busy");

        table.add("busy", Cost.NONE, CostTable.RETENTION_NANOS + 1);
        assertThat(table.sums()).containsOnlyKeys("busy");
    }
}
