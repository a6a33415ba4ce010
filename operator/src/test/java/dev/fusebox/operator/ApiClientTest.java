package dev.fusebox.operator;

import static dev.fusebox.operator.TestingConnection.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The operator's client against a server whose connections go silent. */
@Timeout(180)
class ApiClientTest {
    private static final String NODES = "/api/v1/nodes";

    private final TestingConnection to = new TestingConnection();
    private final SharedIndexInformer<Node> nodes =
            to.client.nodes().runnableInformer(0).exceptionHandler((started, fault) -> true);

    ApiClientTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        nodes.close();
        to.close();
    }

    @Test
    void silentPoolOfConnectionsCostsOneTimeoutEvenForRequestsThatSetNone() {
        await(() -> {
            List<CompletableFuture<Boolean>> atOnce =
                    Stream.generate(this::request).limit(8).toList();
            return atOnce.stream().allMatch(CompletableFuture::join) && to.proxy.openConnections() >= 3;
        });
        to.proxy.silence("");
        await(() -> request().get());
        assertThat(to.proxy.lostRequests).hasValueLessThanOrEqualTo(1);
    }

    @Test
    void quietWatchStaysOnItsConnectionWhilePingsAreAnswered() {
        watch();
        await(() -> to.proxy.mostPings() > 7 && to.watches.areCurrent());
    }

    @Test
    void silentWatchIsStaleUntilItResumesWithoutAList() throws IOException {
        long lists = watch();
        await(to.watches::areCurrent);
        to.proxy.refusedWebSockets.put(NODES, 429);
        to.proxy.silence("watch=true");
        put("n1", "z1");
        await(() -> !to.watches.areCurrent() && !nodes.isWatching());
        assertThat(zone("n1")).isEmpty();

        to.proxy.refusedWebSockets.clear();
        await(() -> zone("n1").isPresent() && to.watches.areCurrent());
        assertThat(to.count("list " + NODES)).isEqualTo(lists);
    }

    @Test
    void watchOverPlainHttpIsConnectedWithoutAnEventAndResumesAfterSilence() throws IOException {
        to.proxy.refusedWebSockets.put(NODES, 503);
        long lists = watch();
        to.proxy.silence("watch=true");
        put("n1", "z1");
        await(() -> zone("n1").isPresent());
        assertThat(to.count("list " + NODES)).isEqualTo(lists);
    }

    @Test
    void watchOverPlainHttpDeliversTextThatIsNotAsciiWithoutAList() throws IOException {
        to.proxy.refusedWebSockets.put(NODES, 503);
        long lists = watch();
        for (String name : List.of("n1", "n2")) {
            put(name, "Zürich-東-🔥");
            await(() -> zone(name).isPresent());
            assertThat(zone(name)).contains("Zürich-東-🔥");
        }
        assertThat(to.count("list " + NODES)).isEqualTo(lists);
    }

    @Test
    void watchThatBecomesForbiddenHoldsUpNoOther() {
        watch();
        to.client
                .pods()
                .runnableInformer(0)
                .exceptionHandler((started, fault) -> true)
                .run();
        to.proxy.refusedWebSockets.put(NODES, 403);
        to.proxy.silence(NODES);
        await(() -> !nodes.isWatching());
        int pings = to.proxy.mostPings();
        await(() -> to.proxy.mostPings() > pings + 1 && to.watches.areCurrent());
    }

    /** Starts the watch of nodes, and returns the number of lists that it took. */
    private long watch() {
        nodes.run();
        await(nodes::isWatching);
        return to.count("list " + NODES);
    }

    private void put(String node, String zone) throws IOException {
        to.api.put(
                NODES + "/" + node,
                "apiVersion: v1\nkind: Node\nmetadata: {name: %s, annotations: {zone: %s}}".formatted(node, zone));
    }

    private Optional<String> zone(String node) {
        return Optional.ofNullable(nodes.getStore().getByKey(node))
                .map(found -> found.getMetadata().getAnnotations().get("zone"));
    }

    private CompletableFuture<Boolean> request() {
        HttpClient http = to.client.getHttpClient();
        return http.sendAsync(
                        http.newHttpRequestBuilder()
                                .uri(to.client.getMasterUrl() + "api/v1/nodes")
                                .build(),
                        String.class)
                .handle((response, fault) -> fault == null);
    }
}
