package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.Fuse;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.status.StatusSummary;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When the status of a group is to be written: the life of the fuse at once, everything else after a while, together. Time is an argument.
 * Not thread-safe, but for {@link #published}.
 */
final class StatusDebounce {
    private static final Logger LOG = LoggerFactory.getLogger(StatusDebounce.class);

    /** What is not the life of the fuse may wait and be written together. */
    private static final long QUIET_NANOS = 1_000_000_000L;

    /**
     * So long where more is about to come that should be seen in one piece: after a burn the next epoch, which carries the final counts
     * of the burn with it; after a detail, such as an agent's connection, what it leads to, such as a member.
     */
    private static final long MORE_TO_COME_NANOS = 5_000_000_000L;

    private volatile Optional<GroupState> published = Optional.empty();
    private Optional<Long> changedSinceNanos = Optional.empty();

    /** The group as it is to be written: what has changed since waits for its time. */
    Optional<GroupState> published() {
        return published;
    }

    /** The group as it is now; whether that is told, and whether just now. */
    Outcome update(GroupState state, long now) {
        Optional<GroupState> before = published;
        if (before.filter(state::equals).isPresent()) {
            changedSinceNanos = Optional.empty();
            return Outcome.UNCHANGED;
        }
        boolean urgent = before.filter(t -> t.life().equals(state.life())).isEmpty();
        long since = changedSinceNanos.orElse(now);
        boolean moreToCome = state.fuse() == Fuse.BURNT
                || before.map(StatusSummary::of)
                        .filter(StatusSummary.of(state)::equals)
                        .isPresent();
        if (!urgent && now - since < (moreToCome ? MORE_TO_COME_NANOS : QUIET_NANOS)) {
            changedSinceNanos = Optional.of(since);
            return Outcome.DEFERRED;
        }
        if (urgent) {
            int members = state.roster().size();
            LOG.info("group={} epoch={} fuse={} members={}", state.key(), state.epoch(), state.fuse(), members);
        }
        published = Optional.of(state);
        changedSinceNanos = Optional.empty();
        return Outcome.PUBLISHED;
    }

    /** What a look came to. */
    enum Outcome {
        /** It is as it was told. */
        UNCHANGED,
        /** It is to be written now. */
        PUBLISHED,
        /** It is another, and waits for its time. */
        DEFERRED
    }
}
