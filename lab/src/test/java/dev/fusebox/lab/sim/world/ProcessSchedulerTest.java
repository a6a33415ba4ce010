package dev.fusebox.lab.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.ScenarioRun;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.sim.scenario.ScenarioFile;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.TimeBounds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A process drains its input queue before it checks its deadlines. A heartbeat shows that a deadline was checked. */
class ProcessSchedulerTest {
    @Test
    void simulatedProcessReadsItsQueuedInputBeforeRunningTimersAfterAFreeze() {
        assertThat(what(10_200, 10_201, "{at: 10s, until: 10200ms, pause: [m1]}"))
                .matches("rr+h+.*");
    }

    @Test
    void simulatedSlowProcessStillReadsItsQueuedInputBeforeRunningTimers() {
        String starved = "{at: 9s, starve: {members: [m1], cost: 1ms}}";

        assertThat(what(10_200, 10_210, "{at: 10s, until: 10200ms, pause: [m1]}, " + starved))
                .matches("rr+h+.*");
    }

    @Test
    void simulatedProcessReadsItsQueuedInputBeforeRunningTimersAfterACpuWait() {
        assertThat(what(10_000, 12_000, "{at: 9s, busy: {members: [m1], scale: 40}}"))
                .containsPattern("r{6,}h{3,}");
    }

    @Test
    void simulatedBusyMemberCountsAsFaultyOnlyWhenItsCpuWaitsAreTooLong() {
        assertThat(troubled(1)).isZero();
        assertThat(troubled(50)).isPositive();
    }

    /** How often m1 got a processor after it had waited too long, in a minute. */
    private static long troubled(int scale) {
        Scenario scenario = ScenarioFile.parse(
                "t", "{members: 3, fate: None, faults: [{at: 9s, busy: {members: [m1], scale: %d}}]}".formatted(scale));
        GroundTruth truth = new GroundTruth(3);
        AtomicLong times = new AtomicLong();
        RunListener.OfMessages listener = new RunListener.OfMessages() {
            @Override
            public void sent(long atNanos, int from, int to, Session session, Message message) {}

            @Override
            public void woke(long atNanos, int member) {
                if (member == 1 && truth.faulty(1, atNanos, 0)) {
                    times.incrementAndGet();
                }
            }
        };
        new Simulation(scenario, 1, truth, new TimeBounds(scenario.detection()), List.of(listener)).run();
        assertThat(truth.faulty(0, scenario.durationNanos(), 60_000_000_000L)).isFalse();
        return times.get();
    }

    /**
     * What m1 of eight members does between these milliseconds, a letter each: r receives, h sends a heartbeat. The first is included, the
     * last is not.
     */
    private static String what(long fromMillis, long untilMillis, String faults) {
        List<String> letters = new ArrayList<>();
        RunListener seen = new RunListener.OfMessages() {
            @Override
            public void received(long atNanos, int to, int from, Message message) {
                note(atNanos, to, "r");
            }

            @Override
            public void sent(long atNanos, int from, int to, Session session, Message message) {
                if (message instanceof Message.Heartbeat) {
                    note(atNanos, from, "h");
                }
            }

            private void note(long atNanos, int who, String letter) {
                long millis = atNanos / 1_000_000L;
                if (who == 1 && millis >= fromMillis && millis < untilMillis) {
                    letters.add(letter);
                }
            }
        };
        ScenarioRun.of(ScenarioFile.parse("t", "{members: 8, duration: 12s, faults: [" + faults + "]}"), 1, seen);
        return letters.stream().collect(Collectors.joining());
    }
}
