package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.stream.Stream;

/** The objects of a {@link SimServer} in the API server, and the lists that the operator reads of them. */
record ServerObjects(ApiServerModel model) implements ApiRequests {
    static final String NAMESPACE = "job";
    static final String NAME = "llm";

    private static final Set<String> LISTS = Set.of("statefulsets", "deployments", "pods", "failuregroupprofiles");

    /** Stores the LeaderWorkerSet, its namespace and the profile that repairs. */
    static void store(ApiServer api, ServerSpec spec) {
        api.front = new ServerObjects(api.model);
        api.store("/api/v1/namespaces/job", "{'metadata':{'name':'job'}}");
        api.store("/apis/leaderworkerset.x-k8s.io/v1/namespaces/job/leaderworkersets/llm", """
                {'metadata':{'name':'llm','namespace':'job','uid':'uid-llm'},
                 'spec':{'replicas':%d,'startupPolicy':'LeaderCreated',
                  'leaderWorkerTemplate':{'size':%d,'restartPolicy':'RecreateGroupOnPodRestart'}}}
                """.formatted(
                        ServerSpec.REPLICAS, spec.size()));
        api.store("/apis/fusebox.dev/v1alpha1/namespaces/job/failuregroupprofiles/repairing", """
                {'metadata':{'name':'repairing'},
                 'spec':{'extends':'serving','remediation':{'mode':'Enforce','replace':true}}}
                """);
    }

    /** Returns the Pod after admission. Without a node's name, the scheduler has found no room for it. */
    static String pod(ServerReplica replica, PodManifest pod, String node) {
        ServerSpec spec = replica.spec;
        int index = pod.index().orElseThrow();
        String command = spec.labels() == ServerSpec.Labels.BOTH
                ? "'command':['/fusebox/bin/fusebox-run','--torchrun','--','serve'],"
                        + "'env':[{'name':'FUSEBOX_RUN_OPTIONS'},{'name':'FUSEBOX_RUN_PROFILE'},{'name':'RANK'}]"
                : "'command':['serve']";
        String probe = ",'readinessProbe':{'%s':{'port':8080},'periodSeconds':%d}"
                .formatted(spec.probesPort() ? "tcpSocket" : "httpGet", spec.probeSeconds());
        return """
                {'metadata':{'name':'%s','uid':'%s','namespace':'job','creationTimestamp':'%s',
                  'labels':{'leaderworkerset.sigs.k8s.io/name':'llm','leaderworkerset.sigs.k8s.io/group-index':'%d',
                   'leaderworkerset.sigs.k8s.io/worker-index':'%d','fusebox.dev/group':'%s'},
                  'annotations':{'leaderworkerset.sigs.k8s.io/size':'%d'},
                  'ownerReferences':[{'apiVersion':'apps/v1','kind':'StatefulSet','name':'%8$s','uid':'owner-%8$s','controller':true}]},
                 'spec':{'nodeName':'%9$s','terminationGracePeriodSeconds':%10$d,'containers':[{'name':'app',%11$s}],
                  'initContainers':[{'name':'fusebox-agent','restartPolicy':'Always'}]},
                 'status':{'phase':'Pending'%12$s}}
                """.formatted(
                        pod.name(),
                        pod.uid(),
                        pod.group().world.wall().truncatedTo(ChronoUnit.SECONDS),
                        replica.number,
                        index,
                        spec.labels() == ServerSpec.Labels.REPAIRING ? "repairing" : "serving",
                        spec.size(),
                        index == 0 ? NAME : pod.group().name,
                        node,
                        ServerSpec.GRACE_SECONDS,
                        command + (index == 0 ? probe : ""),
                        node.isEmpty() ? PodManifest.UNSCHEDULABLE : "");
    }

    @Override
    public Reply send(String method, String pathAndQuery, String type, String body) {
        String path = pathAndQuery.split("\\?", 2)[0];
        String collection = path.substring(path.lastIndexOf('/') + 1);
        if (method.equals("GET") && LISTS.contains(collection)) {
            return list(path, URLDecoder.decode(pathAndQuery, StandardCharsets.UTF_8));
        }
        if (method.equals("POST") && collection.equals("failuregroups")) {
            JsonNode group = ApiServerModel.parse(body);
            group.withObjectProperty("metadata").put("namespace", NAMESPACE).put("generation", 1);
            return model.send(method, pathAndQuery, type, group.toString());
        }
        return model.send(method, pathAndQuery, type, body);
    }

    private Reply list(String collection, String query) {
        String selector = query.contains("labelSelector=") ? query.replaceAll(".*labelSelector=([^&]*).*", "$1") : "";
        ObjectNode list = (ObjectNode) ApiServerModel.parse("{\"metadata\":{},\"items\":[]}");
        model.paths().stream()
                .filter(path -> path.startsWith(collection + "/"))
                .map(model::stored)
                .filter(object -> selector.isEmpty() || selects(selector, object.at("/metadata/labels")))
                .forEach(object -> list.withArray("items").add(object.<ObjectNode>deepCopy()));
        return new Reply(200, list);
    }

    private static boolean selects(String selector, JsonNode labels) {
        return Stream.of(selector.split(",", -1))
                .map(term -> term.split("=", 2))
                .allMatch(term -> labels.path(term[0]).asText().equals(term[1]));
    }
}
