package dev.fusebox.lab.qos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.lab.qos.conditions.ExperimentConditions;
import dev.fusebox.lab.qos.metrics.DetectionTimes;
import dev.fusebox.lab.qos.metrics.QosMetrics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CounterNetworkTest {
    private static final long MS = 1_000_000L;
    private static final long MINUTE = 60_000 * MS;
    private static final int ROUNDS = 300;

    private static CounterNetwork network(NetworkSweep sweep, ExperimentConditions conditions) {
        return new CounterNetwork(sweep.parts(), conditions, 200 * MS, MINUTE, 7);
    }

    private static NetworkSweep path() {
        return NetworkSweep.all().getFirst();
    }

    private static NetworkSweep gossip() {
        return NetworkSweep.all().getLast();
    }

    @Test
    void gossipIsOneMessagePerMemberAndRoundAndPathsAreTwentyFive() {
        CounterNetwork gossiping = network(gossip(), ExperimentConditions.QUIET);
        gossiping.run(MINUTE);
        assertThat(gossiping.messages())
                .isBetween(CounterNetwork.MEMBERS * (ROUNDS - 5L), CounterNetwork.MEMBERS * (ROUNDS + 5L));
        CounterNetwork passing = network(path(), ExperimentConditions.QUIET);
        passing.run(MINUTE);
        assertThat(passing.messages())
                .isBetween(25L * CounterNetwork.MEMBERS * (ROUNDS - 5), 25L * CounterNetwork.MEMBERS * (ROUNDS + 5));
    }

    @Test
    void everybodyHearsOfEverybody() {
        for (NetworkSweep sweep : NetworkSweep.all()) {
            CounterHistory history = network(sweep, ExperimentConditions.QUIET).run(MINUTE);
            QosMetrics calm = history.quality(40, new DetectionTimes());
            assertThat(calm.mistakes()).isZero();
            assertThat(calm.hours() * 60)
                    .as("minutes watched by 240 pairs, without the first ten seconds")
                    .isBetween(170.0, 200.0);
        }
    }

    @Test
    void aCrashedMemberIsSuspectedByAllOthersAndNobodyElseIs() {
        for (NetworkSweep sweep : NetworkSweep.all()) {
            CounterNetwork network = network(sweep, ExperimentConditions.LOSSY);
            network.crash(3, MINUTE / 2);
            CounterHistory history = network.run(MINUTE);
            int threshold = (int) sweep.usual() * 2;
            IntStream.range(0, CounterNetwork.MEMBERS).filter(o -> o != 3).forEach(observer -> {
                assertThat(history.suspectedNanos(observer, 3, threshold)).isBetween(MINUTE / 2, MINUTE);
                assertThat(history.suspectedNanos(
                                observer, (observer + 5) % 16 == 3 ? 4 : (observer + 5) % 16, threshold))
                        .isEqualTo(Long.MAX_VALUE);
            });
        }
    }

    @Test
    void oneSeedIsOneRun() {
        for (NetworkSweep sweep : NetworkSweep.all()) {
            assertThat(sweep.over(ExperimentConditions.PAUSES, 200 * MS, MINUTE, 2, 3))
                    .isEqualTo(sweep.over(ExperimentConditions.PAUSES, 200 * MS, MINUTE, 2, 3))
                    .isNotEqualTo(sweep.over(ExperimentConditions.PAUSES, 200 * MS, MINUTE, 2, 4));
        }
    }
}
