package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.groupReport;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.Roster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A large group's roster has a ring seed. */
class RingSeedTest {
    private static final int LARGE = 65;

    @ParameterizedTest
    @CsvSource({"65, 1", "64, 0"})
    void onlyALargeGroupGetsARingSeed(int members, long seed) {
        Roster only = VirtualCluster.intact(members).rosters(0).getLast();

        assertThat(only.getRingSeed()).isEqualTo(seed);
        assertThat(only.getRevision()).isEqualTo(1);
    }

    @Test
    void nextEpochHasTheSameRingSeed() {
        VirtualCluster cluster = VirtualCluster.intact(LARGE);
        for (int i = 0; i < LARGE; i++) {
            cluster.report(i, 1, FuseState.BURNT);
        }
        cluster.run(100);
        cluster.run(5_000);
        cluster.run(100);

        assertThat(cluster.rosters(0).getLast().getGroupEpoch().getEpoch()).isEqualTo(2);
        assertThat(cluster.rosters(0)).extracting(Roster::getRingSeed).containsOnly(1L);
    }

    @Test
    void podThatJoinsGetsTheRingSeedOfTheOthers() {
        VirtualCluster cluster = VirtualCluster.intact(LARGE);
        cluster.pod(LARGE, true, false);
        cluster.attach(LARGE);
        cluster.run(100);

        assertThat(cluster.rosters(LARGE)).extracting(Roster::getRingSeed).containsExactly(1L);
        assertThat(cluster.rosters(0).getLast())
                .isEqualTo(cluster.rosters(LARGE).getLast());
    }

    @ParameterizedTest
    @CsvSource({"65, 65, 1", "3, 3, 1", "65, 64, 0", "65, 0, 0"})
    void newLeaderKeepsTheRingSeedOnlyIfAllAgentsReportIt(int members, int reporters, long seed) {
        VirtualCluster cluster = new VirtualCluster(new EpochState(7, Fuse.INTACT)).pods(members);
        for (int i = 0; i < members; i++) {
            cluster.attach(
                    i,
                    groupReport(7, 4, FuseState.INTACT).toBuilder()
                            .setRingSeed(i < reporters ? 1 : 0)
                            .build());
        }
        cluster.run(100);

        assertThat(cluster.rosters(0)).extracting(Roster::getRingSeed).containsExactly(seed);
    }
}
