package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.overlay.WatchGraph;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One member's view of an epoch's membership: the roster, the joins and the watch graph. Joins are bit sets indexed by
 * member number, because in a group of 1000 each member tracks all others. Not thread-safe.
 */
public final class MembershipView {
    /** Up to this size a group is a full mesh. In larger groups a member connects only to nearby members. */
    public static final int MESH_SIZE = 64;

    private final MemberId self;
    private final EpochFuse fuse;
    private final Set<MemberId> movedOn = new HashSet<>();

    /** Members that acknowledged any revision; {@code upToDate} holds those that acknowledged the current one. */
    private BitSet joined = new BitSet();

    private BitSet upToDate = new BitSet();

    /** When each member was first seen in the roster. */
    private long[] sinceNanos;

    private Roster roster;

    /** The watch graph if all members of the roster took part. */
    private WatchGraph fullGraph;

    /** The contacts in {@code fullGraph}. No leave changes them. */
    private Set<MemberId> fixedContacts;

    /** Contacts that stay contacts when they or this member leave, so that the leaves of others still have a path. */
    private final Set<MemberId> keptContacts = new HashSet<>();

    /** Contacts from before a revision changed the rings. Each keeps its stream until it acknowledges that revision. */
    private final Set<MemberId> formerContacts = new HashSet<>();

    /** The latest contacts in a large group. */
    private List<MemberId> lastNearby;

    private Optional<Topology> topology = Optional.empty();
    private long changes;
    private boolean ownLeave;
    private boolean everLeft;

    private Optional<Set<MemberId>> witnesses = Optional.empty();

    /** The relations derived from the members that take part. */
    private record Topology(
            WatchGraph graph,
            List<MemberId> others,
            Set<MemberId> observers,
            Set<MemberId> subjects,
            List<MemberId> contacts) {}

    MembershipView(MemberId self, EpochFuse fuse, long nowNanos) {
        this.self = self;
        this.fuse = fuse;
        this.roster = fuse.roster();
        this.fullGraph = WatchGraph.of(roster);
        this.fixedContacts = contactsIn(fullGraph, self);
        this.lastNearby = fixedContacts.stream().sorted().toList();
        this.sinceNanos = new long[roster.size()];
        Arrays.fill(sinceNanos, nowNanos);
        acknowledge(self, roster.revision());
    }

    /** Applies a later revision of the same epoch. */
    void revised(long nowNanos) {
        Roster newer = fuse.roster();
        BitSet joinedBefore = joined;
        long[] sinceBefore = sinceNanos;
        joined = new BitSet(newer.size());
        upToDate = new BitSet(newer.size());
        sinceNanos = new long[newer.size()];
        for (int number = 0; number < newer.size(); number++) {
            int before = roster.numberOf(newer.byNumber(number).id());
            sinceNanos[number] = before == Roster.NOT_FOUND ? nowNanos : sinceBefore[before];
            joined.set(number, before != Roster.NOT_FOUND && joinedBefore.get(before));
        }
        if (!newer.ringEpoch().equals(roster.ringEpoch())) {
            formerContacts.addAll(lastNearby);
        }
        formerContacts.removeIf(member -> !newer.contains(member));
        roster = newer;
        fullGraph = WatchGraph.of(newer);
        witnesses = Optional.empty();
        fixedContacts = contactsIn(fullGraph, self);
        movedOn.removeIf(member -> !newer.contains(member));
        acknowledge(self, roster.revision());
        changed();
    }

    Roster roster() {
        return roster;
    }

    /** Returns a change counter. The topology is unchanged while the counter is. */
    long changes() {
        return changes;
    }

    public boolean contains(MemberId member) {
        return roster.contains(member);
    }

    boolean hasLeft(MemberId member) {
        return fuse.hasLeft(member);
    }

    boolean isBurnt() {
        return fuse.isBurnt();
    }

    /** Returns whether the member's failure burnt the fuse. */
    boolean failedWithBurn(MemberId member) {
        return fuse.cause()
                .filter(cause -> cause.subjects().contains(member))
                .flatMap(BurnCause::verdict)
                .filter(kind -> kind != VerdictKind.LEFT && kind != VerdictKind.LINK_DEGRADED)
                .isPresent();
    }

    // ---- this member's own leave ----

    /** Records that this member announced its leave in this epoch, or its return. */
    void ownLeave(boolean left) {
        if (left) {
            keptContacts.addAll(contacts());
        }
        ownLeave = left;
        everLeft |= left;

        changed();
    }

    /** Returns whether this member has announced its leave in this epoch and has not returned. */
    boolean hasOwnLeave() {
        return ownLeave;
    }

    /** Returns whether this member has left this epoch at any time. A peer that keeps the leave sends it no heartbeats. */
    boolean everLeft() {
        return everLeft;
    }

    // ---- joins ----

    /** Returns the members that have left, and that the fuse's roster has removed and added again. Call before {@link #revised}. */
    List<MemberId> rejoining() {
        return fuse.roster().members().stream()
                .filter(now -> hasLeft(now.id())
                        && roster.member(now.id())
                                .filter(before -> before.joinedRevision() < now.joinedRevision())
                                .isPresent())
                .map(RosterMember::id)
                .toList();
    }

    /** Treats the member as new: it is watched from its next acknowledgement on. */
    void forgetJoin(MemberId member, long nowNanos) {
        joined.clear(roster.numberOf(member));
        sinceNanos[roster.numberOf(member)] = nowNanos;
    }

    /**
     * Records that the member acknowledged a revision of the roster.
     *
     * @return whether this is the member's first acknowledgement
     */
    boolean acknowledge(MemberId member, long revision) {
        int number = roster.numberOf(member);
        if (number == Roster.NOT_FOUND) {
            return false;
        }
        if (revision >= roster.revision()) {
            upToDate.set(number);
            if (formerContacts.remove(member)) {
                changed();
            }
        }
        boolean first = !joined.get(number);
        joined.set(number);
        if (first) {
            changed();
        }
        return first;
    }

    /**
     * Merges the acknowledgements that a peer knows of. Ignores them if they refer to another revision.
     *
     * @return the members that acknowledged for the first time
     */
    List<MemberId> acknowledgeAll(AdvertisedEpoch advertised) {
        if (advertised.revision() != roster.revision()
                || advertised.acknowledged().isEmpty()) {
            return List.of();
        }
        BitSet added = BitSet.valueOf(
                advertised.acknowledged().stream().mapToLong(Long::longValue).toArray());
        added.andNot(upToDate);
        return added.stream()
                .filter(number -> number < roster.size())
                .mapToObj(number -> roster.byNumber(number).id())
                .filter(member -> acknowledge(member, advertised.revision()))
                .toList();
    }

    /**
     * Returns the members that acknowledged the current revision and have not left, encoded as in
     * {@link AdvertisedEpoch#acknowledged()}.
     */
    List<Long> acknowledged() {
        BitSet present = (BitSet) upToDate.clone();
        for (int number = 0; fuse.anyMemberLeft() && number < roster.size(); number++) {
            if (fuse.hasLeft(roster.byNumber(number).id())) {
                present.clear(number);
            }
        }
        return Arrays.stream(present.toLongArray()).boxed().toList();
    }

    boolean hasJoined(MemberId member) {
        int number = roster.numberOf(member);
        return number != Roster.NOT_FOUND && joined.get(number);
    }

    /** Returns when the member was first seen in the roster. */
    long sinceNanos(MemberId member) {
        return sinceNanos[roster.numberOf(member)];
    }

    /** Returns the members that have acknowledged no revision, sorted. */
    List<MemberId> absent() {
        return missingIn(joined);
    }

    /** Returns the members that have not acknowledged the current revision, including the absent ones, sorted. */
    List<MemberId> behind() {
        return missingIn(upToDate);
    }

    private List<MemberId> missingIn(BitSet present) {
        if (present.cardinality() == roster.size()) {
            return List.of();
        }
        List<MemberId> missing = new ArrayList<>();
        for (int number = present.nextClearBit(0); number < roster.size(); number = present.nextClearBit(number + 1)) {
            MemberId member = roster.byNumber(number).id();
            if (!fuse.hasLeft(member)) {
                missing.add(member);
            }
        }
        return missing;
    }

    /** Invalidates the topology after a member left or returned. */
    void leftOrReturned() {
        changed();
    }

    /** Removes a member from the watch graph because it already takes part in a later epoch. */
    void moveOn(MemberId member) {
        if (contains(member) && movedOn.add(member)) {
            changed();
        }
    }

    // ---- topology ----

    /** Returns all other members that have not left, whether or not they have joined. */
    List<MemberId> others() {
        return topology().others;
    }

    /** Returns the observers of the subject. */
    Set<MemberId> observersOf(MemberId subject) {
        return subject.equals(self) ? topology().observers : topology().graph.observersOf(subject);
    }

    /**
     * Returns this member's subjects. Members that have not joined are not watched. After its own leave this member
     * relies on the verdicts of the others, and watches only a last member, which has no other observer, and only if
     * that member is a fixed contact: a last member sends no heartbeats to all of a large group.
     */
    Set<MemberId> subjects() {
        return ownLeave && others().size() > 1 ? Set.of() : topology().subjects;
    }

    /** Returns this member's observers; for the last member of a group, these are the members that left. */
    Collection<MemberId> heartbeatReceivers() {
        return others().isEmpty() ? contacts() : topology().observers;
    }

    /** Returns the peers that get this member's burns, verdicts and objections. Includes members that left. */
    Collection<MemberId> broadcastPeers() {
        if (isMesh()) {
            return contacts();
        }
        Set<MemberId> receivers = neighbours();
        contacts().stream().filter(this::hasLeft).forEach(receivers::add);
        receivers.addAll(formerContacts);
        return receivers;
    }

    /** Returns this member's observers and subjects, sorted. Broadcasts are forwarded through them. */
    Set<MemberId> neighbours() {
        Set<MemberId> near = new TreeSet<>(topology().observers);
        near.addAll(topology().subjects);
        return near;
    }

    /** Returns this member's neighbours if all members took part, sorted. They depend on the roster alone. */
    Set<MemberId> witnesses() {
        if (witnesses.isEmpty()) {
            Set<MemberId> near = new TreeSet<>(fullGraph.observersOf(self));
            near.addAll(fullGraph.subjectsOf(self));
            witnesses = Optional.of(near);
        }
        return witnesses.get();
    }

    /** Returns whether the group is a full mesh, so that nothing needs forwarding. */
    boolean isMesh() {
        return roster.size() <= MESH_SIZE;
    }

    /**
     * Returns the members that this member keeps a stream with. In a small group these are all members, even those that
     * left, since they may return. In a large group they are the neighbours and the other observers of this member's
     * subjects, and former neighbours that have left.
     */
    List<MemberId> contacts() {
        return topology().contacts;
    }

    /** Returns whether the member and this member keep a stream with each other, whichever members leave. */
    boolean isFixedContact(MemberId member) {
        return isMesh() ? contains(member) : fixedContacts.contains(member);
    }

    Map<MemberId, String> nodes() {
        return roster.nodes();
    }

    private void changed() {
        changes++;
        topology = Optional.empty();
    }

    private Topology topology() {
        if (topology.isEmpty()) {
            topology = Optional.of(computeTopology());
        }
        return topology.get();
    }

    private Topology computeTopology() {
        WatchGraph graph =
                fullGraph.among(id -> roster.member(id).filter(this::takesPart).isPresent());
        List<MemberId> allPeers = roster.members().stream()
                .map(RosterMember::id)
                .filter(m -> !m.equals(self))
                .toList();
        List<MemberId> others = allPeers.stream().filter(m -> !fuse.hasLeft(m)).toList();
        Set<MemberId> subjects = new TreeSet<>(graph.subjectsOf(self));
        subjects.removeIf(member -> !hasJoined(member) || (ownLeave && !isFixedContact(member)));
        if (isMesh()) {
            return new Topology(graph, others, graph.observersOf(self), subjects, allPeers);
        }
        if (fuse.isBurnt() && !movedOn.isEmpty()) {
            // The next epoch's roster is on its way, and may need the same streams. New ones would last only until
            // then.
            lastNearby = lastNearby.stream().filter(this::contains).toList();
            subjects.retainAll(lastNearby);
        } else {
            lastNearby = nearby(graph);
        }
        return new Topology(graph, others, graph.observersOf(self), subjects, lastNearby);
    }

    /**
     * Returns whether the member is in the watch graph. Founders are in it from the start, so that the graph is stable
     * while they join; later members enter when they acknowledge.
     */
    private boolean takesPart(RosterMember member) {
        boolean gone = fuse.hasLeft(member.id()) || movedOn.contains(member.id());
        return (member.isFounder() || hasJoined(member.id())) && !gone;
    }

    /**
     * Returns the contacts in a large group. A new member enters the graph only when it is heard, and can only be heard
     * over a stream. So while a member has not joined, or has left and may return, the contacts in the full graph
     * connect too. After its own leave this member is in the graph of no other member, and so gains no contacts.
     */
    private List<MemberId> nearby(WatchGraph graph) {
        keptContacts.removeIf(member -> !contains(member) || !(ownLeave || hasLeft(member)));
        Set<MemberId> near = new TreeSet<>(keptContacts);
        near.addAll(formerContacts);
        if (!ownLeave) {
            near.addAll(contactsIn(graph, self));
            keptContacts.addAll(graph.observersOf(self));
            keptContacts.addAll(graph.subjectsOf(self));
        }
        if (joined.cardinality() < roster.size() || fuse.anyMemberLeft() || ownLeave) {
            near.addAll(fixedContacts);
        }
        return List.copyOf(near);
    }

    /** Returns the member's observers, its subjects, and their other observers. The relation is symmetric. */
    private static Set<MemberId> contactsIn(WatchGraph graph, MemberId member) {
        Set<MemberId> near = new HashSet<>(graph.observersOf(member));
        for (MemberId subject : graph.subjectsOf(member)) {
            near.add(subject);
            near.addAll(graph.observersOf(subject));
        }
        near.remove(member);
        return near;
    }
}
