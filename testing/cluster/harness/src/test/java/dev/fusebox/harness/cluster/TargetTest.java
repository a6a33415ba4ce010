package dev.fusebox.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TargetTest {
    @Test
    void targetsAreFormattedAsArgumentsOfTheFaultCommand() {
        assertThat(new Target.Node("node2").words()).containsExactly("node/node2");
        assertThat(new Target.Pod("ns", "a").words()).containsExactly("pod/ns/a");
        assertThat(new Target.Container("ns", "a", "app").words()).containsExactly("pod/ns/a", "--container", "app");
    }

    @Test
    void victimSurvivesOnlyNetworkFaults() {
        assertThat(FaultKind.breaking())
                .filteredOn(FaultKind::victimSurvives)
                .containsExactly(FaultKind.CUT, FaultKind.NODE);
    }
}
