package dev.fusebox.operator.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeStanding.Avoidance;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.KubernetesApi;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.repair.cluster.BadNodes;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.worker.RepairWorker;
import dev.fusebox.proto.v1.OrderResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A pool of eight ready nodes, n0 to n7, in a model of the API server, with a worker and a watch for them. */
final class TestingNodes {
    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    final ApiServerModel server = new ApiServerModel();
    final ClusterFacts facts = new ClusterFacts();
    final KubernetesApi api = api(server);
    private final List<String> names =
            IntStream.range(0, 8).mapToObj(i -> "n" + i).toList();
    private Duration passed = Duration.ZERO;

    TestingNodes() {
        facts.leases().watching(true, 0);
        for (String name : names) {
            server.post("/api/v1/nodes", Map.of("metadata", Map.of("name", name), "status", status("True", "first")));
        }
        watch();
        // A Lease is fresh only after a renewal.
        pass(Duration.ofSeconds(1));
        watch();
    }

    private static Map<String, ?> status(String ready, String boot) {
        return Map.of(
                "conditions", List.of(Map.of("type", "Ready", "status", ready)), "nodeInfo", Map.of("bootID", boot));
    }

    Moment now() {
        return new Moment(
                passed.toNanos(), START.plus(passed), true, -Duration.ofHours(1).toNanos());
    }

    void pass(Duration time) {
        passed = passed.plus(time);
    }

    /** Shows the operator the nodes as they are now, with fresh Leases. */
    void watch() {
        for (String name : names) {
            facts.node(node(name));
            facts.leases()
                    .onLease(name, passed.toString(), Duration.ofSeconds(40).toNanos(), passed.toNanos());
        }
    }

    ClusterView view(Grants grants) {
        return ClusterView.of(facts, new AgentStates(), Stream.empty(), grants, new BadNodes(), false, now());
    }

    Result run(Task task) {
        return run(task, server);
    }

    Result run(Task task, ApiRequests through) {
        return new RepairWorker(api(through), (pod, id, why) -> OrderResult.Outcome.REFUSED, this::now).run(task);
    }

    private static KubernetesApi api(ApiRequests requests) {
        return new KubernetesApi(requests, "system", "a", () -> new Read.Found<>(true), () -> START);
    }

    /** Does the planner's jobs until it has none, and fails if they do not end. */
    void settle(RepairPlanner planner) {
        for (int tasks = 0; ; tasks++) {
            watch();
            Optional<Task> task = planner.review(Map.of(), false, now());
            if (task.isEmpty()) {
                return;
            }
            assertThat(tasks).as("jobs in a row").isLessThan(20);
            planner.ended(task.get(), run(task.get()), now());
        }
    }

    NodeFact node(String name) {
        return api.node(name).found().orElseThrow();
    }

    JsonNode stored(String name) {
        return server.stored("/api/v1/nodes/" + name);
    }

    List<NodeRecord.What> recordOf(String name) {
        return node(name).record().entries().stream()
                .map(NodeRecord.Entry::what)
                .toList();
    }

    List<String> avoided() {
        return names.stream()
                .filter(name -> node(name).standing().avoidance() == Avoidance.AVOIDED)
                .toList();
    }

    void annotate(String name, String key, String value) {
        patch(name, Map.of("metadata", Map.of("annotations", Map.of(key, value))));
    }

    void setTaints(String name, List<Map<String, String>> taints) {
        patch(name, Map.of("spec", Map.of("taints", taints)));
    }

    void setStatus(String name, String ready, String boot) {
        patch(name + "/status", Map.of("status", status(ready, boot)));
    }

    void patch(String name, Map<String, ?> change) {
        assertThat(server.patch("/api/v1/nodes/" + name, ApiRequests.MERGE_PATCH, change)
                        .good())
                .isTrue();
    }
}
