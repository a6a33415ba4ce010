package dev.fusebox.core.roster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The members and settings of one epoch. Joins and planned leaves raise the revision inside an epoch.
 *
 * <p>Members are numbered from 0 in the order of their ids, so that per-member state of a large group fits in arrays
 * and bit sets.
 *
 * <p>Immutable and thread-safe: members in one process share it.
 */
public final class Roster {
    /** Maximum number of members. */
    public static final int MAX_MEMBERS = 1_000;

    /** The number returned for an id that is not in the roster. */
    public static final int NOT_FOUND = -1;

    /** The ring seed of a roster whose rings are hashed with its epoch, as those of a roster file are. */
    public static final long NO_RING_SEED = 0;

    private final GroupEpoch groupEpoch;
    private final long revision;
    private final List<RosterMember> members;
    private final DetectionSettings detection;
    private final Fate fate;
    private final boolean burnOnLeave;
    private final long ringSeed;
    private final List<RosterMember> byNumber;
    private final Map<MemberId, Integer> numbers;
    private final Map<MemberId, String> nodes;

    /** Creates a roster without a ring seed. */
    public Roster(
            GroupEpoch groupEpoch,
            long revision,
            List<RosterMember> members,
            DetectionSettings detection,
            Fate fate,
            boolean burnOnLeave) {
        this(groupEpoch, revision, members, detection, fate, burnOnLeave, NO_RING_SEED);
    }

    /**
     * Creates a roster.
     *
     * @param groupEpoch the group and epoch
     * @param revision from 1
     * @param members distinct, at most {@value #MAX_MEMBERS}
     * @param detection how members are watched
     * @param fate what a failure means
     * @param burnOnLeave whether a planned leave burns the fuse
     * @param ringSeed from 1, or {@link #NO_RING_SEED}
     */
    public Roster(
            GroupEpoch groupEpoch,
            long revision,
            List<RosterMember> members,
            DetectionSettings detection,
            Fate fate,
            boolean burnOnLeave,
            long ringSeed) {
        if (ringSeed < 0) {
            throw new IllegalArgumentException("a roster's ring seed is at least 0, not " + ringSeed);
        }
        if (revision < 1) {
            throw new IllegalArgumentException("a roster's revision is at least 1, not " + revision);
        }
        if (members.size() > MAX_MEMBERS) {
            throw new IllegalArgumentException(
                    "a group has at most " + MAX_MEMBERS + " members, not " + members.size());
        }
        this.groupEpoch = groupEpoch;
        this.revision = revision;
        this.members = List.copyOf(members);
        this.detection = detection;
        this.fate = fate;
        this.burnOnLeave = burnOnLeave;
        this.ringSeed = ringSeed;
        List<RosterMember> sorted = new ArrayList<>(this.members);
        sorted.sort(Comparator.comparing(RosterMember::id));
        this.byNumber = List.copyOf(sorted);
        this.numbers = HashMap.newHashMap(sorted.size());
        Map<MemberId, String> nodeOf = HashMap.newHashMap(sorted.size());
        for (RosterMember member : sorted) {
            nodeOf.put(member.id(), member.node());
            if (numbers.put(member.id(), numbers.size()) != null) {
                throw new IllegalArgumentException("member " + member.id() + " is listed twice in " + groupEpoch);
            }
        }
        this.nodes = Collections.unmodifiableMap(nodeOf);
    }

    public GroupEpoch groupEpoch() {
        return groupEpoch;
    }

    public long revision() {
        return revision;
    }

    /** Returns the members in the order given to the constructor. */
    public List<RosterMember> members() {
        return members;
    }

    public DetectionSettings detection() {
        return detection;
    }

    public Fate fate() {
        return fate;
    }

    public boolean burnOnLeave() {
        return burnOnLeave;
    }

    /** Returns the number that orders the rings in place of the epoch, or {@link #NO_RING_SEED}. */
    public long ringSeed() {
        return ringSeed;
    }

    /** Returns the epoch whose rings this roster has. */
    public GroupEpoch ringEpoch() {
        return ringSeed == NO_RING_SEED ? groupEpoch : new GroupEpoch(groupEpoch.group(), ringSeed);
    }

    /** Returns the number of members. */
    public int size() {
        return members.size();
    }

    /** Returns the member's number, or {@link #NOT_FOUND}. */
    public int numberOf(MemberId id) {
        Integer number = numbers.get(id);
        return number == null ? NOT_FOUND : number;
    }

    /** Returns the member with this number, from 0 to {@link #size()} - 1. */
    public RosterMember byNumber(int number) {
        return byNumber.get(number);
    }

    /** Returns the member with this id, if it is in the roster. */
    public Optional<RosterMember> member(MemberId id) {
        int number = numberOf(id);
        return number == NOT_FOUND ? Optional.empty() : Optional.of(byNumber(number));
    }

    /** Returns whether the member is in the roster. */
    public boolean contains(MemberId id) {
        return numbers.containsKey(id);
    }

    /** Returns each member's node. */
    public Map<MemberId, String> nodes() {
        return nodes;
    }

    /** Returns whether this roster has a later epoch or revision than another roster of the same group. */
    public boolean isNewerThan(Roster other) {
        return groupEpoch.epoch() > other.groupEpoch.epoch()
                || (groupEpoch.epoch() == other.groupEpoch.epoch() && revision > other.revision);
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Roster roster
                        && groupEpoch.equals(roster.groupEpoch)
                        && revision == roster.revision
                        && members.equals(roster.members)
                        && detection.equals(roster.detection)
                        && fate == roster.fate
                        && burnOnLeave == roster.burnOnLeave
                        && ringSeed == roster.ringSeed);
    }

    @Override
    public int hashCode() {
        return Objects.hash(groupEpoch, revision, members, detection, fate, burnOnLeave, ringSeed);
    }

    @Override
    public String toString() {
        return groupEpoch + " revision " + revision + " of " + members.size() + " members";
    }
}
