package dev.fusebox.operator.health.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplanationTest {
    @ParameterizedTest
    @CsvSource({
        "2, ,   false, b, UNREACHABLE",
        "2, 0,  true,  b, CUT_OFF",
        "2, 20, false, b, CUT_OFF",
        "2, 1,  false, a, CUT_OFF",
        "3, ,   false, a, CUT_OFF"
    })
    void isolationInAPairNamesTheMemberThatDidNotReportItInTime(
            int size, @Nullable Long lagSeconds, boolean inHello, String named, FailureKind how) {
        EpochEvidence known = new EpochEvidence();
        Stream.of("a", "b", "c")
                .limit(size)
                .forEach(uid -> known.members.put(uid, new CauseRule.Member(uid, uid, uid)));
        known.add("a", new ReceivedBurn(isolationOf("a"), Optional.of(0L), false), true);
        if (lagSeconds != null) {
            known.add("b", new ReceivedBurn(isolationOf("b"), Optional.of(lagSeconds * 1_000_000_000L), inHello), true);
        }

        Explanation found = Explanation.of(isolationOf("a").getCause(), known);

        assertThat(found.members()).containsExactly(named);
        assertThat(found.how()).isEqualTo(how);
    }

    private static GroupReport isolationOf(String uid) {
        return GroupReport.newBuilder()
                .setCause(Cause.newBuilder()
                        .setKind(Cause.Kind.VERDICT)
                        .setVerdict(VerdictKind.ISOLATED)
                        .addSubjects(uid))
                .build();
    }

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
