package dev.fusebox.core.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.time.Nanos;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpochStatusTest {
    private final VirtualGroup group = new VirtualGroup(3, 3, 5);

    private long silenceMilliseconds(int number) {
        return Nanos.toMillis(
                group.node(number).member.epochs(group.now()).getFirst().silenceNanos());
    }

    @Test
    void silenceGrowsOnlyAtTheMemberThatIsCutOff() {
        group.formed().cut(Set.of(VirtualGroup.m(0)));

        group.run(600);

        assertThat(silenceMilliseconds(0)).isBetween(550L, 850L);
        assertThat(silenceMilliseconds(1)).isLessThanOrEqualTo(250);
    }

    @Test
    void memberWhosePeersHaveAllLeftHasNoSilence() {
        group.formed();
        group.give(1, new Input.Leaving("done"));
        group.give(2, new Input.Leaving("done"));
        group.run(500);
        group.kill(1);
        group.kill(2);

        group.run(60_000);

        assertThat(group.fuse(0)).isEqualTo(FuseState.INTACT);
        assertThat(silenceMilliseconds(0)).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "PHI_ACCRUAL, 9000, 250, 2000, 9250",
        "PHI_ACCRUAL, 10, 10000, 2000, 10900",
        "PHI_ACCRUAL, 1000, 10000, 60000, 60000",
        "PING, 9000, 250, 2000, 9250"
    })
    void longestTimeoutFollowsTheRostersSettingsUnderEveryDetector(
            DetectorKind detector, int timeout, int suspicion, int unresponsive, long longest) {
        DetectionSettings settings = new DetectionSettings(
                detector,
                timeout,
                200,
                8_000,
                5,
                3,
                suspicion,
                30,
                false,
                unresponsive,
                DetectionSettings.DEFAULTS.hang());
        EpochStatus status = new EpochStatus(
                group.roster(new GroupEpoch("g", 1), 1, settings, Fate.NOTIFY, 0), FuseState.INTACT, false, 0);

        assertThat(Nanos.toMillis(status.longestTimeoutNanos())).isEqualTo(longest);
    }

    @Test
    void wordThatAnEpochHasEndedBurnsThatEpochButNoLaterOne() {
        group.formed();

        group.give(0, new Input.EpochEnded(VirtualGroup.GROUP, 0, "earlier"));
        assertThat(group.fuse(0)).isEqualTo(FuseState.INTACT);
        group.give(0, new Input.EpochEnded(VirtualGroup.GROUP, 1, "this one"));

        assertThat(group.burns(0).getFirst().cause().kind()).isEqualTo(BurnCause.Kind.TOMBSTONE);
    }

    @Test
    void formingEpochThatHasEndedBurnsAsNotFormedSoThatNoContainerRestarts() {
        group.give(0, new Input.RosterReceived(group.roster(1, 1, 0, 1, 2)));

        group.give(0, new Input.EpochEnded(VirtualGroup.GROUP, 1, "given up"));

        assertThat(group.burns(0).getFirst().cause().kind()).isEqualTo(BurnCause.Kind.NOT_FORMED);
    }
}
