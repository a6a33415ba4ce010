package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A refusal leads to a verdict at once, while a patient group waits out silence and a missing agent. */
@ParameterizedClass(name = "{0} members")
@ValueSource(ints = {2, 3, 16})
class PatientGroupTest {
    private static final DetectionSettings RAISED = new DetectionSettings(
            DetectorKind.PHI_ACCRUAL, 1_000, 200, 8_000, 5, 3, 10_000, 30, false, 60_000, HangSettings.DEFAULTS);
    private static final DetectionSettings PATIENT = RAISED.withRefusedTimeout(0);
    private static final int HIT = 1;

    private final int size;
    private final VirtualGroup group;

    PatientGroupTest(int size) {
        this.size = size;
        this.group = new VirtualGroup(size, size, 7);
    }

    @Test
    void killedMemberIsKnownAtOnceWithDefaultSettings() {
        form(DetectionSettings.DEFAULTS).kill(HIT);
        assertOthersAreNotifiedBetween(0, 20);
    }

    @Test
    void killedMemberIsKnownAtOnceWithPatientSettings() {
        form(PATIENT).kill(HIT);
        assertOthersAreNotifiedBetween(0, 20);
    }

    @Test
    void raisedSuspicionTimeoutAlsoAppliesToARefusalIfNoRefusedTimeoutIsSet() {
        form(RAISED).kill(HIT);
        assertOthersAreNotifiedBetween(10_000, 10_020);
    }

    @Test
    void refusedTimeoutSetsTheWaitAfterAKill() {
        form(RAISED.withRefusedTimeout(3_000)).kill(HIT);
        assertOthersAreNotifiedBetween(3_000, 3_020);
    }

    @Test
    void refusalWithoutABrokenStreamWaitsForTheSuspicionTimeout() {
        form(PATIENT).node(HIT).dead = true;
        group.run(1_900);
        assertNoBurn();
    }

    @Test
    void outagesOfUpToEightSecondsBurnNothing() {
        form(PATIENT);
        for (int milliseconds : List.of(1_000, 3_000, 8_000, 8_000)) {
            group.cut(Set.of(m(HIT)));
            group.run(milliseconds);
            group.heal();
            group.run(5_000);
        }
        assertNoBurn();
    }

    @ParameterizedTest
    @ValueSource(ints = {3_000, 8_000})
    void outagesOfTwoMembersInARowDoNotAddUp(int firstMilliseconds) {
        form(PATIENT).cut(Set.of(m(HIT)));
        group.run(firstMilliseconds);
        group.heal();
        // A pair has only one link, which has to carry something between two outages.
        group.run(size == 2 ? 2_000 : 0);
        group.cut(Set.of(m(0)));
        group.run(8_000);
        group.heal();
        group.run(20_000);

        assertNoBurn();
    }

    @Test
    void lastingOutageIsNotifiedToBothSidesSoonAfterTheSuspicionTimeout() {
        form(PATIENT).cut(Set.of(m(HIT)));
        long start = group.now();
        assertOthersAreNotifiedBetween(10_000, 11_500);
        assertThat(group.burns(HIT)).hasSize(1);
        assertThat(Nanos.toMillis(group.burntAtNanos(HIT) - start)).isBetween(10_000L, 11_500L);
    }

    @Test
    void memberThatIsCutOffFromSeveralPeersBlamesItself() {
        form(PATIENT).cut(Set.of(m(HIT)));
        group.run(12_000);
        assertThat(group.burns(HIT).getFirst().cause().subjects()).containsExactly(m(size == 2 ? 0 : HIT));
    }

    @Test
    void agentThatStallsForFiftySecondsBurnsNothing() {
        form(PATIENT).pause(HIT);
        group.run(50_000);
        group.resume(HIT);
        group.run(30_000);
        assertNoBurn();
    }

    @Test
    void shortOutageDuringAStallBurnsNothing() {
        form(PATIENT).pause(HIT);
        group.run(500);
        group.cut(Set.of(m(HIT)));
        group.run(3_000);
        group.heal();
        group.run(40_000);
        group.resume(HIT);
        group.run(30_000);
        assertNoBurn();
    }

    @Test
    void lastingStallIsNotifiedSoonAfterTheUnresponsiveTimeout() {
        form(PATIENT).pause(HIT);
        assertOthersAreNotifiedBetween(59_500, 61_500);
    }

    @Test
    void agentThatRestartsBesideItsCommandRejoinsTheEpoch() {
        killAgentOnly();
        group.run(45_000);
        group.restart(HIT);
        group.run(70_000);
        assertNoBurn();
        assertThat(group.fuse(HIT)).isEqualTo(FuseState.INTACT);
    }

    @Test
    void commandThatEndsWhileItsAgentIsMissingIsKnownWithinASecond() {
        killAgentOnly();
        group.run(35_000);
        group.node(HIT).supervised = false;
        assertOthersAreNotifiedBetween(0, 1_100);
    }

    @Test
    void agentThatStaysAwayIsNotifiedSoonAfterTheUnresponsiveTimeout() {
        killAgentOnly();
        assertOthersAreNotifiedBetween(59_500, 61_500);
    }

    private VirtualGroup form(DetectionSettings detection) {
        return group.formed(group.roster(new GroupEpoch("g", 1), 1, detection, Fate.NOTIFY, VirtualGroup.upTo(size)));
    }

    private void killAgentOnly() {
        form(PATIENT).node(HIT).supervised = true;
        group.kill(HIT);
    }

    private void assertNoBurn() {
        assertThat(IntStream.range(0, size))
                .allSatisfy(member -> assertThat(group.burns(member)).isEmpty());
    }

    private void assertOthersAreNotifiedBetween(long earliestMilliseconds, long latestMilliseconds) {
        long start = group.now();
        group.run(latestMilliseconds + 1_000);
        IntStream.range(0, size).filter(member -> member != HIT).forEach(member -> {
            assertThat(group.burns(member)).hasSize(1);
            assertThat(Nanos.toMillis(group.burntAtNanos(member) - start))
                    .isBetween(earliestMilliseconds, latestMilliseconds);
        });
    }
}
