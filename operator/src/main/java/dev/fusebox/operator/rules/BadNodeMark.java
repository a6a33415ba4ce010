package dev.fusebox.operator.rules;

import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.NodeMark;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The mark of a node that a pod has left because it failed there. All of it is in the id of a {@link NodeMark}, so
 * earlier releases take it for the mark of any taint.
 *
 * @param group as {@code namespace/name}
 * @param evidence the text of a {@link Removal.Ground}
 */
public record BadNodeMark(String group, RemovalId move, String evidence, Instant since) {
    private static final Pattern ID = Pattern.compile("(.+)[.](\\w+)[.](\\d{1,12})");
    private static final int MAX_DOUBLINGS = 5;

    /** When a node is found bad again within this time after its taint was due to end, the next taint lasts longer. */
    private static final Duration RELAPSE_WITHIN = Duration.ofDays(1);

    /** Returns the node's mark, if it is of this kind. */
    public static Optional<BadNodeMark> of(NodeFact node) {
        return parse(node.marker());
    }

    /** Returns the round of the node's next mark: 1, or one more than that of a mark that ended within a day. */
    public static int nextRound(NodeFact node, Instant now) {
        return parse(node.servedMark())
                .filter(last -> now.isBefore(last.until().plus(RELAPSE_WITHIN)))
                .map(last -> last.move().round() + 1)
                .orElse(1);
    }

    /** Reads the stored form. */
    public static Optional<BadNodeMark> parse(String text) {
        return NodeMark.parse(text).flatMap(mark -> Optional.of(ID.matcher(mark.id()))
                .filter(Matcher::matches)
                .flatMap(parts -> RemovalId.parse(parts.group(1))
                        .map(move -> new BadNodeMark(
                                mark.group(),
                                move,
                                parts.group(2),
                                Instant.ofEpochSecond(Long.parseLong(parts.group(3)))))));
    }

    /** Returns whether a device or a condition has accused the node, and not only the job's failures. */
    public boolean hasOutsideEvidence() {
        return evidence.equals(Removal.Ground.UNHEALTHY_DEVICE.text())
                || evidence.equals(Removal.Ground.NODE_CONDITION.text());
    }

    /** Returns the stored form. */
    public NodeMark stored() {
        return new NodeMark(group, move.text() + "." + evidence + "." + since.getEpochSecond(), true, "");
    }

    /** Returns for how long the node stays out: an hour, doubled for each relapse. */
    public Duration hold() {
        return Duration.ofHours(1L << Math.min(MAX_DOUBLINGS, move.round() - 1));
    }

    /** Returns when that time ends. */
    public Instant until() {
        return since.plus(hold());
    }
}
