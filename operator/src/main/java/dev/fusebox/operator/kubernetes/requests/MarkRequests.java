package dev.fusebox.operator.kubernetes.requests;

import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.ServiceEndpoints;
import dev.fusebox.operator.facts.UnreadyMark;
import dev.fusebox.operator.kubernetes.readers.BudgetReader;
import dev.fusebox.operator.kubernetes.readers.EndpointSliceReader;
import dev.fusebox.operator.kubernetes.readers.MarkReader;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The uncached requests for the {@link UnreadyMark} of a pod, without retries. Thread-safe. */
public final class MarkRequests {
    private final ApiRequests requests;
    private final KubernetesSerialization json;

    /** A pod as it is now. A change is refused if the pod has another version by then. */
    public record PodNow(PodFact fact, String version, PodCondition ownReadiness) {}

    /** The Services of a namespace; empty unless the answer is DONE. */
    public record Services(Answer answer, List<ServiceEndpoints> all) {}

    /** A mapper needs most of a second for its first pod, so {@code json} should be that of the watch of pods. */
    public MarkRequests(ApiRequests requests, KubernetesSerialization json) {
        this.json = json;
        this.requests = new RepairRequests(requests, false);
    }

    /** Reads the endpoints of the Services in a namespace. */
    public Services services(String namespace) {
        return services(requests, namespace);
    }

    static Services services(ApiRequests requests, String namespace) {
        ApiRequests.Reply reply = requests.get(EndpointSliceReader.path(namespace));
        if (!reply.good()) {
            return new Services(reply.answer(), List.of());
        }
        return EndpointSliceReader.ofWholeList(reply.body())
                .map(all -> new Services(Answer.DONE, all))
                .orElse(new Services(Answer.UNCERTAIN, List.of()));
    }

    /** Reads the disruption budgets of a namespace; empty if that fails. */
    public Optional<List<DisruptionBudget>> budgets(String namespace) {
        return Optional.of(requests.get(BudgetReader.path(namespace)))
                .filter(ApiRequests.Reply::good)
                .flatMap(found -> BudgetReader.ofWholeList(found.body()));
    }

    /** Reads the pod anew; empty if that fails, or another pod has its name. */
    public Optional<PodNow> pod(PodFact planned) {
        ApiRequests.Reply reply = requests.get(path(planned));
        return Optional.of(reply)
                .filter(ApiRequests.Reply::good)
                .map(found -> json.convertValue(found.body(), Pod.class))
                .map(pod -> new PodNow(
                        PodReader.fact(pod), pod.getMetadata().getResourceVersion(), MarkReader.ownReadiness(pod)))
                .filter(now -> now.fact().uid().equals(planned.uid()));
    }

    /** Sets the pod's condition Ready to False. */
    public Answer mark(PodNow pod, UnreadyMark.Cause cause, Instant now) {
        String message = "Fusebox has taken the pod out of its Services, because " + cause.why()
                + ". See the events of its FailureGroup.";
        return setReady(
                pod,
                "False",
                cause.reason(),
                message,
                now.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** Restores the condition that the kubelet would report. */
    public Answer withdraw(PodNow pod) {
        PodCondition own = pod.ownReadiness();
        return setReady(pod, own.getStatus(), null, null, own.getLastTransitionTime());
    }

    /** The patch removes a field whose value is null. */
    private Answer setReady(
            PodNow pod, String status, @Nullable String reason, @Nullable String message, @Nullable String time) {
        Map<String, @Nullable String> ready = new HashMap<>();
        ready.put("type", "Ready");
        ready.put("status", status);
        ready.put("reason", reason);
        ready.put("message", message);
        ready.put("lastTransitionTime", time);
        return KubernetesApi.patchStatus(
                        requests,
                        path(pod.fact()),
                        KubernetesApi.preconditions(pod.fact().uid(), pod.version()),
                        Map.of("conditions", List.of(ready)))
                .answer();
    }

    private static String path(PodFact pod) {
        return "/api/v1/namespaces/" + pod.namespace() + "/pods/" + pod.name();
    }
}
