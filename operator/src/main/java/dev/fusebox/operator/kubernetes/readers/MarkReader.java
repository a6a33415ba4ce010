package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.UnreadyMark;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodReadinessGate;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Separates Fusebox's {@link UnreadyMark} from what Kubernetes itself says about a pod. Pure. */
public final class MarkReader {
    private static final String READY = "Ready";
    private static final String CONTAINERS_READY = "ContainersReady";

    private MarkReader() {}

    static Optional<UnreadyMark> mark(Pod pod) {
        return condition(pod, READY)
                .filter(ready -> "False".equals(ready.getStatus()))
                .flatMap(ready -> UnreadyMark.Cause.named(Objects.toString(ready.getReason(), ""))
                        .map(cause -> new UnreadyMark(
                                cause,
                                Optional.ofNullable(ready.getLastTransitionTime())
                                        .flatMap(ContainersReader::instant)
                                        .orElse(Instant.EPOCH))));
    }

    /** Returns the pod as its kubelet would report it. A pod without a mark is returned as it is. */
    static Pod withoutMark(Pod pod) {
        if (mark(pod).isEmpty()) {
            return pod;
        }
        List<PodCondition> conditions = pod.getStatus().getConditions().stream()
                .map(each -> each.getType().equals(READY) ? ownReadiness(pod) : each)
                .toList();
        return new Pod(
                pod.getApiVersion(),
                pod.getKind(),
                pod.getMetadata(),
                pod.getSpec(),
                new PodStatusBuilder(pod.getStatus()).withConditions(conditions).build());
    }

    /** Returns the condition Ready by the kubelet's rule: the containers are ready, and all readiness gates are open. */
    public static PodCondition ownReadiness(Pod pod) {
        boolean ready = Stream.concat(
                        Stream.of(CONTAINERS_READY),
                        pod.getSpec().getReadinessGates().stream().map(PodReadinessGate::getConditionType))
                .allMatch(type -> condition(pod, type)
                        .filter(its -> "True".equals(its.getStatus()))
                        .isPresent());
        PodCondition own = new PodCondition();
        own.setType(READY);
        own.setStatus(ready ? "True" : "False");
        condition(pod, CONTAINERS_READY)
                .map(PodCondition::getLastTransitionTime)
                .ifPresent(own::setLastTransitionTime);
        return own;
    }

    private static Optional<PodCondition> condition(Pod pod, String type) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(each -> each.getType().equals(type))
                .findFirst();
    }
}
