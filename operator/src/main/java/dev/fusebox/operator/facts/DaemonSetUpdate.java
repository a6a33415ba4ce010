package dev.fusebox.operator.facts;

import java.util.Collection;
import java.util.Optional;

/** Tells from the labels of a DaemonSet's pods which of them its update has yet to replace. Pure. */
public final class DaemonSetUpdate {
    /** The DaemonSet's controller sets this label. Its number grows with each change of the pod template. */
    private static final String GENERATION = "pod-template-generation";

    private DaemonSetUpdate() {}

    /** Returns whether one of those pods has the same DaemonSet as this one, and a newer template. */
    public static boolean isAwaitedBy(PodFact pod, Collection<PodFact> pods) {
        return generation(pod)
                .filter(own -> pods.stream()
                        .filter(other -> other.owner().equals(pod.owner()))
                        .flatMap(other -> generation(other).stream())
                        .anyMatch(newer -> newer > own))
                .isPresent();
    }

    private static Optional<Long> generation(PodFact pod) {
        return Optional.ofNullable(pod.labels().get(GENERATION))
                .filter(text -> pod.owner().isDaemonSet() && text.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }
}
