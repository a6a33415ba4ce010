package dev.fusebox.world.cluster;

import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.roster.MemberId;

/** The TCP connection on which a server's leader sends each step to one worker, which answers it. */
final class ServerConnection {
    private static final int MESSAGE_BYTES = 4_096;
    private static final double FIRST_RETRY_SECONDS = 0.2;
    private static final double LONGEST_RETRY_SECONDS = 120;

    final Program.Rank worker;
    private final World world;
    private final long id;
    private final Program.Rank leader;
    private final Direction steps;
    private final Direction answers;

    /** Counts messages. The kernel of a frozen pod still accepts them. */
    private final class Direction {
        /** A step and its answer take no time here, so each is dated back. */
        final int earlierMillis;

        long written;
        long accepted;
        long read;
        long sentNanos = world.hosts.nowNanos();
        long acceptedNanos = sentNanos;

        Direction(int earlierMillis) {
            this.earlierMillis = earlierMillis;
        }

        void write() {
            written++;
            transmit(FIRST_RETRY_SECONDS);
        }

        /** After a cut, the data arrives only with the next retransmission. */
        void transmit(double retrySeconds) {
            sentNanos = world.hosts.nowNanos();
            if (carriesPackets()) {
                accepted = written;
                acceptedNanos = sentNanos;
            } else if (!leader.hasExited() || !worker.hasExited()) {
                world.after(retrySeconds, () -> transmit(Math.min(LONGEST_RETRY_SECONDS, 2 * retrySeconds)));
            }
        }

        long millisSince(long nanos) {
            return (world.hosts.nowNanos() - nanos) / 1_000_000 + earlierMillis;
        }
    }

    ServerConnection(World world, long id, Program.Rank leader, Program.Rank worker) {
        this.world = world;
        this.id = id;
        this.leader = leader;
        this.worker = worker;
        steps = new Direction(20);
        answers = new Direction(10);
    }

    void sendStep() {
        steps.write();
    }

    /** Lets both ends read what has arrived, and the worker answer. */
    void work() {
        if (worker.isUndisturbed() && steps.read < steps.accepted) {
            steps.read = steps.accepted;
            answers.write();
        }
        if (leader.isUndisturbed()) {
            answers.read = answers.accepted;
        }
    }

    boolean isAnswered() {
        return answers.read == steps.written;
    }

    boolean carriesPackets() {
        return leader.pod().node.reachesApi()
                && worker.pod().node.reachesApi()
                && leader.pod().reaches(worker.pod());
    }

    /** Returns whether one end has exited, and the other can know that. */
    boolean isClosed() {
        return (leader.hasExited() || worker.hasExited()) && carriesPackets();
    }

    boolean endsIn(SimPod pod) {
        return !isClosed() && (isOpenIn(leader, pod) || isOpenIn(worker, pod));
    }

    private static boolean isOpenIn(Program.Rank end, SimPod pod) {
        return end.pod() == pod && !end.hasExited();
    }

    /** Returns the kernel's counters in that pod. The sent bytes are those that the peer has accepted. */
    Sample.Connection seenIn(SimPod pod) {
        boolean leads = pod == leader.pod();
        Direction out = leads ? steps : answers;
        Direction in = leads ? answers : steps;
        return new Sample.Connection(
                id,
                new MemberId((leads ? worker : leader).pod().name),
                out.millisSince(out.sentNanos),
                in.millisSince(in.acceptedNanos),
                out.accepted * MESSAGE_BYTES,
                in.accepted * MESSAGE_BYTES,
                out.accepted + in.accepted,
                in.read < in.accepted,
                out.accepted < out.written);
    }
}
