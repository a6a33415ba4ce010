package dev.fusebox.operator.health.service;

import dev.fusebox.operator.health.model.Since;
import java.util.Collection;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers how many members a service has had, and which pods have served. A pod that only adds to that number, such as
 * a preview or a backup, is no loss to the service while it is down. Not thread-safe; time is an argument.
 */
final class ServedMembers {
    /** A group that has been whole for this long with fewer members has shrunk, and is not between two pods. */
    private static final int SHRUNK_SECONDS = 60;

    private final Set<String> served = new HashSet<>();
    private final Since whole = new Since();
    private int healthyBefore;
    private int most = Integer.MAX_VALUE;

    /** Takes the UIDs of the selected pods and of the healthy among them, and how many their owners want. */
    void update(Collection<String> selected, Set<String> healthy, OptionalInt wanted, long nowNanos) {
        served.addAll(healthy);
        served.retainAll(selected);
        if (whole.hasLasted(SHRUNK_SECONDS, nowNanos)) {
            most = healthyBefore;
        }
        boolean isWhole = !selected.isEmpty() && healthy.size() == selected.size();
        whole.update(isWhole && healthy.size() == healthyBefore, nowNanos);
        whole.update(isWhole, nowNanos);
        healthyBefore = healthy.size();
        most = most == Integer.MAX_VALUE && isWhole ? healthy.size() : Math.max(most, healthy.size());
        // After a scale-down, a Job's pod can join and make the wanted number unknown, so that number is kept here.
        most = isWhole ? Math.min(most, wanted.orElse(most)) : most;
    }

    /** Returns the most members that have been healthy at once. It has no limit until the group was seen whole. */
    int most() {
        return most;
    }

    /** Returns those of the pods that this leader has never seen healthy. */
    Set<String> unproven(Collection<String> selected) {
        return selected.stream().filter(uid -> !served.contains(uid)).collect(Collectors.toSet());
    }
}
