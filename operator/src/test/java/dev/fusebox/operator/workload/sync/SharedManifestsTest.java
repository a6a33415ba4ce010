package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingNamespace.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.facts.WorkloadGap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests of the plugin's package lint expect the same problems of the same files. */
class SharedManifestsTest {
    private static final Pattern PRINTED = Pattern.compile("(?s)```yaml(\n.*?)```");

    private final TestingNamespace ml = new TestingNamespace();

    static List<Arguments> workloads() throws IOException {
        List<Arguments> found = new ArrayList<>();
        for (String place : List.of("testing/manifests", "deploy/samples", "docs", "README.md")) {
            try (Stream<Path> files = Files.walk(Path.of("..", place))) {
                for (Path file : files.filter(each -> each.toString().matches(".*\\.(md|yaml)"))
                        .toList()) {
                    List<ObjectNode> objects = objectsIn(file);
                    objects.stream()
                            .filter(object -> object.path("spec").findValue("fusebox.dev/group") != null)
                            .forEach(object ->
                                    found.add(Arguments.argumentSet(file + " " + name(object), object, objects)));
                }
            }
        }
        return found;
    }

    private static List<ObjectNode> objectsIn(Path file) throws IOException {
        String text = Files.readString(file);
        return (file.toString().endsWith(".md")
                        ? PRINTED.matcher(text).results().map(block -> block.group(1))
                        : Stream.of(text))
                .flatMap(Pattern.compile("(?m)^---$")::splitAsStream)
                .filter(document -> document.contains("\nkind: "))
                .map(TestingNamespace::yaml)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void workloadHasExactlyItsExpectedProblems(ObjectNode workload, List<ObjectNode> neighbours) {
        String expected = workload.at("/metadata/annotations/expected").asText();
        ml.granted = true;
        neighbours.stream()
                .filter(object -> List.of("FailureGroupProfile", "Service").contains(kind(object)))
                .forEach(this::store);

        start(kind(workload).endsWith("TrainingRuntime") ? jobSetOf(workload) : workload);
        ml.run(10);

        assertThat(ml.warnings().stream().map(this::problem).distinct().sorted().collect(Collectors.joining(", ")))
                .as("%s", ml.warnings())
                .isEqualTo(expected);
        assertThat(ml.groups()).hasSize(expected.contains("GroupNotCreated") ? 0 : 1);
    }

    private String problem(String event) {
        String reason = event.substring(0, event.indexOf(' '));
        List<WorkloadGap.Kind> gaps = ml.gaps.stream().map(WorkloadGap::kind).toList();
        boolean isError = switch (reason) {
            case "EndsAtReplacement" -> gaps.contains(WorkloadGap.Kind.ENDS_AT_FIRST_REPLACEMENT);
            case "PodsNotReplaceable" ->
                gaps.contains(WorkloadGap.Kind.PINNED_TO_NODE) || gaps.contains(WorkloadGap.Kind.NO_RETRY);
            default -> true;
        };
        return (isError ? "Error " : "Warning ") + reason;
    }

    private static ObjectNode jobSetOf(ObjectNode runtime) {
        ObjectNode jobSet = yaml("{apiVersion: jobset.x-k8s.io/v1alpha2, kind: JobSet, metadata: {name: train}}");
        jobSet.set("spec", runtime.at("/spec/template/spec"));
        jobSet.withObject("/spec/replicatedJobs/0/template/spec").put("parallelism", 2);
        return jobSet;
    }

    /** Stores the workload, and one pod of each template with the labels that its controller would add. */
    private void start(ObjectNode workload) {
        workload.withObject("/spec/selector/matchLabels").put("statefulset.kubernetes.io/pod-name", "any");
        store(workload);
        JsonNode spec = workload.path("spec");
        switch (kind(workload)) {
            case "Job", "StatefulSet" ->
                addPod(workload, spec.path("template"), "statefulset.kubernetes.io/pod-name: any");
            case "JobSet" ->
                spec.path("replicatedJobs")
                        .forEach(job -> addPod(
                                workload,
                                job.at("/template/spec/template"),
                                "jobset.sigs.k8s.io/jobset-name: %s, jobset.sigs.k8s.io/replicatedjob-name: %s"
                                        .formatted(name(workload), job.path("name"))));
            case "LeaderWorkerSet" ->
                addPod(
                        workload,
                        spec.at("/leaderWorkerTemplate/workerTemplate"),
                        "leaderworkerset.sigs.k8s.io/group-index: '0', leaderworkerset.sigs.k8s.io/name: "
                                + name(workload));
            default ->
                spec.path(kind(workload).toLowerCase(Locale.ROOT).replace("job", "ReplicaSpecs"))
                        .forEachEntry((role, replica) -> addPod(
                                workload,
                                replica.path("template"),
                                "training.kubeflow.org/job-name: train, training.kubeflow.org/replica-type: "
                                        + role.toLowerCase(Locale.ROOT)));
        }
    }

    private void addPod(ObjectNode workload, JsonNode template, String labels) {
        ObjectNode pod = yaml("""
                metadata:
                  name: pod-%d
                  labels: {%s}
                  annotations: {leaderworkerset.sigs.k8s.io/size: '2'}
                  ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s, controller: true}]
                spec: {initContainers: [{name: fusebox-agent}], containers: [{name: app}]}
                """.formatted(
                        labels.hashCode(),
                        labels,
                        workload.path("apiVersion"),
                        kind(workload),
                        name(workload),
                        workload.at("/metadata/uid")));
        template.at("/metadata/labels").forEachEntry(pod.withObject("/metadata/labels")::set);
        template.at("/metadata/annotations").forEachEntry(pod.withObject("/metadata/annotations")::set);
        ObjectNode container = pod.withObject("/spec/containers/0");
        if (template.at("/metadata/labels").has("fusebox.dev/run")) {
            container.setAll(yaml("{command: [fusebox-run], env: [{name: FUSEBOX_RUN_OPTIONS}]}"));
        } else if (template.at("/spec/containers/0").has("command")) {
            container.set("command", template.at("/spec/containers/0/command"));
        }
        ml.add("pods", pod);
        ml.report("", false);
    }

    private void store(ObjectNode object) {
        ml.add(kind(object).toLowerCase(Locale.ROOT) + "s", object);
    }

    private static String kind(JsonNode object) {
        return object.path("kind").asText();
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
