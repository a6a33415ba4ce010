package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.network.Link;
import dev.fusebox.lab.sim.watch.GroundTruth;
import java.util.Collections;

/**
 * Decides when a member's process handles its inputs. Inputs queue up until the process gets the CPU. Like a real
 * agent, the process then drains the queue before it checks its deadlines, so that it suspects no peer because of
 * unread messages.
 */
final class ProcessScheduler {
    private static final Input TIMER = new Input.TimerFired();

    /** A process that waits this long for the CPU counts as faulty: it is indistinguishable from a frozen one. */
    private static final long STARVED_NANOS = 1_500_000_000L;

    private final World world;
    private final CpuWaits waits;

    ProcessScheduler(World world, CpuWaits waits) {
        this.world = world;
        this.waits = waits;
    }

    /** Queues an input for a member. */
    void deliver(SimMember member, Input input) {
        add(member, input, Link.NONE);
    }

    /** Queues a connection that the member's kernel accepted, to become a stream when the process handles it. */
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

    /** Schedules a timer for the member's next deadline, unless an earlier timer is pending. */
    void arm(SimMember member, Member machine) {
        long due = member.clock.world(machine.nextDeadlineNanos());
        if (due < member.timerAtNanos) {
            member.timerAtNanos = Math.max(due, world.now());
            world.events.add(member.timerAtNanos, EventKind.TIMER, member.index, 0, member.start);
        }
    }

    /** Handles a timer event. The deadline may have moved since the timer was scheduled. */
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

    /** Resumes a frozen process, which then sees the elapsed time and its queued inputs. */
    void resume(SimMember member) {
        member.timerAtNanos = SimMember.NO_TIMER;
        member.batch = 0;
        wake(member);
    }

    /** Runs a process that has got the CPU. */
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
        if (member.agent.isEmpty()) {
            world.advance(member, machine);
            arm(member, machine);
        }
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

    /** Requests the CPU, unless a request is pending or the process is frozen. */
    private void wake(SimMember member) {
        if (member.wakes || isFrozen(member)) {
            return;
        }
        member.wakes = true;
        long at = member.busyUntilNanos;
        if (at <= world.now()) {
            // Only a sleeping process waits; one that is still running already has the CPU.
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

    /** Clears the starved flag of a process that got the CPU or ended. */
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
