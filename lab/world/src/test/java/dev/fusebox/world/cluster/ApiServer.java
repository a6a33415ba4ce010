package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The model of the API server, which can be down. JSON in arguments has single quotes. */
public final class ApiServer implements ApiRequests {
    public final ApiServerModel model = new ApiServerModel();

    /** Answers the requests that get through. A run may put lists and admission in front of the model. */
    public ApiRequests front = model;

    /** Requests whose path contains one of these are answered with 403. */
    public final Set<String> forbidden = new HashSet<>();

    /** Whether the operator's requests hang until their timeout while it cannot reach the API server. */
    public boolean outagesHang;

    /** Each request of the operator takes between half of this time and all of it. */
    public double latencySeconds;

    /** The share of the operator's requests that are answered with 429 or 503. */
    public double refusedShare;

    /** Writes whose path contains one of these meet an admission webhook that is down. */
    public final Set<String> failingWebhooks = new HashSet<>();

    private final List<Runnable> waiting = new ArrayList<>();
    private boolean up = true;

    @Override
    public Reply send(String method, String path, String type, String body) {
        if (forbidden.stream().anyMatch(path::contains)) {
            return new Reply(403, MissingNode.getInstance());
        }
        if (!method.equals("GET") && failingWebhooks.stream().anyMatch(path::contains)) {
            String status = "{'kind':'Status','message':'failed calling webhook \\'a.example\\''}";
            return new Reply(500, ApiServerModel.parse(status.replace('\'', '"')));
        }
        return up ? front.send(method, path, type, body) : Reply.NONE;
    }

    public boolean isUp() {
        return up;
    }

    /** Returns whether the operator's requests are neither slow nor refused. */
    boolean keepsUp() {
        return latencySeconds == 0 && refusedShare == 0;
    }

    public void setUp(boolean now) {
        up = now;
        while (up && !waiting.isEmpty()) {
            waiting.removeFirst().run();
        }
    }

    /** Runs the requests now or after the outage, as a patient user would. */
    public void whenUp(Runnable requests) {
        waiting.add(requests);
        setUp(up);
    }

    public boolean has(String path) {
        return !model.stored(path).isMissingNode();
    }

    /** Creates or replaces an object. */
    public void store(String path, String json) {
        whenUp(() -> model.insert(path, (ObjectNode) ApiServerModel.parse(json.replace('\'', '"'))));
    }

    public void merge(String path, String json) {
        whenUp(() -> send("PATCH", path, MERGE_PATCH, json.replace('\'', '"')));
    }

    /** Patches a status, and keeps the conditions of other types. */
    void mergeStatus(String path, String json) {
        String patch = ("{'status':" + json + "}").replace('\'', '"');
        whenUp(() -> send("PATCH", path + "/status", "application/strategic-merge-patch+json", patch));
    }

    public void setCondition(String path, String type, String status) {
        mergeStatus(path, "{'conditions':[{'type':'%s','status':'%s'}]}".formatted(type, status));
    }

    /** Deletes an object without a grace period. */
    public void remove(String path) {
        whenUp(() -> {
            if (has(path)) {
                model.end(path);
            }
        });
    }

    static <T> T convert(JsonNode object, Class<T> type) {
        return Serialization.jsonMapper().convertValue(object, type);
    }
}
