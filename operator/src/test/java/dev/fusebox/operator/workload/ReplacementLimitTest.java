package dev.fusebox.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first column is the number of replacements that the workload survives. */
class ReplacementLimitTest {
    private static JsonNode yaml(String text) {
        return Serialization.unmarshal("---\n" + text, JsonNode.class);
    }

    private static String survived(WorkloadKind kind, JsonNode object, String role) {
        return kind.adapter(object)
                .replacementLimits(role, "app")
                .map(ReplacementLimit::survived)
                .min(Long::compare)
                .map(String::valueOf)
                .orElse("all");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        6   | parallelism: 2          | ''
        9   | backoffLimitPerIndex: 9 | ''
        all | backoffLimit: 0         | {action: Ignore, DISRUPTED}, {action: FailJob, onExitCodes: {operator: NotIn, values: [1]}}
        0   | backoffLimit: 9         | {action: FailJob, onExitCodes: {operator: NotIn, values: [1]}}, {action: Ignore, DISRUPTED}
        all | backoffLimit: 9         | {action: FailJob, onExitCodes: {operator: In, values: [42]}}, {action: Ignore, DISRUPTED}
        2   | backoffLimit: 2         | {action: Ignore, onExitCodes: {operator: In, values: [137, 143]}}
        0   | backoffLimitPerIndex: 9 | {action: FailIndex, DISRUPTED}
        """)
    void jobCountsAReplacementUnlessItsFirstMatchingRuleIgnoresIt(String expected, String limit, String rules) {
        JsonNode job = yaml("spec: {%s, podFailurePolicy: {rules: [%s]}}"
                .formatted(limit, rules.replace("DISRUPTED", "onPodConditions: [{type: DisruptionTarget}]")));
        assertThat(survived(WorkloadKind.JOB, job, "")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0   | backoffLimit: 0                              | ''
        7   | backoffLimit: 1                              | maxRestarts: 3
        3   | backoffLimitPerIndex: 0, maxFailedIndexes: 0 | maxRestarts: 3
        0   | backoffLimitPerIndex: 0                      | maxRestarts: 3
        0   | backoffLimit: 0                              | maxRestarts: 3, rules: [{action: FailJobSet}]
        all | backoffLimit: 0                              | rules: [{action: RestartJobSetAndIgnoreMaxRestarts}]
        """)
    void restartsOfAJobSetMultiplyTheLimitOfItsJob(String expected, String job, String policy) {
        JsonNode jobSet = yaml("spec: {replicatedJobs: [{name: a, template: {spec: {%s}}}], failurePolicy: {%s}}"
                .formatted(job, policy));
        assertThat(survived(WorkloadKind.JOB_SET, jobSet, "a")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0   | PYTORCH_JOB       | pytorchReplicaSpecs: {Worker: {restartPolicy: Never}}
        all | PYTORCH_JOB       | pytorchReplicaSpecs: {Worker: {restartPolicy: ExitCode}}
        0   | PYTORCH_JOB       | runPolicy: {backoffLimit: 0}
        all | VOLCANO_JOB       | policies: [{event: TaskCompleted, action: CompleteJob}]
        2   | VOLCANO_JOB       | policies: [{event: PodEvicted, action: RestartJob}]
        0   | VOLCANO_JOB       | policies: [{exitCode: 143, action: TerminateJob}]
        0   | VOLCANO_JOB       | tasks: [{name: worker, policies: [{event: PodFailed, action: AbortJob}]}]
        all | LEADER_WORKER_SET | leaderWorkerTemplate: {restartPolicy: RecreateGroupOnPodRestart}
        """)
    void otherKindsFollowTheirOwnPolicies(String expected, WorkloadKind kind, String spec) {
        assertThat(survived(kind, yaml("spec: {" + spec + "}"), "worker")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5  | JOB          | template: {spec: {restartPolicy: OnFailure}}
        0  | JOB          | podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: NotIn, values: [1]}}]}
        6  | JOB          | podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [137]}}]}
        -1 | JOB_SET      | failurePolicy: {rules: [{action: RestartJobSetAndIgnoreMaxRestarts}]}
        -1 | PYTORCH_JOB  | pytorchReplicaSpecs: {Worker: {restartPolicy: OnFailure}}
        0  | PYTORCH_JOB  | pytorchReplicaSpecs: {Worker: {restartPolicy: Never}}
        0  | VOLCANO_JOB  | tasks: [{name: worker, template: {spec: {restartPolicy: Never}}}]
        2  | VOLCANO_JOB  | tasks: [{name: worker, template: {spec: {restartPolicy: Never}}}], policies: [{event: PodFailed, action: RestartJob}]
        """)
    void failuresCountInTheWorseCaseOfAKilledContainerAndARefusedPod(long expected, WorkloadKind kind, String spec) {
        WorkloadAdapter adapter = kind.adapter(yaml("spec: {" + spec + "}"));
        assertThat(adapter.failuresSurvived("worker", "app").orElse(-1)).isEqualTo(expected);
    }

    @Test
    void jobSetThatRestartsAtAnEvictionHasNoDelay() {
        JsonNode jobSet = yaml("spec: {replicatedJobs: [{name: a, template: {spec: {backoffLimit: 0}}}]}");
        assertThat(WorkloadKind.JOB_SET.adapter(jobSet).delaySeconds("a", "app", IndexFailures.NONE))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "job, JOB, '', '', 25, 10",
        "jobset, JOB_SET, '', workers, 100, 10",
        "kueue/train, JOB_SET, '', workers, 100, 10",
        "trainjob, JOB_SET, /spec/template, node, 100, 10"
    })
    void sampleSurvivesManyFailuresAndEndsOnlyAtExitCode119(
            String name, WorkloadKind kind, String part, String role, long failures, long delay) throws IOException {
        String text = Files.readString(Path.of("../deploy/samples/" + name + ".yaml"));
        WorkloadAdapter adapter = Stream.of(text.split("\n---\n", -1))
                .filter(document -> document.contains("fusebox.dev/run:"))
                .map(document -> kind.adapter(yaml(document).at(part)))
                .findFirst()
                .orElseThrow();
        assertThat(IntStream.rangeClosed(1, 255).filter(code -> adapter.isFatal(role, "app", code)))
                .containsExactly(119);
        assertThat(adapter.failuresSurvived(role, "app")).hasValue(failures);
        assertThat(adapter.recreatesAllPods(role)).isEqualTo(kind == WorkloadKind.JOB_SET);
        assertThat(adapter.delaySeconds(role, "app", IndexFailures.NONE)).isEqualTo(delay);
    }

    @ParameterizedTest
    @CsvSource({
        "job, JOB, '', ''",
        "jobset, JOB_SET, '', workers",
        "kueue/train, JOB_SET, '', workers",
        "trainjob, JOB_SET, /spec/template, node",
        "pytorchjob, PYTORCH_JOB, '', worker",
        "statefulset, STATEFUL_SET, '', ''"
    })
    void sampleIsUnattendedAndSurvivesAllReplacements(String name, WorkloadKind kind, String part, String role)
            throws IOException {
        String text = Files.readString(Path.of("../deploy/samples/" + name + ".yaml"));
        assertThat(Stream.of(text.split("\n---\n", -1))
                        .filter(document -> document.contains("fusebox.dev/group: unattended"))
                        .map(document -> survived(kind, yaml(document).at(part), role)))
                .containsExactly("all");
    }
}
