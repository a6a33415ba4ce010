package dev.fusebox.harness.trial;

import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.cluster.MemberPod;
import java.util.List;

/**
 * A group just before a fault.
 *
 * @param victim one of the members
 * @param members all members of the epoch
 * @param epoch the current, intact epoch
 * @param ownStalls the number of stalls of the survivors' agents so far
 */
public record TrialSetup(FaultKind fault, MemberPod victim, List<MemberPod> members, long epoch, double ownStalls) {
    public TrialSetup {
        members = List.copyOf(members);
    }

    /** Returns the members with an application that keeps running during the fault. */
    public List<MemberPod> survivors() {
        return fault.victimSurvives()
                ? members
                : members.stream().filter(member -> !member.equals(victim)).toList();
    }

    /** Returns the name of the pod or node that fails. */
    public String victimName() {
        return fault == FaultKind.NODE ? victim.node() : victim.name();
    }
}
