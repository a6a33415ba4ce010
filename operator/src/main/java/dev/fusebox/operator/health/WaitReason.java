package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.PodFact;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a group waits for that is not intact, in words. To wait is no failure: where it takes long, one event says for whom. Not
 * thread-safe; time is an argument.
 */
final class WaitReason {
    /** A group forms in less than that if nothing is in its way; before, nobody is named. */
    private static final long QUIET_NANOS = 2_000_000_000L;

    /** The first pod of a StatefulSet may take so long to be Ready by itself. */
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

    /** For something else than certain members; for nothing if that is empty. */
    void on(String something) {
        what = something;
        named = false;
    }

    /** An epoch begins to form. */
    void forms(long nowNanos) {
        formingSinceNanos = nowNanos;
    }

    /**
     * For enough pods to begin an epoch with.
     *
     * @param selected those that there are
     * @param ready UIDs of those that may be in it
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
                "unless its podManagementPolicy is Parallel, StatefulSet "
                        + first.owner().name() + " makes no further pod before " + first.name()
                        + " is Ready; if that waits for the group, neither ever ends: make the StatefulSet anew with Parallel");
    }

    /**
     * For those without whom an epoch does not become intact.
     *
     * @param silent UIDs of those that never spoke of the epoch
     * @param missing whom others miss in it
     * @param members how many it has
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
        if (missing.stream().anyMatch(MissingMember::unconnected)) {
            what += ": " + MissingMember.text(missing, selected);
        }
    }

    private void on(String members, int absent, int of) {
        what = members + " (" + absent + " of " + of + ")";
        named = true;
        heldUp = Optional.empty();
    }

    /** Whether only a person can end it. */
    Optional<RemediationView.Stall> stall() {
        return stall;
    }

    /** News once it has waited for certain members for so long: once, until it waits for none. */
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
