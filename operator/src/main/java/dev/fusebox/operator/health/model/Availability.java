package dev.fusebox.operator.health.model;

import dev.fusebox.operator.rules.Startup;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Says which pods of a group are still starting, and how many pods the group lacks since a failure. The condition Ready
 * and the repair rules need this beside the list of failed members: a member that is starting has not failed, but is
 * not healthy yet, and a failed pod leaves that list when it is evicted, although the group still lacks it.
 *
 * @param startups by pod UID, the state of each member that is starting, or is not healthy by its probes or its check
 * @param wanted the replicas that the group's StatefulSets and Deployments want; empty for other owners
 * @param afterFailure whether a member has failed since the group last had all its pods healthy
 * @param unreplaced the number of pods that the group still lacks after that failure
 * @param mostHealthy how many members the group has had healthy at once; the largest int if that is unknown
 * @param unproven the UIDs of the pods that this leader of the operator has never seen healthy
 */
public record Availability(
        Map<String, Startup> startups,
        OptionalInt wanted,
        boolean afterFailure,
        int unreplaced,
        int mostHealthy,
        Set<String> unproven) {
    /** The availability of a group in which no pod is starting or lacking. */
    public static final Availability FULL =
            new Availability(Map.of(), OptionalInt.empty(), false, 0, Integer.MAX_VALUE, Set.of());

    /** Returns whether any member is starting. */
    public boolean hasStartingMember() {
        return startups.values().stream().anyMatch(Startup::isStarting);
    }

    /** Returns how far the pod's start has got; {@link Startup#DONE} if none is under way. */
    public Startup of(String uid) {
        return startups.getOrDefault(uid, Startup.DONE);
    }
}
