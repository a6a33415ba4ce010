package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankOrder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name under which Fusebox records that it has removed a job's pod to get a new one, such as
 * {@code replace-7-1f3a9c02-1}. The group's history of repairs ({@code status.repairs}) stores it, and so does the
 * annotation on a node that was tainted for it. A new leader of the operator reads from these names what has been
 * tried, and continues each back-off.
 *
 * @param epoch the number of the epoch in which the removal was ordered
 * @param rank a hash of the pod's place in its workload, such as its index, which its replacement shares; or
 *     {@link #ALL_RANKS}
 * @param round counts from 1: how often in a row this rank's pod was replaced or, for a move, this node was found bad
 */
public record RemovalId(Kind kind, long epoch, String rank, int round) {
    /** The value of {@link #rank} for a removal that concerns all pods of a group. */
    public static final String ALL_RANKS = "all";

    private static final Pattern FORM = Pattern.compile("(replace|renew|move|stay)-(\\d{1,18})-(\\w+)-([1-9]\\d{0,8})");

    /** Why the pod is removed. The names are part of the stored form. */
    public enum Kind {
        /** The pod is lost, for example because its node is dead or it does not answer. */
        REPLACE,
        /** The pod is not lost, but a new one may help where a restart of its command would not. */
        RENEW,
        /** The pod leaves a node that is suspected of causing the failures, and that is tainted first. */
        MOVE,
        /** No removal: release 0.4.0 recorded with this kind that a move had not helped. It is only read. */
        STAY
    }

    /** Reads the stored form; empty if the text is the id of another kind of repair. */
    public static Optional<RemovalId> parse(String text) {
        return Optional.of(FORM.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new RemovalId(
                        Kind.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
                        Long.parseLong(parts.group(2)),
                        parts.group(3),
                        Integer.parseInt(parts.group(4))));
    }

    /** Returns the value of {@link #rank} for a pod. */
    public static String rankOf(PodFact pod) {
        byte[] place = String.join("/", RankOrder.place(pod)).getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(place).toString().substring(0, 8);
    }

    /** Returns the stored form. */
    public String text() {
        return kind.name().toLowerCase(Locale.ROOT) + "-" + epoch + "-" + rank + "-" + round;
    }

    /**
     * Returns the id without its rank. The budget {@code maxActions} counts these, so that replacing all pods that one
     * failure has hit is one repair.
     */
    RemovalId ofAllRanks() {
        return new RemovalId(kind, epoch, ALL_RANKS, round);
    }
}
