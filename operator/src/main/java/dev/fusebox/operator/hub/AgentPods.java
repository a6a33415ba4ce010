package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.PodFact;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks which pods have an agent that can get a certificate, and which have one that cannot. One thread writes; any
 * thread may read.
 */
final class AgentPods {
    private final Set<String> withoutCertificate = ConcurrentHashMap.newKeySet();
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
        } else if (pod.injected()) {
            withoutCertificate.add(pod.uid());
        }
    }

    /** Removes a deleted pod. */
    void remove(PodFact pod) {
        withoutCertificate.remove(pod.uid());
        certifiable.computeIfPresent(pod.namespace(), (namespace, pods) -> {
            pods.remove(pod.uid());
            return pods.isEmpty() ? null : pods;
        });
    }

    /** Returns whether the pod's agent can only use plain text. False for an unknown pod, which is not trusted. */
    boolean isWithoutCertificate(String uid) {
        return withoutCertificate.contains(uid);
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
