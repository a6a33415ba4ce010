package dev.fusebox.operator.health.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.roster.TestingPod;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.VerdictKind;
import org.junit.jupiter.api.Test;

class ExplanationTest {
    @Test
    void laterEvictionOfAnUnreachablePodLeavesItTheCause() {
        EpochEvidence known = new EpochEvidence();
        CommandFailure victim = CommandFailure.newBuilder()
                .setSymptom(CommandFailure.Symptom.LOST_PEER)
                .setBurntFuse(true)
                .build();
        known.add(CommandReport.of(new TestingPod("a").fact(), victim, 0));
        known.verdicts.put("b", new PodLoss("b", "b", PodLoss.Kind.DECLARED_FAILED, VerdictKind.UNREACHABLE, "", 1));
        known.endedPods.put("b", new PodLoss("b", "b", PodLoss.Kind.EVICTED, VerdictKind.LEFT, "", 30_000_000_000L));

        Explanation found = Explanation.of(
                Cause.newBuilder().setKind(Cause.Kind.SIGNAL).addSubjects("a").build(), known);

        assertThat(found.members()).containsExactly("b");
        assertThat(found.cause().getVerdict()).isEqualTo(VerdictKind.UNREACHABLE);
    }
}
