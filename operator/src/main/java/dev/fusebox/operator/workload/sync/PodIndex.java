package dev.fusebox.operator.workload.sync;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.kubernetes.watches.PodListener;
import dev.fusebox.operator.workload.WorkloadPod;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The unfinished pods that can matter to a created group, by namespace and UID. Thread-safe. */
public final class PodIndex implements PodListener {
    private final Map<String, Map<String, WorkloadPod>> pods = new HashMap<>();

    /** Only namespaces that have pods, so that the set does not grow on a follower. */
    private final Set<String> changed = new HashSet<>();

    /** By UID. The hub may pass a report on before its pod is here, and withdraws it when the pod has gone. */
    private final Map<String, RankReport> reports = new HashMap<>();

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

    /** Records what the supervisor of the pod with that UID has reported, or forgets it. */
    public synchronized void reported(String uid, Optional<RankReport> report) {
        report.ifPresentOrElse(newer -> reports.put(uid, newer), () -> reports.remove(uid));
        pods.forEach((namespace, known) -> {
            WorkloadPod pod = known.get(uid);
            if (pod != null) {
                put(namespace, uid, pod);
            }
        });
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

    private synchronized void put(String namespace, String uid, WorkloadPod read) {
        WorkloadPod pod = Optional.ofNullable(reports.get(uid)).map(read::with).orElse(read);
        if (!pod.equals(pods.computeIfAbsent(namespace, name -> new HashMap<>()).put(uid, pod))) {
            changed.add(namespace);
        }
    }
}
