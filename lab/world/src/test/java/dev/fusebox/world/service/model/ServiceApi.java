package dev.fusebox.world.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import java.util.Optional;
import java.util.Set;

/**
 * Adds lists and the disruption budget to the model of the API server. The service's own controllers and drains go to
 * the model directly, so a pod that a request here removes has been repaired.
 */
record ServiceApi(Service service, ApiServerModel model) implements ApiRequests {
    private static final Set<String> LISTS = Set.of(
            "poddisruptionbudgets",
            "statefulsets",
            "deployments",
            "replicasets",
            "pods",
            "failuregroupprofiles",
            "endpointslices");

    @Override
    public Reply send(String method, String pathAndQuery, String type, String body) {
        String path = pathAndQuery.split("\\?", 2)[0];
        if (method.equals("GET") && LISTS.contains(path.substring(path.lastIndexOf('/') + 1))) {
            return list(path);
        }
        boolean evicts = path.endsWith("/eviction");
        Optional<ServicePod> target = service.selected()
                .filter(pod -> !pod.isDeleted() && path.equals(pod.object.path + (evicts ? "/eviction" : "")))
                .findFirst();
        if (evicts && target.filter(pod -> !service.budget.allowsEviction(pod)).isPresent()) {
            return new Reply(429, Service.json("{'details':{'causes':[{'reason':'DisruptionBudget'}]}}"));
        }
        Reply reply = model.send(method, pathAndQuery, type, body);
        target.filter(pod -> pod.isDeleted() && pod.role == Role.MEMBER)
                .ifPresent(pod -> service.repaired(pod, evicts ? "evicts" : "deletes"));
        return reply;
    }

    /** Ignores selectors, because the namespace holds only the service. */
    private Reply list(String collection) {
        ObjectNode list = (ObjectNode) Service.json("{'metadata':{},'items':[]}");
        model.paths().stream()
                .filter(path -> path.startsWith(collection + "/"))
                .forEach(path -> list.withArray("items").add(model.stored(path).<ObjectNode>deepCopy()));
        return new Reply(200, list);
    }
}
