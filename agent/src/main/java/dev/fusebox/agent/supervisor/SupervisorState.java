package dev.fusebox.agent.supervisor;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport.OnJoin;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.util.Optional;

/**
 * What one {@code fusebox-run} last said about itself.
 *
 * @param group the group's name, with or without its namespace; empty while the supervisor waits for any group
 * @param epoch the epoch of its latest command; 0 before the first
 * @param graceMilliseconds the option {@code --grace}
 * @param failureLimit the number of failures at which the user's own options end the command; 0 for none
 * @param hardLeaseMilliseconds the length of the hard lease that its command holds; 0 for none
 * @param onJoin the option {@code --on-join}
 * @param options empty if the supervisor has sent none that are valid
 */
public record SupervisorState(
        String group,
        State state,
        long epoch,
        int graceMilliseconds,
        int failureLimit,
        int hardLeaseMilliseconds,
        OnJoin onJoin,
        Optional<SupervisorOptions> options) {

    /** Returns the same state with a hard lease of that length. */
    public SupervisorState holding(int milliseconds) {
        return new SupervisorState(group, state, epoch, graceMilliseconds, failureLimit, milliseconds, onJoin, options);
    }

    /** Returns the epoch in which its command runs. Such a supervisor knows its group's full name. */
    Optional<GroupEpoch> runsIn() {
        return state == State.RUNNING && epoch > 0 && !group.isEmpty()
                ? Optional.of(new GroupEpoch(group, epoch))
                : Optional.empty();
    }

    /** Returns whether the supervisor belongs to the group with that full name. */
    boolean isOf(String fullName) {
        return group.isEmpty() || fullName.equals(group) || fullName.endsWith("/" + group);
    }

    /** Returns whether the supervisor has yet to finish with an epoch before that one. */
    boolean holdsUp(long nextEpoch) {
        return (state == State.RUNNING || state == State.PAUSED) && epoch < nextEpoch;
    }

    SupervisorState ended() {
        return new SupervisorState(group, State.ENDED, epoch, graceMilliseconds, failureLimit, 0, onJoin, options);
    }
}
