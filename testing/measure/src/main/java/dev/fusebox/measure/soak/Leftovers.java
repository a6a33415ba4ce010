package dev.fusebox.measure.soak;

import dev.fusebox.harness.audit.OperatorMarks;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.harness.observe.GroupWatch;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds what the operator has left behind after all failures are over. */
record Leftovers(KubernetesClient client) {
    private static final Duration POLL = Duration.ofSeconds(2);

    /** Polls until nothing is left or the timeout expires, and returns the leftovers. */
    List<String> after(Duration timeout) {
        return Poll.within(timeout, POLL, () -> now().isEmpty()) ? List.of() : now();
    }

    private List<String> now() {
        List<String> left = new ArrayList<>();
        client.nodes().list().getItems().forEach(node -> {
            marks(left, "node", node);
            if (Boolean.TRUE.equals(node.getSpec().getUnschedulable())) {
                left.add("node " + node.getMetadata().getName() + " is unschedulable");
            }
        });
        client.genericKubernetesResources(GroupWatch.FAILURE_GROUPS)
                .inAnyNamespace()
                .list()
                .getItems()
                .forEach(group -> marks(left, "group", group));
        client.namespaces().list().getItems().stream()
                .filter(namespace -> namespace.getMetadata().getDeletionTimestamp() != null)
                .forEach(namespace ->
                        left.add("namespace " + namespace.getMetadata().getName() + " cannot end"));
        return left;
    }

    private static void marks(List<String> left, String kind, HasMetadata object) {
        OperatorMarks.on(Serialization.jsonMapper().valueToTree(object))
                .forEach(mark -> left.add(kind + " " + object.getMetadata().getName() + " has " + mark));
    }
}
