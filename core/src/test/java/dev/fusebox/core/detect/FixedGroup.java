package dev.fusebox.core.detect;

import dev.fusebox.core.roster.MemberId;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** A group as one member sees it: the members, and the possible receivers. */
record FixedGroup(Set<MemberId> members, Collection<MemberId> reachable) implements CounterExchange.Group {
    static FixedGroup of(List<MemberId> members, MemberId... reachable) {
        return new FixedGroup(Set.copyOf(members), List.of(reachable));
    }

    @Override
    public boolean contains(MemberId member) {
        return members.contains(member);
    }
}
