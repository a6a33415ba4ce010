package dev.fusebox.operator.facts;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What has happened to the pods of all jobs on one node. An annotation of the Node stores it, so it outlives the jobs
 * and the operator's leader. From it, the operator tells a node that keeps failing from one that has had a single
 * failure, and keeps new pods away from a node that has not been repaired.
 *
 * <p>A new boot counts as a repair, so the entries of earlier boots no longer speak against the node.
 *
 * @param boot the beginning of the node's present boot ID; empty if its kubelet reports none
 * @param entries newest first
 */
public record NodeRecord(String boot, List<Entry> entries) {
    public static final NodeRecord EMPTY = new NodeRecord("", List.of());

    public static final int MAX_ENTRIES = 12;

    /** A failure that has not returned within this time was probably not the node's. */
    public static final Duration FAILURE_MEMORY = Duration.ofDays(1);

    /** Nine of ten broken servers are repaired within this time. */
    private static final Duration LEFT_MEMORY = Duration.ofDays(14);

    /** A slow node still works, so its repair can wait for months. */
    private static final Duration SLOW_MEMORY = Duration.ofDays(100);

    private static final int MAX_DOUBLINGS = 5;

    /** What an entry tells. The annotation stores the names. */
    public enum What {
        CRASH,
        HANG,
        /** The node was at one end of a connection that failed. */
        BROKEN_LINK,
        LOST_POD,
        /** The node did not admit a pod, or did not start its container. */
        REFUSED_POD,
        /** The node had failed as a whole, and has recovered while a group's {@code nodeAction} held it. */
        UNREADY,
        /** A pod was moved away from the node. */
        LEFT,
        /** The node was reopened, because the moved pod had waited for another one, and none came. */
        NO_ROOM,
        /** A job has worked on the node since it was left. */
        WORKED,
        /** A job was slower on the node, which had a degraded link or a listed condition. */
        SLOW,
        /** Since then, a job has found the node's links as good as those of its other nodes. */
        SOUND_LINKS;

        /** A slow node works, so it does not explain a failure. */
        private boolean speaksAgainstNode() {
            return !Set.of(UNREADY, NO_ROOM, WORKED, SLOW, SOUND_LINKS).contains(this);
        }
    }

    /**
     * One event.
     *
     * @param at in whole seconds
     * @param group the FailureGroup that it happened to, as {@code namespace/name}
     */
    public record Entry(Instant at, What what, String group, String boot) {
        public String namespace() {
            return group.substring(0, Math.max(0, group.indexOf('/')));
        }

        private boolean isRemembered(Instant now) {
            return now.isBefore(at.plus(what == What.LEFT ? LEFT_MEMORY : FAILURE_MEMORY));
        }
    }

    /** Returns the record with that event of the present boot. An event that it has already changes nothing. */
    public NodeRecord with(Instant at, What what, String group) {
        Instant second = Instant.ofEpochSecond(at.getEpochSecond());
        boolean known = entries.stream()
                .anyMatch(entry -> entry.at.equals(second) && entry.what == what && entry.group.equals(group));
        if (known
                || (what == What.WORKED && leftAndUnproved().isEmpty())
                || (what == What.SOUND_LINKS && slow().isEmpty())) {
            return this;
        }
        List<Entry> all = new ArrayList<>(entries);
        all.addFirst(new Entry(second, what, group, boot));
        all.sort(Comparator.comparing(Entry::at).reversed());
        if (all.size() > MAX_ENTRIES) {
            // The failures of a flaky node must not push out the entries on which its avoidance and back-off rest.
            Optional<Entry> oldestFailure = all.subList(2, all.size()).reversed().stream()
                    .filter(entry -> !Set.of(What.LEFT, What.NO_ROOM, What.WORKED, What.SLOW, What.SOUND_LINKS)
                            .contains(entry.what))
                    .findFirst();
            all.remove(oldestFailure.orElse(all.getLast()));
        }
        return new NodeRecord(boot, List.copyOf(all));
    }

    /** Returns the record without the group's entries from that time on. */
    public NodeRecord without(String group, Instant since) {
        return new NodeRecord(
                boot,
                entries.stream()
                        .filter(entry -> !entry.group.equals(group) || entry.at.isBefore(since))
                        .toList());
    }

    public NodeRecord cleared() {
        return new NodeRecord(boot, List.of());
    }

    /** Returns the record as it counts now. It expires as a whole, once each of its entries is too old. */
    public NodeRecord current(Instant now) {
        boolean isSlow =
                slow().filter(entry -> now.isBefore(entry.at.plus(SLOW_MEMORY))).isPresent();
        return isSlow || entries.stream().anyMatch(entry -> entry.isRemembered(now)) ? this : cleared();
    }

    /** Returns how many entries speak against the node that are older than a failure at that time. */
    public long failuresBefore(Instant at) {
        return ofThisBoot()
                .filter(entry -> entry.isRemembered(at))
                .filter(entry -> entry.what.speaksAgainstNode() && entry.at.getEpochSecond() < at.getEpochSecond())
                .count();
    }

    /** Returns how often a pod has been moved away since the node's last repair. */
    public int timesLeft() {
        return (int) ofThisBoot().filter(entry -> entry.what == What.LEFT).count();
    }

    /** Returns how often the node has failed as a whole, and recovered. A boot does not end that count. */
    public int recoveries() {
        return (int)
                entries.stream().filter(entry -> entry.what == What.UNREADY).count();
    }

    /**
     * Returns the entry of the last move away from the node, unless it was repaired or a job has worked there since.
     */
    public Optional<Entry> leftAndUnproved() {
        return latestUnless(What.LEFT, What.WORKED);
    }

    /** Returns the entry of the last job that was slower there, unless the node was repaired or its links are sound. */
    public Optional<Entry> slow() {
        return latestUnless(What.SLOW, What.SOUND_LINKS);
    }

    /** Returns the newest entry for which new pods should avoid the node. */
    public Optional<Entry> reasonToAvoid() {
        return Stream.concat(leftAndUnproved().stream(), slow().stream()).max(Comparator.comparing(Entry::at));
    }

    private Optional<Entry> latestUnless(What what, What disproof) {
        return ofThisBoot()
                .filter(entry -> entry.what == what || entry.what == disproof)
                .findFirst()
                .filter(entry -> entry.what == what);
    }

    /**
     * Returns whether a pod has lately waited for another node, and none came, so that the next move would probably
     * only cost the same wait. That lasts an hour, doubled for each earlier wait of this kind.
     */
    public boolean backsOff(Instant now) {
        List<Entry> waits =
                ofThisBoot().filter(entry -> entry.what == What.NO_ROOM).toList();
        return !waits.isEmpty()
                && now.isBefore(waits.getFirst()
                        .at
                        .plus(Duration.ofHours(1L << Math.min(MAX_DOUBLINGS, waits.size() - 1))));
    }

    private Stream<Entry> ofThisBoot() {
        return entries.stream().filter(entry -> entry.boot.equals(boot));
    }
}
