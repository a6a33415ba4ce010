package dev.fusebox.world.cluster;

import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.leader.LeaderCandidate;
import dev.fusebox.proto.v1.Takeover;

/** Runs the rounds of a replica's candidate, and carries its announcements of takeovers. */
final class ReplicaElection {
    private static final long ONE_WAY_NANOS = World.nanos(0.002);

    private final World world;
    private final Replica replica;
    private final Coroutine thread;
    private final LeaderCandidate candidate;

    /**
     * Creates the election, and schedules its first round.
     *
     * @param worker sends the reads of the Lease that a repair makes
     */
    ReplicaElection(World world, Replica replica, ApiRequests worker) {
        this.world = world;
        this.replica = replica;
        thread = new Coroutine(replica.process);
        ApiRequests requests = (method, path, type, body) -> replica.isRepairing()
                ? worker.send(method, path, type, body)
                : replica.link.send(thread, () -> world.api.send(method, path, type, body));
        candidate = new LeaderCandidate(
                new LeaderLease(requests),
                replica.name,
                replica.name + ":7443",
                this::announce,
                replica.leadership,
                replica,
                replica.process::nowNanos);
        replica.process.after(World.nanos(0.1), this::beginRound);
    }

    Read<Boolean> holdsLease() {
        return candidate
                .holdsLease()
                .<Read<Boolean>>map(Read.Found::new)
                .orElseGet(() -> new Read.Unknown<>("no Lease"));
    }

    void end() {
        thread.resume();
    }

    private void beginRound() {
        // A thread for every round would slow all seeds down.
        if (replica.link.mayBlock()) {
            thread.start(this::round);
        } else {
            round();
        }
    }

    private void round() {
        long begun = replica.process.nowNanos();
        candidate.round();
        long due = begun + World.nanos(world.random.nextDouble(1, 1.1));
        replica.process.after(Math.max(0, due - replica.process.nowNanos()), this::beginRound);
    }

    private void announce(String address, Takeover takeover, Runnable settled) {
        Replica predecessor = world.operators.resolve(address);
        predecessor.process.after(ONE_WAY_NANOS, () -> {
            if (!predecessor.election.candidate.onTakeover(takeover).getRepeat()) {
                replica.process.after(ONE_WAY_NANOS, settled);
            }
        });
    }
}
