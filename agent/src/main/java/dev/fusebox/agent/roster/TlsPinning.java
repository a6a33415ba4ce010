package dev.fusebox.agent.roster;

import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;

/**
 * Prevents a member's downgrade from TLS to plain text: a pod never loses its certificate. A new leader lists a member
 * with plain text until its agent has attached, and any pod could then impersonate that member.
 */
public final class TlsPinning {
    private TlsPinning() {}

    /**
     * Returns the new roster, with TLS for each member that has TLS in a known roster.
     *
     * @param known the current rosters
     */
    public static Roster pin(Roster fresh, List<Roster> known) {
        List<RosterMember> members = fresh.members().stream()
                .map(member -> hadTls(member.id(), known) ? withTls(member) : member)
                .toList();
        return members.equals(fresh.members())
                ? fresh
                : new Roster(
                        fresh.groupEpoch(),
                        fresh.revision(),
                        members,
                        fresh.detection(),
                        fresh.fate(),
                        fresh.burnOnLeave(),
                        fresh.ringSeed());
    }

    private static boolean hadTls(MemberId id, List<Roster> known) {
        return known.stream()
                .flatMap(roster -> roster.member(id).stream())
                .anyMatch(member -> PeerAddress.isTls(member.address()));
    }

    private static RosterMember withTls(RosterMember member) {
        return PeerAddress.isTls(member.address())
                ? member
                : new RosterMember(
                        member.id(),
                        member.name(),
                        PeerAddress.text(member.address(), true),
                        member.node(),
                        member.zone(),
                        member.joinedRevision(),
                        member.rankOrder());
    }
}
