package dev.fusebox.core.overlay;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Assigns observers to the members that take part. K rings order the members by hash; in each ring a member is watched
 * by its nearest predecessor on another node, preferring nodes that do not watch it yet (after Rapid: Suresh et al.,
 * Stable and Consistent Membership at Scale with Rapid, ATC 2018, section 4.1; nodes are our addition). A member left
 * with fewer than {@value #MIN_SUBJECTS} subjects also watches its next successors in ring 0. Every member computes the
 * same graph from the same members. With at most K others, each member is watched by all members on other nodes.
 *
 * <p>Immutable and thread-safe.
 */
public final class WatchGraph {
    /** Minimum number of subjects per member, if that many are eligible. */
    static final int MIN_SUBJECTS = 2;

    private static final int NOT_FOUND = -1;

    private final ObserverRings rings;
    private final BitSet present;
    private final int size;
    private final int nodes;

    /**
     * The observers of each subject: first in ring order, then, by number, those added because they had too few
     * subjects.
     */
    private final int[][] observers;

    /**
     * Creates the graph of these members, all taking part.
     *
     * @param members distinct, in any order
     * @param rings K, 1 or more
     */
    public WatchGraph(GroupEpoch groupEpoch, Collection<RosterMember> members, int rings) {
        this(new ObserverRings(groupEpoch, members, rings), member -> true);
    }

    /** Returns the graph of the roster's members, all taking part. */
    public static WatchGraph of(Roster roster) {
        return new WatchGraph(
                roster.ringEpoch(), roster.members(), roster.detection().observersPerMember());
    }

    private WatchGraph(ObserverRings rings, Predicate<MemberId> takesPart) {
        this(rings, presentOf(rings, takesPart));
    }

    private WatchGraph(ObserverRings rings, BitSet present) {
        BitSet nodesPresent = new BitSet();
        present.stream().map(rings::node).forEach(nodesPresent::set);
        this.rings = rings;
        this.present = present;
        this.size = present.cardinality();
        this.nodes = nodesPresent.cardinality();
        this.observers = new int[rings.size()][];
        int[] subjects = new int[rings.size()];
        for (int subject = 0; subject < observers.length; subject++) {
            observers[subject] = present.get(subject) ? nearestPredecessors(subject) : new int[0];
            for (int observer : observers[subject]) {
                subjects[observer]++;
            }
        }
        for (int observer = 0; observer < observers.length; observer++) {
            if (present.get(observer) && subjects[observer] < MIN_SUBJECTS) {
                watchSuccessors(observer, MIN_SUBJECTS - subjects[observer]);
            }
        }
    }

    private static BitSet presentOf(ObserverRings rings, Predicate<MemberId> takesPart) {
        BitSet present = new BitSet(rings.size());
        for (int member = 0; member < rings.size(); member++) {
            present.set(member, takesPart.test(rings.id(member)));
        }
        return present;
    }

    /**
     * Returns the graph of the same roster in which only the matching members take part; this graph if nothing changes.
     */
    public WatchGraph among(Predicate<MemberId> takesPart) {
        BitSet others = presentOf(rings, takesPart);
        return others.equals(present) ? this : new WatchGraph(rings, others);
    }

    /** Returns whether that member takes part. */
    public boolean contains(MemberId member) {
        int number = rings.numberOf(member);
        return number >= 0 && present.get(number);
    }

    /**
     * Returns the subject's observers in ring order, then additional ones by id; empty if the subject takes no part.
     * The set is immutable.
     */
    public Set<MemberId> observersOf(MemberId subject) {
        return contains(subject) ? members(Arrays.stream(observers[rings.numberOf(subject)])) : Set.of();
    }

    /**
     * Returns the observer's subjects, sorted by id; empty if the observer takes no part. The set is immutable. Scans
     * the whole graph.
     */
    public Set<MemberId> subjectsOf(MemberId observer) {
        int number = rings.numberOf(observer);
        return members(IntStream.range(0, observers.length).filter(subject -> watches(number, subject)));
    }

    private Set<MemberId> members(IntStream numbers) {
        Set<MemberId> members = new LinkedHashSet<>();
        numbers.forEach(number -> members.add(rings.id(number)));
        return Collections.unmodifiableSet(members);
    }

    private int[] nearestPredecessors(int subject) {
        int[] chosen = new int[Math.min(rings.count(), size - 1)];
        for (int ring = 0; ring < chosen.length; ring++) {
            chosen[ring] = nearestPredecessor(ring, subject, chosen);
            if (chosen[ring] == NOT_FOUND) {
                return Arrays.copyOf(chosen, ring);
            }
        }
        return chosen;
    }

    /** Returns the nearest eligible predecessor that is not yet an observer, on an unused node while one is left. */
    private int nearestPredecessor(int ring, int subject, int[] chosen) {
        boolean nodesLeft = ring < nodes - 1;
        for (int step = 1; step < rings.size(); step++) {
            int candidate = rings.neighbour(ring, subject, -step);
            if (present.get(candidate)
                    && mayWatch(candidate, subject)
                    && !isAmong(chosen, ring, candidate, nodesLeft)) {
                return candidate;
            }
        }
        return NOT_FOUND;
    }

    private void watchSuccessors(int observer, int missing) {
        int found = 0;
        for (int step = 1; step < rings.size() && found < missing; step++) {
            int subject = rings.neighbour(0, observer, step);
            if (present.get(subject) && mayWatch(observer, subject) && !watches(observer, subject)) {
                int count = observers[subject].length;
                observers[subject] = Arrays.copyOf(observers[subject], count + 1);
                observers[subject][count] = observer;
                found++;
            }
        }
    }

    /** Returns whether the two members are on different nodes, or the group has only one node. */
    private boolean mayWatch(int observer, int subject) {
        return nodes == 1 || rings.node(observer) != rings.node(subject);
    }

    private boolean watches(int observer, int subject) {
        return isAmong(observers[subject], observers[subject].length, observer, false);
    }

    /** Returns whether the first {@code count} entries contain the member or, with {@code byNode}, one on its node. */
    private boolean isAmong(int[] members, int count, int member, boolean byNode) {
        for (int i = 0; i < count; i++) {
            if (members[i] == member || (byNode && rings.node(members[i]) == rings.node(member))) {
                return true;
            }
        }
        return false;
    }
}
