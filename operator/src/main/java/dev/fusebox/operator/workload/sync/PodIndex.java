package dev.fusebox.operator.workload.sync;

import dev.fusebox.operator.kubernetes.watches.PodListener;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.workload.WorkloadPod;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The unfinished pods that can matter to a created group, by namespace and UID. Thread-safe. */
public final class PodIndex implements PodListener {
    private final Map<String, Map<String, WorkloadPod>> pods = new HashMap<>();

    /** Only namespaces that have pods, so that the set does not grow on a follower. */
    private final Set<String> changed = new HashSet<>();

    @Override
    public void changed(Pod pod, PodFact fact) {
        WorkloadPod.of(pod, fact)
                .ifPresentOrElse(
                        read -> put(fact.namespace(), fact.uid(), read), () -> deleted(fact.namespace(), fact.uid()));
    }

    @Override
    public synchronized void deleted(String namespace, String uid) {
        Map<String, WorkloadPod> known = pods.get(namespace);
        if (known == null || known.remove(uid) == null) {
            return;
        }
        if (known.isEmpty()) {
            pods.remove(namespace);
            changed.remove(namespace);
        } else {
            changed.add(namespace);
        }
    }

    synchronized List<WorkloadPod> in(String namespace) {
        return List.copyOf(pods.getOrDefault(namespace, Map.of()).values());
    }

    synchronized Set<String> namespaces() {
        return Set.copyOf(pods.keySet());
    }

    /** Returns the namespaces whose pods have changed since the last call. */
    synchronized Set<String> drainChanged() {
        Set<String> taken = Set.copyOf(changed);
        changed.clear();
        return taken;
    }

    private synchronized void put(String namespace, String uid, WorkloadPod pod) {
        if (!pod.equals(pods.computeIfAbsent(namespace, name -> new HashMap<>()).put(uid, pod))) {
            changed.add(namespace);
        }
    }
}
