package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.UnreadyMark;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MarkReaderTest {
    private static PodFact pod(String reason, String containersReady, String gate) {
        return PodReader.fact(Serialization.unmarshal("""
                metadata: {uid: u, namespace: shop, name: store-0}
                spec:
                  containers: [{name: store}]
                  readinessGates: [{conditionType: example.com/registered}]
                status:
                  phase: Running
                  conditions:
                  - {type: Ready, status: 'False', reason: %s, lastTransitionTime: '2026-01-01T00:10:00Z'}
                  - {type: ContainersReady, status: '%s', lastTransitionTime: '2026-01-01T00:00:00Z'}
                  - {type: example.com/registered, status: '%s'}
                  containerStatuses: [{name: store, ready: true, state: {running: {startedAt: '2026-01-01T00:00:00Z'}}}]
                """.formatted(reason, containersReady, gate), Pod.class));
    }

    @Test
    void markIsNoEvidenceAgainstThePod() {
        PodFact pod = pod("FuseboxPodSilent", "True", "True");

        assertThat(pod.mark())
                .contains(new UnreadyMark(UnreadyMark.Cause.SILENT, Instant.parse("2026-01-01T00:10:00Z")));
        assertThat(pod.ready()).isEqualTo(ConditionStatus.TRUE);
        assertThat(pod.isReadyByItself()).isTrue();
        assertThat(pod.containers().start().lostReadiness()).isFalse();
    }

    @Test
    void markedPodWithAnUnreadyContainerOrAClosedGateIsUnreadyByItself() {
        assertThat(pod("FuseboxCheckFailed", "False", "True").ready()).isEqualTo(ConditionStatus.FALSE);
        assertThat(pod("FuseboxCheckFailed", "True", "False").ready()).isEqualTo(ConditionStatus.FALSE);
    }

    @Test
    void reasonOfAnotherWriterIsNoMark() {
        PodFact pod = pod("NodeNotReady", "True", "True");

        assertThat(pod.mark()).isEmpty();
        assertThat(pod.ready()).isEqualTo(ConditionStatus.FALSE);
    }
}
