package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.groupReport;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.proto.v1.FuseState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a new leader waits for when it finds three waiting pods after the burn of epoch 1. */
class StoredFenceTest extends SupervisedGroupFixture {
    private void takeOver(Optional<StoredFence> fence) {
        EpochState life = new EpochState(1, Fuse.BURNT);
        cluster = new VirtualCluster(life);
        RestoredStatus stored =
                new RestoredStatus(life, List.of(), List.of(), TimeLost.NONE, false, fence, Attempts.EMPTY);
        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, cluster.agentStates, cluster.nowNanos);
        attached(3);
        IntStream.range(0, 3).forEach(number -> attach(number, groupReport(1, 1, FuseState.BURNT)));
        supervisors(WAITING, 0, 1, 2);
    }

    private static Optional<StoredFence> fence(long epoch, int pods, long milliseconds, long gracePeriodSeconds) {
        Set<String> hashes = IntStream.range(0, pods)
                .mapToObj(number -> StoredFence.hash(uid(number)))
                .collect(Collectors.toSet());
        return Optional.of(new StoredFence(epoch, hashes, milliseconds, gracePeriodSeconds, 0, List.of()));
    }

    @Test
    void leaderThatFindsEveryStoredPodWaitsForNothing() {
        training(3);
        takeOver(cluster.state().fence());

        assertThat(epochAfter(200)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"20000, 0, 20000", "7000, 30, 32000", "1000, 0, 7000"})
    void leaderWaitsForAStoredPodThatIsGoneAsLongAsAnyLeaderWould(long fence, long gracePeriod, long wait) {
        takeOver(fence(1, 4, fence, gracePeriod));

        assertThat(epochAfter(wait - 100)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void thirdLeaderStillWaitsForAPodThatTheSecondHasNeverSeen() {
        takeOver(fence(1, 4, 20_000, 0));
        epochAfter(1_000);
        takeOver(cluster.state().fence());

        assertThat(epochAfter(19_000)).isEqualTo(1);
    }

    @Test
    void fenceOfAnotherEpochCountsForNothingAndIsNotPassedOn() {
        takeOver(fence(0, 3, 7_000, 0));

        assertThat(epochAfter(6_900)).isEqualTo(1);
        assertThat(cluster.state().fence()).isEmpty();
    }

    @Test
    void hashIsAStoredFormat() {
        assertThat(StoredFence.hash("abc")).isEqualTo("kAFQmDzS");
    }
}
