package dev.fusebox.operator;

import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.ingest.AgentGateway;
import dev.fusebox.operator.kubernetes.GroupReconciler;
import dev.fusebox.operator.kubernetes.events.EventQueue;
import dev.fusebox.operator.leader.Leadership;
import dev.fusebox.operator.leader.LeadershipListener;
import dev.fusebox.operator.leader.Redirects;
import dev.fusebox.operator.loop.HubLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the leader's work when leadership changes, and redirects agents to the leader. */
final class LeaderHandover implements LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderHandover.class);

    private final Redirects redirects;
    private final Leadership leadership;
    private final HubLoop loop;
    private final AgentGateway agents;
    private final GroupReconciler groups;
    private final EventQueue events;

    LeaderHandover(Redirects redirects, HubLoop loop, AgentGateway agents, GroupReconciler groups, EventQueue events) {
        this.redirects = redirects;
        this.leadership = redirects.leadership();
        this.loop = loop;
        this.agents = agents;
        this.groups = groups;
        this.events = events;
    }

    @Override
    public void leading(long term) {
        LOG.info("term={} this replica leads", term);
        loop.submit(new HubInput.RoleChanged(true));
        groups.termBegins();
    }

    @Override
    public void suspended() {
        // Each writer checks the leadership itself. Agents stay attached, because no other replica would accept them.
        LOG.warn(
                "term={} the Lease could not be renewed in time: status writes and repairs stop until it is; check the API server",
                leadership.term());
    }

    @Override
    public void resumed() {
        LOG.info("term={} this replica leads again, no other replica led meanwhile", leadership.term());
        groups.reconcileAll();
    }

    @Override
    public void following() {
        LOG.info(
                "this replica follows; the leader is {}",
                leadership.leaderAddress().orElse("not known"));
        loop.submit(new HubInput.RoleChanged(false));
        events.clear();
        agents.dismissAll(redirects::toLeader);
    }

    /** Disconnects all agents at shutdown, so that they attach to the next leader. */
    void ending() {
        agents.dismissAll(redirects::ending);
    }
}
