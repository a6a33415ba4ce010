package dev.fusebox.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtocolLoopTest {
    private final VirtualLoops group = new VirtualLoops("a", "b", "c", "d");
    private final VirtualLoops.Station a = group.station("a");

    @Test
    void listenerThatThrowsDoesNotStopABurnFromBeingNotifiedSavedAndSent() {
        a.listeners.add((notice, at) -> {
            throw new IllegalStateException("a defect in whoever is told first, at " + notice);
        });
        group.formed();
        assertThat(a.fuse()).isEqualTo(FuseState.INTACT);

        group.station("d").die();
        group.run(3_000);

        assertThat(a.notices)
                .hasAtLeastOneElementOfType(Notice.MemberFailed.class)
                .hasAtLeastOneElementOfType(Notice.FuseBurnt.class);
        assertThat(a.kept.fuses().epochs())
                .extracting(PersistedEpochs.PersistedEpoch::state)
                .containsExactly(FuseState.BURNT);
        assertThat(a.log).anyMatch(sent -> sent instanceof Message.Reliable r && r.payload() instanceof Message.Burn);
    }

    @Test
    void protocolLoopThatWakesLateReadsPendingMessagesBeforeRunningTimers() {
        group.formed();
        group.runWithout(a, 150);
        a.log.clear();

        a.turn();
        a.turn();

        assertThat(steps())
                .containsExactlyInAnyOrder("reads b", "reads c", "reads d", "beats")
                .endsWith("beats");
    }

    /** The timer is in the event loop's current batch of tasks, behind a slow task. */
    @Test
    void lateTimerIsDeferredUntilPendingMessagesHaveBeenRead() {
        group.formed();
        a.log.clear();
        group.time.advanceMillis(200);
        a.eventLoop.execute(() -> group.runWithout(a, 150));

        a.turn();
        assertThat(steps()).isEmpty();
        a.turn();
        assertThat(steps())
                .containsExactlyInAnyOrder("reads b", "reads c", "reads d", "beats")
                .endsWith("beats");
    }

    /** The ports open before the member starts, so an application's input may come first. */
    @Test
    void inputThatArrivesBeforeTheProtocolLoopStartsIsHandledAtItsStart() {
        a.loop.accept(new Input.RosterReceived(group.roster()));
        assertThat(a.loop.views()).isEmpty();

        a.begin();

        assertThat(a.notices).singleElement().isInstanceOf(Notice.RosterAcknowledged.class);
    }

    @Test
    void signalledBurnIsSentToAllPeersAtOnce() {
        group.formed();
        a.log.clear();

        a.loop.accept(new Input.Signalled(VirtualLoops.GROUP, Trigger.REQUESTED, "out of memory"));

        assertThat(a.notices).last().isInstanceOf(Notice.FuseBurnt.class);
        assertThat(a.log)
                .hasSize(3)
                .allMatch(sent -> sent instanceof Message.Reliable r && r.payload() instanceof Message.Burn);
    }

    /** Returns the order in which member a read and sent heartbeats, without consecutive duplicates. */
    private List<String> steps() {
        List<String> steps = new ArrayList<>();
        for (Object entry : a.log) {
            if (entry instanceof Input.Received received && received.message() instanceof Message.Heartbeat) {
                steps.add("reads " + received.from());
            } else if (entry instanceof Message.Heartbeat) {
                steps.add("beats");
            }
        }
        return steps.stream().distinct().toList();
    }
}
