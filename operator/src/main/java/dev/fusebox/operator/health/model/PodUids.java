package dev.fusebox.operator.health.model;

import dev.fusebox.operator.facts.PodFact;
import java.util.Collection;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Builds sets of pod UIDs. The operator identifies a group's members by UID, because a pod's replacement can have the
 * same name.
 */
public final class PodUids {
    private PodUids() {}

    public static Set<String> uids(Collection<PodFact> pods) {
        return pods.stream().map(PodFact::uid).collect(Collectors.toSet());
    }

    /** Returns the UIDs in {@code of} that satisfy {@code which}. */
    public static Set<String> uids(Collection<String> of, Predicate<String> which) {
        return of.stream().filter(which).collect(Collectors.toSet());
    }
}
