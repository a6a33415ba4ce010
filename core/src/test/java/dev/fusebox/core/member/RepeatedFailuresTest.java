package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.member.Input.FactReported.Fact;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Under the fate None an epoch outlives its failures, and each of them is notified. */
class RepeatedFailuresTest {
    private static final GroupEpoch EPOCH = new GroupEpoch("g", 1);

    private static final Input RESTARTED = new Input.FactReported(EPOCH, m(2), Fact.CONTAINER_RESTARTED, "");
    private final VirtualGroup group = new VirtualGroup(8, 8, 3);

    RepeatedFailuresTest() {
        group.formed(group.roster(EPOCH, 1, DetectionSettings.DEFAULTS, Fate.NONE, VirtualGroup.upTo(8)));
    }

    @Test
    void withFateNoneEachRepeatedCrashOfTheApplicationIsNotified() {
        for (int crashes = 1; crashes <= 3; crashes++) {
            group.give(2, new Input.ApplicationFailing("lifeline closed"));
            group.run(500);
            group.give(2, RESTARTED);
            group.run(2_000);
            assertThat(group.notices(2, Notice.MemberRecovered.class)).hasSize(crashes - 1);
            group.give(2, new Input.ApplicationHealthy());
            group.run(500);
            assertThat(group.verdicts(2, 2)).hasSize(crashes).containsOnly(VerdictKind.APPLICATION_FAILED);
        }
    }

    @Test
    void withFateNoneEachContainerRestartIsNotifiedAsAFailureAndARecovery() {
        for (int restarts = 1; restarts <= 3; restarts++) {
            group.giveAll(RESTARTED);
            group.run(2_000);
            assertThat(group.verdicts(0, 2)).hasSize(restarts);
            assertThat(group.notices(0, Notice.MemberRecovered.class)).hasSize(restarts);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5_000})
    void withFateNoneAMemberDyingAfterAContainerRestartIsNotifiedToAllAgain(int afterMilliseconds) {
        group.giveAll(RESTARTED);
        group.run(afterMilliseconds);
        group.kill(2);
        group.run(1_000);
        for (int i : new int[] {0, 1, 3, 4, 5, 6, 7}) {
            assertThat(group.verdicts(i, 2)).containsExactly(VerdictKind.REPORTED, VerdictKind.UNREACHABLE);
        }
    }

    @Test
    void withFateNoneAMemberDyingAfterItsNodeWasDeletedGetsASecondVerdict() {
        group.giveAll(new Input.FactReported(EPOCH, m(2), Fact.NODE_GONE, ""));
        group.run(5_000);
        assertThat(group.notices(0, Notice.MemberRecovered.class)).isEmpty();
        group.kill(2);
        group.run(1_000);
        assertThat(group.verdicts(0, 2)).containsExactly(VerdictKind.REPORTED, VerdictKind.UNREACHABLE);
    }

    @Test
    void memberWhoseApplicationFailedStillDetectsItsOwnIsolation() {
        group.give(2, new Input.ApplicationFailing("lifeline closed"));
        group.cut(Set.of(m(2)));
        group.run(2_000);
        assertThat(group.verdicts(2, 2)).containsExactly(VerdictKind.APPLICATION_FAILED, VerdictKind.ISOLATED);
    }
}
