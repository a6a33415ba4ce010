package dev.fusebox.agent.roster;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;

/** A roster file with every field that release 0.1.0-alpha knows. */
class ReleasedRosterTest {
    @Test
    void rosterFileWrittenForAnEarlierReleaseKeepsItsMeaning() throws URISyntaxException, RosterFileException {
        MemberId a = new MemberId("a");
        Path file = Path.of(Objects.requireNonNull(ReleasedRosterTest.class.getResource("/0.1.0-alpha/roster.json"))
                .toURI());

        assertThat(RosterFile.read(file, a))
                .isEqualTo(new Roster(
                        new GroupEpoch("team/trainer", 7),
                        2,
                        List.of(
                                new RosterMember(a, "pod-a", "10.0.0.1:7946", "n1", "z1", 1),
                                new RosterMember(new MemberId("b"), "", "[fd00::2]:7946", "", "", 2)),
                        new DetectionSettings(DetectorKind.HEARTBEAT_DEADLINE, 1_500, 100, 9_000, 4, 2, 500, 20, true),
                        Fate.NOTIFY,
                        true));
    }
}
