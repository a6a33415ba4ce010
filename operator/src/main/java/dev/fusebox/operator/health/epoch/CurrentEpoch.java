package dev.fusebox.operator.health.epoch;

import static dev.fusebox.operator.health.model.PodUids.uids;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.proto.v1.GroupEpoch;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The operator's record of a group's current epoch: its number, its members, and its fuse. Before the first epoch, and
 * after the operator has given one up, the fuse is none. The operator learns of the fuse's state from the agents.
 *
 * <p>This class holds that state and offers its transitions. Other classes, such as {@link EpochFormation} and
 * {@link EpochTakeover}, decide when a transition happens. Not thread-safe; time is an argument.
 */
public final class CurrentEpoch {
    private static final long PROMPT_REPORT_NANOS = 5_000_000_000L;

    private final AgentStates agentStates;
    private final OpenFailureCases cases;

    private final TakeoverWait takeover;
    private final EndedMembers ended;
    private final PersistedEpoch persisted;
    private final PodReplacements replacements = new PodReplacements();
    private GroupSpec spec;
    private long number;
    private Fuse fuse;
    private EpochMembers members;
    private long burntNanos;
    private boolean inherited;
    /** The value of the group's resume annotation when the last epoch ended. See {@link #awaitsResume}. */
    private String resumeAtBurn;

    public CurrentEpoch(
            GroupSpec spec, EpochState stored, AgentStates agentStates, OpenFailureCases cases, long nowNanos) {
        this.agentStates = agentStates;
        this.cases = cases;
        this.takeover = new TakeoverWait(agentStates, nowNanos);
        this.persisted = new PersistedEpoch(stored, nowNanos);
        this.spec = spec;
        this.number = stored.epoch();
        this.inherited = number > 0;
        this.fuse = stored.fuse();
        this.members = new EpochMembers(number, spec);
        // The status does not say when its burn happened, so the short pause before the next epoch counts as over.
        this.burntNanos = nowNanos - NextEpoch.REFORM_DELAY_NANOS;
        this.resumeAtBurn = spec.resume();
        this.ended = new EndedMembers(this, agentStates);
    }

    // ---- transitions ----

    public void spec(GroupSpec newer) {
        spec = newer;
    }

    /** Moves on to a later epoch that another leader of the operator began, and waits for its agents to connect. */
    void adopt(long later) {
        number = later;
        inherited = true;
        fuse = Fuse.FORMING;
        takeover.repeat();
    }

    /** Sets the members of an epoch that another leader began, once its agents have reported them. */
    void restore(EpochMembers restored) {
        members = restored;
    }

    /** Begins the next epoch, with these pods as its first members. */
    void begin(List<PodFact> first) {
        number++;
        inherited = false;
        fuse = Fuse.FORMING;
        members = EpochMembers.first(number, spec, first);
    }

    void becomeIntact() {
        fuse = Fuse.INTACT;
    }

    /** Ends the epoch, because a member has reported that its fuse burnt. */
    public void burn(long nowNanos) {
        fuse = Fuse.BURNT;
        burntNanos = nowNanos;
        replacements.begin(nowNanos);
        resumeAtBurn = spec.resume();
    }

    /**
     * Drops the epoch without recording a failure, as when no pod is meant to run, or a new leader cannot learn its
     * members. The group has no fuse until its next epoch begins.
     */
    void giveUp() {
        fuse = Fuse.NONE;
    }

    // ---- queries ----

    public GroupSpec spec() {
        return spec;
    }

    /** Returns the epoch's number, 0 before the first. */
    public long number() {
        return number;
    }

    public Fuse fuse() {
        return fuse;
    }

    /** Returns whether another leader began this epoch. */
    public boolean isInherited() {
        return inherited;
    }

    public EndedMembers ended() {
        return ended;
    }

    TakeoverWait takeover() {
        return takeover;
    }

    /** Returns what the API server has stored of the epoch, which limits when the next one may begin. */
    public PersistedEpoch persisted() {
        return persisted;
    }

    /** Returns the surviving pods that {@code fate: RestartPods} replaces after a burn. */
    public PodReplacements replacements() {
        return replacements;
    }

    public EpochMembers members() {
        return members;
    }

    /** Returns when the operator learnt of the last burn. */
    public long burntNanos() {
        return burntNanos;
    }

    /** Returns the epoch's number and fuse, as the status stores them. */
    public EpochState life() {
        return new EpochState(number, fuse);
    }

    /**
     * Returns the epoch's identity for messages to agents. Before the first epoch, it names epoch 1, because the
     * protocol's epochs start at 1.
     */
    public GroupEpoch groupEpoch() {
        return GroupEpoch.newBuilder()
                .setGroup(spec.key())
                .setEpoch(Math.max(1, number))
                .build();
    }

    public GroupPhase phase() {
        return takeover.isDone() ? GroupPhase.of(fuse, awaitsResume(), replacements) : GroupPhase.TAKING_OVER;
    }

    public EpochReports reports() {
        return new EpochReports(spec.key(), number, agentStates);
    }

    MemberEligibility eligibility(long nowNanos) {
        return new MemberEligibility(spec.key(), number, fuse, burntNanos, cases.open(), agentStates, nowNanos);
    }

    /** Returns whether the operator or the other members cannot reach the agent of a pod that has started. */
    public boolean isOutOfReach(PodFact pod, long nowNanos) {
        return pod.running() && pod.injected() && !eligibility(nowNanos).isInContact(pod.uid());
    }

    /**
     * Returns whether the pods are the two members of a service, whose agents both tell the operator that they cannot
     * reach the other. A pair has no third member that could tell a broken link from a failed pod.
     */
    public boolean isPairWithBrokenLink(List<PodFact> pods, long nowNanos) {
        if (pods.size() != 2 || !spec.isService()) {
            return false;
        }
        return pods.stream()
                .map(PodFact::uid)
                .allMatch(uid -> cases.isOpen(uid)
                        && agentStates.isAttached(uid)
                        && eligibility(nowNanos).isOutOfReachOf(pods.stream().map(PodFact::uid), uid));
    }

    /**
     * Returns the members of a service that reach the operator but not their peers, each with the members that have voted
     * against it. A stream can outlast a cut by some seconds, so such a member must have reported the burn itself.
     */
    public Map<String, List<String>> cutFromPeers(List<PodFact> pods, long nowNanos) {
        Map<String, List<String>> voters = new TreeMap<>();
        if (spec.isService() && pods.size() > 2) {
            cases.open().stream()
                    .filter(open -> agentStates.isAttached(open.uid())
                            && hasReportedItsBurn(open)
                            && eligibility(nowNanos).outOfReach(open.uid()))
                    .forEach(open -> voters.put(
                            open.uid(),
                            open.voters().stream().map(Vote::observer).toList()));
        }
        return voters;
    }

    /** A report that a cut has held up arrives late, and so shows no contact at the time of the verdict. */
    private boolean hasReportedItsBurn(Case open) {
        return agentStates
                .burn(
                        open.uid(),
                        groupEpoch().toBuilder().setEpoch(open.epoch()).build())
                .flatMap(ReceivedBurn::notifiedNanos)
                .filter(notified -> notified - open.openedNanos() < PROMPT_REPORT_NANOS)
                .isPresent();
    }

    /** Returns whether the epoch burnt before this leader could learn its members from their agents. */
    public boolean isBurntWithoutRoster() {
        return fuse == Fuse.BURNT && members.isEmpty();
    }

    /**
     * Combines the members' reports about each other. When a new leader does not know the members, the
     * {@code candidates}, all pods that could be members, stand in for them.
     */
    public SuspicionAggregator suspicions(List<PodFact> candidates) {
        return new SuspicionAggregator(
                groupEpoch(), isBurntWithoutRoster() ? uids(candidates) : members.uids(), agentStates);
    }

    /**
     * Returns the job's size, for the account of the time that failures cost. That is the number of members, or of
     * {@code pods} while no members are known. When {@code pods} is empty, it is 0 even if members are known.
     */
    public int size(List<PodFact> pods) {
        return (pods.isEmpty() || members.isEmpty() ? pods : members.uids()).size();
    }

    /**
     * Returns whether a burnt group with {@code reform: Manual} still waits for a person to give its resume annotation
     * a new value. A restarted operator cannot know whether the value is newer than the burn, so it waits for another.
     */
    private boolean awaitsResume() {
        return fuse == Fuse.BURNT
                && !spec.reformsAutomatically()
                && (spec.resume().isEmpty() || spec.resume().equals(resumeAtBurn));
    }
}
