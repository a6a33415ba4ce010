package dev.fusebox.operator;

import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.ingest.AgentGateway;
import dev.fusebox.operator.kubernetes.EventQueue;
import dev.fusebox.operator.kubernetes.GroupReconciler;
import dev.fusebox.operator.leader.Leadership;
import dev.fusebox.operator.leader.LeadershipListener;
import dev.fusebox.proto.v1.Refusal;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the leader's work when leadership changes, and redirects agents to the leader. */
final class LeaderHandover implements LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderHandover.class);

    /** Minimum period over which reconnects are spread; enough for 200 agents. */
    private static final int SPREAD_MILLISECONDS = 200;

    /** Limits reconnects to 1000 per second when many agents are disconnected at once. */
    private static final int SPREAD_MILLISECONDS_PER_AGENT = 1;

    private static final int UNDECIDED_MILLISECONDS = 500;

    /** Retry delay without a live leader. A takeover takes up to 2 s after a clean shutdown, and 17 s after a crash. */
    private static final int NO_LEADER_MILLISECONDS = 1_500;

    private final Leadership leadership;
    private final Hub hub;
    private final AgentGateway agents;
    private final GroupReconciler groups;
    private final EventQueue events;

    LeaderHandover(Leadership leadership, Hub hub, AgentGateway agents, GroupReconciler groups, EventQueue events) {
        this.leadership = leadership;
        this.hub = hub;
        this.agents = agents;
        this.groups = groups;
        this.events = events;
    }

    @Override
    public void leading(long term) {
        LOG.info("term={} this replica leads", term);
        hub.lead();
        groups.termBegins();
    }

    @Override
    public void suspended() {
        // Each writer checks the leadership itself. Agents stay attached, because no other replica would accept them.
        LOG.warn(
                "term={} the Lease could not be renewed in time: nothing is written until it can be",
                leadership.term());
    }

    @Override
    public void resumed() {
        LOG.info("term={} this replica leads again, nobody else did", leadership.term());
        groups.reconcileAll();
    }

    @Override
    public void following() {
        LOG.info("this replica follows {}", leadership.leaderAddress().orElse("nobody that is known to live"));
        hub.follow();
        events.clear();
        agents.dismissAll(all -> redirect(leadership, all));
    }

    /** Disconnects all agents at shutdown, so that they attach to the next leader. */
    void ending() {
        agents.dismissAll(all -> refusal("this replica ends", "", UNDECIDED_MILLISECONDS, all));
    }

    /** Returns the refusal for an agent that attaches now; empty if this replica accepts agents. */
    static Optional<Refusal> admissionRefusal(Leadership leadership) {
        return switch (leadership.role()) {
            case LEADING, SUSPENDED -> Optional.empty();
            case UNDECIDED -> Optional.of(refusal("no leader is known yet", "", UNDECIDED_MILLISECONDS, 1));
            case FOLLOWING -> Optional.of(redirect(leadership, 1));
        };
    }

    private static Refusal redirect(Leadership leadership, int agents) {
        return leadership
                .leaderAddress()
                .map(address -> refusal("another replica leads", address, 0, agents))
                .orElseGet(() -> refusal("another replica led and may be gone", "", NO_LEADER_MILLISECONDS, agents));
    }

    /** Builds a refusal with a random retry delay. The spread grows with the number of agents refused at once. */
    private static Refusal refusal(String reason, String leader, int afterMilliseconds, int agents) {
        int spreadMilliseconds = Math.max(SPREAD_MILLISECONDS, SPREAD_MILLISECONDS_PER_AGENT * agents);
        return Refusal.newBuilder()
                .setReason(reason)
                .setLeaderAddress(leader)
                .setRetryAfterMilliseconds(
                        afterMilliseconds + ThreadLocalRandom.current().nextInt(spreadMilliseconds))
                .build();
    }
}
