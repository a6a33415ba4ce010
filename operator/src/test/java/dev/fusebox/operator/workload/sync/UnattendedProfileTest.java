package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingNamespace.yaml;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.CUSTOM;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TRAINING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.UNATTENDED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnattendedProfileTest {
    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    UnattendedProfileTest() {
        ml.granted = true;
    }

    private void start(String labels) {
        workloads.job("train", "parallelism: 2, backoffLimit: 25", labels).start(2);
        wrap();
        ml.run(3);
    }

    private void wrap() {
        ml.editPods(
                "", "spec: {containers: [{name: main, command: [fusebox-run], env: [{name: FUSEBOX_RUN_OPTIONS}]}]}");
    }

    private RemediationPolicy policy() {
        return SpecReader.spec(ml.group()).remediation();
    }

    private JsonNode applied() {
        return yaml(ml.group().getMetadata().getAnnotations().getOrDefault("fusebox.dev/applied", ""));
    }

    private void assertBehavesAsTraining(Unattended why) {
        TestingNamespace other = new TestingNamespace();
        new TestingWorkloads(other).train(TRAINING);
        other.run(3);
        assertThat(ml.group().getSpec())
                .usingRecursiveComparison()
                .ignoringFields("selector")
                .isEqualTo(other.group().getSpec());
        assertThat(policy().unattended()).isEqualTo(why);
    }

    @Test
    void grantedProfileReplacesPodsAndNeedsNoDefinitionOfProfiles() {
        ml.failures.put("GET failuregroupprofiles", 404);
        start(UNATTENDED);
        ml.run(60);
        assertThat(applied()).isEqualTo(yaml("""
                detection: {suspicionTimeoutMilliseconds: 10000, unresponsiveTimeoutMilliseconds: 30000, refusedTimeoutMilliseconds: 0,
                  hang: {burnWhenLifelessAfterSeconds: 120}}
                remediation: {mode: Enforce, replace: true, podAction: None, nodeAction: Taint, maxActions: 100, minIntervalSeconds: 0}
                minMembers: 2
                """));
        assertThat(policy().unattended()).isEqualTo(Unattended.ACTIVE);
        assertThat(ml.warnings()).isEmpty();
        assertThat(ml.requests).doesNotContain("PATCH failuregroups");
    }

    @ParameterizedTest
    @CsvSource({"0, NO_RETRY", "6, ENDS_AT_LATER_REPLACEMENT", "25,"})
    void hubLearnsTheLimitOfAWorkloadUnderAnyProfile(int limit, WorkloadGap.@Nullable Kind kind) {
        workloads
                .job("train", "parallelism: 2, backoffLimit: " + limit, TRAINING)
                .start(2);
        wrap();
        ml.run(10);
        assertThat(ml.gaps.stream().map(WorkloadGap::kind))
                .isEqualTo(Stream.ofNullable(kind).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {UNATTENDED, CUSTOM})
    void groupWithoutTheGrantBehavesAsTrainingAndSaysSoFromItsStart(String label) {
        workloads.customProfile("extends: unattended, remediation: {mode: Enforce, replace: true}");
        ml.granted = false;
        start(label);
        assertBehavesAsTraining(Unattended.NOT_GRANTED);
        assertThat(ml.warning()).startsWith("UnattendedNotApplied Job/train").contains("unattended.namespaces");
        ml.run(40 * 60);
        assertThat(ml.warnings()).hasSize(2);
        assertThat(ml.rules("train-0").noGroup()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "reportAfterSeconds: 5, 120",
        "burnWhenLifelessAfterSeconds: 600, 600",
        "burnWhenLifelessAfterSeconds: 0, 0"
    })
    void extendedProfileKeepsTheLifelessLimitUnlessItSetsItsOwn(String hang, int seconds) {
        workloads.customProfile("extends: unattended, detection: {hang: {" + hang + "}}");
        start(CUSTOM);
        assertThat(lifelessSeconds()).isEqualTo(seconds);
    }

    @Test
    void ownLifelessLimitAppliesAlsoWithoutTheGrant() {
        ml.granted = false;
        workloads.customProfile("extends: unattended, detection: {hang: {burnWhenLifelessAfterSeconds: 60}}");
        start(CUSTOM);
        assertThat(lifelessSeconds()).isEqualTo(60);
        assertThat(policy().unattended()).isEqualTo(Unattended.NOT_GRANTED);
    }

    @ParameterizedTest
    @CsvSource({"training, true, OBSERVE", "unattended, true, ENFORCE", "unattended, false, OBSERVE"})
    void profileThatSetsOnlyTheProgressLimitInheritsTheRest(String base, boolean granted, RemediationPolicy.Mode mode) {
        ml.granted = granted;
        workloads.customProfile("extends: " + base + ", remediation: {maxSecondsWithoutProgress: 7200}");
        start(CUSTOM);

        assertThat(policy().maxSecondsWithoutProgress()).isEqualTo(7_200);
        assertThat(policy().mode()).isEqualTo(mode);
    }

    private int lifelessSeconds() {
        return SpecReader.spec(ml.group()).detection().getHangBurnWhenLifelessAfterSeconds();
    }

    @Test
    void grantAndItsWithdrawalReachAnExistingGroup() {
        ml.granted = false;
        start(UNATTENDED);
        ml.granted = true;
        ml.run(3);
        assertThat(policy().replace()).isTrue();
        ml.granted = false;
        ml.run(3);
        assertBehavesAsTraining(Unattended.NOT_GRANTED);
    }

    /** Releases 0.4.0 to 0.6.0 stored such a group, with the settings of training, while an older replica ran. */
    @ParameterizedTest
    @CsvSource({"true, ACTIVE", "false, NOT_GRANTED"})
    void storedGroupThatAwaitsAnUpgradeOpensAndIsBroughtUpToDate(boolean granted, Unattended state) {
        ml.granted = false;
        start(UNATTENDED);
        ml.editGroup("metadata: {annotations: {fusebox.dev/unattended: AwaitsUpgrade}}");
        assertThat(policy().replace()).isFalse();

        ml.granted = granted;
        ml.restartOperator(true);
        ml.run(3);

        assertThat(ml.group().getMetadata().getAnnotations()).containsEntry(Unattended.ANNOTATION, state.text());
        assertThat(policy().replace()).isEqualTo(granted);
    }

    @Test
    void replaceOfAnotherProfileNeedsNoGrant() {
        ml.granted = false;
        workloads.customProfile("extends: serving, remediation: {mode: Enforce, replace: true}");
        start(CUSTOM);
        assertThat(policy().replace()).isTrue();
        assertThat(policy().unattended()).isEqualTo(Unattended.NOT_ASKED);
    }

    @Test
    void replaceThatAPersonHasSetToFalseStaysFalse() {
        start(UNATTENDED);
        ml.editGroup("spec: {remediation: {replace: false}}");
        ml.run(30);
        assertThat(policy().replace()).isFalse();
    }

    @Test
    void ownProfileOfThatNameWinsAlsoIfItCannotBeReadAtFirst() {
        ml.put("failuregroupprofiles", "unattended", "spec: {fate: None}");
        ml.failures.put("GET failuregroupprofiles", 503);
        start(UNATTENDED);
        assertThat(ml.groups()).isEmpty();
        ml.failures.clear();
        ml.run(12);
        assertThat(applied()).isEqualTo(yaml("{fate: None, detection: {}, remediation: {}, minMembers: 2}"));
        assertThat(policy().unattended()).isEqualTo(Unattended.NOT_ASKED);
    }

    @Test
    void ownFieldsOverrideInheritedOnesAndOutliveTheirProfile() {
        workloads.customProfile("extends: unattended, remediation: {maxActions: 5}");
        start(CUSTOM);
        ml.remove("failuregroupprofiles", "custom");
        ml.run(30);
        assertThat(policy().maxActions()).isEqualTo(5);
        assertThat(policy().replace()).isTrue();
        assertThat(policy().unattended()).isEqualTo(Unattended.ACTIVE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        backoffLimit: 0 | Fusebox only watches a workload that allows no retry
        podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [143]}}]} | EndsAtReplacement Job/train: The workload's own policy can end it the first time
        backoffLimit: 6 | once Fusebox has replaced 7 of its pods
        template: {spec: {containers: [], nodeName: a}}                       | names its node
        template: {spec: {containers: [], tolerations: [{operator: Exists}]}} | tolerates the taint
        """)
    void workloadThatDefeatsReplacementsGetsOneWarning(String spec, String warning) {
        start(UNATTENDED);
        ml.edit("jobs", "train", "spec: {" + spec + "}");
        ml.run(120);
        assertThat(ml.warning()).contains(warning);
    }

    @Test
    void podsWithoutASupervisorGetAWarning() {
        workloads.train(UNATTENDED);
        ml.run(3);
        assertThat(ml.warning()).startsWith("PodsNotReplaceable").contains("fusebox.dev/run");
    }

    @Test
    void podsWithoutAControllerGetAWarning() {
        workloads.customProfile("extends: unattended, groupBy: [run], size: 2");
        workloads.foreign("a", CUSTOM + ", run: a").start(2);
        ml.editPods("", "metadata: {ownerReferences: []}");
        wrap();
        ml.run(3);
        assertThat(ml.warning()).contains("without a controller");
    }
}
