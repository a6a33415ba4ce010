package dev.fusebox.load.faults;

import dev.fusebox.harness.observe.Informers;
import dev.fusebox.load.agents.Member;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The pods that were evicted or deleted, and those of them that should not have been. Thread-safe. */
final class PodWatch implements AutoCloseable {
    private final Set<String> allowedUids = ConcurrentHashMap.newKeySet();
    private final Set<String> endedUids = ConcurrentHashMap.newKeySet();
    private final Map<String, String> wronglyEndedNames = new ConcurrentHashMap<>();
    private final SharedIndexInformer<Pod> informer;

    PodWatch(KubernetesClient client) {
        informer = Informers.start(client.pods().inAnyNamespace(), new Informers.Handler<>(this::changed, this::ended));
    }

    private void changed(Pod pod) {
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            ended(pod);
        }
    }

    private void ended(Pod pod) {
        String uid = pod.getMetadata().getUid();
        if (endedUids.add(uid) && !allowedUids.contains(uid)) {
            wronglyEndedNames.put(uid, pod.getMetadata().getName());
        }
    }

    /** From now on, the end of this pod is no wrong action. */
    void allowEnd(Member pod) {
        allowedUids.add(pod.uid());
    }

    boolean hasEnded(Member pod) {
        return endedUids.contains(pod.uid());
    }

    /** Returns the names of the pods that ended without being allowed to. */
    List<String> wronglyEnded() {
        return List.copyOf(wronglyEndedNames.values());
    }

    @Override
    public void close() {
        informer.close();
    }
}
