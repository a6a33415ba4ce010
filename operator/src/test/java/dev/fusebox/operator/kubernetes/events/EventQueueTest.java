package dev.fusebox.operator.kubernetes.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.kubernetes.TestingApi;
import dev.fusebox.operator.status.GroupEvent;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Events as they arrive at an API server on the loopback. */
class EventQueueTest {
    private static final String EVENTS = "/apis/events.k8s.io/v1/namespaces/shop/events";
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final long HANG_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final HandClock clock = new HandClock();
    private TestingApi api;
    private KubernetesClient client;
    private EventQueue events;

    /** Moves only when told. */
    private static final class HandClock extends Clock {
        private volatile Instant now = START;

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    @BeforeEach
    void listen() throws IOException {
        api = new TestingApi();
        client = api.client();
        events = new EventQueue(client, () -> true, "operator-0", clock);
    }

    @AfterEach
    void stop() {
        events.close();
        client.close();
        api.close();
    }

    private void tell(String message) {
        events.offer("shop", "cart", "uid-of-cart", new GroupEvent(true, "MemberSuspected", message));
    }

    private List<GenericKubernetesResource> written() {
        return api.all(EVENTS);
    }

    private int count(GenericKubernetesResource event) {
        Integer count = event.get("series", "count");
        return count == null ? 1 : count;
    }

    private static void await(BooleanSupplier so) {
        long end = System.nanoTime() + HANG_NANOS;
        while (!so.getAsBoolean()) {
            assertThat(System.nanoTime()).as("in vain").isLessThan(end);
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void repeatedEventRaisesTheSeriesCountOfTheExistingEvent() {
        for (int second = 0; second < 3; second++) {
            clock.now = START.plusSeconds(second);
            tell("cart-1 is suspected");
        }
        tell("cart-2 is suspected");
        await(() -> written().size() == 2);

        GenericKubernetesResource repeated = written().stream()
                .filter(event -> event.get("note").equals("cart-1 is suspected"))
                .findFirst()
                .orElseThrow();
        assertThat(count(repeated)).isEqualTo(3);
        assertThat(repeated.<String>get("series", "lastObservedTime")).isEqualTo("2026-01-01T00:00:02.000000Z");
        assertThat(repeated.<String>get("eventTime")).isEqualTo("2026-01-01T00:00:00.000000Z");
    }

    /** The same request twice: the answer to the first was lost. */
    @Test
    void eventResentWithTheSameTimestampDoesNotRaiseItsCount() {
        tell("cart-1 is suspected");
        tell("cart-1 is suspected");
        tell("cart-2 is suspected");
        await(() -> written().size() == 2);
        assertThat(written()).allMatch(event -> count(event) == 1);
    }

    @Test
    void eventsAreRateLimitedPerGroupAndTimeWindow() {
        for (int member = 0; member < EventBacklog.MAX_PER_GROUP + 5; member++) {
            tell("cart-" + member + " is suspected");
        }
        events.offer("shop", "basket", "uid-of-basket", new GroupEvent(true, "MemberSuspected", "basket-1"));
        await(() -> written().stream().anyMatch(event -> event.get("note").equals("basket-1")));
        assertThat(written()).hasSize(EventBacklog.MAX_PER_GROUP + 1);

        clock.now = START.plusSeconds(601);
        tell("later");
        await(() -> written().size() == EventBacklog.MAX_PER_GROUP + 2);
    }
}
