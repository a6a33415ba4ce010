package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankOrder;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.job.barrier.ConfirmedContacts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.rules.TimingRule;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.RestartRule;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterMember;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The members of one epoch, and the roster that tells them so.
 *
 * <p>Each change raises the roster's revision, because an agent ignores a roster that is not newer than its own. The
 * class remembers which revision each agent was sent. The members of revision 1, the first members, must all
 * acknowledge the roster before the epoch counts as running (intact); other pods join in later revisions. Not
 * thread-safe.
 */
public final class EpochMembers {
    static final int PROTOCOL_VERSION = 1;

    /**
     * A reported revision above this is ignored, because it comes from a broken agent, and would leave no room for
     * later revisions.
     */
    private static final long MAX_ADOPTED_REVISION = 1L << 52;

    /** Up to this size, all agents of a group are connected to each other, so they need no {@link #RING_SEED}. */
    private static final int MESH_SIZE = 64;

    /**
     * Agents choose the peers that they watch from hashed rings of the members, by default anew in each epoch. A large
     * group hashes with this fixed seed instead, so that a restart keeps its connections.
     */
    private static final long RING_SEED = 1;

    private final long epoch;
    private final GroupSpec spec;
    private final Map<String, PodFact> pods = new TreeMap<>();

    /** The roster's entries by UID. Revisions share them, which saves memory and makes their comparison cheap. */
    private final Map<String, RosterMember> entries = new TreeMap<>();

    private final Map<String, Long> sentRevision = new HashMap<>();

    /** Members whose agents have a new stream, on which they have got no roster yet. */
    private final Set<String> reattached = new HashSet<>();

    /** Pods that had not reported the epoch when a new leader restored it, and have been sent no roster since. */
    private final Set<String> unreported = new HashSet<>();

    private Detection detection;
    /** The newest spec, for the settings that take effect during an epoch. */
    private GroupSpec newestSpec;

    /** The members whose pods Fusebox must not restart, for example because they opted out. */
    private Set<String> withoutRestart = Set.of();

    private Optional<FirstError> firstError = Optional.empty();
    /** Which members' processes caused the end of the previous epoch. */
    private Optional<Blame> previousCause = Optional.empty();

    private int longestGraceMilliseconds;
    private int hardLeaseMilliseconds;
    private long ringSeed;
    /**
     * Whether agents must not restart their pods' containers, because the epoch ended by a member completing its work.
     */
    private boolean spared;

    private long revision;

    /**
     * Creates an epoch without members.
     *
     * @param spec its detection settings hold for the whole epoch; changes take effect with the next one
     */
    EpochMembers(long epoch, GroupSpec spec) {
        this.epoch = epoch;
        this.spec = spec;
        this.newestSpec = spec;
        this.detection = spec.detection();
    }

    /** Creates an epoch with these members in its first revision. */
    static EpochMembers first(long epoch, GroupSpec spec, Collection<PodFact> members) {
        EpochMembers first = new EpochMembers(epoch, spec);
        first.revision = 1;
        members.forEach(first::put);
        first.ringSeed = members.size() > MESH_SIZE ? RING_SEED : 0;
        return first;
    }

    /**
     * Restores an epoch that an earlier leader of the operator formed. The revision is raised, because the spec may
     * have changed since, and agents accept only newer rosters.
     */
    static EpochMembers restored(long epoch, GroupSpec spec, Collection<PodFact> members, long revision) {
        EpochMembers restored = first(epoch, spec, members);
        restored.revision = Math.max(1, revision) + 1;
        return restored;
    }

    /**
     * Restores an epoch after a change of leader, with those pods whose agents report it. When more than half of these
     * agents report the same detection settings, the epoch keeps them, because the spec may have changed since it
     * began. It keeps the {@link #RING_SEED} only if all report it, because all members must compute the same rings.
     */
    static EpochMembers reported(
            long epoch, GroupSpec spec, List<PodFact> candidates, Function<String, Optional<GroupReport>> report) {
        List<PodFact> inEpoch = candidates.stream()
                .filter(p -> report.apply(p.uid()).isPresent())
                .toList();
        long revision = inEpoch.stream()
                .flatMap(p -> report.apply(p.uid()).stream())
                .mapToLong(GroupReport::getRevision)
                .filter(reported -> reported <= MAX_ADOPTED_REVISION)
                .max()
                .orElse(1);
        EpochMembers restored = restored(epoch, spec, inEpoch, revision);
        Set<Long> seeds = inEpoch.stream()
                .flatMap(p -> report.apply(p.uid()).stream())
                .map(GroupReport::getRingSeed)
                .collect(Collectors.toSet());
        restored.ringSeed = seeds.equals(Set.of(RING_SEED)) ? RING_SEED : 0;
        restored.unreported.addAll(PodUids.uids(candidates));
        restored.unreported.removeAll(restored.uids());
        inEpoch.stream()
                .flatMap(p -> report.apply(p.uid()).stream())
                .filter(GroupReport::hasDetection)
                .collect(Collectors.groupingBy(GroupReport::getDetection, Collectors.counting()))
                .forEach((settings, reporters) -> {
                    if (2 * reporters > inEpoch.size()) {
                        restored.detection = settings;
                    }
                });
        return restored;
    }

    /**
     * Returns whether the next epoch would leave out fewer than {@code minMembers} pods. A second leader of the
     * operator could then form no rival epoch from them, so the next epoch may begin before the group's status records
     * it. The pods left out are the candidates and this epoch's members that are not in {@code ready}. When this epoch
     * has no known members, they cannot be counted, so the answer is false.
     */
    boolean leavesTooFewOut(Set<String> candidates, Set<String> ready, int minMembers) {
        Set<String> leftOut = new HashSet<>(candidates);
        leftOut.addAll(uids());
        leftOut.removeAll(ready);
        return !isEmpty() && leftOut.size() < minMembers;
    }

    /**
     * Raises the revision above any that a member has from another leader, because its agent would otherwise ignore
     * this leader's rosters. When such a member connected only after this leader had rebuilt the member list, it
     * becomes a first member, like those that were on time.
     */
    void supersedeOtherLeaders(Function<String, Optional<GroupReport>> report) {
        long next = revision;
        for (String uid : pods.keySet()) {
            long held = report.apply(uid).map(GroupReport::getRevision).orElse(0L);
            if (held <= sentRevision.getOrDefault(uid, 0L) || held > MAX_ADOPTED_REVISION) {
                continue;
            }
            next = Math.max(next, held + 1);
            if (unreported.remove(uid)) {
                entries.computeIfPresent(
                        uid,
                        (same, entry) -> entry.toBuilder().setJoinedRevision(1).build());
                next = Math.max(next, revision + 1);
            }
        }
        revision = next;
    }

    /** Returns the newest revision for each connected agent that lacks it, and marks it as sent. */
    List<AgentPush> rostersDue(Predicate<String> attached) {
        List<String> due =
                uids().stream().filter(attached).filter(this::markSent).toList();
        // The two variants, with and without permission to restart, are each built once and shared, because a roster of
        // 1000 members is large.
        Map<Boolean, OperatorMessage> variants = new HashMap<>();
        return due.stream()
                .map(uid -> new AgentPush(uid, variants.computeIfAbsent(!mayRestart(uid), this::roster)))
                .toList();
    }

    /** Adds, updates and removes members. Raises the revision if the roster changes. */
    void revise(Collection<PodFact> joining, Set<String> leaving) {
        boolean changes = joining.stream().anyMatch(p -> hasRoomFor(p) && changesRoster(p))
                || leaving.stream().anyMatch(pods::containsKey);
        if (!changes) {
            return;
        }
        revision++;
        leaving.forEach(uid -> {
            pods.remove(uid);
            entries.remove(uid);
            sentRevision.remove(uid);
            reattached.remove(uid);
        });
        joining.forEach(this::put);
    }

    /** Adds to the roster what ended the previous epoch. Call before a roster is sent. */
    public void announce(Optional<FirstError> error, Optional<Blame> cause) {
        previousCause = cause;
        firstError = error;
    }

    /** Returns the detection settings with which the epoch began, and the current learnt limits. */
    public Detection detection() {
        return detection;
    }

    /** Replaces the learnt limits for detecting a hung job. Raises the revision if a roster has been sent. */
    public void setLearntDetection(Detection learnt) {
        detection = detection.toBuilder()
                .clearHangLifelessPlaces()
                .clearHangLifelessTrial()
                .mergeFrom(learnt)
                .build();
        if (!sentRevision.isEmpty()) {
            revision++;
        }
    }

    /** Sets the longest time that any member's supervisor allows between SIGTERM and SIGKILL. */
    void longestGrace(int milliseconds) {
        longestGraceMilliseconds = milliseconds;
    }

    public Set<String> uids() {
        return pods.keySet();
    }

    public List<String> firstMembers() {
        return entries.values().stream()
                .filter(entry -> entry.getJoinedRevision() == 1)
                .map(RosterMember::getId)
                .toList();
    }

    boolean contains(String uid) {
        return pods.containsKey(uid);
    }

    /** Returns whether the pod is a member that is known to have joined after the first revision. */
    public boolean hasJoinedLate(String uid) {
        return entries.get(uid) instanceof RosterMember entry
                && entry.getJoinedRevision() > 1
                && !unreported.contains(uid);
    }

    boolean isEmpty() {
        return pods.isEmpty();
    }

    /** Makes the agent's roster due again, because it may have been lost with the old stream. */
    void reattached(String uid) {
        if (contains(uid)) {
            reattached.add(uid);
        }
    }

    /** Marks the newest revision as sent to the agent. Returns true if it had not been sent on this stream. */
    boolean markSent(String uid) {
        Long sent = sentRevision.put(uid, revision);
        unreported.remove(uid);
        return reattached.remove(uid) || sent == null || sent < revision;
    }

    /**
     * Applies the spec's settings for {@code fate} (what a failure does to the other members), planned leaves, hangs
     * and restarts. Unlike other settings, they take effect during the epoch, through a new revision.
     *
     * @param excluded members that Fusebox must not restart
     * @return whether anything changed
     */
    boolean allow(GroupSpec newer, Set<String> excluded) {
        Set<String> excludedMembers = new HashSet<>(excluded);
        excludedMembers.retainAll(pods.keySet());
        boolean changes = newer.fate() != newestSpec.fate()
                || newer.burnOnLeave() != newestSpec.burnOnLeave()
                || !newer.withHangSettings(detection).equals(newestSpec.withHangSettings(detection))
                || !restartRule(newer.remediation(), false).equals(restartRule(newestSpec.remediation(), false))
                || !excludedMembers.equals(withoutRestart);
        newestSpec = newer;
        withoutRestart = excludedMembers;
        if (changes && !sentRevision.isEmpty()) {
            revision++;
        }
        return changes;
    }

    /**
     * Returns the hard lease that the spec asks for, in milliseconds. When a pod has had no answer from its peers or
     * the operator for that long, the job's process in it is killed, so that it cannot run beside its replacement.
     */
    public int hardLeaseFor(GroupSpec current) {
        return ConfirmedContacts.hardLeaseMilliseconds(current, detection);
    }

    /** Puts the current hard lease into the roster, in a new revision if a roster with another value was sent. */
    void chooseHardLease() {
        int length = hardLeaseFor(newestSpec);
        if (length != hardLeaseMilliseconds && !sentRevision.isEmpty()) {
            revision++;
        }
        hardLeaseMilliseconds = length;
    }

    /**
     * Forbids the agents to restart their pods' containers, because the epoch ended only by a member completing its
     * work, which is no failure.
     */
    public void spare() {
        if (!spared) {
            spared = true;
            revision++;
        }
    }

    boolean spared() {
        return spared;
    }

    /** Returns whether the member's pod may be restarted. */
    boolean mayRestart(String uid) {
        return !spared && !withoutRestart.contains(uid);
    }

    /**
     * Builds the roster message for the newest revision.
     *
     * @param receiverExcluded whether the receiver's pod must not be restarted, for example because it opted out or
     *     another controller restarts it
     */
    OperatorMessage roster(boolean receiverExcluded) {
        Roster.Builder roster = Roster.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setGroup(spec.key()).setEpoch(epoch))
                .setRevision(revision)
                .setProtocolVersion(PROTOCOL_VERSION)
                .setDetection(newestSpec.withHangSettings(detection))
                .setFate(newestSpec.fate())
                .setBurnOnLeave(newestSpec.burnOnLeave())
                .setLongestGraceMilliseconds(longestGraceMilliseconds)
                .setHardLeaseMilliseconds(hardLeaseMilliseconds)
                .setRingSeed(ringSeed)
                .setRestartRule(restartRule(newestSpec.remediation(), receiverExcluded));
        spec.application().ifPresent(roster::setApplication);
        firstError.ifPresent(roster::setFirstError);
        previousCause.ifPresent(roster::setBlame);
        roster.addAllMembers(entries.values());
        return OperatorMessage.newBuilder().setRoster(roster).build();
    }

    /** Builds the rule by which an agent may restart its own pod's containers after a failure in the group. */
    private RestartRule restartRule(RemediationPolicy policy, boolean receiverExcluded) {
        boolean allowed = policy.allowsLocalRestarts() && !receiverExcluded;
        return RestartRule.newBuilder()
                .setAllowed(allowed)
                .setDelayMilliseconds(Math.max(policy.restartDelayMilliseconds(), untilEndIsKnownMilliseconds()))
                .setMaxActions(Math.max(1, policy.maxActions()))
                .setWindowSeconds(policy.windowSeconds())
                .build();
    }

    /**
     * Returns the minimum delay before an agent restarts its pod. When a member's container can complete, its agent
     * sees only that the application's connection closes, both at completion and in a crash. The restart then waits
     * until the kubelet has reported which it was, because a restart cannot be undone.
     */
    private int untilEndIsKnownMilliseconds() {
        boolean mayFinish =
                pods.values().stream().anyMatch(pod -> pod.containers().mayFinish());
        return mayFinish ? TimingRule.FATE_SECONDS * 1_000 : 0;
    }

    private boolean changesRoster(PodFact pod) {
        PodFact before = pods.get(pod.uid());
        return before == null
                || !before.peerAddress().equals(pod.peerAddress())
                || before.peerTls() != pod.peerTls()
                || !before.node().equals(pod.node());
    }

    /** Agents refuse a roster above the limit, so further pods stay outside until members leave. */
    private boolean hasRoomFor(PodFact pod) {
        return pods.size() < GroupSpec.MAX_MEMBERS || contains(pod.uid());
    }

    /** Updates a member, or adds it in the current revision if there is room. */
    private void put(PodFact pod) {
        if (!hasRoomFor(pod)) {
            return;
        }
        RosterMember before = entries.get(pod.uid());
        RosterMember entry = RankOrder.member(pod, spec, before == null ? revision : before.getJoinedRevision());
        pods.put(pod.uid(), pod);
        if (!entry.equals(before)) {
            entries.put(pod.uid(), entry);
        }
    }
}
