package dev.fusebox.operator.health.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.proto.ReleasedPhrases;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.LostContact;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureKindTest {
    private static final Evaluation NOW = Evaluation.of(
            new GroupPods(List.of(), Map.of(), List.of(), List.of(), 2, OptionalInt.empty()),
            Set.of(),
            0,
            Instant.EPOCH);

    private static Incident incident(Cause.Builder cause, EpochEvidence evidence) {
        return OpenIncident.of(
                        1, List.of(GroupReport.newBuilder().setCause(cause).build()), evidence, NOW)
                .describe(false);
    }

    private static String how(Cause.Builder cause) {
        return incident(cause, new EpochEvidence()).details().orElseThrow().how();
    }

    private static Cause.Builder signal(String detail) {
        return Cause.newBuilder().setKind(Cause.Kind.SIGNAL).addSubjects("a").setDetail(detail);
    }

    @ParameterizedTest
    @CsvSource({
        "SILENT, SILENT SILENT UNRESPONSIVE",
        "FROZEN, SILENT UNRESPONSIVE",
        "KILLED, REFUSED SYMPTOM_UNSPECIFIED SYMPTOM_UNSPECIFIED"
    })
    void majorityOfTheObserversThatSawSomethingGivesTheWord(FailureKind how, String seen) {
        Cause cause = Cause.newBuilder().setVerdict(VerdictKind.UNREACHABLE).build();
        List<LostContact.Symptom> symptoms =
                Stream.of(seen.split(" ")).map(LostContact.Symptom::valueOf).toList();

        assertThat(FailureKind.of(cause, symptoms)).isEqualTo(how);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Unreachable | UNREACHABLE         | NONE
            CutOff      | ISOLATED            | NONE
            LinkBroken  | LINK_DEGRADED       | NONE
            Crashed     | APPLICATION_FAILED  | PROCESS_ENDED
            Unhealthy   | APPLICATION_FAILED  | UNHEALTHY
            Crashed     | REPORTED            | PROCESS_ENDED
            Left        | REPORTED            | POD_REMOVED
            Unclear     | VERDICT_UNSPECIFIED | NONE
            """)
    void verdictAndTriggerGiveTheWord(String how, VerdictKind verdict, Cause.Trigger trigger) {
        assertThat(how(signal("")
                        .setKind(Cause.Kind.VERDICT)
                        .setVerdict(verdict)
                        .setTrigger(trigger)))
                .isEqualTo(how);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Left      | 0 | DEPARTS           | it was told to end, so all members save
            Left      | 0 | OTHER_DEPARTS     | another member's pod ends, so all members save
            Joined    | 0 | JOINED            | a member joined
            Hung      | 1 | HANG              | MemberHangs: No progress for 12 s.
            Hung      | 1 | HANG              | AllRanksWait: No progress for 12 s.
            Crashed   | 1 | COMMAND_FAILED    | rank 1 ended with exit code 3
            Unclear   | 1 | COMMAND_LOST_PEER | rank 1 ended with exit code 3 after it lost a peer
            Unclear   | 1 | AGENT_LOST        | rank 1 has ended its command, because it lost its agent
            Unclear   | 0 | MEMBERS_CHANGED   | the members changed, or the agent restarted, before a command had started
            Requested | 1 | REQUESTED         | rank 3 has a NaN loss
            """)
    void triggerGivesTheWordAndIsFoundAgainInTheStoredText(
            String how, int blamed, Cause.Trigger trigger, String phrase) {
        Cause.Builder cause = signal("a member joined").setTrigger(trigger);
        assertThat(how(cause)).isEqualTo(how);
        assertThat(incident(cause, new EpochEvidence()).failedPods()).hasSize(blamed);
        String stored = incident(cause.setDetail(phrase), new EpochEvidence()).cause();
        assertThat(ReleasedPhrases.ofStatus(stored, List.of("a")).getTrigger()).isEqualTo(trigger);
    }

    @Test
    void hangOfEightPodsWithLongNamesIsAHangAlthoughTheTextIsCut() {
        Cause.Builder hang = signal("MemberHangs: No progress for 300 s.")
                .setTrigger(Cause.Trigger.HANG)
                .clearSubjects();
        IntStream.range(10, 18).forEach(i -> hang.addSubjects("llama-70b-pretrain-workers-0-" + i + "-x7k4q"));

        assertThat(incident(hang, new EpochEvidence()).cause()).doesNotContain("MemberHangs");
        assertThat(how(hang)).isEqualTo("Hung");
    }

    @Test
    void podThatItsPeersTakeForGoneHasCrashedIfTheOperatorSawItFail() {
        EpochEvidence evidence = new EpochEvidence();
        evidence.endedPods.put("a", new PodLoss("a", "a", PodLoss.Kind.FAILED, VerdictKind.REPORTED, "OOMKilled", 0));
        Cause.Builder gone = signal("")
                .setKind(Cause.Kind.VERDICT)
                .setVerdict(VerdictKind.REPORTED)
                .setTrigger(Cause.Trigger.POD_REMOVED);

        assertThat(how(gone)).isEqualTo("Left");
        assertThat(incident(gone, evidence).details().orElseThrow().how()).isEqualTo("Crashed");
    }
}
