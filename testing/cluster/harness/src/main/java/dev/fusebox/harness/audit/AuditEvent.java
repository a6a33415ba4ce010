package dev.fusebox.harness.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A write request of the operator, as recorded in the API server's audit log. Pure.
 *
 * @param event the audit event, with request and response bodies
 */
record AuditEvent(JsonNode event) {
    private static final int FIRST_REFUSAL = 300;

    /**
     * Returns the action, or empty if the request was refused, changed nothing, or was the operator's bookkeeping.
     *
     * @param nodeOf the node of a pod, by the pod's UID
     */
    Optional<OperatorAction> action(UnaryOperator<String> nodeOf) {
        if (event.at("/responseStatus/code").asInt() >= FIRST_REFUSAL || isDryRun()) {
            return Optional.empty();
        }
        return switch (what()) {
            case "create pods/eviction" -> Optional.of(toPod(OperatorAction.Kind.EVICTED, nodeOf));
            case "delete pods" -> Optional.of(toPod(OperatorAction.Kind.DELETED, nodeOf));
            // Permission and identity checks.
            case "create selfsubjectaccessreviews", "create tokenreviews" -> Optional.empty();
            // Records on a pod why it is about to be deleted.
            case "patch pods/status" -> Optional.empty();
            case "patch nodes", "update nodes" -> changesOnlyTheRecord() ? Optional.empty() : Optional.of(toNode());
            case "create configmaps", "update configmaps", "patch configmaps" -> Optional.empty();
            // The operator has access only to the Secrets of its own namespace.
            case "patch secrets", "update secrets" -> Optional.empty();
            default -> Optional.of(new OperatorAction.Other(at(), what() + " " + text("/objectRef/name")));
        };
    }

    private String what() {
        String part = text("/objectRef/subresource");
        return text("/verb") + " " + text("/objectRef/resource") + (part.isEmpty() ? "" : "/" + part);
    }

    private boolean isDryRun() {
        return text("/requestURI").contains("dryRun=")
                || !event.at("/requestObject/deleteOptions/dryRun").isEmpty()
                || !event.at("/requestObject/dryRun").isEmpty();
    }

    private boolean changesOnlyTheRecord() {
        JsonNode annotations = event.at("/requestObject/metadata/annotations");
        return annotations.size() == 1
                && annotations.has(OperatorMarks.RECORD)
                && event.at("/requestObject/spec").isEmpty();
    }

    private OperatorAction toPod(OperatorAction.Kind kind, UnaryOperator<String> nodeOf) {
        String uid = List.of(
                        "/requestObject/deleteOptions/preconditions/uid",
                        "/requestObject/preconditions/uid",
                        "/responseObject/metadata/uid")
                .stream()
                .map(this::text)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse("");
        return new OperatorAction.ToPod(
                at(), kind, text("/objectRef/namespace"), text("/objectRef/name"), uid, nodeOf.apply(uid));
    }

    private OperatorAction toNode() {
        JsonNode node = event.path("responseObject");
        return new OperatorAction.ToNode(
                at(),
                !OperatorMarks.on(node).isEmpty(),
                !node.at("/spec/unschedulable").asBoolean(),
                text("/objectRef/name"),
                node.at("/metadata/uid").asText());
    }

    private Instant at() {
        return Instant.parse(text("/requestReceivedTimestamp"));
    }

    private String text(String pointer) {
        return event.at(pointer).asText("");
    }
}
