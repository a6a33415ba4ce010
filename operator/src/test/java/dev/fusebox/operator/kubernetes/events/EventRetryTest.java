package dev.fusebox.operator.kubernetes.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.fusebox.operator.status.GroupEvent;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An API server answers some events with 500, as it does while an admission webhook is down. */
@Timeout(120)
class EventRetryTest {
    private final BlockingQueue<String> written = new LinkedBlockingQueue<>();
    private volatile Predicate<String> fails = note -> false;
    private volatile Instant now = Instant.EPOCH;
    private HttpServer server;
    private KubernetesClient client;
    private EventQueue events;

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
        server.createContext("/", this::answer);
        server.start();
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
        InstantSource clock = () -> now;
        events = new EventQueue(client, () -> true, "operator-0", clock.withZone(ZoneOffset.UTC));
    }

    @AfterEach
    void stop() {
        events.close();
        client.close();
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        JsonNode event = Serialization.jsonMapper().readTree(exchange.getRequestBody());
        String note = event.path("note").asText();
        boolean failed = fails.test(note);
        exchange.sendResponseHeaders(failed ? 500 : 201, -1);
        exchange.close();
        if (!failed) {
            written.add(note);
        }
    }

    private void offer(String namespace, int number) {
        events.offer(namespace, "cart", "uid", new GroupEvent(true, "FuseBurnt", namespace + " " + number));
    }

    @Test
    void eventsOfAFailingNamespaceBlockNoOthersAndAreLaterWrittenInOrder() throws InterruptedException {
        fails = note -> note.startsWith("shop");
        offer("shop", 1);
        offer("shop", 2);
        offer("bank", 1);
        assertThat(written.take()).isEqualTo("bank 1");

        fails = note -> false;
        assertThat(written.take()).isEqualTo("shop 1");
        assertThat(written.take()).isEqualTo("shop 2");
    }

    @Test
    void eventThatCannotBeHandledDoesNotEndTheQueue() throws InterruptedException {
        AtomicBoolean first = new AtomicBoolean(true);
        BooleanSupplier failsOnce = () -> {
            if (first.getAndSet(false)) {
                throw new IllegalStateException("a defect");
            }
            return true;
        };
        events.close();
        events = new EventQueue(client, failsOnce, "operator-0", Clock.systemUTC());
        offer("shop", 1);
        offer("shop", 2);
        assertThat(written.take()).isEqualTo("shop 2");
        assertThat(events.fault()).isEmpty();
    }

    @Test
    void eventThatStillFailsAfterAnHourIsDropped() throws InterruptedException {
        fails = "shop 1"::equals;
        offer("shop", 1);
        offer("shop", 2);
        now = Instant.EPOCH.plusSeconds(3_601);
        assertThat(written.take()).isEqualTo("shop 2");
    }
}
