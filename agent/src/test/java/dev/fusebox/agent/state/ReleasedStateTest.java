package dev.fusebox.agent.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.Recording;
import dev.fusebox.agent.roster.ReleasedRosterTest;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The state file that the agent of each release has left. */
class ReleasedStateTest {
    @ParameterizedTest
    @MethodSource("dev.fusebox.agent.Recording#all")
    void stateFileOfEachReleaseKeepsItsCountersEpochsAndCauses(Recording recording) {
        MemberId a = new MemberId("a");
        Roster roster = new Roster(
                new GroupEpoch("g", 3),
                2,
                List.of(
                        new RosterMember(a, "pod-a", "10.0.0.1:7946", "n1", "z1", 1),
                        new RosterMember(new MemberId("b"), "", "10.0.0.2:7946", "", "", 2)),
                new DetectionSettings(DetectorKind.PHI_ACCRUAL, 1_000, 100, 9_000, 4, 0, 500, 20, true),
                Fate.NOTIFY,
                true,
                recording.isSince("0.4.0") ? 7 : 0);
        BurnCause isolated = new BurnCause(
                BurnCause.Kind.VERDICT,
                Optional.of(VerdictKind.ISOLATED),
                List.of(a),
                a,
                "nobody answers",
                true,
                Trigger.NONE);
        // Releases up to 0.3.0 stored only the phrase of this cause, and no trigger.
        BurnCause joined = BurnCause.signal(Trigger.JOINED, List.of(), new MemberId("b"), "a member joined");

        assertThat(new StateFile(recording.folder()).read())
                .isEqualTo(new PersistedState(
                        5,
                        8,
                        new PersistedEpochs(
                                List.of(
                                        new PersistedEpochs.PersistedEpoch(roster, FuseState.INTACT, Optional.empty()),
                                        new PersistedEpochs.PersistedEpoch(
                                                roster, FuseState.BURNT, Optional.of(isolated)),
                                        new PersistedEpochs.PersistedEpoch(
                                                ReleasedRosterTest.meant(recording),
                                                FuseState.BURNT,
                                                Optional.of(joined))),
                                List.of(new GroupEpoch("g", 1), new GroupEpoch("g", 2)))));
    }
}
