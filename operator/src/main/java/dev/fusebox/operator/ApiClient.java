package dev.fusebox.operator;

import dev.fusebox.operator.connection.HttpWatches;
import dev.fusebox.operator.connection.ReconnectingClientFactory;
import dev.fusebox.operator.connection.ResponseDeadline;
import dev.fusebox.operator.connection.WatchMonitor;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;

/**
 * Creates the Kubernetes client, with short timeouts and no retries. Retrying is left to the reconciler, which backs
 * off and reads again before it writes. A connection that stays silent for the timeout is replaced.
 */
final class ApiClient {
    /** How long a request or a watch may hear nothing from the API server. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int CONNECT_MILLISECONDS = 2_000;

    /** fabric8 doubles this five times, so a watch tries again at most 6.4 s after an outage has ended. */
    private static final int WATCH_RECONNECT_MILLISECONDS = 200;

    private ApiClient() {}

    /** Creates a client for that cluster, which reports to the monitor and uses its timeout. */
    static KubernetesClient create(Config cluster, WatchMonitor watches) {
        Config config = new ConfigBuilder(cluster)
                .withRequestRetryBackoffLimit(0)
                .withRequestTimeout(Math.toIntExact(watches.timeout().toMillis()))
                .withConnectionTimeout(CONNECT_MILLISECONDS)
                .withWatchReconnectInterval(WATCH_RECONNECT_MILLISECONDS)
                .build();
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new ReconnectingClientFactory(watches))
                .withHttpClientBuilderConsumer(
                        http -> http.addOrReplaceInterceptor("deadline", new ResponseDeadline(watches.timeout()))
                                .addOrReplaceInterceptor("monitor", watches)
                                .addOrReplaceInterceptor("http-watches", new HttpWatches(watches)))
                .build();
    }
}
