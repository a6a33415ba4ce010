package dev.fusebox.operator.leader;

import dev.fusebox.proto.v1.Refusal;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Builds the refusals that send agents to the leader. Thread-safe if the random generator is.
 *
 * @param ownAddress host:port of this replica. Without a live leader, agents retry here: the Service would send half of
 *     them to the lost replica.
 */
public record Redirects(Leadership leadership, String ownAddress, RandomGenerator random) {
    /** Minimum period over which reconnects are spread; enough for 200 agents. */
    private static final int SPREAD_MILLISECONDS = 200;

    /** Limits reconnects to 1000 per second when many agents are disconnected at once. */
    private static final int SPREAD_MILLISECONDS_PER_AGENT = 1;

    private static final int UNDECIDED_MILLISECONDS = 500;

    /** Retry delay without a live leader. A takeover takes up to 1 s after a clean shutdown, and 9 s after a crash. */
    private static final int NO_LEADER_MILLISECONDS = 1_000;

    /** Returns the refusal for one of that many agents when this replica shuts down. */
    public Refusal ending(int agents) {
        return refusal("this replica is shutting down", "", UNDECIDED_MILLISECONDS, agents);
    }

    /** Returns the refusal for an agent that attaches now; empty if this replica accepts agents. */
    public Optional<Refusal> onAttach() {
        return switch (leadership.role()) {
            case LEADING, SUSPENDED -> Optional.empty();
            case UNDECIDED -> Optional.of(refusal("no leader is known yet", "", UNDECIDED_MILLISECONDS, 1));
            case FOLLOWING -> Optional.of(toLeader(1));
        };
    }

    /** Returns the refusal for one of that many agents when another replica leads. */
    public Refusal toLeader(int agents) {
        return leadership
                .leaderAddress()
                .map(address -> refusal("another replica leads", address, 0, agents))
                .orElseGet(() ->
                        refusal("another replica led and may be gone", ownAddress, NO_LEADER_MILLISECONDS, agents));
    }

    /** Builds a refusal with a random retry delay. The spread grows with the number of agents refused at once. */
    private Refusal refusal(String reason, String leader, int afterMilliseconds, int agents) {
        int spreadMilliseconds = Math.max(SPREAD_MILLISECONDS, SPREAD_MILLISECONDS_PER_AGENT * agents);
        return Refusal.newBuilder()
                .setReason(reason)
                .setLeaderAddress(leader)
                .setRetryAfterMilliseconds(afterMilliseconds + random.nextInt(spreadMilliseconds))
                .build();
    }
}
