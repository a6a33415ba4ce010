package dev.fusebox.operator.kubernetes.requests;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The object created from a remediation template for one node. As with medik8s' NodeHealthCheck, its kind is the
 * template's without the suffix Template, and its name is the node's.
 *
 * @param scope path of the API group in the namespace of templates
 * @param kind of the object
 * @param template the template's name
 */
record RemediationTemplateInstance(
        ApiRequests requests, String scope, String apiVersion, String kind, String template, String node) {
    /** The label with the id of the action that created the object. An object without it is not from Fusebox. */
    static final String LABEL = "fusebox.dev/action";

    private static final Pattern TEMPLATE = Pattern.compile("([^/]+/[^/]+)/([^/]+)Template/([^/]+)");

    /** Parses {@code template} as {@code group/version/kind/name}. Returns empty if it names no template. */
    static Optional<RemediationTemplateInstance> of(
            ApiRequests requests, String namespace, String template, String node) {
        Matcher parts = TEMPLATE.matcher(template);
        return parts.matches()
                ? Optional.of(new RemediationTemplateInstance(
                        requests,
                        "/apis/" + parts.group(1) + "/namespaces/" + namespace + "/",
                        parts.group(1),
                        parts.group(2),
                        parts.group(3),
                        node))
                : Optional.empty();
    }

    /** Returns the collection's path. Assumes that the plural is the kind plus "s", as in almost all CRDs. */
    private String objects(String ofKind) {
        return scope + ofKind.toLowerCase(Locale.ROOT) + "s";
    }

    String path() {
        return objects(kind) + "/" + node;
    }

    Reply readTemplate() {
        return requests.get(objects(kind + "Template") + "/" + template);
    }

    Answer make(String nodeUid, String id) {
        Reply found = readTemplate();
        if (!found.good()) {
            return found.answer();
        }
        JsonNode spec = found.body().at("/spec/template/spec");
        Map<String, Object> owner = Map.of("apiVersion", "v1", "kind", "Node", "name", node, "uid", nodeUid);
        Map<String, Object> metadata =
                Map.of("name", node, "labels", Map.of(LABEL, id), "ownerReferences", List.of(owner));
        Object given = spec.isMissingNode() ? Map.of() : spec;
        return requests.post(
                        objects(kind),
                        Map.of("apiVersion", apiVersion, "kind", kind, "metadata", metadata, "spec", given))
                .answer();
    }

    /** Deletes the object if Fusebox created it. Returns DONE if there is no such object or its deletion has begun. */
    Answer remove() {
        Reply now = requests.get(path());
        if (now.code() == HttpURLConnection.HTTP_NOT_FOUND
                || now.good() && madeBy(now.body()).isEmpty()) {
            return Answer.DONE;
        }
        Map<String, String> thatOne =
                Map.of("uid", now.body().at("/metadata/uid").asText());
        return now.good()
                ? requests.delete(path(), Map.of("preconditions", thatOne)).answer()
                : now.answer();
    }

    static String madeBy(JsonNode object) {
        return object.at("/metadata/labels").path(LABEL).asText();
    }
}
