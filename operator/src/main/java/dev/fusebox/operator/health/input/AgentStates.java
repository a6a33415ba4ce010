package dev.fusebox.operator.health.input;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The operator's memory of what each agent has reported, by pod UID. An agent reports over one stream to the operator;
 * it is "attached" while that stream is open.
 *
 * <p>Most reports are about one epoch. Newer reports replace older ones. An agent sends its whole state in the first
 * message of a stream, the hello, so a restarted operator loses nothing. The state outlives the stream, and is kept
 * until the pod is forgotten. Memory is bounded per agent. Not thread-safe.
 */
public final class AgentStates {
    /** An agent that restarts, or switches to TLS, attaches again within this time, so it is not gone yet. */
    public static final long REATTACH_NANOS = 10_000_000_000L;

    static final int MAX_GROUPS = 64;

    /** Maximum number of member reports kept per agent, over all its groups. */
    static final int MAX_MEMBERS = 4_096;

    /** An epoch above this comes from a broken agent, and is ignored, as its successors may exceed the CRD's limit. */
    private static final long MAX_ADOPTED_EPOCH = 1L << 52;

    /** The size of the largest report that {@link #shared} keeps. */
    private static final int MAX_SHARED_BYTES = 512;
    /** The longest time for which an agent can claim that a failed member has been reachable, or unreachable. */
    private static final long MAX_AGE_MILLISECONDS = 86_400_000;

    /** The group's status shows the agents' versions, so any text that does not look like a version is dropped. */
    private static final Pattern VERSION = Pattern.compile("[0-9A-Za-z.+-]{1,63}");

    private static final int MAX_DELETED_PODS = 1_024;

    private final Map<String, AgentState> agents = new HashMap<>();

    /**
     * The last reports about the supervisors of deleted pods. When a pod is deleted by force, its command outlives it,
     * and the agent still reports the command's end.
     */
    private final Map<String, ReportedSupervisors> ofDeletedPods = new BoundedMap<>(MAX_DELETED_PODS);

    /** By group, the attached agents whose hello named it, until {@link #drainArrivals} has returned them. */
    private final Map<String, Set<String>> arrivals = new HashMap<>();

    /** Recent member reports. Most agents report a failure in the same words, which are then stored once. */
    private final Map<MemberReport, MemberReport> shared = new BoundedMap<>(MAX_MEMBERS);

    private int attachedCount;

    static final class AgentState {
        boolean attached;
        long changedAtNanos;
        long lastMessageNanos;
        ApplicationState application = ApplicationState.APPLICATION_UNKNOWN;
        ReportedSupervisors supervisors = ReportedSupervisors.UNHEARD;
        String peerAddress = "";
        int peerPort;
        boolean peerTls;
        String version = "";
        boolean oldVersion;
        Set<String> refusedGroups = Set.of();
        /** The pod's IP on the API server at the first call of {@link #address} after the hello. */
        Optional<String> addressAtHello = Optional.empty();

        final Map<String, GroupReport> groups = new BoundedMap<>(MAX_GROUPS);
        final ReceivedBurns burns = new ReceivedBurns();
        final Map<SubjectKey, MemberReport> members = new BoundedMap<>(MAX_MEMBERS);
        final Map<SubjectKey, Evidence> votes = new BoundedMap<>(MAX_MEMBERS);
        final Map<String, ProbeResult> probed = new BoundedMap<>(Case.MAX_OPEN);

        /**
         * Returns the address at which peers reach the agent. The agent's own word comes first, because the API server
         * may not know yet of a restart with a new IP. When the pod's IP has changed since the hello, that IP is newer
         * and counts instead.
         */
        String address(PodFact pod) {
            addressAtHello = addressAtHello.or(() -> Optional.of(pod.address()));
            return peerAddress.isEmpty() || !addressAtHello.get().equals(pod.address()) ? pod.address() : peerAddress;
        }

        /** Returns whether the agent's latest report is about that epoch. */
        boolean isIn(GroupEpoch groupEpoch) {
            GroupReport latest = groups.get(groupEpoch.getGroup());
            return latest != null && latest.getGroupEpoch().equals(groupEpoch);
        }

        /** Returns the agent's epoch in the group; 0 if it reported none. */
        long epochOf(String group) {
            GroupReport latest = groups.get(group);
            return latest == null ? 0 : epoch(latest);
        }

        /** Stores a report, which may be about a past epoch. A newer epoch voids what the agent said about others. */
        void put(GroupReport report, boolean inHello) {
            String group = report.getGroupEpoch().getGroup();
            long before = epochOf(group);
            if (report.getFuse() == FuseState.BURNT) {
                burns.add(ReceivedBurn.of(report, inHello, lastMessageNanos));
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

    /**
     * An agent's stream to this operator.
     *
     * @param attached whether the stream is open
     * @param sinceNanos when {@code attached} last changed
     * @param lastMessageNanos when the last message arrived
     * @param applicationFailed whether the agent last reported its application as failed
     */
    public record Connection(boolean attached, long sinceNanos, long lastMessageNanos, boolean applicationFailed) {
        /** An agent sends a summary every 10 s, so one that is silent for this long has missed its turn. */
        private static final long FRESH_REPORT_NANOS = 15_000_000_000L;

        /** Returns whether the agent has a stream, and has reported lately. */
        public boolean isHeardAt(long nowNanos) {
            return attached && nowNanos - lastMessageNanos < FRESH_REPORT_NANOS;
        }
    }

    /**
     * The result of an agent's peer probes, its attempts to connect to a member that was declared failed.
     *
     * @param sinceNanos when {@code reachable} last changed
     * @param atNanos when the report arrived
     */
    public record ProbeResult(boolean reachable, long sinceNanos, long atNanos) {}

    private record SubjectKey(String group, String subject) {}

    /** Replaces an attaching agent's state with that of its hello. Ignores groups outside its pod's namespace. */
    public void attached(AgentHello hello, long nowNanos) {
        AgentState agent = agents.computeIfAbsent(hello.getMember(), uid -> new AgentState());
        attachedCount += agent.attached ? 0 : 1;
        agent.attached = true;
        agent.changedAtNanos = nowNanos;
        agent.lastMessageNanos = nowNanos;
        agent.application = hello.getApplication();
        agent.supervisors = agent.supervisors.with(hello.getSupervisors());
        agent.peerAddress = hello.getPeerAddress();
        agent.addressAtHello = Optional.empty();
        agent.peerPort = hello.getPeerPort();
        agent.peerTls = hello.getPeerTls();
        agent.version = VERSION.matcher(hello.getAgentVersion()).matches() ? hello.getAgentVersion() : "unknown";
        agent.oldVersion = OldAgents.isOld(hello.getAgentVersion());
        forgetArrival(hello.getMember());
        agent.groups.clear();
        agent.members.clear();
        agent.votes.clear();
        agent.probed.clear();
        agent.refusedGroups = Set.of();
        String own = hello.getNamespace() + "/";
        hello.getGroupsList().stream()
                .filter(report -> report.getGroupEpoch().getGroup().startsWith(own))
                .forEach(report -> agent.put(report, true));
        // The revision is that of the agent's list of members. A report without one only recalls an epoch that has
        // ended. The agent is no longer in that group, so it does not count as an arrival.
        agent.groups.forEach((group, report) -> {
            if (report.getRevision() > 0) {
                arrivals.computeIfAbsent(group, g -> new HashSet<>()).add(hello.getMember());
            }
        });
    }

    /** Returns the agents that have attached since the last call, and take themselves for members of the group. */
    public Set<String> drainArrivals(String group) {
        return Objects.requireNonNullElse(arrivals.remove(group), Set.of());
    }

    private void forgetArrival(String uid) {
        arrivals.values().removeIf(uids -> uids.remove(uid) && uids.isEmpty());
    }

    public Optional<String> version(String uid) {
        return agent(uid).map(agent -> agent.version).filter(version -> !version.isEmpty());
    }

    boolean hasOldVersion(String uid) {
        return agent(uid).filter(agent -> agent.oldVersion).isPresent();
    }

    /** Returns the pod with the address and port at which its agent listens for peers, if it has reported them. */
    public PodFact addressed(PodFact pod) {
        return agent(pod.uid())
                .filter(agent -> agent.peerPort > 0)
                .map(agent -> pod.listening(agent.address(pod), agent.peerPort, agent.peerTls))
                .orElse(pod);
    }

    public void detached(String uid, long nowNanos) {
        forgetArrival(uid);
        agent(uid).filter(agent -> agent.attached).ifPresent(agent -> {
            attachedCount--;
            agent.attached = false;
            agent.changedAtNanos = nowNanos;
        });
    }

    public void onContact(String uid, long nowNanos) {
        agent(uid).ifPresent(agent -> agent.lastMessageNanos = nowNanos);
    }

    /** Returns the agent's connection; empty if it never attached to this operator. */
    public Optional<Connection> connection(String uid) {
        return agent(uid)
                .map(agent -> new Connection(
                        agent.attached,
                        agent.changedAtNanos,
                        agent.lastMessageNanos,
                        agent.application == ApplicationState.APPLICATION_FAILED_STATE));
    }

    /** Stores the agent's own state in a group. Returns false for an epoch older than the last one reported. */
    public boolean report(String uid, GroupReport report) {
        Optional<AgentState> agent =
                agent(uid).filter(a -> a.epochOf(report.getGroupEpoch().getGroup()) <= epoch(report));
        agent.ifPresent(a -> a.put(report, false));
        return agent.isPresent();
    }

    /** Stores the agent's view of a member. Returns false unless the report is about the agent's current epoch. */
    public boolean report(String uid, MemberReport received) {
        MemberReport report = received.getSerializedSize() <= MAX_SHARED_BYTES
                ? shared.computeIfAbsent(received, first -> first)
                : received;
        Optional<AgentState> agent = agent(uid).filter(a -> a.isIn(report.getGroupEpoch()));
        SubjectKey about = new SubjectKey(report.getGroupEpoch().getGroup(), report.getSubject());
        boolean well =
                report.getState() == MemberReport.State.HEALTHY || report.getState() == MemberReport.State.HAS_LEFT;
        if (well && report.getBlindObserversCount() == 0) {
            // When a member is healthy or has left, and no peer that watches it is blind (unable to reach it), the
            // report is not stored. It only takes an earlier one back.
            agent.ifPresent(a -> a.members.remove(about));
        } else {
            agent.ifPresent(a -> a.members.put(about, report));
        }
        return agent.isPresent();
    }

    /**
     * Stores the agent's own statement about a member that it watches, the subject. A vote says that the subject cannot
     * be reached, and replaces the previous vote; a vouch (it can be reached) or a withdrawal removes it. Loss votes,
     * which say only that most heartbeats are lost, are not stored. Returns false for a statement about another epoch,
     * about the agent itself, or in the name of another agent, because only the stream identifies the reporter.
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

    /** Stores the result of the agent's peer probes of a failed member. */
    public void report(String uid, CaseReport report, long nowNanos) {
        long age = Math.clamp(report.getForMilliseconds(), 0, MAX_AGE_MILLISECONDS) * 1_000_000L;
        ProbeResult result = new ProbeResult(report.getReachable(), nowNanos - age, nowNanos);
        // A full map drops its first entry, so the subject moves to the end.
        agent(uid).ifPresent(a -> a.probed.remove(report.getSubject()));
        agent(uid).ifPresent(a -> a.probed.put(report.getSubject(), result));
    }

    /** Stores the groups that the agent has refused to join because they exceed its limits, for their status. */
    public void refusedGroups(String uid, List<String> groups) {
        agent(uid).ifPresent(a -> a.refusedGroups = Set.copyOf(groups));
    }

    /** Returns whether the group exceeds the agent's limits. */
    public boolean refuses(String uid, String group) {
        return agent(uid).filter(a -> a.refusedGroups.contains(group)).isPresent();
    }

    /** Stores the state of the agent's application. Returns whether it changed. */
    public boolean application(String uid, ApplicationState state) {
        Optional<AgentState> agent = agent(uid).filter(a -> a.application != state);
        agent.ifPresent(a -> a.application = state);
        return agent.isPresent();
    }

    /** Stores the states of the supervisors in the agent's pod. Returns whether they changed. */
    public boolean supervisors(String uid, SupervisorReports reports) {
        ReportedSupervisors before = supervisors(uid);
        agent(uid).ifPresent(a -> a.supervisors = before.with(reports));
        ofDeletedPods.replace(uid, before.with(reports));
        return !supervisors(uid).equals(before);
    }

    public ReportedSupervisors supervisors(String uid) {
        AgentState agent = agents.get(uid);
        return agent == null ? ofDeletedPods.getOrDefault(uid, ReportedSupervisors.UNHEARD) : agent.supervisors;
    }

    /** Removes the state of a deleted pod, except that of its supervisors. */
    public void forget(String uid) {
        agent(uid)
                .filter(a -> !a.supervisors.reports().isEmpty())
                .ifPresent(a -> ofDeletedPods.put(uid, a.supervisors));
        attachedCount -= isAttached(uid) ? 1 : 0;
        agents.remove(uid);
    }

    public int attachedCount() {
        return attachedCount;
    }

    public boolean isAttached(String uid) {
        return agent(uid).filter(a -> a.attached).isPresent();
    }

    public boolean applicationFailed(String uid) {
        return agent(uid)
                .filter(a -> a.application == ApplicationState.APPLICATION_FAILED_STATE)
                .isPresent();
    }

    /** Returns whether the application has passed a health check, or keeps a connection to its agent open. */
    public boolean applicationHealthy(String uid) {
        return agent(uid)
                .filter(a -> a.application == ApplicationState.APPLICATION_HEALTHY)
                .isPresent();
    }

    public boolean applicationFinished(String uid) {
        return agent(uid)
                .filter(a -> a.application == ApplicationState.APPLICATION_FINISHED)
                .isPresent();
    }

    /**
     * Returns whether the pod's command is known to be done. A supervisor whose command is done reports that it is
     * paused. It does so after a failure too, so the answer is valid only until the epoch burns.
     */
    public boolean hasFinished(PodFact pod, String group) {
        return pod.hasSucceeded()
                || applicationFinished(pod.uid())
                || supervisors(pod.uid()).state(pod, group) == Supervisor.PAUSED;
    }

    /** Returns the agent's latest report about the group. */
    public Optional<GroupReport> report(String uid, String group) {
        return agent(uid).map(a -> a.groups.get(group));
    }

    /** Returns the agent's latest report about the group, if it is about that epoch. */
    public Optional<GroupReport> report(String uid, String group, long epoch) {
        return report(uid, group).filter(report -> epoch(report) == epoch);
    }

    /** Returns the agent's burn report for that epoch, even if the agent is in a later epoch now. */
    public Optional<ReceivedBurn> burn(String uid, GroupEpoch groupEpoch) {
        return agent(uid).flatMap(a -> a.burns.of(groupEpoch));
    }

    /** Returns whether the agent's latest report about the group says that this epoch burnt. */
    public boolean burnt(String uid, String group, long epoch) {
        return report(uid, group, epoch)
                .filter(r -> r.getFuse() == FuseState.BURNT)
                .isPresent();
    }

    /** Returns the agent's epoch in the group; 0 if it reported none. */
    public long epochOf(String uid, String group) {
        return agent(uid).map(a -> a.epochOf(group)).orElse(0L);
    }

    /** Returns the highest epoch up to {@link #MAX_ADOPTED_EPOCH} that these agents report in the group, or 0. */
    public long newestEpoch(Set<String> uids, String group) {
        return uids.stream()
                .mapToLong(uid -> epochOf(uid, group))
                .filter(epoch -> epoch <= MAX_ADOPTED_EPOCH)
                .max()
                .orElse(0);
    }

    /** Forgets a deleted group. Returns its highest epoch or 0; a new group of that name starts above it. */
    public long forgetGroup(String group) {
        long highest = 0;
        for (AgentState agent : agents.values()) {
            highest = Math.max(highest, agent.epochOf(group));
            agent.groups.remove(group);
            agent.burns.forget(group);
            agent.forgetEvidence(group);
        }
        return highest;
    }

    public List<Evidence> votes(String uid, GroupEpoch groupEpoch) {
        AgentState agent = agents.get(uid);
        return agent == null || agent.votes.isEmpty()
                ? List.of()
                : agent.votes.values().stream()
                        .filter(vote -> vote.getGroupEpoch().equals(groupEpoch))
                        .toList();
    }

    /** Returns the latest result of the agent's peer probes of a failed member, the subject. */
    public Optional<ProbeResult> probed(String uid, String subject) {
        return agent(uid).map(a -> a.probed.get(subject));
    }

    /** Returns the agent's reports about members of that epoch. */
    public List<MemberReport> members(String uid, GroupEpoch groupEpoch) {
        AgentState agent = agents.get(uid);
        return agent == null || agent.members.isEmpty()
                ? List.of()
                : agent.members.values().stream()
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
