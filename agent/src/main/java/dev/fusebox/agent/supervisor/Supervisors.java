package dev.fusebox.agent.supervisor;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The state of each {@code fusebox-run} in the pod, by the id of its process. A supervisor has ended when its lifeline
 * closes, which it keeps open until all processes of its command have ended. On the loop's thread.
 */
final class Supervisors {
    /** As many as there can be lifelines. */
    static final int MAX_SUPERVISORS = 16;

    /** A supervisor reports every second. After a restart of the agent, its lifeline may be back later than that. */
    private static final long SILENT_NANOS = Nanos.ofMillis(10_000);

    private final DelayScheduler scheduler;
    private final Runnable onChange;
    private final SequencedMap<String, SupervisorState> byProcess = new LinkedHashMap<>();
    private final Multiset<String> lifelines = HashMultiset.create();

    Supervisors(DelayScheduler scheduler, Runnable onChange) {
        this.scheduler = scheduler;
        this.onChange = onChange;
    }

    Collection<SupervisorState> all() {
        return Collections.unmodifiableCollection(byProcess.values());
    }

    boolean isWaiting(String process) {
        SupervisorState last = byProcess.get(process);
        return last != null && last.state() == State.WAITING;
    }

    void reported(String process, SupervisorState now) {
        SupervisorState before = byProcess.putLast(process, now);
        if (before == null) {
            // The container has restarted, and this supervisor replaces the one that has ended.
            byProcess.values().removeIf(other -> other.state() == State.ENDED);
        }
        if (byProcess.size() > MAX_SUPERVISORS) {
            byProcess.pollFirstEntry();
        }
        if (!lifelines.contains(process)) {
            scheduler.after(SILENT_NANOS, () -> endIfSilent(process, now));
        }
        if (!now.equals(before)) {
            onChange.run();
        }
    }

    /** Records a lifeline of that process, and returns the action to run when it closes. */
    Runnable lifelineOpened(String process) {
        lifelines.add(process);
        return () -> {
            lifelines.remove(process);
            endUnlessHeld(process);
        };
    }

    @SuppressWarnings("ReferenceEquality") // An equal report is a later one.
    private void endIfSilent(String process, SupervisorState last) {
        if (byProcess.get(process) == last) {
            endUnlessHeld(process);
        }
    }

    private void endUnlessHeld(String process) {
        if (!lifelines.contains(process) && byProcess.computeIfPresent(process, (id, last) -> last.ended()) != null) {
            onChange.run();
        }
    }
}
