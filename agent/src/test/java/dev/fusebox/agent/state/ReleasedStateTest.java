package dev.fusebox.agent.state;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The state file that an agent of release 0.1.0-alpha left: {@code testing/compat/record}. */
class ReleasedStateTest {
    @Test
    void stateFileWrittenByAnEarlierReleaseIsStillReadable() throws URISyntaxException {
        MemberId a = new MemberId("a");
        Roster roster = new Roster(
                new GroupEpoch("g", 3),
                2,
                List.of(
                        new RosterMember(a, "pod-a", "10.0.0.1:7946", "n1", "z1", 1),
                        new RosterMember(new MemberId("b"), "", "10.0.0.2:7946", "", "", 2)),
                new DetectionSettings(DetectorKind.PHI_ACCRUAL, 1_000, 100, 9_000, 4, 0, 500, 20, true),
                Fate.NOTIFY,
                true);
        BurnCause isolated = new BurnCause(
                BurnCause.Kind.VERDICT,
                Optional.of(VerdictKind.ISOLATED),
                List.of(a),
                a,
                "nobody answers",
                true,
                Trigger.NONE);
        Path folder = Path.of(Objects.requireNonNull(ReleasedStateTest.class.getResource("/0.1.0-alpha"))
                .toURI());

        assertThat(new StateFile(folder).read())
                .isEqualTo(new PersistedState(
                        5,
                        8,
                        new PersistedEpochs(
                                List.of(
                                        new PersistedEpochs.PersistedEpoch(roster, FuseState.INTACT, Optional.empty()),
                                        new PersistedEpochs.PersistedEpoch(
                                                roster, FuseState.BURNT, Optional.of(isolated))),
                                List.of(new GroupEpoch("g", 1), new GroupEpoch("g", 2)))));
    }
}
