package dev.fusebox.operator.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WatchMonitorTest {
    private static final String PODS = "/api/v1/pods";
    private static final String NODES = "/api/v1/nodes";

    private long nowNanos;
    private final WatchMonitor watches = new WatchMonitor(Duration.ofSeconds(5), () -> nowNanos);

    @Test
    void oneSilentWatchMakesAllStaleUntilItHasCaughtUp() {
        hear(4, PODS, NODES);
        hear(5, PODS);
        assertThat(watches.areCurrent()).isTrue();
        hear(1, PODS);
        assertThat(watches.areCurrent()).isFalse();
        hear(3, PODS, NODES);
        assertThat(watches.areCurrent()).as("2 s after its return").isFalse();
        hear(1, PODS, NODES);
        assertThat(watches.areCurrent()).isTrue();
    }

    @Test
    void watchesBecomeStaleByTheClockAlone() {
        hear(4, PODS, NODES);
        assertThat(watches.areCurrent()).isTrue();
        hear(6);
        assertThat(watches.areCurrent()).isFalse();
    }

    @Test
    void silentWatchIsAbandonedOnlyIfItsInformerSendsNoRequests() throws IOException {
        hear(1, PODS, NODES);
        hear(119, PODS);
        assertThat(watches.abandoned()).isEmpty();
        hear(1, PODS);
        assertThat(watches.abandoned()).contains(NODES);

        try (HalfAnswers server = new HalfAnswers();
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(new ConfigBuilder(Config.empty())
                                .withMasterUrl("http://127.0.0.1:" + server.port())
                                .build())
                        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("monitor", watches))
                        .build()) {
            assertThat(client.nodes().runnableInformer(0).start().toCompletableFuture())
                    .isNotDone();
            assertThat(watches.abandoned()).as("while a list gets no answer").isEmpty();
        }
    }

    /** Lets seconds pass, after each of which those watches hear from the API server. */
    private void hear(int seconds, String... paths) {
        for (int second = 0; second < seconds; second++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1);
            for (String path : paths) {
                watches.heard(path, nowNanos);
            }
        }
    }
}
