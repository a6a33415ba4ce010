package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The mark of a node that a pod has left because it failed there. All of it is in the id of a {@link NodeMark}.
 *
 * @param group as {@code namespace/name}
 * @param evidence the text of a {@link Removal.Ground}
 */
public record BadNodeMark(String group, RemovalId move, String evidence, Instant since) {
    private static final Pattern ID = Pattern.compile("(.+)[.](\\w+)[.](\\d{1,12})");
    private static final int MAX_DOUBLINGS = 5;

    /** Returns the node's mark, if it is of this kind. */
    public static Optional<BadNodeMark> of(NodeFact node) {
        return parse(node.marker());
    }

    /** Returns the round of the node's next mark, which counts the moves away from it since its last repair. */
    public static int nextRound(NodeFact node, Instant now) {
        return node.record().current(now).timesLeft() + 1;
    }

    /** Reads the stored form. */
    public static Optional<BadNodeMark> parse(String text) {
        return NodeMark.parse(text)
                .flatMap(mark -> Optional.of(ID.matcher(mark.id()))
                        .filter(Matcher::matches)
                        .flatMap(parts -> RemovalId.parse(parts.group(1))
                                .map(move -> new BadNodeMark(
                                        mark.group(),
                                        move,
                                        parts.group(2),
                                        Instant.ofEpochSecond(Long.parseLong(parts.group(3)))))));
    }

    /** Returns whether the node was closed for that reason. */
    public boolean isFor(Removal.Ground ground) {
        return evidence.equals(ground.text());
    }

    /** Returns the stored form. */
    public NodeMark stored() {
        return new NodeMark(group, move.text() + "." + evidence + "." + since.getEpochSecond(), true, "");
    }

    /** Returns for how long the node stays out: an hour, doubled for each earlier round. */
    public Duration hold() {
        return Duration.ofHours(1L << Math.min(MAX_DOUBLINGS, move.round() - 1));
    }

    /** Returns when that time ends. */
    public Instant until() {
        return since.plus(hold());
    }
}
