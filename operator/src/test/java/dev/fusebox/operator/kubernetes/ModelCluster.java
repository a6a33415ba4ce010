package dev.fusebox.operator.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.kubernetes.ApiRequests.Reply;
import dev.fusebox.operator.kubernetes.ApiServerModel.Change;
import dev.fusebox.operator.remediation.ClusterApi;
import dev.fusebox.operator.remediation.Read;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The group shop/cart with its pods and nodes on the model of an API server, for tests that bring operators of their own. */
public final class ModelCluster {
    private static final String PODS = "/api/v1/namespaces/shop/pods";
    private static final String NODES = "/api/v1/nodes";
    private static final String GROUPS = "/apis/fusebox.dev/v1alpha1/namespaces/shop/failuregroups";
    private static final String LEADER = "/apis/coordination.k8s.io/v1/namespaces/fusebox-system/leases/fusebox";
    private static final String FENCES = "/apis/fence.example/v1/namespaces/fusebox-system/fences";

    private final ApiServerModel server = new ApiServerModel();
    private final Map<String, Known> facts = new HashMap<>();

    private record Known(JsonNode object, Object fact) {}

    /** What becomes of one request. */
    public enum Weather {
        FINE,
        REQUEST_LOST,
        REPLY_LOST,
        SERVER_ERROR,
        THROTTLED,
        STALE_READ
    }

    /** What was done to a pod or node: {@code evicted}, {@code closed} or {@code fenced}. */
    public record Effect(String what, String name, String uid) {}

    /**
     * Creates a cluster without nodes and without a leader.
     *
     * @param remediation of the group, as JSON with single quotes
     */
    public ModelCluster(String remediation, Consumer<Effect> effects) {
        make(
                GROUPS,
                "{'metadata':{'name':'cart','namespace':'shop','generation':1},'spec':{'selector':{'matchLabels':{'app':'cart'}},"
                        + "'remediation':" + remediation + "},'status':{'epoch':1}}");
        make(
                "/apis/fence.example/v1/namespaces/fusebox-system/fencetemplates",
                "{'metadata':{'name':'fence'},'spec':{'template':{'spec':{'how':'off'}}}}");
        make(
                "/apis/coordination.k8s.io/v1/namespaces/fusebox-system/leases",
                "{'metadata':{'name':'fusebox'},'spec':{'holderIdentity':''}}");
        server.watch(change -> tell(change, effects));
        server.budget("shop", Integer.MAX_VALUE);
    }

    /** From now on operators that repair nodes share Leases. */
    void shareLeases() {
        make("/api/v1/namespaces", "{'metadata':{'name':'medik8s-leases'}}");
    }

    /** Its owner changes a field of the group's remediation. */
    public void edit(String field, String json) {
        server.send(
                "PATCH",
                GROUPS + "/cart",
                ApiRequests.MERGE_PATCH,
                "{\"spec\":{\"remediation\":{\"" + field + "\":" + json + "}}}");
    }

    /** What its owner wants. */
    public GroupSpec groupSpec() {
        return SpecReader.spec(
                Serialization.unmarshal(server.stored(GROUPS + "/cart").toString(), FailureGroup.class));
    }

    /** Makes a node that is Ready. */
    public void node(String name) {
        make(
                NODES,
                "{'metadata':{'name':'" + name
                        + "'},'spec':{},'status':{'conditions':[{'type':'Ready','status':'True'}]}}");
    }

    /** Cordons the node as another actor would. */
    void cordon(String node) {
        server.send("PATCH", NODES + "/" + node, ApiRequests.MERGE_PATCH, "{\"spec\":{\"unschedulable\":true}}");
    }

    /** That node carries another marker of ours. */
    void mark(String node, String marker) {
        server.send(
                "PATCH",
                NODES + "/" + node,
                ApiRequests.MERGE_PATCH,
                "{\"metadata\":{\"annotations\":{\"" + NodeFact.MARKER + "\":\"" + marker + "\"}}}");
    }

    /** Starts a remediation of the node as another operator would. */
    void fence(String node) {
        make(FENCES, "{'metadata':{'name':'" + node + "'}}");
    }

    /** Returns whether any operator is remediating the node. */
    public boolean fenced(String node) {
        return !server.stored(FENCES + "/" + node).isMissingNode();
    }

    /** Makes a pod that is Ready, and gives its UID. */
    public String pod(String name, String node) {
        make(
                PODS,
                "{'metadata':{'name':'" + name + "','namespace':'shop','labels':{'app':'cart'},'ownerReferences':"
                        + "[{'apiVersion':'apps/v1','kind':'StatefulSet','name':'cart','uid':'o-" + name
                        + "','controller':true}]},'spec':{'nodeName':'" + node
                        + "','containers':[{'name':'app'},{'name':'fusebox-agent','restartPolicyRules':"
                        + "[{'action':'RestartAllContainers'}]}]},'status':{'phase':'Running',"
                        + "'podIP':'10.0.0.1','conditions':[{'type':'Ready','status':'True'}]}}");
        return uid(PODS + "/" + name);
    }

    /** Updates the pod's status as its kubelet would. */
    public void touch(String pod) {
        server.send(
                "PATCH",
                PODS + "/" + pod + "/status",
                ApiRequests.MERGE_PATCH,
                "{\"status\":{\"message\":\"seen again\"}}");
    }

    /** What its condition Ready says from now on. */
    public void ready(String node, ConditionStatus ready) {
        server.send(
                "PATCH",
                NODES + "/" + node + "/status",
                ApiRequests.MERGE_PATCH,
                "{\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"" + ready.text() + "\"}]}}");
    }

    /** What is written there of that pod, as JSON. */
    String status(String pod) {
        return server.stored(PODS + "/" + pod).path("status").toString();
    }

    public PodFact podFact(String name) {
        return fact(PODS + "/" + name, PodFact.class, json -> PodReader.fact(Serialization.unmarshal(json, Pod.class)));
    }

    public NodeFact nodeFact(String name) {
        return fact(
                NODES + "/" + name, NodeFact.class, json -> NodeReader.fact(Serialization.unmarshal(json, Node.class)));
    }

    /** Read once for each state of the object. */
    private <T> T fact(String path, Class<T> type, Function<String, T> read) {
        JsonNode now = server.stored(path);
        Known known = facts.get(path);
        if (known == null || known.object() != now) {
            known = new Known(now, read.apply(now.toString()));
            facts.put(path, known);
        }
        return type.cast(known.fact());
    }

    /** That one holds the operator's Lease from now on. */
    public void lead(String name) {
        server.send("PATCH", LEADER, ApiRequests.MERGE_PATCH, "{\"spec\":{\"holderIdentity\":\"" + name + "\"}}");
    }

    /** Returns the holder of the leader's Lease. */
    public String leader() {
        return server.stored(LEADER).at("/spec/holderIdentity").asText();
    }

    /**
     * The real adapter of an operator over this server.
     *
     * @param weather asked before each request, which may take its time
     * @param after called after each
     */
    public ClusterApi api(String name, Supplier<Weather> weather, Runnable after, Supplier<Instant> wall) {
        ApiRequests requests = (method, path, type, body) -> {
            Reply reply = send(weather.get(), method, path, type, body);
            after.run();
            return reply;
        };
        return new KubernetesApi(requests, "fusebox-system", name, () -> leading(name, requests.get(LEADER)), wall);
    }

    private Reply send(Weather weather, String method, String path, String type, String body) {
        return switch (weather) {
            case FINE -> server.send(method, path, type, body);
            case REQUEST_LOST -> Reply.NONE;
            case REPLY_LOST -> {
                server.send(method, path, type, body);
                yield Reply.NONE;
            }
            case SERVER_ERROR -> new Reply(500, MissingNode.getInstance());
            case THROTTLED -> new Reply(429, MissingNode.getInstance());
            case STALE_READ -> method.equals("GET") ? earlier(path) : server.send(method, path, type, body);
        };
    }

    private Reply earlier(String path) {
        JsonNode was = server.earlier(path);
        return was.isMissingNode() ? new Reply(404, was) : new Reply(200, was.deepCopy());
    }

    private static Read<Boolean> leading(String name, Reply lease) {
        return lease.good()
                ? new Read.Found<>(
                        lease.body().at("/spec/holderIdentity").asText().equals(name))
                : new Read.Unknown<>("no answer");
    }

    private static void tell(Change change, Consumer<Effect> effects) {
        String name = change.after().at("/metadata/name").asText();
        String uid = change.after().at("/metadata/uid").asText();
        boolean ends = change.after().at("/metadata").has("deletionTimestamp")
                && !change.before().at("/metadata").has("deletionTimestamp");
        if (change.path().startsWith(PODS + "/") && ends) {
            effects.accept(new Effect("evicted", name, uid));
        }
        if (change.path().startsWith(NODES + "/") && closed(change.after()) && !closed(change.before())) {
            effects.accept(new Effect("closed", name, uid));
        }
        if (change.path().startsWith(FENCES + "/") && change.before().isMissingNode()) {
            effects.accept(new Effect("fenced", name, uid));
        }
    }

    private static boolean closed(JsonNode node) {
        return node.at("/spec/unschedulable").asBoolean()
                || node.at("/spec/taints").toString().contains(KubernetesApi.TAINT);
    }

    private void make(String collection, String json) {
        server.send("POST", collection, "application/json", json.replace('\'', '"'));
    }

    private String uid(String path) {
        return server.stored(path).at("/metadata/uid").asText();
    }
}
