package dev.fusebox.operator.kubernetes.requests;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import java.net.HttpURLConnection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds out whether a volume ties a pod to its node, so that the pod's successor could run nowhere else. Only named
 * claims count: the claim of a generic ephemeral volume is deleted with its pod, and the successor gets a new one.
 */
public final class PinnedVolumes {
    private static final String HOSTNAME = "kubernetes.io/hostname";
    private static final Read<Boolean> NOT_PINNED = new Read.Found<>(false);

    private PinnedVolumes() {}

    /**
     * Returns whether a claim of the pod is bound to a PersistentVolume that only that node can use. It takes up to two
     * requests for each claim, and none for the pod, which its controller may have deleted. An absent object pins
     * nothing, and a failed request gives {@link Read.Unknown}.
     */
    public static Read<Boolean> pinsToNode(ApiRequests requests, PodFact pod) {
        String claims = "/api/v1/namespaces/" + pod.namespace() + "/persistentvolumeclaims/";
        return pod.scheduling().claims().stream()
                .map(claim -> claimPins(requests, claims + claim, pod.node()))
                .filter(pinned -> !pinned.equals(NOT_PINNED))
                .findFirst()
                .orElse(NOT_PINNED);
    }

    private static Read<Boolean> claimPins(ApiRequests requests, String path, String nodeName) {
        return read(requests, path, claim -> {
            String name = claim.at("/spec/volumeName").asText();
            return name.isEmpty()
                    ? NOT_PINNED
                    : read(
                            requests,
                            "/api/v1/persistentvolumes/" + name,
                            volume -> new Read.Found<>(allowsOneNode(volume, nodeName)));
        });
    }

    /** The terms of an affinity are alternatives, so all of them must name the same node. */
    private static boolean allowsOneNode(JsonNode volume, String nodeName) {
        Set<Optional<String>> nodes = new HashSet<>();
        volume.at("/spec/nodeAffinity/required/nodeSelectorTerms").forEach(term -> nodes.add(onlyNode(term, nodeName)));
        return nodes.size() == 1 && !nodes.contains(Optional.<String>empty());
    }

    /**
     * Returns the one node that the term allows. A CSI driver has a key of its own, whose value is the node's name. A
     * host name may differ from the node's name, but the pod's node is known to match it.
     */
    private static Optional<String> onlyNode(JsonNode term, String nodeName) {
        for (JsonNode requirements : term) {
            for (JsonNode requirement : requirements) {
                JsonNode values = requirement.path("values");
                String value = values.path(0).asText();
                if (requirement.path("operator").asText().equals("In")
                        && values.size() == 1
                        && (value.equals(nodeName)
                                || requirement.path("key").asText().equals(HOSTNAME))) {
                    return Optional.of(value);
                }
            }
        }
        return Optional.empty();
    }

    private static Read<Boolean> read(ApiRequests requests, String path, Function<JsonNode, Read<Boolean>> next) {
        Reply reply = requests.get(path);
        if (reply.good()) {
            return next.apply(reply.body());
        }
        return reply.code() == HttpURLConnection.HTTP_NOT_FOUND
                ? NOT_PINNED
                : new Read.Unknown<>("GET " + path + ": " + (reply.code() == 0 ? "no answer" : reply.code()));
    }
}
