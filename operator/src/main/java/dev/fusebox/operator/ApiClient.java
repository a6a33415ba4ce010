package dev.fusebox.operator;

import dev.fusebox.operator.kubernetes.ResponseDeadline;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;

/**
 * Creates the Kubernetes client, with short timeouts and no retries. Retrying is left to the reconciler, which backs
 * off and reads again before it writes.
 */
final class ApiClient {
    private static final int REQUEST_MILLISECONDS = 5_000;
    private static final int CONNECT_MILLISECONDS = 2_000;
    private static final int WATCH_RECONNECT_MILLISECONDS = 500;

    private ApiClient() {}

    static KubernetesClient create() {
        Config config = new ConfigBuilder(Config.autoConfigure(null))
                .withRequestRetryBackoffLimit(0)
                .withRequestTimeout(REQUEST_MILLISECONDS)
                .withConnectionTimeout(CONNECT_MILLISECONDS)
                .withWatchReconnectInterval(WATCH_RECONNECT_MILLISECONDS)
                .build();
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor(
                        "deadline", new ResponseDeadline(Duration.ofMillis(REQUEST_MILLISECONDS))))
                .build();
    }
}
