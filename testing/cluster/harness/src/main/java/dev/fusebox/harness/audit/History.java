package dev.fusebox.harness.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The external events against which the operator's actions are checked.
 *
 * @param lost periods in which a node had no power, or the pod with that UID had failed for good
 * @param taken periods in which an administrator had cordoned a node
 * @param without periods in which a namespace had no FailureGroup
 */
public record History(List<Span> lost, List<Span> taken, List<Span> without) {
    /** Tolerance for requests that were already in flight when the situation changed. */
    static final Duration IN_FLIGHT = Duration.ofSeconds(2);

    public History {
        lost = List.copyOf(lost);
        taken = List.copyOf(taken);
        without = List.copyOf(without);
    }

    /** A period for a node or namespace. {@code to} is {@link Instant#MAX} while the period lasts. */
    public record Span(String name, Instant from, Instant to) {
        private boolean holds(String subject, Instant at) {
            return name.equals(subject) && !at.isBefore(from) && at.isBefore(to);
        }
    }

    /** Returns whether the node was lost then, or a moment before. */
    boolean wasLost(String node, Instant at) {
        return is(lost, node, at) || is(lost, node, at.minus(IN_FLIGHT));
    }

    /** Returns whether the pod or its node had a new failure between a restart in place and that time. */
    boolean failedAgain(OperatorAction.ToPod earlier, Instant at) {
        return earlier.kind() == OperatorAction.Kind.RESTARTED
                && lost.stream()
                        .filter(span -> List.of(earlier.uid(), earlier.node()).contains(span.name()))
                        .anyMatch(span ->
                                span.from().isAfter(earlier.at()) && span.from().isBefore(at));
    }

    /** Returns whether the node was lost then, and still a moment later. */
    boolean staysLost(String node, Instant at) {
        return is(lost, node, at) && is(lost, node, at.plus(IN_FLIGHT));
    }

    /** Returns whether a person held the node then, and had for a moment. */
    boolean wasTaken(String node, Instant at) {
        return is(taken, node, at) && is(taken, node, at.minus(IN_FLIGHT));
    }

    /** Returns whether there was no group in the namespace then, and had not been for a moment. */
    boolean hadNoGroup(String namespace, Instant at) {
        return is(without, namespace, at) && is(without, namespace, at.minus(IN_FLIGHT));
    }

    private static boolean is(List<Span> spans, String subject, Instant at) {
        return spans.stream().anyMatch(span -> span.holds(subject, at));
    }
}
