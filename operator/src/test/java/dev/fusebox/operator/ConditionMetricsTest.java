package dev.fusebox.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.status.Groups;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConditionMetricsTest {
    private static final Pace SLOWER = new Pace(
            Pace.UNKNOWN.measure(),
            OptionalDouble.of(2),
            Optional.of(new Pace.Slowdown(Instant.EPOCH, 2.5, 360, "0")),
            360,
            List.of(),
            List.of());

    private static List<Double> ratios(Pace pace, List<PodFact> pods) {
        GroupState state = Groups.state(1, Fuse.INTACT, pods, List.of(), RemediationView.EMPTY)
                .with(pace);
        PrometheusRegistry registry = new PrometheusRegistry();
        new ConditionMetrics(() -> List.of(state), Stream::empty, () -> true).register(registry);
        return registry.scrape("fusebox_failuregroup_slowdown_ratio"::equals).stream()
                .flatMap(gauge -> ((GaugeSnapshot) gauge).getDataPoints().stream())
                .map(GaugeSnapshot.GaugeDataPointSnapshot::getValue)
                .toList();
    }

    @Test
    void slowdownRatioExistsOnlyWhileAJobWithPodsIsSlower() {
        assertThat(ratios(SLOWER, List.of(Groups.A))).containsExactly(1.25);
        assertThat(ratios(SLOWER, List.of())).isEmpty();
        assertThat(ratios(Pace.UNKNOWN, List.of(Groups.A))).isEmpty();
    }
}
