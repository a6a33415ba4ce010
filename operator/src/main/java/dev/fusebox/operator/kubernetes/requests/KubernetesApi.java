package dev.fusebox.operator.kubernetes.requests;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.kubernetes.readers.BudgetReader;
import dev.fusebox.operator.kubernetes.readers.NodeReader;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import dev.fusebox.operator.kubernetes.readers.StoredRecord;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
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

    /** A FailureGroup as it is now. Its spec is empty if the group is invalid or has an unknown value. */
    public record GroupNow(Optional<GroupSpec> spec, Optional<RepairHistory> history) {}

    private final RepairRequests requests;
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
        this.requests = new RepairRequests(requests, false);
        this.nodeLock = new NodeRepairLock(this.requests, instance, wall);
        this.wall = wall;
        this.namespace = namespace;
        this.leading = leading;
    }

    private KubernetesApi(KubernetesApi real) {
        this.requests = new RepairRequests(real.requests.server(), true);
        this.nodeLock = real.nodeLock;
        this.wall = real.wall;
        this.namespace = real.namespace;
        this.leading = real.leading;
    }

    /** Returns an adapter whose actions get the API server's answer, and change nothing. */
    public KubernetesApi dryRun() {
        return new KubernetesApi(this);
    }

    /** Reads a pod. */
    public Read<PodFact> pod(String ns, String name) {
        return read("/api/v1/namespaces/" + ns + "/pods/" + name, body -> PodReader.fact(convert(body, Pod.class)));
    }

    /** Reads a node. */
    public Read<NodeFact> node(String name) {
        return read("/api/v1/nodes/" + name, body -> NodeReader.fact(convert(body, Node.class)));
    }

    /** Reads a namespace's PodDisruptionBudgets; empty if that fails. */
    public Optional<List<DisruptionBudget>> budgets(String ns) {
        return read(BudgetReader.path(ns), BudgetReader::ofWholeList).found().flatMap(Function.identity());
    }

    /** Reads the endpoints of the Services in a namespace. */
    public MarkRequests.Services services(String ns) {
        return MarkRequests.services(requests, ns);
    }

    /** Reads the group {@code namespace/name}. */
    public Read<GroupNow> group(String key) {
        return read(StoredHistory.path(key), body -> {
            FailureGroup group = convert(body, FailureGroup.class);
            return new GroupNow(spec(group), StoredHistory.of(group));
        });
    }

    /** Reads whether this process holds the leader's Lease. */
    public Read<Boolean> leading() {
        return leading.get();
    }

    /** Evicts the pod if it still has that UID and version. */
    public Answer evict(String ns, String pod, String uid, String resourceVersion) {
        Map<String, Object> eviction = Map.of(
                "apiVersion",
                "policy/v1",
                "kind",
                "Eviction",
                "metadata",
                Map.of("name", pod, "namespace", ns),
                "deleteOptions",
                Map.of("preconditions", preconditions(uid, resourceVersion)));
        return requests.post("/api/v1/namespaces/" + ns + "/pods/" + pod + "/eviction", eviction)
                .answer();
    }

    /** Marks the pod as the target of a disruption and deletes it, if it still has that UID and version. */
    public Answer delete(String ns, String pod, String uid, String resourceVersion) {
        String path = "/api/v1/namespaces/" + ns + "/pods/" + pod;
        Reply marked = patchStatus(
                requests, path, preconditions(uid, resourceVersion), Map.of("conditions", List.of(disruptionTarget())));
        if (!marked.good()) {
            return marked.answer();
        }
        return requests.delete(path, Map.of("preconditions", preconditions(uid, version(marked.body()))))
                .answer();
    }

    /**
     * Deletes a terminating pod without waiting for its kubelet, if it still has that UID and version. A pod that a
     * finalizer keeps is then marked as failed by a disruption, because a Job may replace it only in that phase. In
     * this order, an interrupted attempt leaves a pod that still calls for the repair.
     */
    public Answer forceDelete(String ns, String pod, String uid, String resourceVersion) {
        String path = "/api/v1/namespaces/" + ns + "/pods/" + pod;
        Reply deleted = requests.delete(
                path, Map.of("gracePeriodSeconds", 0, "preconditions", preconditions(uid, resourceVersion)));
        if (!deleted.good() || deleted.body().at("/metadata/finalizers").isEmpty()) {
            return deleted.answer();
        }
        Map<String, Object> failed = Map.of("phase", "Failed", "conditions", List.of(disruptionTarget()));
        Answer marked = patchStatus(requests, path, preconditions(uid, version(deleted.body())), failed)
                .answer();
        return marked == Answer.ABSENT ? Answer.DONE : marked;
    }

    static Reply patchStatus(
            ApiRequests requests, String podPath, Map<String, Object> preconditions, Map<String, Object> status) {
        return requests.patch(
                podPath + "/status?fieldManager=" + FIELD_MANAGER,
                "application/strategic-merge-patch+json",
                Map.of("metadata", preconditions, "status", status));
    }

    private Map<String, Object> disruptionTarget() {
        return Map.of(
                "type", "DisruptionTarget",
                "status", "True",
                "reason", "FuseboxRemediation",
                "message", "Deleted by Fusebox as a repair. See the events of its FailureGroup.",
                // Without a time, the disruption controller treats the condition as stale and resets it at once.
                "lastTransitionTime", wall.get().truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** Leaves the mark on the node and acts on it, if it still has that version. */
    public Answer act(Action action, String resourceVersion, NodeMark mark) {
        String node = action.node();
        String uid = action.uid();
        Map<String, String> annotation = Map.of(NodeFact.MARKER, mark.text());
        return switch (action.kind()) {
            case CORDON -> patchNode(node, resourceVersion, uid, annotation, Map.of("unschedulable", true));
            case TAINT -> {
                Reply now = requests.get("/api/v1/nodes/" + node);
                List<Object> taints = new ArrayList<>(taints(now.body()));
                taints.add(ownTaint("NoSchedule"));
                yield now.good()
                        ? patchNode(node, resourceVersion, uid, annotation, Map.of("taints", taints))
                        : now.answer();
            }
            case REMEDIATION_TEMPLATE -> {
                Answer marked =
                        patchNode(node, resourceVersion, uid, Map.of(NodeFact.REMEDIATED, mark.text()), Map.of());
                yield marked == Answer.DONE
                        ? RemediationTemplateInstance.of(requests, namespace, mark.template(), node)
                                .map(instance -> instance.make(uid, mark.id()))
                                .orElse(Answer.ABSENT)
                        : marked;
            }
            default -> throw new IllegalArgumentException("nothing to do to a node");
        };
    }

    /**
     * Undoes what the node's markers stand for, removes them, and stores the record. A node that was taken over keeps
     * its cordon.
     */
    public Answer release(String node, String uid, String resourceVersion, boolean takenOver, NodeRecord record) {
        Reply now = requests.get("/api/v1/nodes/" + node);
        if (!now.good()) {
            return now.answer();
        }
        JsonNode marks = now.body().at("/metadata/annotations");
        Map<String, @Nullable Object> annotations = annotationsOf(record);
        annotations.put(NodeFact.MARKER, null);
        Map<String, @Nullable Object> spec = new HashMap<>();
        List<JsonNode> taints = taints(now.body());
        boolean tainted = NodeReader.fact(convert(now.body(), Node.class)).tainted();
        if (taints.size() < now.body().at("/spec/taints").size()) {
            spec.put("taints", taints);
        }
        Optional<NodeMark> mark = NodeMark.parse(marks.path(NodeFact.MARKER).asText());
        if (mark.filter(found -> found.isOfCordon(tainted)).isPresent() && !takenOver) {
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

    /**
     * Stores the node's record, if the node still has that version. With {@code avoidedFor}, a group's key, the node
     * gets the taint that makes it the scheduler's last choice, and otherwise it loses that taint.
     */
    public Answer writeRecord(NodeFact node, String resourceVersion, NodeRecord record, Optional<String> avoidedFor) {
        Reply now = requests.get("/api/v1/nodes/" + node.name());
        if (!now.good()) {
            return now.answer();
        }
        Map<String, @Nullable Object> annotations = annotationsOf(record);
        if (avoidedFor.isPresent()
                || NodeMark.isOfAvoidance(now.body()
                        .at("/metadata/annotations")
                        .path(NodeFact.MARKER)
                        .asText())) {
            annotations.put(
                    NodeFact.MARKER,
                    avoidedFor.map(group -> NodeMark.ofAvoidance(group).text()).orElse(null));
        }
        List<Object> taints = new ArrayList<>(taints(now.body()));
        avoidedFor.ifPresent(_ -> taints.add(ownTaint("PreferNoSchedule")));
        if (node.tainted()) {
            taints.add(ownTaint("NoSchedule"));
        }
        boolean changesTaints =
                avoidedFor.isPresent() != (node.standing().avoidance() == NodeStanding.Avoidance.AVOIDED);
        return patchNode(
                node.name(),
                resourceVersion,
                node.uid(),
                annotations,
                changesTaints ? Map.of("taints", taints) : Map.of());
    }

    /** The record has taken over what the mark of an earlier release said, so that mark is removed. */
    private static Map<String, @Nullable Object> annotationsOf(NodeRecord record) {
        Map<String, @Nullable Object> annotations = new HashMap<>();
        annotations.put(NodeFact.RECORD, StoredRecord.text(record).orElse(null));
        annotations.put(NodeFact.WAS_BAD, null);
        return annotations;
    }

    private static Map<String, String> ownTaint(String effect) {
        return Map.of("key", NodeFact.TAINT, "value", "true", "effect", effect);
    }

    /** Reads whether a volume of the pod can be used only on its present node. */
    public Read<Boolean> isPinnedByVolume(PodFact pod) {
        return PinnedVolumes.pinsToNode(requests, pod);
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

    /** Reads the history that a group without {@code status.repairs} begins with; empty if that fails. */
    public Optional<RepairHistory> migratedHistory(GroupSpec spec) {
        return LedgerMigration.read(requests, namespace, spec, wall.get());
    }

    /** Writes the history into the group's status, if the group still has that version. */
    public Answer saveHistory(String key, RepairHistory history, String resourceVersion) {
        return StoredHistory.save(requests, key, history, resourceVersion);
    }

    /** Returns the lock that operators share to repair nodes. */
    public NodeRepairLock nodeLock() {
        return nodeLock;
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
            if (!t.path("key").asText().equals(NodeFact.TAINT)) {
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

    static Map<String, Object> preconditions(String uid, String resourceVersion) {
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

    static <T> T convert(JsonNode body, Class<T> type) {
        try {
            return Serialization.jsonMapper().treeToValue(body, type);
        } catch (JsonProcessingException damaged) {
            throw new IllegalStateException("the API server sent no " + type.getSimpleName(), damaged);
        }
    }
}
