package dev.fusebox.agent.supervisor;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;

/** Rosters of the members a and b with a chosen unresponsive timeout. */
public final class PatientRosters {
    private PatientRosters() {}

    public static Roster of(int unresponsiveMilliseconds, String addressOfA, String addressOfB) {
        DetectionSettings detection = new DetectionSettings(
                DetectorKind.PHI_ACCRUAL,
                1_000,
                200,
                8_000,
                5,
                3,
                250,
                30,
                false,
                unresponsiveMilliseconds,
                HangSettings.DEFAULTS);
        List<RosterMember> members = List.of(member("a", addressOfA), member("b", addressOfB));
        return new Roster(new GroupEpoch("ml/train", 1), 1, members, detection, Fate.NOTIFY, false);
    }

    private static RosterMember member(String name, String address) {
        return new RosterMember(new MemberId(name), name, address, "n", "", 1);
    }
}
