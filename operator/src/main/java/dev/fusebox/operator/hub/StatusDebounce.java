package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.job.recovery.Rung;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.status.StatusSummary;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to write a group's status: a change of epoch or fuse at once, other changes in a batch after a delay.
 * Time is an argument. Not thread-safe, except for {@link #published} and {@link #latest}.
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
    private volatile Optional<GroupState> latest = Optional.empty();
    private final Since deferred = new Since();

    /** Returns the state to write, without the changes that are still delayed. */
    Optional<GroupState> published() {
        return published;
    }

    /** Returns the state with those changes. */
    Optional<GroupState> latest() {
        return latest;
    }

    /** Publishes or defers the group's current state, and returns which. */
    Outcome update(GroupState state, long now) {
        latest = Optional.of(state);
        Optional<GroupState> before = published;
        if (before.filter(state::equals).isPresent()) {
            deferred.update(false, now);
            return Outcome.UNCHANGED;
        }
        boolean urgent = before.filter(t -> t.life().equals(state.life())).isEmpty();
        long waitedNanos = deferred.length(now).toNanos();
        // RemediationAllowed must turn True before the repair's requests are sent.
        boolean atOnce = urgent
                || !rungsTaken(before.orElseThrow()).equals(rungsTaken(state))
                || StatusSummary.allowsRepairAgain(before.orElseThrow(), state);
        if (!atOnce && (waitedNanos < QUIET_NANOS || (waitedNanos < MORE_TO_COME_NANOS && isMoreToCome(state)))) {
            deferred.update(true, now);
            return Outcome.DEFERRED;
        }
        if (urgent) {
            int members = state.roster().size();
            LOG.info("group={} epoch={} fuse={} members={}", state.key(), state.epoch(), state.fuse(), members);
        }
        published = Optional.of(state);
        deferred.update(false, now);
        return Outcome.PUBLISHED;
    }

    /** The next leader must know at once of a rung that has removed pods, or ended their commands. */
    private static List<Rung> rungsTaken(GroupState state) {
        return state.attempts()
                .runs()
                .flatMap(entry -> entry.next().stream())
                .filter(rung -> rung != Rung.RESTART)
                .toList();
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
