package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.status.StatusSummary;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to write a group's status: a change of epoch or fuse at once, other changes in a batch after a delay.
 * Time is an argument. Not thread-safe, except for {@link #published}.
 */
final class StatusDebounce {
    private static final Logger LOG = LoggerFactory.getLogger(StatusDebounce.class);

    /** Delay for changes other than those of epoch and fuse. */
    private static final long QUIET_NANOS = 1_000_000_000L;

    /**
     * Delay when a related change is expected that belongs in the same write. A burn is followed by the next epoch,
     * which carries the burn's counts; a detail, such as an attached agent, by its effect, such as a new member.
     */
    private static final long MORE_TO_COME_NANOS = 5_000_000_000L;

    private volatile Optional<GroupState> published = Optional.empty();
    private Optional<Long> changedSinceNanos = Optional.empty();

    /** Returns the state to write, without the changes that are still delayed. */
    Optional<GroupState> published() {
        return published;
    }

    /** Publishes or defers the group's current state, and returns which. */
    Outcome update(GroupState state, long now) {
        Optional<GroupState> before = published;
        if (before.filter(state::equals).isPresent()) {
            changedSinceNanos = Optional.empty();
            return Outcome.UNCHANGED;
        }
        boolean urgent = before.filter(t -> t.life().equals(state.life())).isEmpty();
        long since = changedSinceNanos.orElse(now);
        // RemediationAllowed must turn True before the repair's requests are sent.
        boolean atOnce = urgent || StatusSummary.allowsRepairAgain(before.orElseThrow(), state);
        if (!atOnce && (now - since < QUIET_NANOS || (now - since < MORE_TO_COME_NANOS && isMoreToCome(state)))) {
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

    private boolean isMoreToCome(GroupState state) {
        return state.fuse() == Fuse.BURNT
                || published.map(StatusSummary::of).equals(Optional.of(StatusSummary.of(state)));
    }

    /** The result of {@link #update}. */
    enum Outcome {
        /** The state equals the published one. */
        UNCHANGED,
        /** The state was published and must be written now. */
        PUBLISHED,
        /** The state changed, but its delay has not passed. */
        DEFERRED
    }
}
