package dev.fusebox.core.member.group;

import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.overlay.WatchGraph;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Who is in one group epoch, who has come, and who watches whom, as one member knows it. Who came is kept by the numbers of the roster in
 * force, for in a group of 1000 each member learns it of each other. Not thread-safe.
 */
public final class Members {
    /** Up to this size everybody talks to everybody; above, only to those nearby. */
    static final int MESH_SIZE = 64;

    private final MemberId self;
    private final EpochFuse fuse;
    private final Set<MemberId> movedOn = new HashSet<>();

    /** Who acknowledged any revision of the roster, and who the one in force. */
    private BitSet joined = new BitSet();

    private BitSet upToDate = new BitSet();

    /** Since when this member knows each to be in the roster. */
    private long[] sinceNanos;

    private Roster roster;

    /** Who would watch whom if everyone in the roster took part. */
    private WatchGraph fullGraph;

    private Optional<Topology> topology = Optional.empty();
    private long changes;

    /** What follows from who is there. */
    private record Topology(
            WatchGraph graph,
            List<MemberId> others,
            Set<MemberId> observers,
            Set<MemberId> subjects,
            List<MemberId> contacts) {}

    Members(MemberId self, EpochFuse fuse, long nowNanos) {
        this.self = self;
        this.fuse = fuse;
        this.roster = fuse.roster();
        this.fullGraph = graphOf(roster);
        this.sinceNanos = new long[roster.size()];
        Arrays.fill(sinceNanos, nowNanos);
        acknowledge(self, roster.revision());
    }

    /** A later revision of the same epoch is in force. */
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
        roster = newer;
        fullGraph = graphOf(newer);
        movedOn.removeIf(member -> !newer.contains(member));
        acknowledge(self, roster.revision());
        changed();
    }

    Roster roster() {
        return roster;
    }

    /** Counts what has changed: as long as it stays the same, so does everything else here. */
    long changes() {
        return changes;
    }

    public boolean contains(MemberId member) {
        return roster.contains(member);
    }

    boolean hasLeft(MemberId member) {
        return fuse.hasLeft(member);
    }

    // ---- who has come ----

    /**
     * The member acknowledged a revision of the roster.
     *
     * @return whether it had acknowledged none before
     */
    boolean acknowledge(MemberId member, long revision) {
        int number = roster.numberOf(member);
        if (number == Roster.NOT_FOUND) {
            return false;
        }
        if (revision >= roster.revision()) {
            upToDate.set(number);
        }
        boolean first = !joined.get(number);
        joined.set(number);
        if (first) {
            changed();
        }
        return first;
    }

    /**
     * What a peer knows of who acknowledged; of another revision it means nothing here.
     *
     * @return whose first acknowledgement this is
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

    /** Who acknowledged the revision in force and is there still, as {@link AdvertisedEpoch#acknowledged()} says it. */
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

    /** Since when this member knows that one to be in the roster. */
    long sinceNanos(MemberId member) {
        return sinceNanos[roster.numberOf(member)];
    }

    /** Others that never acknowledged anything, sorted. */
    List<MemberId> absent() {
        return missingIn(joined);
    }

    /** Others that did not acknowledge the revision in force, the absent included, sorted. */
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

    /** The member left as planned, or is back. */
    void leftOrReturned() {
        changed();
    }

    /** The member takes part in a later epoch already: in this one it is missed by nobody. */
    void moveOn(MemberId member) {
        if (contains(member) && movedOn.add(member)) {
            changed();
        }
    }

    // ---- who watches whom ----

    /** Everyone else in the roster who has not left, whether it has come or not. */
    List<MemberId> others() {
        return topology().others;
    }

    /** Who watches that member. */
    Set<MemberId> observersOf(MemberId subject) {
        return subject.equals(self) ? topology().observers : topology().graph.observersOf(subject);
    }

    /** Whom this member watches: nobody watches those that never said a word. */
    Set<MemberId> subjects() {
        return topology().subjects;
    }

    /** This member's observers and subjects, sorted: who passes on what must reach everyone. */
    Set<MemberId> neighbours() {
        Set<MemberId> near = new TreeSet<>(topology().observers);
        near.addAll(topology().subjects);
        return near;
    }

    /** Whether everybody talks to everybody, so that nothing needs to be passed on. */
    boolean isMesh() {
        return roster.size() <= MESH_SIZE;
    }

    /**
     * With whom this member keeps a stream: everyone in a small group, also who left, for it may come back; else its neighbours and those
     * that watch the same subjects. Their number does not depend on the size of the group.
     */
    List<MemberId> contacts() {
        return topology().contacts;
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

    private static WatchGraph graphOf(Roster roster) {
        return new WatchGraph(
                roster.groupEpoch(), roster.members(), roster.detection().observersPerMember());
    }

    private Topology computeTopology() {
        WatchGraph graph =
                fullGraph.among(id -> roster.member(id).filter(this::takesPart).isPresent());
        List<MemberId> allPeers = roster.members().stream()
                .map(RosterMember::id)
                .filter(m -> !m.equals(self))
                .toList();
        List<MemberId> others = allPeers.stream().filter(m -> !fuse.hasLeft(m)).toList();
        Set<MemberId> watched = graph.subjectsOf(self);
        Set<MemberId> subjects = new TreeSet<>(watched);
        subjects.removeIf(member -> !hasJoined(member));
        Set<MemberId> observers = graph.observersOf(self);
        return new Topology(
                graph, others, observers, subjects, isMesh() ? allPeers : nearby(graph, observers, watched));
    }

    /** Founders from the start, so that nothing shifts while they come; joiners when they acknowledge. */
    private boolean takesPart(RosterMember member) {
        boolean gone = fuse.hasLeft(member.id()) || movedOn.contains(member.id());
        return (member.isFounder() || hasJoined(member.id())) && !gone;
    }

    /**
     * A joiner is in nobody's graph before it is heard, and is not heard by whom it has no stream with: it and those that would be beside it
     * if everyone in the roster took part talk to each other, too. So is it with a member that left and may come back.
     */
    private List<MemberId> nearby(WatchGraph graph, Set<MemberId> observers, Set<MemberId> watched) {
        Set<MemberId> near = new TreeSet<>(observers);
        near.addAll(watched);
        watched.forEach(subject -> near.addAll(graph.observersOf(subject)));
        if (joined.cardinality() < roster.size() || fuse.anyMemberLeft()) {
            near.addAll(fullGraph.observersOf(self));
            near.addAll(fullGraph.subjectsOf(self));
        }
        near.remove(self);
        return List.copyOf(near);
    }
}
