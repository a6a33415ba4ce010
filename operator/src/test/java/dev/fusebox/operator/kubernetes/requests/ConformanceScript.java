package dev.fusebox.operator.kubernetes.requests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.kubernetes.Patches;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * What remediation relies on in an API server, each with the answer that it must give: run on the model by {@link ApiServerModelTest} and
 * on a real one by {@link RealApiServerIT}. Works in namespace {@code default}, with names of its own.
 */
abstract class ConformanceScript {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String GROUPS = "/apis/fusebox.dev/v1alpha1/namespaces/default/failuregroups";
    private static final String SOMEBODY = "00000000-0000-0000-0000-000000000000";

    abstract ApiRequests requests();

    /** A name that nothing has yet. */
    abstract String name();

    /** From here on no pod with label {@code app} of that name may be evicted. */
    abstract void protect(String name);

    @Test
    void apiServerRejectsAnUpdateWithAStaleResourceVersion() {
        String name = name();
        String first = version(requests().post(MAPS, map(name, "1", "")).body());
        assertThat(requests().put(MAPS + "/" + name, map(name, "2", first)).answer())
                .isEqualTo(Answer.DONE);
        assertThat(requests().put(MAPS + "/" + name, map(name, "3", first)).answer())
                .isEqualTo(Answer.CONFLICT);
        assertThat(requests().post(MAPS, map(name, "4", "")).answer()).isEqualTo(Answer.CONFLICT);
        assertThat(requests().get(MAPS + "/" + name).body().at("/data/value").asText())
                .isEqualTo("2");
    }

    @Test
    void apiServerRejectsAStalePatchAndKeepsTheVersionOnANoOpPatch() {
        String name = name();
        String first = version(requests().post(MAPS, map(name, "1", "")).body());
        Object patch = Map.of("metadata", Map.of("resourceVersion", first), "data", Map.of("value", "2"));
        String second = version(requests()
                .patch(MAPS + "/" + name, ApiRequests.MERGE_PATCH, patch)
                .body());
        assertThat(requests()
                        .patch(MAPS + "/" + name, ApiRequests.MERGE_PATCH, patch)
                        .answer())
                .isEqualTo(Answer.CONFLICT);
        Object nothing = Map.of("data", Map.of("value", "2"));
        assertThat(version(requests()
                        .patch(MAPS + "/" + name, ApiRequests.MERGE_PATCH, nothing)
                        .body()))
                .isEqualTo(second);
    }

    @Test
    void apiServerRejectsAJsonPatchWhoseTestOperationFails() {
        String name = name();
        requests().post(MAPS, map(name, "1", ""));
        List<Map<String, String>> steps = List.of(
                Map.of("op", "test", "path", "/data/value", "value", "other"),
                Map.of("op", "replace", "path", "/data/value", "value", "2"));
        assertThat(requests()
                        .patch(MAPS + "/" + name, Patches.JSON_PATCH, steps)
                        .answer())
                .isEqualTo(Answer.CONFLICT);
        assertThat(requests().get(MAPS + "/" + name).body().at("/data/value").asText())
                .isEqualTo("1");
    }

    @Test
    void apiServerRejectsAPodDeletionWithAWrongUidOrVersion() {
        String name = name();
        JsonNode pod = requests().post(PODS, pod(name)).body();
        assertThat(api().delete("default", name, SOMEBODY, version(pod))).isEqualTo(Answer.CONFLICT);
        assertThat(requests()
                        .delete(PODS + "/" + name, Map.of("preconditions", Map.of("uid", SOMEBODY)))
                        .answer())
                .isEqualTo(Answer.CONFLICT);
        assertThat(api().delete("default", name, uid(pod), "1")).isEqualTo(Answer.CONFLICT);
        assertThat(api().delete("default", name, uid(pod), version(pod))).isEqualTo(Answer.DONE);
    }

    @Test
    void apiServerRejectsAnEvictionWithAWrongUidAndKeepsThePodOnADryRun() {
        String name = name();
        JsonNode pod = requests().post(PODS, pod(name)).body();
        assertThat(api().evict("default", name, SOMEBODY, version(pod))).isEqualTo(Answer.CONFLICT);
        assertThat(api().evict("default", name, uid(pod), "1")).isEqualTo(Answer.CONFLICT);
        assertThat(api().dryRun().evict("default", name, uid(pod), version(pod)))
                .isEqualTo(Answer.DONE);
        assertThat(requests().get(PODS + "/" + name).body().at("/metadata").has("deletionTimestamp"))
                .isFalse();
        assertThat(api().evict("default", name, uid(pod), version(pod))).isEqualTo(Answer.DONE);
        assertThat(api().evict("default", name + "-none", uid(pod), "1")).isEqualTo(Answer.ABSENT);
    }

    @Test
    void apiServerChangesNothingOnADryRunOfADeletionOrACreation() {
        String name = name();
        JsonNode pod = requests().post(PODS, pod(name)).body();
        assertThat(api().dryRun().delete("default", name, uid(pod), "1")).isEqualTo(Answer.CONFLICT);
        assertThat(api().dryRun().delete("default", name, uid(pod), version(pod)))
                .isEqualTo(Answer.DONE);
        assertThat(version(requests().get(PODS + "/" + name).body())).isEqualTo(version(pod));

        assertThat(new RepairRequests(requests(), true)
                        .post(MAPS, map(name, "1", ""))
                        .answer())
                .isEqualTo(Answer.DONE);
        assertThat(requests().get(MAPS + "/" + name).answer()).isEqualTo(Answer.ABSENT);
    }

    @Test
    void forcedDeletionRemovesOnlyThePodThatWasReadAndNoneOnADryRun() {
        String name = name();
        requests().post(PODS, pod(name, "node-of-" + name));
        JsonNode pod = requests().delete(PODS + "/" + name, Map.of()).body();
        assertThat(api().forceDelete("default", name, SOMEBODY, version(pod))).isEqualTo(Answer.CONFLICT);
        assertThat(api().forceDelete("default", name, uid(pod), "1")).isEqualTo(Answer.CONFLICT);
        assertThat(api().dryRun().forceDelete("default", name, uid(pod), version(pod)))
                .isEqualTo(Answer.DONE);
        assertThat(api().pod("default", name).version()).isEqualTo(version(pod));

        assertThat(api().forceDelete("default", name, uid(pod), version(pod))).isEqualTo(Answer.DONE);
        assertThat(requests().get(PODS + "/" + name).answer()).isEqualTo(Answer.ABSENT);
    }

    @Test
    void forcedDeletionMarksAPodWithAFinalizerAsFailedByADisruption() {
        String name = name();
        String path = PODS + "/" + name;
        requests().post(PODS, pod(name, "node-of-" + name));
        requests()
                .patch(
                        path,
                        ApiRequests.MERGE_PATCH,
                        Map.of("metadata", Map.of("finalizers", List.of("example.com/test"))));
        JsonNode pod = requests().delete(path, Map.of()).body();
        assertThat(api().dryRun().forceDelete("default", name, uid(pod), version(pod)))
                .isEqualTo(Answer.DONE);
        assertThat(api().pod("default", name).version()).isEqualTo(version(pod));

        assertThat(api().forceDelete("default", name, uid(pod), version(pod))).isEqualTo(Answer.DONE);
        JsonNode kept = requests().get(path).body();
        assertThat(kept.at("/metadata/deletionGracePeriodSeconds").asLong(-1)).isZero();
        assertThat(kept.at("/status/phase").asText()).isEqualTo("Failed");
        assertThat(kept.at("/status/conditions").findValuesAsText("type")).contains("DisruptionTarget");
        requests().patch(path, ApiRequests.MERGE_PATCH, Map.of("metadata", Map.of("finalizers", List.of())));
    }

    /** That is how the drain of a dead node shows. */
    @Test
    void apiServerMarksAnAlreadyTerminatingPodAsEvicted() {
        String name = name();
        String path = PODS + "/" + name;
        // The garbage collector changes a terminating pod without a node at any time, and one on a missing node
        // only after 40 s.
        String uid = uid(requests().post(PODS, pod(name, "node-of-" + name)).body());
        requests()
                .patch(
                        path,
                        ApiRequests.MERGE_PATCH,
                        Map.of("metadata", Map.of("finalizers", List.of("example.com/test"))));
        requests().delete(path, Map.of());
        assertThat(api().dryRun()
                        .evict("default", name, uid, api().pod("default", name).version()))
                .isEqualTo(Answer.DONE);
        assertThat(api().pod("default", name).found().orElseThrow().evicted()).isFalse();
        assertThat(api().evict("default", name, uid, api().pod("default", name).version()))
                .isEqualTo(Answer.DONE);
        assertThat(api().pod("default", name).found().orElseThrow().evicted()).isTrue();
        requests().patch(path, ApiRequests.MERGE_PATCH, Map.of("metadata", Map.of("finalizers", List.of())));
    }

    @Test
    void apiServerRefusesAnEvictionThatADisruptionBudgetForbids() {
        String name = name();
        requests().post(PODS, pod(name));
        requests()
                .patch(
                        PODS + "/" + name + "/status",
                        ApiRequests.MERGE_PATCH,
                        Map.of("status", Map.of("phase", "Running")));
        protect(name);
        JsonNode pod = requests().get(PODS + "/" + name).body();
        assertThat(api().dryRun().evict("default", name, uid(pod), version(pod)))
                .isEqualTo(Answer.REFUSED);
        assertThat(api().evict("default", name, uid(pod), version(pod))).isEqualTo(Answer.REFUSED);
        assertThat(requests().get(PODS + "/" + name).good()).isTrue();
    }

    @Test
    void apiServerAnswers410ToAWatchFromAnExpiredVersion() {
        ApiRequests.Reply reply = requests().get(MAPS + "?watch=true&resourceVersion=1&timeoutSeconds=1");
        assertThat(List.of(reply.code(), reply.body().at("/object/code").asInt()))
                .contains(410);
    }

    @Test
    void serverSideApplyNeitherOverwritesNorRemovesAnotherManagersFields() {
        String name = name();
        requests().post(MAPS, map(name, "1", ""));
        assertThat(apply(name, "fusebox-test-a", Map.of("a", "1"))).isEqualTo(Answer.DONE);
        assertThat(apply(name, "fusebox-test-b", Map.of("a", "2"))).isEqualTo(Answer.CONFLICT);
        assertThat(apply(name, "fusebox-test-b", Map.of("b", "2"))).isEqualTo(Answer.DONE);
        assertThat(apply(name, "fusebox-test-b", Map.of("c", "2"))).isEqualTo(Answer.DONE);
        JsonNode data = requests().get(MAPS + "/" + name).body().path("data");
        assertThat(data.has("a")).isTrue();
        assertThat(data.has("b")).isFalse();
    }

    @Test
    void apiServerRejectsAStatusApplyWithAStaleResourceVersion() {
        String name = name();
        String first = version(requests().post(GROUPS, group(name)).body());
        // Where an operator runs it writes its own status meanwhile, which is another version.
        assertThat(retried(name, version -> applyStatus(name, version))).isEqualTo(Answer.DONE);
        assertThat(applyStatus(name, first)).isEqualTo(Answer.CONFLICT);
    }

    private Answer applyStatus(String name, String version) {
        return requests()
                .patch(
                        GROUPS + "/" + name + "/status?fieldManager=fusebox-test&force=true",
                        "application/apply-patch+yaml",
                        Map.of(
                                "apiVersion",
                                "fusebox.dev/v1alpha1",
                                "kind",
                                "FailureGroup",
                                "metadata",
                                Map.of("name", name, "resourceVersion", version),
                                "status",
                                Map.of("epoch", 3)))
                .answer();
    }

    private KubernetesApi api() {
        return new KubernetesApi(requests(), "default", "conformance", () -> new Read.Found<>(true), this::now);
    }

    private Answer apply(String name, String manager, Map<String, String> data) {
        return requests()
                .patch(
                        MAPS + "/" + name + "?fieldManager=" + manager,
                        "application/apply-patch+yaml",
                        Map.of("apiVersion", "v1", "kind", "ConfigMap", "metadata", Map.of("name", name), "data", data))
                .answer();
    }

    private static Map<String, Object> map(String name, String value, String version) {
        Map<String, String> metadata =
                version.isEmpty() ? Map.of("name", name) : Map.of("name", name, "resourceVersion", version);
        return Map.of("apiVersion", "v1", "kind", "ConfigMap", "metadata", metadata, "data", Map.of("value", value));
    }

    /** Returns the current time. A real API server compares timestamps with its own clock. */
    Instant now() {
        return Instant.parse("2026-01-01T00:00:00Z");
    }

    private Answer retried(String group, Function<String, Answer> write) {
        Answer answer = Answer.CONFLICT;
        for (int i = 0; i < 20 && answer == Answer.CONFLICT; i++) {
            answer = write.apply(version(requests().get(GROUPS + "/" + group).body()));
        }
        return answer;
    }

    /** Returns a pod that is never scheduled, so that it needs no node. */
    private static Map<String, Object> pod(String name) {
        return pod(name, "");
    }

    private static Map<String, Object> pod(String name, String node) {
        return Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Pod",
                "metadata",
                Map.of("name", name, "namespace", "default", "labels", Map.of("app", name)),
                "spec",
                Map.of(
                        "schedulerName",
                        "nobody",
                        "nodeName",
                        node,
                        "containers",
                        List.of(Map.of("name", "c", "image", "none"))));
    }

    private static Map<String, Object> group(String name) {
        return Map.of(
                "apiVersion",
                "fusebox.dev/v1alpha1",
                "kind",
                "FailureGroup",
                "metadata",
                Map.of("name", name, "namespace", "default"),
                "spec",
                Map.of("selector", Map.of("matchLabels", Map.of("app", name))));
    }

    private static String version(JsonNode object) {
        return object.at("/metadata/resourceVersion").asText();
    }

    private static String uid(JsonNode object) {
        return object.at("/metadata/uid").asText();
    }
}
