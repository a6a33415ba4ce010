package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.MemberReport;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The latest that each agent said, by pod UID. Newest wins; what an agent said stays after its stream broke, until its pod is forgotten.
 * Bounded per agent. Not thread-safe.
 */
public final class AgentStates {
    /** Groups that one agent may report about. */
    static final int MAX_GROUPS = 64;

    /** Members that one agent may report about, over all its groups. */
    static final int MAX_MEMBERS = 4_096;

    private static final long MAX_AGE_MILLISECONDS = 86_400_000;

    /** Ends of epochs that one agent told of: the newest. */
    static final int MAX_BURNS = 128;

    private final Map<String, AgentState> agents = new HashMap<>();

    /** What is known of one agent. */
    static final class AgentState {
        boolean attached;
        long changedAtNanos;
        long lastMessageNanos;
        ApplicationState application = ApplicationState.APPLICATION_UNKNOWN;
        String peerAddress = "";
        int peerPort;
        boolean peerTls;
        /** What the API server said of its address when it attached: where it says something else since, it knows better. */
        Optional<String> addressAtHello = Optional.empty();

        final Map<String, GroupReport> groups = new BoundedMap<>(MAX_GROUPS);
        final Map<GroupEpoch, GroupReport> burns = new BoundedMap<>(MAX_BURNS);
        final Map<SubjectKey, MemberReport> members = new BoundedMap<>(MAX_MEMBERS);
        final Map<SubjectKey, Evidence> votes = new BoundedMap<>(MAX_MEMBERS);
        final Map<String, ProbeResult> probed = new BoundedMap<>(Cases.MAX_OPEN);

        String address(PodFact pod) {
            addressAtHello = addressAtHello.or(() -> Optional.of(pod.address()));
            return peerAddress.isEmpty() || !addressAtHello.get().equals(pod.address()) ? pod.address() : peerAddress;
        }

        /** Whether the agent is in that epoch, as far as it told. */
        boolean isIn(GroupEpoch groupEpoch) {
            GroupReport latest = groups.get(groupEpoch.getGroup());
            return latest != null && latest.getGroupEpoch().equals(groupEpoch);
        }

        /** The epoch of that group that the agent is in; 0 if it knows none. */
        long epochOf(String group) {
            GroupReport latest = groups.get(group);
            return latest == null ? 0 : epoch(latest);
        }

        /**
         * An agent tells of several epochs of one group: of the one it is in, and of those that ended. The newest is its state, and voids the
         * evidence of those before.
         */
        void put(GroupReport report) {
            String group = report.getGroupEpoch().getGroup();
            long before = epochOf(group);
            if (report.getFuse() == FuseState.BURNT) {
                burns.putIfAbsent(report.getGroupEpoch(), report);
            }
            if (epoch(report) >= before) {
                groups.put(group, report);
            }
            if (epoch(report) > before) {
                forgetEvidence(group);
            }
        }

        void forgetEvidence(String group) {
            members.keySet().removeIf(k -> k.group.equals(group));
            votes.keySet().removeIf(k -> k.group.equals(group));
        }
    }

    /** Forgets the oldest of more than so many. */
    private static final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
        private static final long serialVersionUID = 1L;
        private final int capacity;

        BoundedMap(int capacity) {
            this.capacity = capacity;
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > capacity;
        }
    }

    /**
     * An agent's stream to this operator.
     *
     * @param attached whether it stands
     * @param sinceNanos since when it is so
     * @param lastMessageNanos when anything last came over it
     * @param applicationFailed what the agent last said about its application
     */
    public record Connection(boolean attached, long sinceNanos, long lastMessageNanos, boolean applicationFailed) {}

    /**
     * What an agent's own probes of the subject of an open case say.
     *
     * @param sinceNanos since when it is so
     * @param atNanos when the agent said it
     */
    public record ProbeResult(boolean reachable, long sinceNanos, long atNanos) {}

    private record SubjectKey(String group, String subject) {}

    /** An agent's stream stands. */
    public void attached(AgentHello hello, long nowNanos) {
        AgentState agent = agents.computeIfAbsent(hello.getMember(), uid -> new AgentState());
        agent.attached = true;
        agent.changedAtNanos = nowNanos;
        agent.lastMessageNanos = nowNanos;
        agent.application = hello.getApplication();
        agent.peerAddress = hello.getPeerAddress();
        agent.addressAtHello = Optional.empty();
        agent.peerPort = hello.getPeerPort();
        agent.peerTls = hello.getPeerTls();
        agent.groups.clear();
        agent.members.clear();
        agent.votes.clear();
        agent.probed.clear();
        String own = hello.getNamespace() + "/";
        hello.getGroupsList().stream()
                .filter(report -> report.getGroupEpoch().getGroup().startsWith(own))
                .forEach(agent::put);
    }

    /** The pod, with its agent's own word for where it listens. */
    public PodFact addressed(PodFact pod) {
        return agent(pod.uid())
                .filter(agent -> agent.peerPort > 0)
                .map(agent -> pod.listening(agent.address(pod), agent.peerPort, agent.peerTls))
                .orElse(pod);
    }

    /** It broke. */
    public void detached(String uid, long nowNanos) {
        agent(uid).filter(agent -> agent.attached).ifPresent(agent -> {
            agent.attached = false;
            agent.changedAtNanos = nowNanos;
        });
    }

    /** Something came over it. */
    public void onContact(String uid, long nowNanos) {
        agent(uid).ifPresent(agent -> agent.lastMessageNanos = nowNanos);
    }

    /** The agent's stream; empty if it never had one to this operator. */
    public Optional<Connection> connection(String uid) {
        return agent(uid)
                .map(agent -> new Connection(
                        agent.attached,
                        agent.changedAtNanos,
                        agent.lastMessageNanos,
                        agent.application == ApplicationState.APPLICATION_FAILED_STATE));
    }

    /** The agent's own state in a group; reports about an older epoch than the last are refused. */
    public boolean report(String uid, GroupReport report) {
        Optional<AgentState> agent =
                agent(uid).filter(a -> a.epochOf(report.getGroupEpoch().getGroup()) <= epoch(report));
        agent.ifPresent(a -> a.put(report));
        return agent.isPresent();
    }

    /** What the agent holds about a member; void outside the epoch that the agent is in. */
    public boolean report(String uid, MemberReport report) {
        Optional<AgentState> agent = agent(uid).filter(a -> a.isIn(report.getGroupEpoch()));
        agent.ifPresent(
                a -> a.members.put(new SubjectKey(report.getGroupEpoch().getGroup(), report.getSubject()), report));
        return agent.isPresent();
    }

    /**
     * What the agent itself says about a subject; the newest statement wins, and what does not stand as a vote takes it back. Whoever
     * speaks for another observer is refused: the reporter is who the stream says it is.
     */
    public boolean report(String uid, Evidence evidence) {
        Optional<AgentState> agent = agent(uid)
                .filter(a -> a.isIn(evidence.getGroupEpoch())
                        && evidence.getObserver().equals(uid)
                        && !evidence.getSubject().equals(uid));
        SubjectKey about = new SubjectKey(evidence.getGroupEpoch().getGroup(), evidence.getSubject());
        switch (evidence.getStatementCase()) {
            case VOTE -> agent.ifPresent(a -> a.votes.put(about, evidence));
            case VOUCH, WITHDRAWAL -> agent.ifPresent(a -> a.votes.remove(about));
            case LOSS_VOTE, LOSS_WITHDRAWAL, STATEMENT_NOT_SET -> {}
        }
        return agent.isPresent();
    }

    /** What the agent's probes of the subject of a case say. */
    public void report(String uid, CaseReport report, long nowNanos) {
        long age = Math.clamp(report.getForMilliseconds(), 0, MAX_AGE_MILLISECONDS) * 1_000_000L;
        ProbeResult result = new ProbeResult(report.getReachable(), nowNanos - age, nowNanos);
        agent(uid).ifPresent(a -> a.probed.put(report.getSubject(), result));
    }

    /** How the agent's application is; whether that is news. */
    public boolean application(String uid, ApplicationState state) {
        Optional<AgentState> agent = agent(uid).filter(a -> a.application != state);
        agent.ifPresent(a -> a.application = state);
        return agent.isPresent();
    }

    /** The pod is gone for good. */
    public void forget(String uid) {
        agents.remove(uid);
    }

    /** How many agents are connected. */
    public int attachedCount() {
        return (int) agents.values().stream().filter(a -> a.attached).count();
    }

    /** Whether that agent is connected. */
    public boolean isAttached(String uid) {
        return agent(uid).filter(a -> a.attached).isPresent();
    }

    boolean applicationFailed(String uid) {
        return agent(uid)
                .filter(a -> a.application == ApplicationState.APPLICATION_FAILED_STATE)
                .isPresent();
    }

    /** That agent's last word about the group. */
    Optional<GroupReport> report(String uid, String group) {
        return agent(uid).map(a -> a.groups.get(group));
    }

    /** The same, if it is about that epoch. */
    Optional<GroupReport> report(String uid, String group, long epoch) {
        return report(uid, group).filter(report -> epoch(report) == epoch);
    }

    /** What that agent said about the end of that epoch, whatever it said since. */
    Optional<GroupReport> burn(String uid, GroupEpoch groupEpoch) {
        return agent(uid).map(a -> a.burns.get(groupEpoch));
    }

    /** Whether that agent's last word about the group is that this epoch burnt. */
    public boolean burnt(String uid, String group, long epoch) {
        return report(uid, group, epoch)
                .filter(r -> r.getFuse() == FuseState.BURNT)
                .isPresent();
    }

    /** The epoch of that group that the agent is in; 0 if it knows none. */
    public long epochOf(String uid, String group) {
        return agent(uid).map(a -> a.epochOf(group)).orElse(0L);
    }

    /** The group is no more: the highest epoch of it that anyone told of, 0 if nobody did. */
    public long forgetGroup(String group) {
        long highest = 0;
        for (AgentState agent : agents.values()) {
            highest = Math.max(highest, agent.epochOf(group));
            agent.groups.remove(group);
            agent.burns.keySet().removeIf(e -> e.getGroup().equals(group));
            agent.forgetEvidence(group);
        }
        return highest;
    }

    /** The standing vote of that agent against that subject. */
    Optional<Evidence> vote(String uid, GroupEpoch groupEpoch, String subject) {
        return agent(uid)
                .map(a -> a.votes.get(new SubjectKey(groupEpoch.getGroup(), subject)))
                .filter(e -> e.getGroupEpoch().equals(groupEpoch));
    }

    /** What the agent's own probes of the subject of a case last said. */
    public Optional<ProbeResult> probed(String uid, String subject) {
        return agent(uid).map(a -> a.probed.get(subject));
    }

    /** What that agent holds about members of that epoch. */
    List<MemberReport> members(String uid, GroupEpoch groupEpoch) {
        return agent(uid).stream()
                .flatMap(a -> a.members.values().stream())
                .filter(report -> report.getGroupEpoch().equals(groupEpoch))
                .toList();
    }

    private static long epoch(GroupReport report) {
        return report.getGroupEpoch().getEpoch();
    }

    private Optional<AgentState> agent(String uid) {
        return Optional.ofNullable(agents.get(uid));
    }
}
