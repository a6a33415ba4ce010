package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What agents report about their own part in one epoch of a group. */
public record EpochReports(String group, long epoch, AgentStates agentStates) {
    /** Returns the agent's latest report, if it is about this epoch. */
    public Optional<GroupReport> of(String uid) {
        return agentStates.report(uid, group, epoch);
    }

    public boolean isIntact(String uid) {
        return of(uid).filter(r -> r.getFuse() == FuseState.INTACT).isPresent();
    }

    /** Returns whether the epoch is intact or burnt at that agent. */
    boolean hasFormed(String uid) {
        return of(uid).filter(r -> r.getFuse() != FuseState.FORMING).isPresent();
    }

    /** Returns whether the agent is attached, takes part in this epoch, and its application has not failed. */
    public boolean isPresent(String uid) {
        return agentStates.isAttached(uid)
                && of(uid).isPresent()
                && !agentStates.applicationFailed(uid)
                && !refuses(uid);
    }

    /** Returns the members whose agents refused the roster, and then the others that are reported as missing. */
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
