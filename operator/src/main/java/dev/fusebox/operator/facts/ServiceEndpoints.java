package dev.fusebox.operator.facts;

import java.util.Map;
import java.util.Set;

/**
 * The pods behind one Service, from its EndpointSlices.
 *
 * @param ports the TCP ports on which each pod serves, by its UID
 * @param serving the UIDs of the pods that are ready and do not terminate
 */
public record ServiceEndpoints(Map<String, Set<Integer>> ports, Set<String> serving) {
    /** Returns whether the Service has that pod, and no other that serves, apart from those that are known to be out. */
    public boolean restsOn(String uid, Set<String> out) {
        return ports.containsKey(uid) && serving.stream().allMatch(other -> other.equals(uid) || out.contains(other));
    }
}
