package dev.fusebox.operator.rules;

import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.RemediationPolicy;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A group's recent repairs, as its status stores them.
 *
 * @param resume the hash of the resume annotation under which they were made
 * @param exhausted whether maxActions was reached, which lasts until that annotation has a new value
 */
public record RepairHistory(String resume, List<Entry> actions, boolean exhausted) {
    /** For this long, another attempt at a recorded action is not counted again. */
    private static final int RETRY_SECONDS = 600;

    private static final int MAX_ENTRIES = 1_000;

    /** One action, with the UID of its pod or node. */
    public record Entry(String id, String action, String uid, Instant at) {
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

    /** Returns whether maxActions allows no further action. */
    public boolean isSpent(RemediationPolicy policy, Instant now) {
        return exhausted || within(policy.windowSeconds(), now).count() >= policy.maxActions();
    }

    /** Returns the history with one more action, and without those that no rule looks at any more. */
    public RepairHistory with(Entry added, RemediationPolicy policy) {
        List<Entry> kept = Stream.concat(
                        Stream.of(added), within(Math.max(RETRY_SECONDS, policy.windowSeconds()), added.at))
                .limit(MAX_ENTRIES)
                .toList();
        return new RepairHistory(resume, kept, new RepairHistory(resume, kept, false).isSpent(policy, added.at));
    }

    Stream<Entry> within(int seconds, Instant now) {
        return actions.stream().filter(entry -> entry.isYoungerThan(seconds, now));
    }
}
