package dev.fusebox.measure.soak;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SoakTableTest {
    @Test
    void tableHasARowPerDisruptionInOrderOfFirstOccurrence() {
        SoakTable table = new SoakTable();
        table.add("node drained", 61_900, 0, 0);
        table.add("crash", 9_000, 1, 1);
        table.add("node drained", 30_000, 2, 0);

        assertThat(table.text()).isEqualTo("""
                happening                                  times    s p50   s last  actions  faults
                node drained                                   2       30       61        2       0
                crash                                          1        9        9        1       1
                """);
    }
}
