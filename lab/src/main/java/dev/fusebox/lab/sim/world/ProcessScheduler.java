package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.network.Link;
import dev.fusebox.lab.sim.watch.GroundTruth;
import java.util.Collections;

/**
 * When a member's process gets to what has come for it. Whatever comes waits until the process has a processor; then it takes all that
 * waits, and only then looks at its deadlines, as an agent does: what has arrived is read before anybody is judged.
 */
final class ProcessScheduler {
    private static final Input TIMER = new Input.TimerFired();

    /** Who gets no processor for so long is in trouble: it cannot be told from one that is frozen. */
    private static final long STARVED_NANOS = 1_500_000_000L;

    private final World world;
    private final CpuWaits waits;

    ProcessScheduler(World world, CpuWaits waits) {
        this.world = world;
        this.waits = waits;
    }

    /** Something comes to a member. */
    void deliver(SimMember member, Input input) {
        add(member, input, Link.NONE);
    }

    /** A member's kernel took a connection, which becomes a stream when the process gets to it. */
    void connect(SimMember member, Input.StreamOpened opened, long connection) {
        add(member, opened, connection);
    }

    private void add(SimMember member, Input input, long connection) {
        if (member.machine.isEmpty()) {
            return;
        }
        if (member.waiting.size() >= SimMember.MAX_WAITING) {
            member.droppedInputs++;
            return;
        }
        member.waiting.add(new SimMember.QueuedInput(input, connection, world.now()));
        world.waits(member);
        wake(member);
    }

    /** Wakes a member at its next deadline, unless it is woken before. */
    void arm(SimMember member, Member machine) {
        long due = member.clock.world(machine.nextDeadlineNanos());
        if (due < member.timerAtNanos) {
            member.timerAtNanos = Math.max(due, world.now());
            world.events.add(member.timerAtNanos, EventKind.TIMER, member.index, 0, member.start);
        }
    }

    /** The deadline that the event stood for may have moved. */
    void timer(SimMember member, long start) {
        if (start != member.start || member.timerAtNanos != world.now() || member.machine.isEmpty()) {
            return;
        }
        member.timerAtNanos = SimMember.NO_TIMER;
        Member machine = member.machine.get();
        if (member.clock.world(machine.nextDeadlineNanos()) <= world.now()) {
            wake(member);
        } else {
            arm(member, machine);
        }
    }

    /** A frozen process goes on: it finds the time passed, and what came meanwhile. */
    void resume(SimMember member) {
        member.timerAtNanos = SimMember.NO_TIMER;
        member.batch = 0;
        wake(member);
    }

    /** The process has a processor. */
    void woken(SimMember member, long start) {
        if (start != member.start || member.machine.isEmpty()) {
            return;
        }
        member.wakes = false;
        endStarvation(member);
        if (isFrozen(member)) {
            return;
        }
        Member machine = member.machine.get();
        if (member.batch == 0) {
            member.batch = member.waiting.size();
            member.batchSinceNanos = member.waiting.isEmpty()
                    ? world.now()
                    : member.waiting.element().sinceNanos();
        }
        if (member.batch == 0) {
            process(member, machine, new SimMember.QueuedInput(TIMER, Link.NONE, world.now()));
        }
        while (member.batch > 0) {
            if (world.now() < member.busyUntilNanos) {
                wake(member);
                return;
            }
            member.batch--;
            process(member, machine, member.waiting.remove());
        }
        world.truth.behind(member.index, member.batchSinceNanos, world.now());
        world.advance(member, machine);
        arm(member, machine);
        if (member.waiting.isEmpty()) {
            world.truth.behind(member.index, world.now(), world.now());
        } else {
            wake(member);
        }
    }

    private void process(SimMember member, Member machine, SimMember.QueuedInput next) {
        world.truth.behind(member.index, next.sinceNanos(), world.now());
        member.busyUntilNanos = world.now() + member.costNanos;
        if (next.connection() == Link.NONE || world.accepts(member, next)) {
            world.process(member, machine, next.input());
        }
    }

    /** Asks for a processor, once. */
    private void wake(SimMember member) {
        if (member.wakes || isFrozen(member)) {
            return;
        }
        member.wakes = true;
        long at = member.busyUntilNanos;
        if (at <= world.now()) {
            // It slept; one that still runs has a processor.
            long wait = waitNanos(member);
            at = world.now() + wait;
            if (wait >= STARVED_NANOS) {
                member.starved = true;
                world.truth.beginFault(member.index, world.now());
            }
        }
        world.events.add(at, EventKind.WAKE, member.index, 0, member.start);
    }

    private long waitNanos(SimMember member) {
        if (member.busy.isEmpty()) {
            return 0;
        }
        return waits.nextNanos(member.index, Collections.max(member.busy.values()), world.now());
    }

    /** A process got a processor, or needs none any more. */
    void endStarvation(SimMember member) {
        if (member.starved) {
            member.starved = false;
            world.truth.endFault(member.index, world.now());
        }
    }

    private boolean isFrozen(SimMember member) {
        return world.truth.process(member.index) == GroundTruth.Process.FROZEN;
    }
}
