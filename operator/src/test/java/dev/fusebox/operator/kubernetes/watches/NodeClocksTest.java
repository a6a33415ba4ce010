package dev.fusebox.operator.kubernetes.watches;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.suspicion.MissingMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeClocksTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final NodeClocks clocks = new NodeClocks();

    private Optional<String> lease(int nodeSeconds, int operatorSeconds) {
        return clocks.onLease("n1", NOON.plusSeconds(nodeSeconds), NOON.plusSeconds(operatorSeconds));
    }

    @Test
    void nodeWithAWrongClockIsDiagnosedWithBothTimesUntilItIsCorrected() {
        assertThat(lease(0, 600)).isEmpty();
        String diagnosis = lease(10, 610).orElseThrow();
        assertThat(diagnosis).contains("n1", "12:00:10", "12:10:10");
        assertThat(lease(20, 621)).hasValue(diagnosis);
        assertThat(lease(630, 630)).isEmpty();
    }

    @Test
    void staleOrLateNodeLeaseIsNotDiagnosedAsAWrongClock() {
        assertThat(List.of(lease(0, 600), lease(0, 601), lease(10, 601), lease(20, 601)))
                .allMatch(Optional::isEmpty);
    }

    @Test
    void missingMemberMessageBlamesAWrongNodeClockInsteadOfThePort() {
        PodFact pod = new TestingPod("a").fact().listening("10.0.0.1", 7946, true);
        List<MissingMember> missing = List.of(new MissingMember("a", true));
        ClusterFacts facts = new ClusterFacts();
        facts.pod(pod);

        assertThat(facts.wrongClock(pod.node(), Optional.of("behind"))).containsExactly(pod.uid());
        assertThat(MissingMember.text(missing, facts.podsIn(pod.namespace())))
                .contains("clock")
                .doesNotContain("TCP");
        facts.wrongClock(pod.node(), Optional.empty());
        assertThat(MissingMember.text(missing, facts.podsIn(pod.namespace()))).contains("TCP 7946");
    }
}
