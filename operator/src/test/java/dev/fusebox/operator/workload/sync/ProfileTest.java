package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingWorkloads.CUSTOM;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TERMINATING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TRAINING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.UNLABELLED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.api.v1alpha1.FailureGroupSpec;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProfileTest {
    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    @ParameterizedTest
    @CsvSource({"training, 60000", "serving, 2000"})
    void builtInProfileRepairsNothingAndNeedsNoDefinition(String profile, int unresponsiveMilliseconds) {
        ml.failures.put("GET failuregroupprofiles", 404);
        workloads.train("fusebox.dev/group: " + profile);
        ml.run(3);
        FailureGroupSpec spec = ml.group().getSpec();
        assertThat(spec.detection.unresponsiveTimeoutMilliseconds).isEqualTo(unresponsiveMilliseconds);
        assertThat(spec.remediation.mode).hasToString("Observe");
        assertThat(spec.fate).hasToString("Notify");
    }

    @ParameterizedTest
    @ValueSource(strings = {"training", "serving", "unattended"})
    void defaultsOfTheDefinitionOverrideNothingThatAProfileInherits(String builtIn) throws IOException {
        Path definition = Path.of("../api/src/main/crd/failuregroupprofiles.fusebox.dev.yaml");
        ObjectNode profile = TestingNamespace.yaml("{metadata: {name: custom}, spec: {extends: " + builtIn + "}}");
        fillDefaults(
                profile,
                TestingNamespace.yaml(Files.readString(definition)).at("/spec/versions/0/schema/openAPIV3Schema"));
        assertThat(profile.at("/spec/detection").has("detector")).isTrue();
        ml.add("failuregroupprofiles", profile);
        ml.granted = true;
        workloads.job("a", "parallelism: 2", CUSTOM).start(2);
        workloads.job("b", "parallelism: 2", "fusebox.dev/group: " + builtIn).start(2);
        ml.run(3);
        assertThat(SpecReader.spec(ml.groups().get(0)))
                .usingRecursiveComparison()
                .ignoringFields("name", "uid", "selector")
                .isEqualTo(SpecReader.spec(ml.groups().get(1)));
    }

    private static void fillDefaults(ObjectNode object, JsonNode schema) {
        schema.path("properties").forEachEntry((name, field) -> {
            if (field.has("default")) {
                object.putIfAbsent(name, field.path("default"));
            }
            if (object.path(name) instanceof ObjectNode inner) {
                fillDefaults(inner, field);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"extends: serving, false", "'extends: serving, readiness: true', true"})
    void inheritedReadinessOfANamespacesProfileSparesAStoreAsServingDoes(String profile, boolean applied) {
        workloads.customProfile(profile);
        ml.label(CUSTOM);
        workloads
                .statefulSet("db", "replicas: 3, podManagementPolicy: Parallel", UNLABELLED)
                .start(3);
        ml.run(3);
        assertThat(SpecReader.spec(ml.group()).groupReadiness()).isEqualTo(applied);
    }

    @Test
    void unknownProfileIsReportedUntilItIsCreated() {
        workloads.train(CUSTOM);
        ml.run(60);
        assertThat(ml.groups()).isEmpty();
        assertThat(ml.warning()).contains("\"custom\" is unknown");
        workloads.customProfile("fate: None");
        ml.run(12);
        assertThat(ml.group().getSpec().fate).hasToString("None");
    }

    @Test
    void missingDefinitionOfProfilesIsNamed() {
        ml.failures.put("GET failuregroupprofiles", 404);
        workloads.train(CUSTOM);
        ml.run(10);
        assertThat(ml.warning()).contains("CustomResourceDefinition");
    }

    @Test
    void changedProfileReachesTheGroupAndUndoesNoChangeOfAPerson() {
        workloads.customProfile("fate: None, remediation: {mode: Enforce, maxActions: 9, forceDelete: true}");
        workloads.train(CUSTOM);
        ml.run(3);
        ml.editGroup("spec: {remediation: {mode: Observe, pauseRequests: [Kim]}}");
        ml.editGroup("metadata: {annotations: {fusebox.dev/resume: now}}");
        workloads.customProfile("remediation: {mode: Enforce, maxActions: 2}");
        ml.run(12);
        FailureGroupSpec spec = ml.group().getSpec();
        assertThat(spec.fate).hasToString("Notify");
        assertThat(spec.remediation.maxActions).isEqualTo(2);
        assertThat(spec.remediation.forceDelete).isNull();
        assertThat(spec.remediation.mode).hasToString("Observe");
        assertThat(spec.remediation.pauseRequests).containsExactly("Kim");
        assertThat(ml.group().getMetadata().getAnnotations()).containsEntry("fusebox.dev/resume", "now");
    }

    @Test
    void switchToABuiltInProfileEndsRepairsAndKeepsThePause() {
        workloads.customProfile("remediation: {mode: Enforce}");
        ml.label(CUSTOM);
        workloads.train(UNLABELLED);
        ml.run(3);
        ml.editGroup("spec: {remediation: {pauseRequests: [Kim]}}");
        ml.label(TRAINING);
        ml.run(12);
        assertThat(ml.group().getMetadata().getLabels()).containsEntry("fusebox.dev/profile", "training");
        assertThat(ml.group().getSpec().remediation.mode).hasToString("Observe");
        assertThat(ml.group().getSpec().remediation.pauseRequests).containsExactly("Kim");
    }

    @Test
    void groupKeepsItsSettingsAndIsStillResizedWhenProfileAndLabelAreGone() {
        workloads.customProfile("fate: None");
        ml.label(CUSTOM);
        workloads.statefulSet("db", "replicas: 3", UNLABELLED).start(3);
        ml.run(3);
        ml.label("");
        ml.remove("failuregroupprofiles", "custom");
        ml.edit("statefulsets", "db", "spec: {replicas: 2}");
        ml.editPods("db-2", TERMINATING);
        ml.run(10);
        assertThat(ml.group().getSpec().minMembers).isEqualTo(2);
        assertThat(ml.group().getSpec().fate).hasToString("None");
        assertThat(ml.warning()).startsWith("GroupNotUpdated");
    }

    @Test
    void failedListOfProfilesLeavesTheKnownOnesInUse() {
        workloads.customProfile("");
        workloads.train(CUSTOM);
        ml.run(3);
        ml.failures.put("GET failuregroupprofiles", 503);
        ml.run(60);
        assertThat(ml.warnings()).isEmpty();
    }

    @Test
    void groupByFormsOneGroupForEachValueAndPrefersThePodsSize() {
        workloads.customProfile("groupBy: [run], size: 4");
        workloads.foreign("a", CUSTOM + ", run: A_1").start(2);
        workloads.foreign("launcher", "run: A_1").start(1);
        workloads.foreign("b", CUSTOM + ", run: b").start(2);
        ml.editPods("b", "metadata: {annotations: {fusebox.dev/size: '3'}}");
        ml.run(10);
        assertThat(ml.groups().stream().map(group -> group.getSpec().minMembers))
                .containsExactly(4, 3);
        assertThat(ml.members(ml.groups().getFirst())).containsExactly("a-0", "a-1");
        assertThat(ml.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "many", "-3", "99999999999999"})
    void groupByWithoutAReadableSizeIsReported(String size) {
        workloads.customProfile("groupBy: [run]");
        ml.label(CUSTOM);
        workloads.foreign("a", "run: a").start(2);
        ml.editPods("a", "metadata: {annotations: {fusebox.dev/size: '" + size + "'}}");
        ml.run(10);
        assertThat(ml.groups()).isEmpty();
        assertThat(ml.warning()).contains("size is unknown");
    }
}
