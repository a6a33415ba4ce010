package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.GroupController;
import dev.fusebox.operator.health.job.recovery.Actions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a line to the operator's log when a row of the recovery table begins to match for a job. */
final class RecoveryLog {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryLog.class);

    private RecoveryLog() {}

    /** Takes a group that has just been evaluated, and the table's actions before that. */
    static void newMatches(GroupController group, Actions before) {
        Set<Actions.Match> known = Set.copyOf(before.matches());
        // When all pods have ended, the last failure still matches a row, but an action on the whole job means nothing.
        boolean hasPods =
                group.state().filter(state -> !state.selected().isEmpty()).isPresent();
        group.recovery().actions().matches().stream()
                .filter(match ->
                        !known.contains(match) && (hasPods || !match.object().isEmpty()))
                .forEach(match -> LOG.info(
                        "group={} epoch={} the recovery rule \"{}\" matches: {}",
                        group.spec().key(),
                        group.epoch(),
                        match.rule().words(),
                        match.text()));
    }
}
