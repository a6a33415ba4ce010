package dev.fusebox.agent.wire;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A roster, given as its difference from an earlier one of the same group.
 *
 * @param changed the new roster, with only the members that are new or have changed
 * @param size the number of members in the new roster
 */
public record RosterDiff(long baseEpoch, long baseRevision, Roster changed, Set<MemberId> removed, int size) {
    public RosterDiff {
        removed = Set.copyOf(removed);
    }

    /** Decodes a difference. Throws {@link IllegalArgumentException} on anything out of range. */
    static RosterDiff decode(dev.fusebox.proto.v1.RosterDiff wire) {
        FieldValidator.count("removed", wire.getRemovedCount(), Roster.MAX_MEMBERS);
        return new RosterDiff(
                FieldValidator.positive("base epoch", wire.getBaseEpoch()),
                FieldValidator.positive("base revision", wire.getBaseRevision()),
                RosterCodec.decode(wire.getChanged()),
                wire.getRemovedList().stream().map(FieldValidator::member).collect(Collectors.toSet()),
                FieldValidator.inRange("size", wire.getSize(), 0, Roster.MAX_MEMBERS));
    }

    /** Returns the new roster, sorted by id like a whole one; empty if the difference does not fit this base. */
    public Optional<Roster> applyTo(Roster base) {
        List<RosterMember> members = new ArrayList<>(base.members());
        members.removeIf(member -> removed.contains(member.id()) || changed.contains(member.id()));
        members.addAll(changed.members());
        if (base.groupEpoch().epoch() != baseEpoch || base.revision() != baseRevision || members.size() != size) {
            return Optional.empty();
        }
        members.sort(Comparator.comparing(RosterMember::id));
        return Optional.of(new Roster(
                changed.groupEpoch(),
                changed.revision(),
                members,
                changed.detection(),
                changed.fate(),
                changed.burnOnLeave(),
                changed.ringSeed()));
    }
}
