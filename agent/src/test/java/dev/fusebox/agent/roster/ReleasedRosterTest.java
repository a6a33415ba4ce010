package dev.fusebox.agent.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.Recording;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Roster files with every field that their release knows. */
public class ReleasedRosterTest {
    private static final MemberId A = new MemberId("a");

    /** Returns what the release's file says. A field that the release lacks has its default. */
    public static Roster meant(Recording recording) {
        DetectionSettings first =
                new DetectionSettings(DetectorKind.HEARTBEAT_DEADLINE, 1_500, 100, 9_000, 4, 2, 500, 20, true);
        HangSettings hang = new HangSettings(
                30,
                300,
                recording.isSince("0.3.0") ? 600 : 0,
                recording.isSince("0.4.0") ? 120 : 0,
                first.hang().learnt());
        return new Roster(
                new GroupEpoch("team/trainer", 7),
                2,
                List.of(
                        new RosterMember(A, "pod-a", "10.0.0.1:7946", "n1", "z1", 1),
                        new RosterMember(new MemberId("b"), "", "[fd00::2]:7946", "", "", 2)),
                new DetectionSettings(
                        DetectorKind.HEARTBEAT_DEADLINE,
                        1_500,
                        100,
                        9_000,
                        4,
                        2,
                        500,
                        20,
                        true,
                        recording.isSince("0.1.0") ? 4_000 : first.unresponsiveTimeoutMilliseconds(),
                        recording.isSince("0.2.0") ? hang : first.hang(),
                        recording.isSince("0.3.0") ? 300 : first.refusedTimeoutMilliseconds()),
                Fate.NOTIFY,
                true);
    }

    @ParameterizedTest
    @MethodSource("dev.fusebox.agent.Recording#all")
    void rosterFileOfEachReleaseKeepsItsMeaning(Recording recording) throws RosterFileException {
        assertThat(RosterFile.read(recording.folder().resolve("roster.json"), A))
                .isEqualTo(meant(recording));
    }
}
