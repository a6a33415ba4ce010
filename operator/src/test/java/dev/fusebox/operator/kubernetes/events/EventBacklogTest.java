package dev.fusebox.operator.kubernetes.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.status.GroupEvent;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventBacklogTest {
    private final EventBacklog backlog = new EventBacklog();

    private boolean offer(int group, String reason) {
        return offer("shop", group, reason);
    }

    private boolean offer(String namespace, int group, String reason) {
        return backlog.offer(new EventBacklog.Entry(
                namespace,
                new Owner("fusebox.dev/v1alpha1", "FailureGroup", "g" + group, "uid-" + group),
                new GroupEvent(true, reason, ""),
                Instant.EPOCH,
                Optional.empty()));
    }

    @Test
    void burnAndReformEventsAreAcceptedAndSentFirstWhenTheBacklogIsFull() throws InterruptedException {
        for (int i = 0; i < EventBacklog.CAPACITY; i++) {
            offer(i, "MemberSuspected");
        }
        assertThat(offer(0, "MemberSuspected")).isFalse();
        for (int group = 0; group < 5_000; group++) {
            assertThat(offer(group, "FuseBurnt")).isTrue();
            assertThat(offer(group, "GroupReformed")).isTrue();
        }
        assertThat(backlog.take(1).event().reason()).isEqualTo("FuseBurnt");
        assertThat(backlog.take(1).event().reason()).isEqualTo("GroupReformed");
    }

    @Test
    void manySuspicionEventsOfAGroupDoNotBlockItsBurnEvent() {
        for (int member = 0; member < 333; member++) {
            offer(0, "MemberSuspected");
        }
        assertThat(offer(0, "FuseBurnt")).isTrue();
    }

    @Test
    void eventsOfAFailingNamespaceLeaveRoomInTheBacklogForOthers() throws InterruptedException {
        offer(0, "FuseBurnt");
        backlog.putBack(backlog.take(1), "shop");
        for (int group = 1; group < EventBacklog.CAPACITY; group++) {
            offer(group, "FuseBurnt");
        }
        assertThat(offer("bank", 0, "FuseBurnt")).isTrue();
        assertThat(backlog.take(1).namespace()).isEqualTo("bank");
    }

    @Test
    void eventsOfFailingNamespacesAreRetriedInTurn() throws InterruptedException {
        offer("shop", 0, "FuseBurnt");
        offer("bank", 1, "MemberSuspected");
        for (int attempt = 0; attempt < 6; attempt++) {
            EventBacklog.Entry next = backlog.take(1);
            assertThat(next.namespace()).isEqualTo(attempt % 2 == 0 ? "shop" : "bank");
            backlog.putBack(next, next.namespace());
        }
    }

    @Test
    void failedNodeEventDoesNotDelayTheOtherEventsOfItsGroup() throws InterruptedException {
        offer(0, "NodeCordoned");
        offer(0, "GroupReformed");
        backlog.putBack(backlog.take(1), "default");
        assertThat(backlog.take(1).event().reason()).isEqualTo("GroupReformed");
        assertThat(backlog.take(1).event().reason()).isEqualTo("NodeCordoned");
    }
}
