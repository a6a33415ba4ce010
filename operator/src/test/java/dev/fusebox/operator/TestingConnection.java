package dev.fusebox.operator;

import dev.fusebox.operator.connection.WatchMonitor;
import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** The operator's client, with a short timeout, connected to a {@link TestingApi} through a {@link TestingProxy}. */
final class TestingConnection implements AutoCloseable {
    final TestingApi api = new TestingApi();
    final TestingProxy proxy = new TestingProxy(api.port());
    final WatchMonitor watches = new WatchMonitor(Duration.ofMillis(750), System::nanoTime);
    final KubernetesClient client = ApiClient.create(proxy.config(), watches);

    TestingConnection() throws IOException {}

    static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .pollInSameThread()
                .until(condition);
    }

    /** Returns how often the API server got that request, such as {@code list /api/v1/nodes}. */
    long count(String request) {
        return api.requests.stream().filter(request::equals).count();
    }

    @Override
    public void close() throws IOException {
        client.close();
        proxy.close();
        api.close();
    }
}
