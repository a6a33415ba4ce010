package dev.fusebox.operator.repair.replica;

import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.ReplacementSituation;
import dev.fusebox.operator.rules.Situation;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Lets the replicas of one server be replaced on live nodes one at a time. Each replica is a group of its own, and a
 * fault of the network can hold all of them out together. They would serve again as soon as it ends, but not if all
 * were loading the model by then. Not thread-safe; time is an argument.
 */
public final class ReplicaTurns {
    /** Within this time, the watch shows an eviction, and a controller follows the last old pod with a new one. */
    private static final int GAP_SECONDS = 10;

    /** When a replica's pod was last seen to end or load, or was about to be evicted. */
    private record Activity(PodFact pod, long nanos) {}

    /** By the pod's UID. */
    private final Map<String, Activity> recent = new HashMap<>();

    /** Returns whether that removal has to wait, because another replica of the pod's server ends or loads. */
    public boolean delays(GroupSpec spec, PodFact pod, Removal removal, ClusterView cluster) {
        if (!takesTurns(spec, pod, removal)) {
            return false;
        }
        Moment now = cluster.now();
        recent.values().removeIf(last -> now.secondsSince(last.nanos()) >= GAP_SECONDS);
        cluster.facts().podsIn(pod.namespace()).stream()
                .filter(other -> isOfOtherReplica(other, pod, spec) && endsOrLoads(other, now.wall()))
                .forEach(other -> recent.put(other.uid(), new Activity(other, now.nanos())));
        return recent.values().stream().anyMatch(last -> isOfOtherReplica(last.pod(), pod, spec));
    }

    /** Records the end of an attempt, whatever its result, because a request without an answer may have had effect. */
    public void attempted(Situation repair, Moment now) {
        if (repair instanceof ReplacementSituation replacement
                && takesTurns(repair.spec(), repair.pod(), replacement.removal())) {
            recent.put(repair.pod().uid(), new Activity(repair.pod(), now.nanos()));
        }
    }

    private static boolean takesTurns(GroupSpec spec, PodFact pod, Removal removal) {
        return removal.ground() == Removal.Ground.NO_ANSWER && pod.live() && spec.recreatesReplicaOf(pod);
    }

    /** The owner's UID is that of the pod's StatefulSet, which differs between replicas. */
    private static boolean isOfOtherReplica(PodFact other, PodFact pod, GroupSpec spec) {
        return other.namespace().equals(pod.namespace())
                && other.owner().kind().equals(pod.owner().kind())
                && other.owner().name().equals(pod.owner().name())
                && !spec.selects(other);
    }

    /** Returns whether the pod terminates or has never been ready, and has not been stuck like that for long. */
    private static boolean endsOrLoads(PodFact pod, Instant wall) {
        ContainerStart start = pod.containers().start();
        boolean hasLoaded = start.untilReady().isPresent() || start.lostReadiness();
        Optional<Instant> since = pod.command()
                .deletion()
                .map(deletion -> deletion.deadline().minusSeconds(deletion.graceSeconds()))
                .or(() -> pod.scheduling().createdAt().filter(_ -> !hasLoaded));
        return since.filter(at -> wall.isBefore(at.plus(ContainerStart.LONGEST_LOAD)))
                .isPresent();
    }
}
