package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A view of what each agent has reported about its own part in one epoch. A report about any other epoch counts as no
 * report, so that old state is never taken for an acknowledgement of this one. Agents are identified by their pod's
 * UID.
 *
 * @param group the FailureGroup's key, as namespace/name
 * @param epoch the epoch's number
 */
public record EpochReports(String group, long epoch, AgentStates agentStates) {
    /** Returns the agent's latest report, if it is about this epoch. */
    public Optional<GroupReport> of(String uid) {
        return agentStates.report(uid, group, epoch);
    }

    /** Returns whether the agent reports that the epoch has formed, and that no failure has ended it. */
    public boolean isIntact(String uid) {
        return of(uid).filter(r -> r.getFuse() == FuseState.INTACT).isPresent();
    }

    /** Returns whether the agent is past forming the epoch: it reports the epoch as intact, or as ended. */
    boolean hasFormed(String uid) {
        return of(uid).filter(r -> r.getFuse() != FuseState.FORMING).isPresent();
    }

    /** Returns whether the agent is connected and takes part in this epoch, and its application has not failed. */
    public boolean isPresent(String uid) {
        return agentStates.isAttached(uid)
                && of(uid).isPresent()
                && !agentStates.applicationFailed(uid)
                && !refuses(uid);
    }

    /**
     * Returns the members that take no part in the epoch. First come those whose agents have refused the group, because
     * it would exceed their limit on groups or on members. Then come the others from {@code reported}, which lists the
     * members that their peers have never heard from.
     */
    public List<MissingMember> missing(Collection<String> members, List<MissingMember> reported) {
        return Stream.concat(
                        members.stream().filter(this::refuses).map(uid -> new MissingMember(uid, false, true)),
                        reported.stream().filter(one -> !refuses(one.uid())))
                .toList();
    }

    private boolean refuses(String uid) {
        return agentStates.refuses(uid, group);
    }
}
