package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.status.GroupEvent;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class EventBacklogTest {
    private final EventBacklog backlog = new EventBacklog();

    private boolean offer(int group, String reason) {
        return backlog.offer(new EventBacklog.Entry(
                "shop", "g" + group, "uid-" + group, new GroupEvent(true, reason, ""), Instant.EPOCH));
    }

    @Test
    void burnsAndNewEpochsPassAFullBacklog() throws InterruptedException {
        for (int i = 0; i < EventBacklog.CAPACITY; i++) {
            offer(i, "MemberSuspected");
        }
        assertThat(offer(0, "MemberSuspected")).isFalse();
        for (int group = 0; group < 5_000; group++) {
            assertThat(offer(group, "FuseBurnt")).isTrue();
            assertThat(offer(group, "GroupReformed")).isTrue();
        }
        assertThat(backlog.take().event().reason()).isEqualTo("FuseBurnt");
        assertThat(backlog.take().event().reason()).isEqualTo("GroupReformed");
    }

    @Test
    void theSuspectsOfALargeGroupDoNotUseUpItsLimit() {
        for (int member = 0; member < 333; member++) {
            offer(0, "MemberSuspected");
        }
        assertThat(offer(0, "FuseBurnt")).isTrue();
    }
}
