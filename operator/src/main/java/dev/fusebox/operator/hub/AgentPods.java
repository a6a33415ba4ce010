package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.PodFact;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the pods whose agent can get a certificate. One thread writes; any thread may read. */
final class AgentPods {
    /** Pods that can get a certificate, by namespace and UID, numbered in order of arrival. */
    private final Map<String, Map<String, Long>> certifiable = new ConcurrentHashMap<>();

    private long count;

    /** Adds or updates a pod. The agent's settings in a pod spec never change. */
    void put(PodFact pod) {
        if (pod.injected() && pod.peerTls()) {
            count++;
            certifiable
                    .computeIfAbsent(pod.namespace(), namespace -> new ConcurrentHashMap<>())
                    .putIfAbsent(pod.uid(), count);
        }
    }

    /** Removes a deleted pod. */
    void remove(PodFact pod) {
        certifiable.computeIfPresent(pod.namespace(), (namespace, pods) -> {
            pods.remove(pod.uid());
            return pods.isEmpty() ? null : pods;
        });
    }

    /**
     * Returns the namespaces with agents that need certificates, each with a number that grows with every new agent.
     */
    Map<String, Long> namespaces() {
        Map<String, Long> newest = new HashMap<>();
        certifiable.forEach(
                (namespace, pods) -> pods.values().forEach(number -> newest.merge(namespace, number, Math::max)));
        return newest;
    }
}
