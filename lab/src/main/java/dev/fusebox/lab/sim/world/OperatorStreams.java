package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.engine.RandomPurpose;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.watch.GroundTruth;
import java.util.List;

/**
 * The streams between agents and the operator, on a separate lossless network. Nothing is delivered while the operator
 * is down; afterwards each agent attaches again after its back-off.
 */
final class OperatorStreams {
    /** The minimum one-way delay. */
    private static final long DELAY_NANOS = 1_000_000L;

    private static final long JITTER_NANOS = 4_000_000L;

    /** Full-jitter back-off of an agent that lost the operator. */
    private static final long MAX_BACKOFF_NANOS = 30_000_000_000L;

    private static final long FROZEN_RETRY_NANOS = 100_000_000L;

    private final World world;
    private final RandomStream[] draws;
    private final long[] lastArrivalNanos;
    private boolean down;
    private long downSinceNanos;

    /** A message from an agent to the operator. */
    sealed interface AgentMessage {
        /** The agent attaches and reports the groups that it knows. */
        record Attached(List<GroupView> groups) implements AgentMessage {}

        /** The agent forwards a notice that its application received. */
        record Notified(Notice notice) implements AgentMessage {}
    }

    /** A query from the operator to an agent. */
    enum OperatorQuery {
        STATUS
    }

    OperatorStreams(World world, long seed) {
        this.world = world;
        this.draws = new RandomStream[world.members.size()];
        this.lastArrivalNanos = new long[draws.length];
        for (int i = 0; i < draws.length; i++) {
            draws[i] = new RandomStream(seed, i, RandomPurpose.OPERATOR);
        }
    }

    boolean isDown() {
        return down;
    }

    void down() {
        down = true;
        downSinceNanos = world.now();
    }

    /** Brings the operator back, and schedules each running agent to attach after a random back-off. */
    void up() {
        down = false;
        long backoff = Math.min(MAX_BACKOFF_NANOS, world.now() - downSinceNanos);
        for (SimMember member : world.members) {
            if (member.machine.isPresent()) {
                world.events.add(
                        world.now() + draws[member.index].upTo(backoff),
                        EventKind.REPORT,
                        member.index,
                        0,
                        member.start);
            }
        }
    }

    /** Attaches an agent that has started or is due to retry. A frozen agent attaches after it resumes. */
    void attach(SimMember member) {
        if (down || member.machine.isEmpty()) {
            return;
        }
        if (world.truth.process(member.index) == GroundTruth.Process.FROZEN) {
            world.events.add(world.now() + FROZEN_RETRY_NANOS, EventKind.REPORT, member.index, 0, member.start);
            return;
        }
        member.machine.ifPresent(machine -> report(
                member,
                new AgentMessage.Attached(machine.view(Simulation.GROUP, member.clock.local(world.now())).stream()
                        .toList())));
    }

    void forwardNotice(SimMember member, Notice notice) {
        boolean matters = notice instanceof Notice.FuseBurnt
                || notice instanceof Notice.FuseIntact
                || notice instanceof Notice.RosterAcknowledged
                || notice instanceof Notice.MemberMissing;
        if (matters && !down) {
            report(member, new AgentMessage.Notified(notice));
        }
    }

    /** Sends an input from the operator to an agent. */
    void order(int member, Input input) {
        send(member, input);
    }

    private void send(int member, Object content) {
        if (!down) {
            world.events.add(arrival(member), EventKind.ORDER, member, 0, world.members.get(member).start, content);
        }
    }

    /** Asks an agent to confirm that it is alive and to report its groups. */
    void ask(int member) {
        send(member, OperatorQuery.STATUS);
    }

    private void report(SimMember member, AgentMessage agentMessage) {
        world.events.add(arrival(member.index), EventKind.REPORT, member.index, 1, member.start, agentMessage);
    }

    /** Returns the arrival time of the next message, preserving order in both directions. */
    private long arrival(int member) {
        long at = world.now() + DELAY_NANOS + draws[member].upTo(JITTER_NANOS);
        lastArrivalNanos[member] = Math.max(at, lastArrivalNanos[member]);
        return lastArrivalNanos[member];
    }
}
