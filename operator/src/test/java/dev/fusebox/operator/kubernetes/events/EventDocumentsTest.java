package dev.fusebox.operator.kubernetes.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.status.GroupEvent;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventDocumentsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00.123456789Z");
    private static final GroupEvent BURNT = new GroupEvent(true, "FuseBurnt", "Unreachable cart-1");

    private static List<Event> of(GroupEvent event, Instant at) {
        return EventDocuments.of(
                "shop",
                new Owner("fusebox.dev/v1alpha1", "FailureGroup", "cart", "uid-of-cart"),
                event,
                "operator-0",
                at);
    }

    private static Event touching(String kind, String name) {
        GroupEvent.Target target = new GroupEvent.Target(kind, name, "uid-of-" + name);
        List<Event> events = of(new GroupEvent(true, "Reason", "why", Optional.of(target)), NOW);
        assertThat(events).hasSize(2);
        assertThat(events.get(1).getRegarding().getKind()).isEqualTo(kind);
        assertThat(events.get(1).getRegarding().getName()).isEqualTo(name);
        assertThat(events.get(1).getRegarding().getUid()).isEqualTo("uid-of-" + name);
        return events.get(1);
    }

    @Test
    void groupEventIsCreatedInTheGroupsNamespaceAndRefersToTheGroup() {
        assertThat(of(BURNT, NOW)).singleElement().satisfies(event -> {
            assertThat(event.getMetadata().getNamespace()).isEqualTo("shop");
            assertThat(event.getRegarding().getKind()).isEqualTo("FailureGroup");
            assertThat(event.getRegarding().getUid()).isEqualTo("uid-of-cart");
            assertThat(event.getType()).isEqualTo("Warning");
            assertThat(event.getReason()).isEqualTo("FuseBurnt");
        });
    }

    /** {@code kubectl describe node} finds events by the node's name and UID, and the API server keeps them in no other namespace. */
    @Test
    void eventAboutANodeIsAlsoRecordedOnTheNodeInTheDefaultNamespace() {
        Event atNode = touching("Node", "n1");
        assertThat(atNode.getMetadata().getNamespace()).isEqualTo("default");
        assertThat(atNode.getRegarding().getNamespace()).isNull();
    }

    @Test
    void eventAboutAPodIsAlsoRecordedOnThePod() {
        Event atPod = touching("Pod", "cart-1");
        assertThat(atPod.getMetadata().getNamespace()).isEqualTo("shop");
        assertThat(atPod.getRegarding().getNamespace()).isEqualTo("shop");
    }

    @Test
    void repeatedEventKeepsItsObjectNameAndADifferentEventGetsAnother() {
        String name = of(BURNT, NOW).get(0).getMetadata().getName();
        assertThat(of(BURNT, NOW.plusSeconds(60)).get(0).getMetadata().getName())
                .isEqualTo(name);
        assertThat(of(new GroupEvent(true, "FuseBurnt", "Unreachable cart-2"), NOW)
                        .get(0)
                        .getMetadata()
                        .getName())
                .isNotEqualTo(name);
    }

    /** The API server refuses a time with fewer digits. */
    @Test
    void eventTimeAlwaysHasSixFractionalDigits() {
        assertThat(EventDocuments.time(NOW).getTime()).isEqualTo("2026-01-01T00:00:00.123456Z");
        assertThat(EventDocuments.time(Instant.EPOCH).getTime()).isEqualTo("1970-01-01T00:00:00.000000Z");
    }

    @Test
    void longEventNoteIsTruncatedToAThousandBytes() {
        assertThat(of(new GroupEvent(false, "R", "x".repeat(5_000)), NOW).get(0).getNote())
                .hasSize(1_000);
        assertThat(of(new GroupEvent(false, "R", "木".repeat(900)), NOW).get(0).getNote())
                .isEqualTo("木".repeat(333));
    }
}
