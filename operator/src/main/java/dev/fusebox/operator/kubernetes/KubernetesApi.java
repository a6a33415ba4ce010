package dev.fusebox.operator.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.kubernetes.ApiRequests.Reply;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.RepairHistory;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The uncached requests of repairs, without retries. Thread-safe; blocks for at most five seconds per request. */
public final class KubernetesApi {
    /** Differs from the status's field manager, so that managed fields show what repairs changed on pods and nodes. */
    static final String FIELD_MANAGER = "fusebox-remediation";

    static final String TAINT = "fusebox.dev/unreachable";

    /**
     * A FailureGroup as it is now. Its spec is empty if the group is invalid or has an unknown value;
     * {@code leaderEpoch} is the term that 0.1.0 wrote.
     */
    public record GroupNow(Optional<GroupSpec> spec, Optional<RepairHistory> history, long leaderEpoch) {}

    private final ApiRequests requests;
    private final NodeRepairLock nodeLock;
    private final Supplier<Instant> wall;
    private final String namespace;
    private final Supplier<Read<Boolean>> leading;

    /**
     * Creates an adapter for the client.
     *
     * @param client without retries of its own
     * @param namespace of the operator
     * @param instance the holder identity for the nodes' shared Leases
     * @param leading whether this process leads, by a fresh read
     */
    public KubernetesApi(KubernetesClient client, String namespace, String instance, Supplier<Read<Boolean>> leading) {
        this(new HttpApiRequests(client), namespace, instance, leading, Instant::now);
    }

    /** Creates an adapter for any transport; {@code wall} is the clock for the nodes' shared Leases. */
    public KubernetesApi(
            ApiRequests requests,
            String namespace,
            String instance,
            Supplier<Read<Boolean>> leading,
            Supplier<Instant> wall) {
        this.requests = requests;
        this.nodeLock = new NodeRepairLock(requests, instance, wall);
        this.wall = wall;
        this.namespace = namespace;
        this.leading = leading;
    }

    /** Reads a pod. */
    public Read<PodFact> pod(String ns, String name) {
        return read("/api/v1/namespaces/" + ns + "/pods/" + name, body -> PodReader.fact(convert(body, Pod.class)));
    }

    /** Reads a node. */
    public Read<NodeFact> node(String name) {
        return read("/api/v1/nodes/" + name, body -> NodeReader.fact(convert(body, Node.class)));
    }

    /** Reads the group {@code namespace/name}. */
    public Read<GroupNow> group(String key) {
        return read(StoredHistory.path(key), body -> {
            FailureGroup group = convert(body, FailureGroup.class);
            return new GroupNow(
                    spec(group),
                    StoredHistory.of(group),
                    body.at("/status/leaderEpoch").asLong());
        });
    }

    /** Reads whether this process holds the leader's Lease. */
    public Read<Boolean> leading() {
        return leading.get();
    }

    /** Asks what an eviction would answer, without evicting. */
    public Answer tryEviction(String ns, String pod, String uid) {
        // Admission webhooks see only the query's dryRun, and would have side effects without it.
        Reply reply =
                evict(ns, pod, "?dryRun=All", Map.of("preconditions", Map.of("uid", uid), "dryRun", List.of("All")));
        // The API server always answers 500 if several PodDisruptionBudgets select the pod.
        boolean cannot = reply.code() == HttpURLConnection.HTTP_INTERNAL_ERROR
                && reply.body().path("kind").asText().equals("Status");
        return cannot ? Answer.REFUSED : reply.answer();
    }

    /** Evicts the pod if it still has that UID and version. */
    public Answer evict(String ns, String pod, String uid, String resourceVersion) {
        return evict(ns, pod, "", Map.of("preconditions", preconditions(uid, resourceVersion)))
                .answer();
    }

    /** Marks the pod as the target of a disruption and deletes it, if it still has that UID and version. */
    public Answer delete(String ns, String pod, String uid, String resourceVersion) {
        String path = "/api/v1/namespaces/" + ns + "/pods/" + pod;
        Map<String, Object> condition = Map.of(
                "type", "DisruptionTarget",
                "status", "True",
                "reason", "FuseboxRemediation",
                "message", "Deleted by Fusebox as a repair. See the events of its FailureGroup.",
                // Without a time, the disruption controller treats the condition as stale and resets it at once.
                "lastTransitionTime", wall.get().truncatedTo(ChronoUnit.SECONDS).toString());
        Reply marked = requests.patch(
                path + "/status?fieldManager=" + FIELD_MANAGER,
                "application/strategic-merge-patch+json",
                Map.of(
                        "metadata",
                        Map.of("uid", uid, "resourceVersion", resourceVersion),
                        "status",
                        Map.of("conditions", List.of(condition))));
        if (!marked.good()) {
            return marked.answer();
        }
        return requests.delete(path, Map.of("preconditions", preconditions(uid, version(marked.body()))))
                .answer();
    }

    /** Leaves the marker on the node and acts on it, if it still has that version. */
    public Answer act(Action action, String template, String resourceVersion, String marker) {
        String node = action.node();
        String uid = action.uid();
        Map<String, String> annotation = Map.of(NodeFact.MARKER, marker);
        return switch (action.kind()) {
            case CORDON -> patchNode(node, resourceVersion, uid, annotation, Map.of("unschedulable", true));
            case TAINT -> {
                Reply now = requests.get("/api/v1/nodes/" + node);
                List<Object> taints = new ArrayList<>(taints(now.body()));
                taints.add(Map.of("key", TAINT, "value", "true", "effect", "NoSchedule"));
                yield now.good()
                        ? patchNode(node, resourceVersion, uid, annotation, Map.of("taints", taints))
                        : now.answer();
            }
            case REMEDIATION_TEMPLATE -> {
                Map<String, String> mark = Map.of(NodeFact.REMEDIATED, marker + " " + template);
                Answer marked = patchNode(node, resourceVersion, uid, mark, Map.of());
                yield marked == Answer.DONE
                        ? RemediationTemplateInstance.of(requests, namespace, template, node)
                                .map(instance -> instance.make(uid, marker.replaceFirst(".*/", "")))
                                .orElse(Answer.ABSENT)
                        : marked;
            }
            default -> throw new IllegalArgumentException("nothing to do to a node");
        };
    }

    /** Undoes what the node's markers stand for, and removes them. A node that was taken over keeps its cordon. */
    public Answer release(String node, String uid, String resourceVersion, boolean takenOver) {
        Reply now = requests.get("/api/v1/nodes/" + node);
        if (!now.good()) {
            return now.answer();
        }
        JsonNode marks = now.body().at("/metadata/annotations");
        Map<String, @Nullable Object> annotations = new HashMap<>();
        annotations.put(NodeFact.MARKER, null);
        Map<String, @Nullable Object> spec = new HashMap<>();
        List<JsonNode> taints = taints(now.body());
        if (taints.size() < now.body().at("/spec/taints").size()) {
            spec.put("taints", taints);
        } else if (marks.has(NodeFact.MARKER) && !takenOver) {
            spec.put("unschedulable", null);
        }
        if (marks.has(NodeFact.REMEDIATED) && !takenOver) {
            annotations.put(NodeFact.REMEDIATED, null);
            String template = marks.path(NodeFact.REMEDIATED).asText().replaceFirst(".* ", "");
            Answer removed = RemediationTemplateInstance.of(requests, namespace, template, node)
                    .map(RemediationTemplateInstance::remove)
                    .orElse(Answer.DONE);
            if (removed != Answer.DONE) {
                return removed;
            }
        }
        return patchNode(node, resourceVersion, uid, annotations, spec);
    }

    /** Reads the id of the action that made the node's remediation object; empty if another tool made it. */
    public Read<String> remediation(String template, String node) {
        return RemediationTemplateInstance.of(requests, namespace, template, node)
                .map(instance -> read(instance.path(), RemediationTemplateInstance::madeBy))
                .orElse(new Read.Absent<>());
    }

    /** Asks whether the operator has a right. */
    public Read<Boolean> may(String verb, String resource, String ns) {
        String[] names = resource.split("[/.]", 2);
        Map<String, String> wish = Map.of(
                "verb",
                verb,
                "namespace",
                ns.isEmpty() ? namespace : ns,
                "resource",
                names[0],
                resource.contains("/") ? "subresource" : "group",
                names.length == 1 ? "" : names[1]);
        Reply review = requests.post(
                "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                Map.of("spec", Map.of("resourceAttributes", wish)));
        return review.good()
                ? new Read.Found<>(review.body().at("/status/allowed").asBoolean())
                : new Read.Unknown<>("no review");
    }

    /** Checks whether the template exists. */
    public Answer findTemplate(String template) {
        return RemediationTemplateInstance.of(requests, namespace, template, "")
                .map(instance -> instance.readTemplate().answer())
                .orElse(Answer.ABSENT);
    }

    /** Reads what earlier releases recorded about the group; empty if that fails. */
    public Optional<RepairHistory> formerHistory(GroupSpec spec) {
        return LegacyLedger.read(requests, namespace, spec, wall.get());
    }

    /** Writes the history into the group's status, if the group still has that version. */
    public Answer saveHistory(String key, RepairHistory history, String resourceVersion) {
        return StoredHistory.save(requests, key, history, resourceVersion);
    }

    /** Returns the lock that operators share to repair nodes. */
    public NodeRepairLock nodeLock() {
        return nodeLock;
    }

    private Reply evict(String ns, String pod, String query, Map<String, Object> options) {
        return requests.post(
                "/api/v1/namespaces/" + ns + "/pods/" + pod + "/eviction" + query,
                Map.of(
                        "apiVersion",
                        "policy/v1",
                        "kind",
                        "Eviction",
                        "metadata",
                        Map.of("name", pod, "namespace", ns),
                        "deleteOptions",
                        options));
    }

    private Answer patchNode(
            String node,
            String resourceVersion,
            String uid,
            Map<String, ? extends @Nullable Object> annotations,
            Map<String, ? extends @Nullable Object> spec) {
        return requests.patch(
                        "/api/v1/nodes/" + node + "?fieldManager=" + FIELD_MANAGER,
                        ApiRequests.MERGE_PATCH,
                        Map.of(
                                "metadata",
                                Map.of("resourceVersion", resourceVersion, "uid", uid, "annotations", annotations),
                                "spec",
                                spec))
                .answer();
    }

    /** Returns the node's taints, except that of Fusebox. */
    private static List<JsonNode> taints(JsonNode node) {
        List<JsonNode> taints = new ArrayList<>();
        node.at("/spec/taints").forEach(t -> {
            if (!t.path("key").asText().equals(TAINT)) {
                taints.add(t);
            }
        });
        return taints;
    }

    private <T> Read<T> read(String path, Function<JsonNode, T> reader) {
        Reply reply = requests.get(path);
        if (reply.good()) {
            return new Read.Found<>(reader.apply(reply.body()), version(reply.body()));
        }
        return reply.code() == HttpURLConnection.HTTP_NOT_FOUND
                ? new Read.Absent<>()
                : new Read.Unknown<>("GET " + path + ": " + (reply.code() == 0 ? "no answer" : reply.code()));
    }

    private static Map<String, Object> preconditions(String uid, String resourceVersion) {
        return Map.of("uid", uid, "resourceVersion", resourceVersion);
    }

    private static Optional<GroupSpec> spec(FailureGroup group) {
        try {
            return Optional.of(SpecReader.spec(group))
                    .filter(valid -> group.unknownValues.isEmpty() && !group.isMarkedForDeletion());
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private static String version(JsonNode object) {
        return object.at("/metadata/resourceVersion").asText();
    }

    private static <T> T convert(JsonNode body, Class<T> type) {
        try {
            return Serialization.jsonMapper().treeToValue(body, type);
        } catch (JsonProcessingException damaged) {
            throw new IllegalStateException("the API server sent no " + type.getSimpleName(), damaged);
        }
    }
}
