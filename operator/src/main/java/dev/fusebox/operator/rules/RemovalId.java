package dev.fusebox.operator.rules;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RankOrder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of a repair by remediation.replace, such as {@code replace-7-1f3a9c02-1}. The group's history and the node's
 * mark store it, so a new leader continues each back-off.
 *
 * @param rank a hash of the pod's place in its workload, or {@link #ALL_RANKS}
 * @param round from 1: the replacements of this rank in a row, or the times in a row that this node was bad
 */
public record RemovalId(Kind kind, long epoch, String rank, int round) {
    /** Stands for every rank of a group. */
    public static final String ALL_RANKS = "all";

    private static final Pattern FORM = Pattern.compile("(replace|renew|move|stay)-(\\d{1,18})-(\\w+)-([1-9]\\d{0,8})");

    /** What happens to the rank. */
    public enum Kind {
        /** Its lost pod is replaced. */
        REPLACE,
        /** It gets a new pod, because a restart in the old one has not helped. */
        RENEW,
        /** It leaves a bad node. */
        MOVE,
        /** Release 0.4.0 has recorded that a move did not help. */
        STAY
    }

    /** Returns the id; empty for that of another repair. */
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

    /** Returns what the budget counts: the pods that one failure has taken are one repair. */
    RemovalId ofAllRanks() {
        return new RemovalId(kind, epoch, ALL_RANKS, round);
    }
}
