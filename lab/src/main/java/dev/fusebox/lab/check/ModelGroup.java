package dev.fusebox.lab.check;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.stream.IntStream;

/** The names and rosters of the modelled group. */
final class ModelGroup {
    static final String NAME = "g";

    /** A placeholder for the origin of a burn. */
    static final MemberId ANY_MEMBER = new MemberId("anybody");

    private ModelGroup() {}

    static MemberId member(int number) {
        return new MemberId("m" + number);
    }

    static GroupEpoch epoch(int number) {
        return new GroupEpoch(NAME, number);
    }

    /** Returns one roster per epoch, all with the same members. */
    static List<Roster> rosters(SearchBounds bounds) {
        List<RosterMember> members = IntStream.range(0, bounds.members())
                .mapToObj(i -> new RosterMember(member(i), "m" + i, "m" + i + ":7946", "n" + i, "", 1))
                .toList();
        return IntStream.rangeClosed(1, bounds.epochs())
                .mapToObj(e -> new Roster(epoch(e), 1, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false))
                .toList();
    }
}
