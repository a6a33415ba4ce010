package dev.fusebox.operator.health.model;

import dev.fusebox.operator.rules.Startup;
import java.util.Map;
import java.util.OptionalInt;

/**
 * What keeps a group from its full strength, apart from the verdicts of its members.
 *
 * @param startups by pod UID, of the pods whose start is not done
 * @param wanted the replicas that the group's StatefulSets and Deployments want; empty for other owners
 * @param afterFailure whether a member has failed since the group last had its full strength
 * @param unreplaced the number of pods that the group has lacked since that failure
 */
public record Availability(Map<String, Startup> startups, OptionalInt wanted, boolean afterFailure, int unreplaced) {
    /** Nothing is starting or lacking. */
    public static final Availability FULL = new Availability(Map.of(), OptionalInt.empty(), false, 0);

    /** Returns whether any member is starting. */
    public boolean hasStartingMember() {
        return startups.values().stream().anyMatch(Startup::isStarting);
    }

    /** Returns the start of that pod. */
    public Startup of(String uid) {
        return startups.getOrDefault(uid, Startup.DONE);
    }
}
