package dev.fusebox.operator.kubernetes.requests;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what only a running operator would let expire: the PreferNoSchedule taints of avoided nodes with their marks,
 * and the records of nodes. A closed node keeps its taint or cordon and its mark, because it may still be broken.
 *
 * <p>A terminating operator cannot write any of this again, because Helm deletes its account and its roles first.
 */
public final class NodeCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCleanup.class);

    private static final int PAGE_SIZE = 100;
    /** When a kubelet writes its node between the list and the patch, the patch fails, and another pass repeats it. */
    private static final int MAX_PASSES = 5;

    private final ApiRequests requests;
    private final Set<String> namespaces;

    /**
     * Creates a cleanup without running it.
     *
     * @param namespaces those that the release has watched, or empty for all. Other namespaces belong to other
     *     releases.
     */
    public NodeCleanup(ApiRequests requests, Set<String> namespaces) {
        this.requests = requests;
        this.namespaces = namespaces;
    }

    /** Cleans all nodes, and returns whether that has succeeded. */
    public boolean run() {
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            if (cleanAll()) {
                return true;
            }
        }
        LOG.error("some nodes may keep Fusebox's PreferNoSchedule taint or their record; "
                + "remove these as docs/operate/upgrade.md shows");
        return false;
    }

    private boolean cleanAll() {
        boolean clean = true;
        String next = "";
        do {
            Reply page = requests.get("/api/v1/nodes?limit=" + PAGE_SIZE + "&continue="
                    + URLEncoder.encode(next, StandardCharsets.UTF_8));
            if (!page.good()) {
                LOG.warn("the nodes could not be listed: {}", failure(page));
                return false;
            }
            for (JsonNode node : page.body().path("items")) {
                clean &= clean(node);
            }
            next = page.body().at("/metadata/continue").asText();
        } while (!next.isEmpty());
        return clean;
    }

    private boolean clean(JsonNode node) {
        ObjectNode patch = Serialization.jsonMapper().createObjectNode();
        removeAvoidance(node, patch);
        removeRecord(node, patch);
        if (patch.isEmpty()) {
            return true;
        }
        // The patch replaces the whole list of taints, so it must fail if another tool has changed the node.
        patch.withObject("/metadata").set("resourceVersion", node.at("/metadata/resourceVersion"));
        String name = node.at("/metadata/name").asText();
        Reply reply = requests.patch(
                "/api/v1/nodes/" + name + "?fieldManager=" + KubernetesApi.FIELD_MANAGER,
                ApiRequests.MERGE_PATCH,
                patch);
        if (reply.good()) {
            LOG.info("node {} is cleaned", name);
        } else {
            LOG.warn("node {} could not be cleaned: {}", name, failure(reply));
        }
        return reply.good();
    }

    private void removeAvoidance(JsonNode node, ObjectNode patch) {
        String mark = annotation(node, NodeFact.MARKER);
        if (isOfAnotherRelease(mark)) {
            return;
        }
        if (NodeMark.isOfAvoidance(mark)) {
            annotations(patch).putNull(NodeFact.MARKER);
        }
        ArrayNode kept = patch.arrayNode();
        for (JsonNode taint : node.at("/spec/taints")) {
            if (!taint.path("key").asText().equals(NodeFact.TAINT)
                    || !taint.path("effect").asText().equals("PreferNoSchedule")) {
                kept.add(taint);
            }
        }
        if (kept.size() < node.at("/spec/taints").size()) {
            patch.withObject("/spec").set("taints", kept);
        }
    }

    private void removeRecord(JsonNode node, ObjectNode patch) {
        String wasBad = annotation(node, NodeFact.WAS_BAD);
        if (!wasBad.isEmpty() && !isOfAnotherRelease(wasBad)) {
            annotations(patch).putNull(NodeFact.WAS_BAD);
        }
        String record = annotation(node, NodeFact.RECORD);
        JsonNode entries = parse(record);
        ArrayNode kept = patch.arrayNode();
        for (JsonNode entry : entries) {
            if (!watches(entry.path("group").asText().replaceFirst("/.*", ""))) {
                kept.add(entry);
            }
        }
        if (kept.isEmpty() && !record.isEmpty()) {
            annotations(patch).putNull(NodeFact.RECORD);
        } else if (kept.size() < entries.size()) {
            annotations(patch).put(NodeFact.RECORD, kept.toString());
        }
    }

    private boolean isOfAnotherRelease(String mark) {
        return NodeMark.parse(mark).filter(found -> !watches(found.namespace())).isPresent();
    }

    private boolean watches(String namespace) {
        return namespaces.isEmpty() || namespaces.contains(namespace);
    }

    private static String annotation(JsonNode node, String key) {
        return node.at("/metadata/annotations").path(key).asText();
    }

    private static ObjectNode annotations(ObjectNode patch) {
        return patch.withObject("/metadata/annotations");
    }

    private static JsonNode parse(String record) {
        try {
            return Serialization.jsonMapper().readTree(record);
        } catch (JsonProcessingException damaged) {
            return MissingNode.getInstance();
        }
    }

    private static String failure(Reply reply) {
        return reply.code() == 0 ? "no answer" : reply.code() + " " + reply.message();
    }
}
