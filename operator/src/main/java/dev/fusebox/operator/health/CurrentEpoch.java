package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.PodUids.uids;

import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.GroupEpoch;
import java.util.List;

/**
 * A group's current epoch: its number, fuse and members, and the transitions between their values. The phases of an
 * evaluation decide when a transition happens. Not thread-safe; time is an argument.
 */
final class CurrentEpoch {
    private final AgentStates agentStates;
    private final OpenFailureCases cases;

    private final Takeover takeover;
    private final PersistedEpoch persisted;
    private final PodReplacements replacements = new PodReplacements();
    private GroupSpec spec;
    private long number;
    private Fuse fuse;
    private EpochMembers members;
    private long burntNanos;
    private String resumeAtBurn;

    CurrentEpoch(GroupSpec spec, EpochState stored, AgentStates agentStates, OpenFailureCases cases, long nowNanos) {
        this.agentStates = agentStates;
        this.cases = cases;
        this.takeover = new Takeover(agentStates, nowNanos);
        this.persisted = new PersistedEpoch(stored, nowNanos);
        this.spec = spec;
        this.number = stored.epoch();
        this.fuse = stored.fuse();
        this.members = new EpochMembers(number, spec);
        this.burntNanos = nowNanos - NextEpoch.REFORM_DELAY_NANOS;
        this.resumeAtBurn = spec.resume();
    }

    // ---- transitions ----

    void spec(GroupSpec newer) {
        spec = newer;
    }

    /** Moves on to an epoch that another leader began, and takes it over. */
    void adopt(long later) {
        number = later;
        fuse = Fuse.FORMING;
        takeover.repeat();
    }

    /** Sets the members of an epoch that another leader began. */
    void restore(EpochMembers restored) {
        members = restored;
        members.chooseRanks(agentStates::knowsReadinessAndRanks);
    }

    /** Begins the next epoch with these members in its first revision. */
    void begin(List<PodFact> first) {
        number++;
        fuse = Fuse.FORMING;
        members = EpochMembers.first(number, spec, first);
        members.chooseRanks(agentStates::knowsReadinessAndRanks);
    }

    void becomeIntact() {
        fuse = Fuse.INTACT;
    }

    void burn(long nowNanos) {
        fuse = Fuse.BURNT;
        burntNanos = nowNanos;
        replacements.begin(nowNanos);
        resumeAtBurn = spec.resume();
    }

    /** Leaves the group without a fuse until its next epoch begins. */
    void giveUp() {
        fuse = Fuse.NONE;
    }

    // ---- queries ----

    GroupSpec spec() {
        return spec;
    }

    /** Returns the epoch's number, 0 before the first. */
    long number() {
        return number;
    }

    Fuse fuse() {
        return fuse;
    }

    Takeover takeover() {
        return takeover;
    }

    PersistedEpoch persisted() {
        return persisted;
    }

    PodReplacements replacements() {
        return replacements;
    }

    EpochMembers members() {
        return members;
    }

    /** Returns when the operator learnt of the last burn. */
    long burntNanos() {
        return burntNanos;
    }

    EpochState life() {
        return new EpochState(number, fuse);
    }

    GroupEpoch groupEpoch() {
        return GroupEpoch.newBuilder()
                .setGroup(spec.key())
                .setEpoch(Math.max(1, number))
                .build();
    }

    GroupPhase phase() {
        return takeover.isDone() ? GroupPhase.of(fuse, awaitsResume(), replacements) : GroupPhase.TAKING_OVER;
    }

    EpochReports reports() {
        return new EpochReports(spec.key(), number, agentStates);
    }

    MemberEligibility eligibility(long nowNanos) {
        return new MemberEligibility(spec.key(), number, fuse, burntNanos, cases.open(), agentStates, nowNanos);
    }

    /** Returns whether the epoch burnt before this leader could restore its roster. */
    boolean isBurntWithoutRoster() {
        return fuse == Fuse.BURNT && members.isEmpty();
    }

    /** Aggregates the members' suspicions. Without a roster, all candidates count as members. */
    SuspicionAggregator suspicions(List<PodFact> candidates) {
        return new SuspicionAggregator(
                groupEpoch(), isBurntWithoutRoster() ? uids(candidates) : members.uids(), agentStates);
    }

    /** Returns the number of members, or of these pods if either is 0. */
    int size(List<PodFact> pods) {
        return (pods.isEmpty() || members.isEmpty() ? pods : members.uids()).size();
    }

    /**
     * Returns whether a burn under reform Manual still waits for a new resume annotation. A restarted operator cannot
     * know whether the annotation is newer than the burn, so it waits.
     */
    private boolean awaitsResume() {
        return fuse == Fuse.BURNT
                && !spec.reformsAutomatically()
                && (spec.resume().isEmpty() || spec.resume().equals(resumeAtBurn));
    }
}
