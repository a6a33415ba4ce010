package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A group's recent repairs, as its status stores them.
 *
 * @param resume the hash of the resume annotation under which they were made
 * @param exhausted whether maxActions was reached, which lasts until that annotation has a new value
 */
public record RepairHistory(String resume, List<Entry> actions, boolean exhausted) {
    /** For this long, remediation.replace remembers a rank's failures, and what it has done about them. */
    public static final int MEMORY_SECONDS = 6 * 3_600;

    /** For this long, another attempt at a recorded action is not counted again. */
    private static final int RETRY_SECONDS = 600;

    private static final int MAX_ENTRIES = 1_000;

    /** Ends the id of an entry that continues a repair, and so counts against no budget. */
    private static final String LATER_STEP = ".step";

    /** One action, with the UID of its pod or node. */
    public record Entry(String id, String action, String uid, Instant at) {
        static Entry ofLaterStep(String repair, Action step, Instant at) {
            return new Entry(repair + LATER_STEP, step.name(), step.uid(), at);
        }

        /** Returns the parts of the id, if remediation.replace has made the entry. */
        public Optional<RemovalId> removal() {
            return RemovalId.parse(id);
        }

        private boolean isYoungerThan(int seconds, Instant now) {
            return at.plusSeconds(seconds).isAfter(now);
        }
    }

    /** Returns the history of a group without repairs. */
    public static RepairHistory empty(GroupSpec spec) {
        return new RepairHistory(Integer.toHexString(spec.resume().hashCode()), List.of(), false);
    }

    /** Returns the history that counts now: empty after a resume, and without times from a clock that was ahead. */
    public RepairHistory current(GroupSpec spec, Instant now) {
        if (!spec.resume().isEmpty() && !empty(spec).resume.equals(resume)) {
            return empty(spec);
        }
        return new RepairHistory(
                resume,
                actions.stream()
                        .map(e -> e.at.isAfter(now) ? new Entry(e.id, e.action, e.uid, now) : e)
                        .toList(),
                exhausted);
    }

    /** Returns whether the action was recorded lately. */
    public boolean contains(String id, Instant now) {
        return within(RETRY_SECONDS, now).anyMatch(entry -> entry.id.equals(id));
    }

    /** Returns whether the first or a later step of the repair was recorded lately. */
    public boolean containsStepOf(String id, Instant now) {
        return contains(id, now) || contains(id + LATER_STEP, now);
    }

    /** Returns the newest restart in place of that pod. */
    Optional<Entry> restartOf(String uid) {
        return actions.stream()
                .filter(entry -> entry.action.equals("Restart") && entry.uid.equals(uid))
                .findFirst();
    }

    /** Returns whether the group has removed another silent pod from the live node on which this one is. */
    public boolean hasRemovedPredecessorOf(GroupSpec spec, PodFact pod) {
        String id = RepairSituation.silentPodId(spec, pod.node());
        return actions.stream().anyMatch(entry -> entry.id.equals(id) && !entry.uid.equals(pod.uid()));
    }

    /** Returns whether the same action on the same object is recorded. */
    boolean has(Entry step) {
        return actions.stream().anyMatch(entry -> entry.action.equals(step.action) && entry.uid.equals(step.uid));
    }

    /** Returns whether maxActions allows no further action. */
    public boolean isSpent(RemediationPolicy policy, Instant now) {
        List<Optional<RemovalId>> ids = within(policy.windowSeconds(), now)
                .filter(entry -> !entry.id.endsWith(LATER_STEP))
                .map(Entry::removal)
                .toList();
        long removals = ids.stream()
                .flatMap(Optional::stream)
                .filter(id -> id.kind() != RemovalId.Kind.STAY)
                .map(RemovalId::ofAllRanks)
                .distinct()
                .count();
        return isLatched(policy)
                || removals + ids.stream().filter(Optional::isEmpty).count() >= policy.maxActions();
    }

    /** Returns the reason against further actions, once maxActions is used up. */
    public Optional<Reason> againstBudget(RemediationPolicy policy, Instant now) {
        Reason reason = policy.replace() ? Reason.BUDGET_DELAYS : Reason.BUDGET_EXHAUSTED;
        return isSpent(policy, now) ? Optional.of(reason) : Optional.empty();
    }

    /** Returns whether only a person can allow further actions. Under remediation.replace, a budget only delays. */
    public boolean isLatched(RemediationPolicy policy) {
        return exhausted && !policy.replace();
    }

    /** Returns whether the budget has counted the action, or another one of the same repair. */
    boolean hasCounted(String id, Instant now) {
        Optional<RemovalId> repair = RemovalId.parse(id).map(RemovalId::ofAllRanks);
        return repair.isEmpty()
                ? contains(id, now)
                : within(RETRY_SECONDS, now)
                        .anyMatch(entry ->
                                entry.removal().map(RemovalId::ofAllRanks).equals(repair));
    }

    /** Returns the newest entry of that kind about that rank, unless it is too old to count. */
    public Optional<Entry> latest(RemovalId.Kind kind, String rank, Instant now) {
        return within(MEMORY_SECONDS, now)
                .filter(entry -> entry.removal()
                        .filter(id -> id.kind() == kind && id.rank().equals(rank))
                        .isPresent())
                .findFirst();
    }

    /** Returns the largest number of lost pods that were replaced for one rank after that time. */
    public int mostReplacementsOfOneRank(Instant since) {
        Map<String, Set<String>> podsByRank = new HashMap<>();
        for (Entry entry : actions) {
            entry.removal()
                    .filter(id -> id.kind() == RemovalId.Kind.REPLACE && entry.at.isAfter(since))
                    .ifPresent(id -> podsByRank
                            .computeIfAbsent(id.rank(), rank -> new HashSet<>())
                            .add(entry.uid));
        }
        return podsByRank.values().stream().mapToInt(Set::size).max().orElse(0);
    }

    /** Returns the history with one more action, and without those that no rule looks at any more. */
    public RepairHistory with(Entry added, RemediationPolicy policy) {
        int seconds = Math.max(policy.replace() ? MEMORY_SECONDS : RETRY_SECONDS, policy.windowSeconds());
        List<Entry> kept = Stream.concat(Stream.of(added), within(seconds, added.at))
                .limit(MAX_ENTRIES)
                .toList();
        return new RepairHistory(
                resume,
                kept,
                !policy.replace() && new RepairHistory(resume, kept, exhausted).isSpent(policy, added.at));
    }

    Stream<Entry> within(int seconds, Instant now) {
        return actions.stream().filter(entry -> entry.isYoungerThan(seconds, now));
    }
}
