package dev.fusebox.harness.observe;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Reads the Kubernetes events of a FailureGroup. */
public record GroupEvents(KubernetesClient client, String namespace, String group) {
    /** One event. */
    public record Event(String reason, String note) {}

    /** Returns all events, oldest first. */
    public List<Event> all() {
        return client.events().v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(e -> e.getRegarding() != null && e.getEventTime() != null)
                .filter(e -> "FailureGroup".equals(e.getRegarding().getKind())
                        && group.equals(e.getRegarding().getName()))
                .sorted((a, b) ->
                        a.getEventTime().getTime().compareTo(b.getEventTime().getTime()))
                .map(e -> new Event(e.getReason(), e.getNote()))
                .toList();
    }

    /** Returns the number of events with that reason. */
    public long count(String reason) {
        return all().stream().filter(e -> e.reason().equals(reason)).count();
    }
}
