package dev.fusebox.world.cluster;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.member.Notice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Checks that no planned change is taken for a failure. */
public final class PlannedReferee {
    private final Consumer<String> violation;
    private final List<String> failures = new ArrayList<>();

    /** The pods that were well when their kubelet began to end them, and whose application has had no fault since. */
    private final Set<String> ending = new HashSet<>();

    /** By the name of a pod, the members of whose leave it was notified. */
    private final Map<String, Set<String>> leaves = new HashMap<>();

    PlannedReferee(Consumer<String> violation) {
        this.violation = violation;
    }

    /**
     * Returns all failures and burns that any member was notified of, apart from burns by {@code onLeave: Burn} and
     * tombstones, which only repeat an earlier burn.
     */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** Returns the members of whose leave the pod was notified. */
    public Set<String> leavesSeenBy(SimPod pod) {
        return Set.copyOf(leaves.getOrDefault(pod.name, Set.of()));
    }

    void terminationBegins(SimPod pod) {
        if (pod.isWell() && !pod.isBroken()) {
            ending.add(pod.name);
        }
    }

    void onFault(SimPod pod) {
        ending.remove(pod.name);
    }

    /** Only the application's failure is a violation by itself: faults of other pods can make a pod unreachable. */
    void onNotice(SimPod notified, Notice notice) {
        if (notice instanceof Notice.MemberLeft left) {
            leaves.computeIfAbsent(notified.name, name -> new HashSet<>())
                    .add(left.subject().value());
        } else if (notice instanceof Notice.MemberFailed failed
                && failed.verdict().kind() != VerdictKind.LEFT) {
            String subject = failed.verdict().subject().value();
            failures.add(notified + ": " + subject + " " + failed.verdict().kind());
            if (failed.verdict().kind() == VerdictKind.APPLICATION_FAILED && ending.remove(subject)) {
                violation.accept("the planned end of " + subject + " is taken for a failure: "
                        + failed.verdict().detail());
            }
        } else if (notice instanceof Notice.FuseBurnt burnt
                && burnt.cause().kind() != BurnCause.Kind.TOMBSTONE
                && burnt.cause().verdict().filter(VerdictKind.LEFT::equals).isEmpty()) {
            failures.add(notified + ": burnt by " + burnt.cause().kind() + " "
                    + burnt.cause().subjects());
        }
    }
}
