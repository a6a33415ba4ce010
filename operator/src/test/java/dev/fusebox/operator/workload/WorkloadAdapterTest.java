package dev.fusebox.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.WorkloadState;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadAdapterTest {
    private static WorkloadAdapter adapter(WorkloadKind kind, String yaml) {
        return kind.adapter(Serialization.unmarshal("---\n" + yaml, JsonNode.class));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | {action: FailJob, onExitCodes: {operator: In, values: [42]}}
        true  | {action: FailIndex, onExitCodes: {containerName: app, operator: NotIn, values: [1]}}
        false | {action: FailJob, onExitCodes: {containerName: other, operator: In, values: [42]}}
        false | {action: FailJob, onPodConditions: [{type: DisruptionTarget}]}
        false | {action: Ignore, onExitCodes: {operator: In, values: [42]}}, {action: FailJob, onExitCodes: {operator: NotIn, values: [1]}}
        """)
    void firstMatchingRuleOfAJobDecidesWhetherACodeIsFatal(boolean fatal, String rules) {
        assertThat(adapter(WorkloadKind.JOB, "spec: {podFailurePolicy: {rules: [" + rules + "]}}")
                        .isFatal("", "app", 42))
                .isEqualTo(fatal);
    }

    @ParameterizedTest
    @CsvSource({"Never, true", "OnFailure, false"})
    void exitCodeEndsAVolcanoJobOnlyIfItFailsThePod(String restartPolicy, boolean fatal) {
        WorkloadAdapter job = adapter(WorkloadKind.VOLCANO_JOB, """
        spec: {policies: [{exitCode: 42, action: TerminateJob}], tasks: [{name: a, template: {spec: {restartPolicy: %s}}}]}
        """.formatted(restartPolicy));
        assertThat(job.isFatal("a", "app", 42)).isEqualTo(fatal);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "3, false"})
    void failJobForAllCodesIsFatalOnlyIfTheJobSetWouldNotRestart(int restarts, boolean fatal) {
        WorkloadAdapter jobSet = adapter(WorkloadKind.JOB_SET, """
        spec: {failurePolicy: {maxRestarts: %d}, replicatedJobs: [{name: a, template: {spec:
          {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: NotIn, values: [0]}}]}}}}]}
        """.formatted(restarts));
        assertThat(jobSet.isFatal("a", "app", 1)).isEqualTo(fatal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | {name: b}                                           | operator: All
        true  | {name: b}                                           | operator: Any
        true  | {name: b}                                           | targetReplicatedJobs: [a]
        false | {name: b}                                           | targetReplicatedJobs: [b]
        false | {name: b, dependsOn: [{name: a, status: Complete}]} | targetReplicatedJobs: [a]
        true  | {name: b}, {name: c, dependsOn: [{name: a, status: Complete}]} | operator: All
        """)
    void roleEndsAloneIfTheJobSetGoesOnWithoutTheOtherMembers(boolean alone, String others, String policy) {
        String spec =
                "spec: {replicatedJobs: [{name: a, replicas: 2}, %s], successPolicy: {%s}}".formatted(others, policy);
        assertThat(adapter(WorkloadKind.JOB_SET, spec).endsAlone("a")).isEqualTo(alone);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | backoffLimit: 0                              | maxRestarts: 2
        true  | backoffLimitPerIndex: 0, maxFailedIndexes: 0 | maxRestarts: 2
        true  | backoffLimit: 0                              | rules: [{action: RestartJobSetAndIgnoreMaxRestarts}]
        false | backoffLimit: 0                              | maxRestarts: 1
        false | backoffLimit: 6                              | maxRestarts: 2
        false | backoffLimit: 0                              | maxRestarts: 2, rules: [{action: FailJobSet}]
        """)
    void jobSetRecreatesAllPodsIfItsJobFailsAndARestartIsLeft(boolean recreates, String job, String policy) {
        String object =
                "{spec: {replicatedJobs: [{name: a, template: {spec: {%s}}}], failurePolicy: {%s}}, status: {restartsCountTowardsMax: 1}}"
                        .formatted(job, policy);
        assertThat(adapter(WorkloadKind.JOB_SET, object).recreatesAllPods("a")).isEqualTo(recreates);
        assertThat(adapter(WorkloadKind.JOB_SET, object).hasSpareRestart("a")).isEqualTo(policy.contains("Ignore"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | backoffLimit: 1         | ''
        false | backoffLimit: 0         | ''
        false | backoffLimitPerIndex: 0 | ''
        true  | backoffLimitPerIndex: 0 | maxRestarts: 1
        true  | backoffLimit: 0         | maxRestarts: 1
        false | backoffLimit: 0         | maxRestarts: 1, rules: [{action: FailJobSet}]
        true  | backoffLimit: 0         | rules: [{action: RestartJobSetAndIgnoreMaxRestarts}]
        false | backoffLimit: 0         | rules: [{action: RestartJobSetAndIgnoreMaxRestarts, onJobFailureReasons: [PodFailurePolicy]}]
        false | FAILS NotIn, values: [0]}}]}    | ''
        true  | FAILS NotIn, values: [0]}}]}    | maxRestarts: 1
        true  | FAILS NotIn, values: [0, 1]}}]} | ''
        """)
    void jobSetAllowsARetryIfItsJobDoesOrItsRulesRestartThatJob(boolean allows, String job, String policy) {
        String object = "spec: {replicatedJobs: [{name: a, template: {spec: {%s}}}], failurePolicy: {%s}}"
                .formatted(
                        job.replace("FAILS", "podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator:"),
                        policy);
        assertThat(adapter(WorkloadKind.JOB_SET, object).allowsRetry("a", "app"))
                .isEqualTo(allows);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | PYTORCH_JOB | pytorchReplicaSpecs: {A: {restartPolicy: Never}}
        true  | PYTORCH_JOB | pytorchReplicaSpecs: {A: {restartPolicy: Never}}, elasticPolicy: {maxRestarts: 1}
        true  | PYTORCH_JOB | pytorchReplicaSpecs: {A: {restartPolicy: OnFailure}}
        false | PYTORCH_JOB | pytorchReplicaSpecs: {A: {restartPolicy: OnFailure}}, runPolicy: {backoffLimit: 0}
        false | VOLCANO_JOB | TASK
        true  | VOLCANO_JOB | TASK, policies: [{event: PodFailed, action: RestartJob}]
        false | VOLCANO_JOB | TASK, policies: [{event: PodFailed, action: RestartJob}], maxRetry: 1
        """)
    void otherKindsAllowARetryIfAFailedProgramRunsAgain(boolean allows, WorkloadKind kind, String spec) {
        String task = "tasks: [{name: a, template: {spec: {restartPolicy: Never}}}]";
        assertThat(adapter(kind, "spec: {" + spec.replace("TASK", task) + "}").allowsRetry("a", "app"))
                .isEqualTo(allows);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        JOB          | SUSPENDED | spec: {suspend: true}
        JOB          | SHRUNK    | status: {failedIndexes: "1"}
        JOB          | FAILED    | status: {failedIndexes: "1", conditions: [{type: FailureTarget, status: "True"}]}
        JOB_SET      | RUNNING   | status: {conditions: [{type: Failed, status: "False"}]}
        PYTORCH_JOB  | FINISHED  | status: {conditions: [{type: Succeeded, status: "True"}]}
        VOLCANO_JOB  | SHRUNK    | {spec: {tasks: [{name: a}]}, status: {taskStatusCount: {a: {phase: {Failed: 1}}}}}
        STATEFUL_SET | UNKNOWN   | spec: {replicas: 0}
        """)
    void stateComesFromTheWorkloadsObject(WorkloadKind kind, WorkloadState state, String object) {
        assertThat(adapter(kind, object).state()).isEqualTo(state);
    }
}
