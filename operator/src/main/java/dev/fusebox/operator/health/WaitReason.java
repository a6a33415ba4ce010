package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Describes what a group that is not intact waits for. Waiting is no failure; if it takes long, one event names the
 * awaited members. Not thread-safe; time is an argument.
 */
final class WaitReason {
    /** A group normally forms within this time, so no members are named earlier. */
    private static final long QUIET_NANOS = 2_000_000_000L;

    /** Time for the first pod of a StatefulSet to become Ready before the group counts as stalled. */
    private static final long HELD_UP_NANOS = 300_000_000_000L;

    private String what = "";
    private boolean named;
    private boolean announced;
    private Optional<Long> namedSinceNanos = Optional.empty();
    private Optional<RemediationView.Stall> heldUp = Optional.empty();
    private Optional<RemediationView.Stall> stall = Optional.empty();
    private long formingSinceNanos;

    WaitReason(long nowNanos) {
        formingSinceNanos = nowNanos;
    }

    String what() {
        return what;
    }

    /** Sets a reason that names no members. An empty text means that the group is not waiting. */
    void on(String something) {
        what = something;
        named = false;
    }

    /** Records that the group waits after a burn under reform Manual. */
    void onResume() {
        on("a person, because reform is Manual. To begin the next epoch, give the annotation " + GroupSpec.RESUME
                + " a new value");
    }

    /** Records that the barrier waits for these pods. */
    void onCommands(List<AwaitedPod> pods) {
        what = AwaitedPod.describe(pods);
        named = true;
        heldUp = Optional.empty();
    }

    /** Records that an epoch begins to form. */
    void forms(long nowNanos) {
        formingSinceNanos = nowNanos;
    }

    /**
     * Records that too few pods are ready to begin an epoch.
     *
     * @param selected the existing pods
     * @param ready UIDs of the pods that may be in the epoch
     */
    void onPods(List<PodFact> selected, Set<String> ready, int minMembers) {
        List<String> names = selected.stream()
                .filter(pod -> !ready.contains(pod.uid()))
                .map(PodFact::name)
                .toList();
        int uncreated = Math.max(0, minMembers - selected.size());
        String more = uncreated == 0 ? "" : uncreated + (uncreated == 1 ? " more pod" : " more pods");
        String separator = names.isEmpty() || more.isEmpty() ? "" : ", ";
        on(NameList.of(names) + separator + more, names.size() + uncreated, selected.size() + uncreated);
        heldUp = selected.stream()
                .filter(pod -> uncreated > 0 && pod.owner().kind().equals("StatefulSet"))
                .filter(pod -> pod.running() && pod.ready() == ConditionStatus.FALSE)
                .findFirst()
                .map(WaitReason::oneByOne);
    }

    private static RemediationView.Stall oneByOne(PodFact first) {
        return new RemediationView.Stall(
                RemediationView.Stall.Kind.MEMBERS_CANNOT_START,
                "StatefulSet " + first.owner().name() + " seems to start its pods one by one, and " + first.name()
                        + " is not Ready. If that pod waits for the group, this is a deadlock:"
                        + " recreate the StatefulSet with podManagementPolicy Parallel.");
    }

    /**
     * Records that the epoch waits for members of its first revision.
     *
     * @param silent UIDs of the members that have not reported the epoch
     * @param missing members that others report as missing
     * @param members the size of the roster
     */
    void onFirstMembers(
            long epoch,
            List<PodFact> selected,
            Collection<String> silent,
            List<MissingMember> missing,
            int members,
            long nowNanos) {
        Set<String> absent = new HashSet<>(silent);
        missing.forEach(one -> absent.add(one.uid()));
        if (absent.isEmpty() || nowNanos - formingSinceNanos < QUIET_NANOS) {
            on("members to acknowledge epoch " + epoch);
            return;
        }
        List<String> names = selected.stream()
                .filter(pod -> absent.contains(pod.uid()))
                .map(PodFact::name)
                .toList();
        on(NameList.of(names), names.size(), members);
        if (missing.stream().anyMatch(one -> one.unconnected() || one.refused())) {
            what += ": " + MissingMember.text(missing, selected);
        }
    }

    private void on(String members, int absent, int of) {
        what = absent + " of " + of + " members (" + members + ")";
        named = true;
        heldUp = Optional.empty();
    }

    /** Returns the stall, if only a person can end the wait. */
    Optional<RemediationView.Stall> stall() {
        return stall;
    }

    /** Returns an event when the group has waited {@code graceNanos} for named members; only one event per wait. */
    Optional<HealthEvent> event(long graceNanos, long nowNanos) {
        if (!named) {
            namedSinceNanos = Optional.empty();
            stall = Optional.empty();
            announced = false;
            return Optional.empty();
        }
        long since = namedSinceNanos.orElse(nowNanos);
        namedSinceNanos = Optional.of(since);
        stall = heldUp.filter(held -> nowNanos - since >= HELD_UP_NANOS);
        if (announced || nowNanos - since < graceNanos) {
            return Optional.empty();
        }
        announced = true;
        return Optional.of(new HealthEvent.Waits(what));
    }
}
