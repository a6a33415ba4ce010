package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.HangSettings;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The time between two heartbeats is no outage, however long the interval is. */
@ParameterizedClass(name = "{0}, interval {1} ms, suspicion timeout {2} ms")
@MethodSource("settings")
class SlowHeartbeatTest {
    private static final int SIZE = 6;

    private final VirtualGroup group = new VirtualGroup(SIZE, SIZE, 7);
    private final int longestWaitMilliseconds;

    SlowHeartbeatTest(DetectorKind detector, int interval, int suspicion) {
        // GossipCounter suspects a member only after 16 rounds.
        longestWaitMilliseconds = (detector == DetectorKind.GOSSIP_COUNTER ? 17 : 5) * interval + suspicion;
        DetectionSettings detection = new DetectionSettings(
                detector, interval * 2, interval, 8_000, 5, 3, suspicion, 30, false, 60_000, HangSettings.DEFAULTS);
        group.formed(group.roster(new GroupEpoch("g", 1), 1, detection, Fate.NOTIFY, VirtualGroup.upTo(SIZE)));
        group.run(30 * interval);
    }

    static Stream<Arguments> settings() {
        return Stream.of(DetectorKind.values())
                .flatMap(detector -> IntStream.of(1_000, 2_000, 3_000, 10_000)
                        .boxed()
                        .flatMap(interval -> IntStream.of(interval, 4 * interval)
                                .mapToObj(suspicion -> Arguments.of(detector, interval, suspicion))));
    }

    @Test
    void everyMemberIsNotifiedOfALostNode() {
        group.cut(Set.of(m(1)));
        assertThatAllAreNotified();
    }

    @Test
    void bothSidesOfASplitAreNotified() {
        group.cut(Set.of(m(0), m(1)));
        assertThatAllAreNotified();
    }

    private void assertThatAllAreNotified() {
        assertThat(IntStream.range(0, SIZE))
                .allMatch(member -> group.burns(member).isEmpty());
        group.run(longestWaitMilliseconds);
        assertThat(IntStream.range(0, SIZE))
                .allMatch(member -> group.burns(member).size() == 1);
    }
}
