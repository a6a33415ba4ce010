package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.OperatorMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The life of one group: forms epochs from live members, keeps the roster in line with the pods, and hears of burns. Everything is
 * derived anew at each evaluation from pods and reports, so that the order in which they come does not matter.
 *
 * <p>An epoch's number is written to the API server before any agent hears it, and a burn before the next epoch begins: {@link
 * #confirmed} says what is written. So no two leaders begin epochs with a part of the group each. Where fewer than minMembers are left out,
 * another leader has too few to begin with, and the group goes on while the API server is away. Not thread-safe; time is an argument.
 */
public final class GroupController {
    /** Pods that are still coming may join the first revision if they come within this time of each other. */
    private static final long SETTLE_NANOS = 2_000_000_000L;

    /** After a change of the leader, agents get so long to attach before their absence means anything: an epoch begins with all who can. */
    private static final long WARM_UP_NANOS = 15_000_000_000L;

    /** After a burn whoever failed with it is heard of before the next epoch begins. */
    private static final long REFORM_DELAY_NANOS = 1_000_000_000L;

    private final AgentStates agentStates;
    private final long startNanos;
    private GroupSpec spec;
    private long epoch;
    private Fuse fuse;
    private final PersistedEpoch persisted;
    private boolean leftTooFewOut;
    private boolean warm;
    private EpochMembers members;
    /** Pods whose agents had not attached when this operator took the epoch over. */
    private Set<String> absentAtTakeover = Set.of();

    private final PodFactReporter reported = new PodFactReporter();
    private final Incidents incidents;
    private final Cases cases;
    private final PodReplacements replacements = new PodReplacements();
    private List<HealthEvent> events = new ArrayList<>();
    private Set<String> lastReady = Set.of();
    private long lastChangeNanos;
    private long burntNanos;
    private String resumeAtBurn = "";
    private final WaitReason waiting;
    private List<AgentPush> pushes = new ArrayList<>();
    private RemediationView remediation = RemediationView.EMPTY;
    private Optional<GroupState> state = Optional.empty();

    /**
     * A controller that continues where the stored status stands.
     *
     * @param stored what the status says; {@code (0, NONE)} for a new group
     * @param agentStates of what agents say
     */
    public GroupController(GroupSpec spec, RestoredStatus stored, AgentStates agentStates, long nowNanos) {
        this.agentStates = agentStates;
        this.spec = spec;
        this.epoch = stored.life().epoch();
        this.fuse = stored.life().fuse();
        this.members = new EpochMembers(epoch, spec);
        this.persisted = new PersistedEpoch(stored.life(), nowNanos);
        this.incidents = new Incidents(epoch, stored.incidents());
        this.cases = new Cases(stored.cases());
        this.startNanos = nowNanos;
        this.lastChangeNanos = nowNanos;
        this.burntNanos = nowNanos - REFORM_DELAY_NANOS;
        this.waiting = new WaitReason(nowNanos);
        this.resumeAtBurn = spec.resume();
        // Under Manual a burn may be of long ago, and of other settings.
        if (fuse == Fuse.BURNT && spec.reformsAutomatically()) {
            replacements.begin(nowNanos);
        }
    }

    /** What is wanted. */
    public GroupSpec spec() {
        return spec;
    }

    /** The owner changed what is wanted; settings of detection take effect with the next epoch, all others at once. */
    public void spec(GroupSpec newer) {
        spec = newer;
    }

    /** What was decided and done about its failures, for the next evaluation; whether that is news. */
    public boolean remediation(RemediationView newest) {
        boolean changed = !newest.equals(remediation);
        remediation = newest;
        return changed;
    }

    /** That epoch and fuse are on the API server now. */
    public void confirmed(GroupState.Life life) {
        persisted.confirmed(life);
    }

    /** Whether the epoch and its fuse, as they are now, are on the API server. */
    public boolean isConfirmed() {
        return persisted.matches(new GroupState.Life(epoch, fuse));
    }

    /** The current epoch, 0 before the first. */
    public long epoch() {
        return epoch;
    }

    /** The agent has a new stream. */
    public void reattached(String uid) {
        members.reattached(uid);
        reported.reattached(uid);
    }

    /** The group as of the last evaluation. */
    public Optional<GroupState> state() {
        return state;
    }

    /** Whom to tell that the group is no more. */
    public List<AgentPush> removed() {
        return members.uids().stream().map(this::dismissal).toList();
    }

    /**
     * Looks at everything and moves on.
     *
     * @param pods that concern the group, ending ones too
     * @param nodesGone whose objects were deleted while pods were on them
     * @param wall for people only
     * @return what to send
     */
    public List<AgentPush> evaluate(Collection<PodFact> pods, Set<String> nodesGone, long nowNanos, Instant wall) {
        pushes = new ArrayList<>();
        persisted.update(new GroupState.Life(epoch, fuse), nowNanos);
        Map<String, PodFact> byUid = pods.stream().collect(Collectors.toMap(PodFact::uid, p -> p));
        List<PodFact> selected = pods.stream()
                .filter(this::stays)
                .map(agentStates::addressed)
                .sorted(Comparator.comparing(PodFact::name))
                .toList();
        List<PodFact> candidates = selected.stream()
                .filter(p -> p.injected() && !p.address().isEmpty())
                .toList();
        followReports(candidates);
        warmUp(candidates, nowNanos);
        noteChanges(ready(candidates, nowNanos), nowNanos);
        if (warm) {
            broadcastFacts(byUid, nodesGone, nowNanos);
        }
        recordBurns(candidates, byUid, nowNanos, wall);
        replace(candidates, byUid, nowNanos, wall);
        if (warm && (fuse == Fuse.FORMING || fuse == Fuse.INTACT)) {
            revise(candidates, byUid, nowNanos);
            becomeIntact();
        }
        if (warm && (fuse == Fuse.NONE || fuse == Fuse.BURNT)) {
            form(selected, candidates, nowNanos);
        }
        sendRosters(candidates, nowNanos);
        Suspicions suspicions = new Suspicions(groupEpoch(), members.uids(), agentStates);
        cases.discredit(epoch, suspicions.discredited());
        events.addAll(cases.update(epoch, suspicions.all(), recovered(), byUid, nowNanos, wall));
        if (warm && fuse == Fuse.FORMING) {
            Set<String> silent =
                    uids(members.firstMembers(), uid -> currentReport(uid).isEmpty());
            waiting.onFirstMembers(
                    epoch,
                    selected,
                    silent,
                    suspicions.missing(),
                    members.uids().size(),
                    nowNanos);
        }
        waiting.event(spec.detection().getStartupGraceSeconds() * 1_000_000_000L, nowNanos)
                .ifPresent(events::add);
        state = Optional.of(describe(selected, suspicions));
        return pushes;
    }

    /** What happened to members since this was last asked. */
    public List<HealthEvent> drainEvents() {
        List<HealthEvent> taken = events;
        events = new ArrayList<>();
        return taken;
    }

    private static Set<String> uids(Collection<PodFact> pods) {
        return pods.stream().map(PodFact::uid).collect(Collectors.toSet());
    }

    private static Set<String> uids(Collection<String> of, Predicate<String> which) {
        return of.stream().filter(which).collect(Collectors.toSet());
    }

    /** What that agent said last about the current epoch. */
    private Optional<GroupReport> currentReport(String uid) {
        return agentStates.report(uid, spec.key(), epoch);
    }

    private boolean reportsIntact(String uid) {
        return currentReport(uid).filter(r -> r.getFuse() == FuseState.INTACT).isPresent();
    }

    /** Whether it takes part in the epoch, by its own word. */
    private boolean isPresent(String uid) {
        return agentStates.isAttached(uid) && currentReport(uid).isPresent() && !agentStates.applicationFailed(uid);
    }

    /** Members that are part of the intact group. */
    private Set<String> recovered() {
        return fuse == Fuse.INTACT ? uids(members.uids(), uid -> isPresent(uid) && reportsIntact(uid)) : Set.of();
    }

    /** Agents may know of a later epoch than the stored status, if that was restored from a backup: numbers are never used twice. */
    private void followReports(List<PodFact> candidates) {
        long newest = candidates.stream()
                .mapToLong(p -> agentStates.epochOf(p.uid(), spec.key()))
                .max()
                .orElse(0);
        if (newest > epoch) {
            epoch = newest;
            fuse = Fuse.FORMING;
            warm = false;
        }
    }

    private void warmUp(List<PodFact> candidates, long nowNanos) {
        if (warm) {
            return;
        }
        boolean all = !candidates.isEmpty() && absent(candidates).isEmpty();
        if (epoch > 0 && !all && nowNanos - startNanos < WARM_UP_NANOS) {
            waiting.on("agents to attach");
            return;
        }
        warm = true;
        if (fuse == Fuse.FORMING || fuse == Fuse.INTACT) {
            List<PodFact> inEpoch = candidates.stream()
                    .filter(p -> currentReport(p.uid()).isPresent())
                    .toList();
            long revision = inEpoch.stream()
                    .flatMap(p -> currentReport(p.uid()).stream())
                    .mapToLong(GroupReport::getRevision)
                    .max()
                    .orElse(1);
            members = EpochMembers.restored(epoch, spec, inEpoch, revision);
            absentAtTakeover = absent(candidates);
        }
    }

    /** Who may still attach. Where the epoch burnt, its members say who failed: nobody waits for those. */
    private Set<String> absent(List<PodFact> candidates) {
        Set<String> absent = uids(uids(candidates), uid -> !agentStates.isAttached(uid));
        if (fuse == Fuse.BURNT && !absent.isEmpty()) {
            new Suspicions(groupEpoch(), uids(candidates), agentStates)
                    .all().stream()
                            .filter(Suspicion::hasVerdict)
                            .map(Suspicion::uid)
                            .forEach(absent::remove);
        }
        return absent;
    }

    private MemberEligibility readiness(long nowNanos) {
        return new MemberEligibility(spec.key(), epoch, fuse, burntNanos, cases.open(), agentStates, nowNanos);
    }

    private List<PodFact> ready(List<PodFact> candidates, long nowNanos) {
        return candidates.stream().filter(readiness(nowNanos)::mayForm).toList();
    }

    private void noteChanges(List<PodFact> ready, long nowNanos) {
        if (!uids(ready).equals(lastReady)) {
            lastReady = uids(ready);
            lastChangeNanos = nowNanos;
        }
    }

    /** What only Kubernetes knows. Before a group is whole a restart is no failure: nobody has begun to count on that member. */
    private void broadcastFacts(Map<String, PodFact> byUid, Set<String> nodesGone, long nowNanos) {
        for (PodFactReporter.PodEnd end : reported.ends(members.uids(), byUid)) {
            end.facts().forEach(this::broadcast);
            end.event().ifPresent(events::add);
        }
        if (fuse == Fuse.INTACT) {
            reported.update(
                            members.uids(),
                            byUid,
                            agentStates::isAttached,
                            nodesGone,
                            persisted.isLate(nowNanos),
                            nowNanos)
                    .forEach(this::broadcast);
        }
    }

    private void broadcast(PodFactReporter.Fact fact) {
        OperatorMessage message = fact.message(groupEpoch());
        members.uids().forEach(to -> pushes.add(new AgentPush(to, message)));
    }

    private void recordBurns(List<PodFact> candidates, Map<String, PodFact> byUid, long nowNanos, Instant wall) {
        if (fuse == Fuse.NONE) {
            return;
        }
        Set<String> reporters = uids(candidates);
        reporters.addAll(members.uids());
        incidents.addLateReports(spec.key(), epoch, reporters, agentStates, byUid.values(), wall);
        List<GroupReport> burns = BurnReports.of(spec.key(), epoch, reporters, agentStates);
        if (burns.isEmpty()) {
            return;
        }
        if (fuse != Fuse.BURNT) {
            fuse = Fuse.BURNT;
            replacements.begin(nowNanos);
            resumeAtBurn = spec.resume();
            incidents.add(epoch, burns, byUid.values(), wall);
            burntNanos = nowNanos;
            lastChangeNanos = nowNanos;
        }
        // Agents of version 0.1.0 burn what does not form.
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

    private void revise(List<PodFact> candidates, Map<String, PodFact> byUid, long nowNanos) {
        Set<String> leaving = uids(members.uids(), uid -> !stays(byUid.get(uid)));
        leaving.stream().filter(byUid::containsKey).map(this::dismissal).forEach(pushes::add);
        MemberEligibility readiness = readiness(nowNanos);
        List<PodFact> joining = candidates.stream()
                .filter(p -> members.contains(p.uid()) || readiness.mayJoin(p))
                .map(this::asMembersKnowIt)
                .toList();
        if (fuse == Fuse.FORMING) {
            // A new revision without and with them: they are waited for no longer, and join when they are back.
            Set<String> missed = state.stream()
                    .flatMap(before -> before.missing().stream())
                    .map(MissingMember::uid)
                    .collect(Collectors.toSet());
            Set<String> lost = uids(members.uids(), uid -> readiness.isLost(uid, missed.contains(uid)));
            Set<String> there = uids(members.uids(), uid -> !leaving.contains(uid) && !lost.contains(uid));
            if (there.size() >= spec.minMembers()) {
                leaving.addAll(uids(members.firstMembers(), lost::contains));
            }
        }
        members.revise(joining, leaving);
        if (members.isEmpty()) {
            fuse = Fuse.NONE;
        }
    }

    /**
     * A member may have been taken in with plain text, before it had a certificate. Until its agent attaches here, the others go on with that:
     * asked for TLS, it would seem to be out of reach.
     */
    private PodFact asMembersKnowIt(PodFact pod) {
        boolean known = !absentAtTakeover.contains(pod.uid())
                || agentStates.connection(pod.uid()).isPresent();
        return known ? pod : pod.listening(pod.address(), pod.peerPort(), false);
    }

    private boolean stays(@Nullable PodFact pod) {
        return pod != null && pod.live() && spec.selects(pod);
    }

    private AgentPush dismissal(String uid) {
        return new AgentPush(
                uid,
                OperatorMessage.newBuilder()
                        .setGroupRemoved(GroupRemoved.newBuilder().setGroup(spec.key()))
                        .build());
    }

    private void becomeIntact() {
        if (fuse == Fuse.FORMING && members.firstMembers().stream().allMatch(this::reportsIntact)) {
            fuse = Fuse.INTACT;
            waiting.on("");
        }
    }

    private void form(List<PodFact> selected, List<PodFact> candidates, long nowNanos) {
        if (selected.isEmpty() && !waitsForPerson()) {
            // Such as a Job that is complete: there is nothing left to be burnt.
            fuse = Fuse.NONE;
        }
        List<PodFact> ready = ready(candidates, nowNanos);
        boolean settled = ready.size() == selected.size()
                || (nowNanos - lastChangeNanos >= SETTLE_NANOS
                        && selected.stream().noneMatch(readiness(nowNanos)::comesBack));
        boolean mayBegin = isConfirmed() || (persisted.isAway(nowNanos) && leavesTooFewOut(candidates, ready));
        if (waitsForPerson()) {
            waiting.on("a person: set the annotation " + GroupSpec.RESUME + " to a new value");
        } else if (!replacements.due().isEmpty()) {
            waiting.on("the pods of a burnt epoch to be replaced: the fate is RestartPods");
        } else if (ready.size() < spec.minMembers()) {
            waiting.onPods(selected, uids(ready), spec.minMembers());
        } else if (!mayBegin || !settled || nowNanos - burntNanos < REFORM_DELAY_NANOS) {
            waiting.on("members to settle");
        } else {
            leftTooFewOut = leavesTooFewOut(candidates, ready);
            epoch++;
            fuse = Fuse.FORMING;
            reported.epochBegins();
            members = EpochMembers.first(epoch, spec, ready);
            waiting.forms(nowNanos);
        }
    }

    /** To another leader, for an epoch of its own. */
    private boolean leavesTooFewOut(List<PodFact> candidates, List<PodFact> ready) {
        Set<String> leftOut = uids(candidates);
        leftOut.addAll(members.uids());
        leftOut.removeAll(uids(ready));
        return !members.isEmpty() && leftOut.size() < spec.minMembers();
    }

    /** Under reform Manual: until somebody has looked at this burn. An operator that starts anew cannot tell, and waits. */
    private boolean waitsForPerson() {
        return fuse == Fuse.BURNT
                && !spec.reformsAutomatically()
                && (spec.resume().isEmpty() || spec.resume().equals(resumeAtBurn));
    }

    private void sendRosters(List<PodFact> candidates, long nowNanos) {
        members.allow(
                spec,
                uids(candidates.stream()
                        .filter(p -> p.excluded() || p.owner().restartsItsOwnGroup())
                        .toList()));
        // What a burnt epoch does to its members may still be taken back.
        boolean matters = fuse == Fuse.FORMING || fuse == Fuse.INTACT || (fuse == Fuse.BURNT && members.spared());
        boolean maySend = persisted.includes(epoch) || (persisted.isAway(nowNanos) && leftTooFewOut);
        if (!matters || !maySend || !warm) {
            return;
        }
        List<String> due = members.uids().stream()
                .filter(agentStates::isAttached)
                .filter(members::markSent)
                .toList();
        if (!due.isEmpty()) {
            // Built once for all that are sent the same: a roster of 1000 is large.
            OperatorMessage roster = members.roster(false);
            due.forEach(uid -> pushes.add(new AgentPush(uid, members.mayRestart(uid) ? roster : members.roster(true))));
        }
    }

    private GroupState describe(List<PodFact> selected, Suspicions suspicions) {
        return new GroupState(
                spec.key(),
                spec.generation(),
                epoch,
                fuse,
                spec.minMembers(),
                selected,
                List.copyOf(members.uids()),
                members.uids().stream().filter(this::isPresent).toList(),
                (int) selected.stream()
                        .filter(p -> agentStates.isAttached(p.uid()))
                        .count(),
                suspicions.missing(),
                suspicions.all(),
                suspicions.blindLinks(),
                incidents.all(),
                cases.open(),
                // Without those that failed meanwhile.
                replacements.due().stream().filter(c -> !cases.isOpen(c.uid())).toList(),
                fuse == Fuse.INTACT ? "" : waiting.what(),
                remediation.under(spec.remediation(), waiting.stall()));
    }

    private GroupEpoch groupEpoch() {
        return GroupEpoch.newBuilder()
                .setGroup(spec.key())
                .setEpoch(Math.max(1, epoch))
                .build();
    }
}
