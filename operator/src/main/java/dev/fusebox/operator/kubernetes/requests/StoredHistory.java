package dev.fusebox.operator.kubernetes.requests;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.kubernetes.readers.StatusReader;
import dev.fusebox.operator.rules.RepairHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes {@code status.repairs}. The reconciler's field manager leaves that field alone. */
public final class StoredHistory {
    private static final Logger LOG = LoggerFactory.getLogger(StoredHistory.class);

    private StoredHistory() {}

    static String path(String key) {
        return "/apis/fusebox.dev/v1alpha1/namespaces/" + key.replace("/", "/failuregroups/");
    }

    /** Returns the repairs in the group's status. */
    public static Optional<RepairHistory> of(FailureGroup group) {
        return Optional.ofNullable(group.getStatus())
                .map(status -> status.repairs)
                .map(stored -> new RepairHistory(
                        stored.resumeHash,
                        stored.actions.stream()
                                .map(e -> new RepairHistory.Entry(e.id, e.action, e.uid, StatusReader.instant(e.at)))
                                .toList(),
                        stored.exhausted));
    }

    /** Returns ABSENT if the CustomResourceDefinition lacks the field, which the API server then drops silently. */
    static Answer save(ApiRequests requests, String key, RepairHistory history, String resourceVersion) {
        List<?> actions = history.actions().stream()
                .map(e -> Map.of("id", e.id(), "action", e.action(), "uid", e.uid(), "at", e.at().toString()))
                .toList();
        Map<String, ?> repairs =
                Map.of("resumeHash", history.resume(), "exhausted", history.exhausted(), "actions", actions);
        ApiRequests.Reply reply = requests.patch(
                path(key) + "/status?fieldManager=" + KubernetesApi.FIELD_MANAGER,
                ApiRequests.MERGE_PATCH,
                Map.of("metadata", Map.of("resourceVersion", resourceVersion), "status", Map.of("repairs", repairs)));
        if (reply.good() && !reply.body().path("status").has("repairs")) {
            LOG.warn("group={} cannot store status.repairs, so it gets no repair: apply this release's CRD", key);
            return Answer.ABSENT;
        }
        return reply.answer();
    }
}
