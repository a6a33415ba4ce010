package dev.fusebox.operator.kubernetes.watches;

import dev.fusebox.operator.facts.PodFact;
import io.fabric8.kubernetes.api.model.Pod;

/** Gets the pods of the watch beside the hub. Is called on the watches' threads, and must not block. */
public interface PodListener {
    /** Handles a new or changed pod, and the fact that was read from it. */
    void changed(Pod pod, PodFact fact);

    /** Handles a pod that is gone. */
    void deleted(String namespace, String uid);
}
