package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.PodUids.uids;

import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state machine of one group: forms epochs from live members, keeps the roster in line with the pods, and records
 * burns. It is level-triggered: each evaluation starts from the current pods and reports, so their order of arrival
 * does not matter.
 *
 * <p>An epoch's number is persisted before any agent receives it, and a burn before the next epoch begins;
 * {@link #confirmed} records what is persisted. This keeps two leaders from each beginning an epoch with a part of the
 * group. If an epoch leaves out fewer than minMembers, another leader has too few for an epoch of its own, so the group
 * may continue during an outage of the API server. If the burn's write only waits behind those of other groups, one
 * write stores the burn and the next epoch together. Not thread-safe; time is an argument.
 */
public final class GroupController {
    private final AgentStates agentStates;
    private final Takeover takeover;
    private GroupSpec spec;
    private long epoch;
    private Fuse fuse;
    private final PersistedEpoch persisted;
    private boolean leftTooFewOut;
    private EpochMembers members;
    private final PodFactReporter reported = new PodFactReporter();
    private final CommandBarrier barrier;
    private final BarrierMessages barrierMessages;
    private final Dismissals dismissals;
    private final IncidentTracker incidents;
    private final TimeLostTracker timeLost;
    private final OpenFailureCases cases;
    private final PodReplacements replacements = new PodReplacements();
    private List<HealthEvent> events = new ArrayList<>();
    private Set<String> lastReady = Set.of();
    private long lastChangeNanos;
    private long burntNanos;
    private long otherStoredNanos;
    private String resumeAtBurn = "";
    private final WaitReason waiting;
    /** The messages of one evaluation, without repeats. */
    private Set<AgentPush> pushes = new LinkedHashSet<>();

    private RemediationView remediation = RemediationView.EMPTY;
    private Optional<GroupState> state = Optional.empty();

    /**
     * Creates a controller that continues from the stored status.
     *
     * @param stored the stored status; {@code (0, NONE)} for a new group
     * @param agentStates the agents' reports
     */
    public GroupController(GroupSpec spec, RestoredStatus stored, AgentStates agentStates, long nowNanos) {
        this.agentStates = agentStates;
        this.spec = spec;
        this.dismissals = new Dismissals(agentStates);
        this.epoch = stored.life().epoch();
        this.fuse = stored.life().fuse();
        this.members = new EpochMembers(epoch, spec);
        this.barrier = new CommandBarrier(spec.key(), epoch, agentStates, nowNanos);
        this.barrierMessages = new BarrierMessages(agentStates);
        this.persisted = new PersistedEpoch(stored.life(), nowNanos);
        this.incidents = new IncidentTracker(epoch, stored.incidents());
        this.timeLost = new TimeLostTracker(stored);
        this.cases = new OpenFailureCases(stored.cases());
        this.takeover = new Takeover(agentStates, nowNanos);
        this.lastChangeNanos = nowNanos;
        this.burntNanos = nowNanos - NextEpoch.REFORM_DELAY_NANOS;
        this.otherStoredNanos = burntNanos;
        this.waiting = new WaitReason(new PodAbsence(agentStates, epoch > 0), nowNanos);
        this.resumeAtBurn = spec.resume();
        if (incidents.of(epoch).filter(Incident::replacingPods).isPresent()) {
            replacements.begin(nowNanos);
        }
    }

    /** Returns the current spec. */
    public GroupSpec spec() {
        return spec;
    }

    /** Updates the spec. Detection settings take effect with the next epoch, all others at once. */
    public void spec(GroupSpec newer) {
        spec = newer;
    }

    /** Stores the repair state for the next evaluation. Returns whether it changed. */
    public boolean remediation(RemediationView newest) {
        boolean changed = !newest.equals(remediation);
        remediation = newest;
        return changed;
    }

    /** Records that this epoch and fuse are persisted on the API server. */
    public void confirmed(GroupState.EpochState life) {
        persisted.confirmed(life);
    }

    /** Records when the API server last stored a new epoch or fuse of any group. */
    public void apiServerStored(long atNanos) {
        otherStoredNanos = atNanos;
    }

    /** Returns whether the current epoch and fuse are persisted on the API server. */
    public boolean isConfirmed() {
        return persisted.matches(life());
    }

    /** Returns the current epoch, 0 before the first. */
    public long epoch() {
        return epoch;
    }

    /** Records that a member's command has failed in the current epoch or an earlier one. */
    public void commandFailed(PodFact pod, CommandFailure failure, long nowNanos) {
        incidents.commandFailed(pod, failure, nowNanos);
    }

    /** Records a member's report about the application's progress in the current epoch. */
    public void progressReported(ProgressReport report, long nowNanos) {
        timeLost.record(report, nowNanos);
    }

    /** Records that the agent has a new stream. */
    public void reattached(String uid) {
        members.reattached(uid);
        reported.reattached(uid);
        barrierMessages.reattached(uid);
    }

    /** Returns the group's state as of the last evaluation. */
    public Optional<GroupState> state() {
        return state;
    }

    /** Returns the dismissals to send to the members of a deleted group. */
    public List<AgentPush> removed() {
        return dismissals.all(spec.key());
    }

    /**
     * Advances the group from the current pods and reports, in four phases that build on each other.
     *
     * @param all the pods that concern the group, including terminating ones
     * @param nodesGone nodes that were deleted while they had pods
     * @param wall wall-clock time, for the status only
     * @return the messages to send
     */
    public List<AgentPush> evaluate(Collection<PodFact> all, Set<String> nodesGone, long nowNanos, Instant wall) {
        pushes = new LinkedHashSet<>();
        GroupPods pods = GroupPods.of(all, spec, agentStates);
        observe(pods, nodesGone, nowNanos, wall);
        advanceEpoch(pods, nowNanos, wall);
        notifyAgents(pods, nowNanos);
        state = Optional.of(report(pods, nowNanos, wall));
        return List.copyOf(pushes);
    }

    /** Learns what has happened in the current epoch, and passes on what only Kubernetes knows. */
    private void observe(GroupPods pods, Set<String> nodesGone, long nowNanos, Instant wall) {
        persisted.update(life(), nowNanos);
        followReports(pods.candidates());
        takeOver(pods.candidates(), nowNanos);
        giveUpIfIncomplete(pods, nowNanos);
        if (takeover.isDone()) {
            broadcastFacts(pods.byUid(), nodesGone, nowNanos);
        }
        recordBurns(pods.candidates(), pods.byUid(), nowNanos, wall);
        if (fuse == Fuse.BURNT && members.isEmpty()) {
            // The next epoch may begin in this evaluation, and the verdicts of this one end with it.
            updateCases(suspicions(pods.candidates()), pods.byUid(), nowNanos, wall);
        }
        incidents.weigh(epoch, members.uids(), pods.byUid(), () -> suspicions(pods.candidates()), nowNanos);
    }

    /** Brings the members in line with the pods, and moves on to the next phase or epoch if it is time. */
    private void advanceEpoch(GroupPods pods, long nowNanos, Instant wall) {
        replace(pods.candidates(), pods.byUid(), nowNanos, wall);
        if (phase().hasEpoch()) {
            revise(pods.candidates(), pods.byUid(), nowNanos);
        }
        barrier.update(pods, epoch, phase().hasEpoch() ? members.uids() : Set.of(), nowNanos, wall);
        switch (phase()) {
            case TAKING_OVER -> waiting.on("the agents to connect to the operator's new leader");
            case GATHERING -> form(pods, nowNanos);
            case FORMING -> becomeIntact();
            case INTACT -> {}
            case AWAITING_RESUME -> waiting.onResume();
            case REPLACING_PODS -> waiting.on("the surviving pods to be replaced, because fate is RestartPods");
        }
        if (phase().hasEpoch()) {
            barrierMessages.members(members.uids(), pods);
        }
    }

    /** Updates the cases, what the group waits for and the time lost, and returns the group's state. */
    private GroupState report(GroupPods pods, long nowNanos, Instant wall) {
        SuspicionAggregator suspicions = suspicions(pods.candidates());
        updateCases(suspicions, pods.byUid(), nowNanos, wall);
        if (phase() == GroupPhase.FORMING) {
            Set<String> silent =
                    uids(members.firstMembers(), uid -> reports().of(uid).isEmpty());
            List<MissingMember> missing = reports().missing(members.uids(), suspicions.missing());
            waiting.onFirstMembers(
                    reports(), pods.selected(), silent, missing, members.uids().size(), nowNanos);
        }
        waiting.event(spec.detection().getStartupGraceSeconds() * 1_000_000_000L, nowNanos)
                .ifPresent(events::add);
        TimeLost lost = timeLost.update(
                life(), size(pods.selected()), e -> incidents.causedByCompletion(e, pods.byUid()), wall);
        return describe(pods, suspicions, lost);
    }

    /** Returns and clears the events since the last call. */
    public List<HealthEvent> drainEvents() {
        List<HealthEvent> taken = events;
        events = new ArrayList<>();
        return taken;
    }

    /** A leader that takes over a burnt epoch does not know its roster, so all pods count as members. */
    private SuspicionAggregator suspicions(List<PodFact> candidates) {
        return new SuspicionAggregator(
                groupEpoch(), fuse == Fuse.BURNT && members.isEmpty() ? uids(candidates) : members.uids(), agentStates);
    }

    private void updateCases(SuspicionAggregator suspicions, Map<String, PodFact> byUid, long nowNanos, Instant wall) {
        barrier.suspected(suspicions.all(), nowNanos);
        cases.discredit(epoch, suspicions.discredited());
        events.addAll(cases.update(epoch, suspicions.all(), recovered(), byUid, nowNanos, wall));
    }

    private EpochReports reports() {
        return new EpochReports(spec.key(), epoch, agentStates);
    }

    /** Returns the members that take part in the intact group. */
    private Set<String> recovered() {
        return fuse == Fuse.INTACT
                ? uids(
                        members.uids(),
                        uid -> reports().isPresent(uid) && reports().isIntact(uid))
                : Set.of();
    }

    /**
     * Adopts a later epoch that agents report, so that no number is used twice. The stored status can be behind if it
     * was restored from a backup.
     */
    private void followReports(List<PodFact> candidates) {
        long newest = agentStates.newestEpoch(uids(candidates), spec.key());
        if (newest > epoch) {
            epoch = newest;
            fuse = Fuse.FORMING;
            takeover.repeat();
        }
    }

    private GroupPhase phase() {
        return takeover.isDone() ? GroupPhase.of(fuse, waitsForPerson(), replacements) : GroupPhase.TAKING_OVER;
    }

    private void takeOver(List<PodFact> candidates, long nowNanos) {
        if (!takeover.isDone()
                && takeover.tryEnd(spec.key(), life(), uids(candidates), nowNanos)
                && phase().hasEpoch()) {
            members = EpochMembers.reported(epoch, spec, candidates, reports()::of);
        }
    }

    private MemberEligibility readiness(long nowNanos) {
        return new MemberEligibility(spec.key(), epoch, fuse, burntNanos, cases.open(), agentStates, nowNanos);
    }

    /**
     * Sends all members the facts that only Kubernetes knows. Before the fuse is intact a restart is no failure,
     * because no member depends on another yet.
     */
    private void broadcastFacts(Map<String, PodFact> byUid, Set<String> nodesGone, long nowNanos) {
        FactBroadcast broadcast = new FactBroadcast(groupEpoch(), fuse, members.uids(), agentStates);
        for (PodFactReporter.PodEnd end : reported.ends(members.uids(), byUid)) {
            pushes.addAll(broadcast.of(end.facts()));
            // Deleting the pod of a failed member does not make its exit a planned one.
            PodFact pod = byUid.get(end.uid());
            if (pod == null || !pod.ending() || !cases.isOpen(end.uid())) {
                end.event().ifPresent(events::add);
            }
        }
        if (fuse == Fuse.INTACT) {
            boolean late = persisted.isLate(nowNanos);
            pushes.addAll(broadcast.of(
                    reported.update(members.uids(), byUid, agentStates::isAttached, nodesGone, late, nowNanos)));
        }
    }

    private void recordBurns(List<PodFact> candidates, Map<String, PodFact> byUid, long nowNanos, Instant wall) {
        if (fuse == Fuse.NONE) {
            return;
        }
        Set<String> reporters = uids(candidates);
        reporters.addAll(members.uids());
        incidents.addLateReports(spec.key(), epoch, reporters, agentStates, byUid.values(), wall);
        List<GroupReport> burns = BurnReports.of(spec.key(), epoch, reporters, agentStates);
        if (!burns.isEmpty() && fuse != Fuse.BURNT) {
            fuse = Fuse.BURNT;
            replacements.begin(nowNanos);
            resumeAtBurn = spec.resume();
            barrier.burnt(nowNanos);
            incidents.add(epoch, burns, byUid.values(), wall);
            timeLost.burnt(epoch, size(candidates), nowNanos, wall);
            burntNanos = nowNanos;
            lastChangeNanos = nowNanos;
        }
        // Agents of version 0.1.0 burn an epoch that does not form.
        if (burns.stream().anyMatch(b -> b.getCause().getKind() == Cause.Kind.NOT_FORMED)) {
            replacements.end();
        }
    }

    private void replace(List<PodFact> candidates, Map<String, PodFact> byUid, long nowNanos, Instant wall) {
        boolean workCompleted = fuse == Fuse.BURNT && incidents.causedByCompletion(epoch, byUid);
        if (workCompleted) {
            members.spare();
        }
        if (fuse != Fuse.BURNT || workCompleted) {
            replacements.end();
            return;
        }
        Instant since = incidents.of(epoch).map(Incident::at).orElse(wall);
        List<PodFact> survivors =
                candidates.stream().filter(p -> !cases.isOpen(p.uid())).toList();
        replacements.update(spec, epoch, survivors, remediation.abandoned(), agentStates, nowNanos, since);
    }

    /**
     * Gives up a forming epoch that loses a member of its first revision, if fewer than minMembers would remain, or if
     * that member may have started its command or has lost its supervisor. An epoch that has formed anywhere goes on.
     */
    private void giveUpIfIncomplete(GroupPods pods, long nowNanos) {
        if (phase() != GroupPhase.FORMING || members.uids().stream().anyMatch(reports()::hasFormed)) {
            return;
        }
        Set<String> gone = uids(members.firstMembers(), leaving(pods.byUid(), nowNanos)::contains);
        boolean tooFew = members.firstMembers().size() - gone.size() < spec.minMembers();
        if (tooFew || barrier.tracksAnyOf(gone) || barrier.expectsAnyOf(members.firstMembers(), pods)) {
            fuse = Fuse.NONE;
        }
    }

    private Set<String> leaving(Map<String, PodFact> byUid, long nowNanos) {
        Set<String> leaving = uids(members.uids(), uid -> !GroupPods.stays(byUid.get(uid), spec));
        if (fuse == Fuse.FORMING) {
            List<MissingMember> missing = state.map(GroupState::missing).orElse(List.of());
            leaving.addAll(LostMembers.of(members, leaving, missing, readiness(nowNanos), spec.minMembers()));
        }
        return leaving;
    }

    private void revise(List<PodFact> candidates, Map<String, PodFact> byUid, long nowNanos) {
        MemberEligibility readiness = readiness(nowNanos);
        List<PodFact> joining = candidates.stream()
                .filter(p -> members.contains(p.uid()) || readiness.mayJoin(p))
                .map(takeover::asMembersKnowIt)
                .toList();
        members.revise(joining, leaving(byUid, nowNanos));
        if (members.isEmpty()) {
            fuse = Fuse.NONE;
        }
    }

    private void becomeIntact() {
        if (members.firstMembers().stream().allMatch(reports()::isIntact)) {
            fuse = Fuse.INTACT;
            waiting.on("");
        }
    }

    private void form(GroupPods pods, long nowNanos) {
        if (pods.selected().isEmpty()) {
            // No pods are left, as after a completed Job, so the group no longer counts as burnt.
            fuse = Fuse.NONE;
        }
        NextEpoch next = NextEpoch.of(spec, pods, readiness(nowNanos), barrier);
        if (!next.readyUids().equals(lastReady)) {
            lastReady = next.readyUids();
            lastChangeNanos = nowNanos;
        }
        boolean settled = readiness(nowNanos).isSettled(pods.selected(), lastReady, lastChangeNanos);
        boolean tooFewOut = members.leavesTooFewOut(uids(pods.candidates()), uids(next.members()), spec.minMembers());
        boolean burnIsQueued = persisted.includes(epoch) && otherStoredNanos - burntNanos > 0;
        boolean mayBegin = isConfirmed() || burnIsQueued || (persisted.isOverdue(nowNanos) && tooFewOut);
        if (!next.awaited().isEmpty() || next.ready().size() < spec.minMembers()) {
            waiting.onPods(pods.selected(), next);
        } else if (!mayBegin && persisted.isOverdue(nowNanos)) {
            waiting.on("the API server to store the group's status, which the next epoch needs");
        } else if (!mayBegin || !settled || next.isTooSoon()) {
            waiting.on("the next epoch to begin");
        } else {
            leftTooFewOut = tooFewOut;
            begin(next.members(), nowNanos);
            return;
        }
        pushes.addAll(barrierMessages.update(epoch, waiting.what(), next, pods, nowNanos));
    }

    private void begin(List<PodFact> first, long nowNanos) {
        epoch++;
        fuse = Fuse.FORMING;
        lastReady = Set.of();
        reported.epochBegins();
        barrierMessages.epochBegins();
        members = EpochMembers.first(epoch, spec, first);
        members.announce(incidents.firstError(epoch - 1), incidents.blame(), barrier.begins(first));
        waiting.forms(nowNanos);
    }

    /**
     * Returns whether a burn under reform Manual still waits for a new resume annotation. A restarted operator cannot
     * know whether the annotation is newer than the burn, so it waits.
     */
    private boolean waitsForPerson() {
        return fuse == Fuse.BURNT
                && !spec.reformsAutomatically()
                && (spec.resume().isEmpty() || spec.resume().equals(resumeAtBurn));
    }

    /** Queues the dismissals and rosters that are due. */
    private void notifyAgents(GroupPods pods, long nowNanos) {
        boolean late = persisted.isLate(nowNanos);
        pushes.addAll(dismissals.update(spec, groupEpoch(), members.uids(), pods.byUid(), late, nowNanos));
        members.allow(spec, pods.withoutRestart());
        // A burnt epoch still gets a roster if that cancels its restarts.
        boolean matters = fuse == Fuse.FORMING || fuse == Fuse.INTACT || (fuse == Fuse.BURNT && members.spared());
        boolean maySend = persisted.includes(epoch) || (persisted.isOverdue(nowNanos) && leftTooFewOut);
        if (matters && maySend && takeover.isDone()) {
            pushes.addAll(members.rostersDue(agentStates::isAttached));
        }
    }

    private GroupState describe(GroupPods pods, SuspicionAggregator suspicions, TimeLost lost) {
        List<PodFact> selected = waiting.diagnosed(pods.selected(), fuse, reports());
        return new GroupState(
                spec.key(),
                spec.generation(),
                epoch,
                fuse,
                spec.minMembers(),
                selected,
                List.copyOf(members.uids()),
                members.uids().stream().filter(reports()::isPresent).toList(),
                (int) selected.stream()
                        .filter(p -> agentStates.isAttached(p.uid()))
                        .count(),
                reports().missing(members.uids(), suspicions.missing()),
                suspicions.all(),
                suspicions.blindLinks(),
                incidents.all(replacements.isUnderWay()),
                cases.open(),
                // Excludes members that have failed since.
                replacements.due().stream().filter(c -> !cases.isOpen(c.uid())).toList(),
                fuse == Fuse.INTACT ? "" : waiting.what(),
                remediation.under(spec.remediation(), incidents.givenUp(epoch).or(waiting::stall)),
                pods.failedToStart(spec),
                lost,
                ProgressReport.getDefaultInstance());
    }

    private int size(List<PodFact> pods) {
        return (pods.isEmpty() || members.isEmpty() ? pods : members.uids()).size();
    }

    private GroupState.EpochState life() {
        return new GroupState.EpochState(epoch, fuse);
    }

    private GroupEpoch groupEpoch() {
        return GroupEpoch.newBuilder()
                .setGroup(spec.key())
                .setEpoch(Math.max(1, epoch))
                .build();
    }
}
