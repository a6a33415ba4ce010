package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.Roster;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that are frozen, or suspended together with their kernel, and the settings that decide about them. */
class SilentMemberTest {
    private final VirtualGroup group = new VirtualGroup(6, 6, 3);

    private Roster roster(long revision, int intervalMilliseconds, int unresponsiveMilliseconds) {
        DetectionSettings detection = new DetectionSettings(
                DetectorKind.PHI_ACCRUAL,
                1_000,
                intervalMilliseconds,
                8_000,
                5,
                3,
                intervalMilliseconds,
                30,
                false,
                unresponsiveMilliseconds,
                HangSettings.DEFAULTS);
        return group.roster(new GroupEpoch("g", 1), revision, detection, Fate.NOTIFY, VirtualGroup.upTo(6));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void suspendedMemberLearnsOfTheBurnOnResumingAfterPeersBeganANewEpoch(int suspended) {
        group.formed().pause(suspended);
        group.cut(Set.of(m(suspended)));
        group.run(3_000);
        group.formed(group.roster(
                2, 1, IntStream.range(0, 6).filter(i -> i != suspended).toArray()));
        group.heal();
        group.resume(suspended);
        group.run(1_000);
        assertThat(group.burns(suspended)).hasSize(1);
        assertThat(group.fuse(1)).isEqualTo(FuseState.INTACT);
    }

    @Test
    void raisingTheHeartbeatIntervalWithinAnEpochTriggersNoProbes() {
        group.formed().formed(roster(2, 1_000, 2_000));
        assertThat(group.count(0, MetricCounter.PROBE_ROUNDS)).isZero();
    }

    @Test
    void unresponsiveTimeoutRaisedWithinAnEpochToleratesALongerFreeze() {
        group.formed().formed(roster(2, 200, 30_000)).pause(5);
        group.run(5_000);
        assertThat(group.burns(0)).isEmpty();
    }

    @Test
    void processFrozenForAMinuteReceivesFewerThan128ProbeConnections() {
        group.formed(roster(1, 200, 60_000)).pause(5);
        group.node(5).probeConnections = 0;
        group.run(59_500);
        assertThat(group.node(5).probeConnections).isLessThan(128);
        assertThat(group.burns(0)).isEmpty();
        group.run(1_500);
        assertThat(group.burns(0)).hasSize(1);
    }

    @Test
    void memberCutOffAfterRecoveringFromALongFreezeIsDetectedWithinASecond() {
        group.formed(roster(1, 200, 60_000)).pause(5);
        group.run(25_000);
        group.resume(5);
        group.run(2_000);
        group.cut(Set.of(m(5)));
        group.run(1_000);
        assertThat(group.burns(0)).hasSize(1);
    }

    @Test
    void probeSkippedAtTheProbeLimitCausesNoVoteBeforeTheUnresponsiveTimeout() {
        group.formed().pause(5);
        group.nodes.values().forEach(node -> node.atProbeLimit = true);
        group.run(1_500);
        assertThat(group.notices(0, Notice.MemberSuspected.class)).isEmpty();
        group.run(1_500);
        assertThat(group.burns(0)).hasSize(1);
    }
}
