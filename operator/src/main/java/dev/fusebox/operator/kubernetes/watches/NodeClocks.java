package dev.fusebox.operator.kubernetes.watches;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds nodes with a wrong clock, from the times that their kubelets write into their Leases. An agent on such a node
 * may reject the operator's certificate, so it cannot report that itself. Only for messages. Thread-safe.
 */
final class NodeClocks {
    /** Certificates are backdated by this much. */
    private static final Duration TOLERATED = Duration.ofMinutes(5);

    /** Half of the kubelet's interval. Renewals that a watch delivers late differ by more. */
    private static final Duration STEADY = Duration.ofSeconds(5);

    private final Map<String, Renewal> skewed = new HashMap<>();

    private record Renewal(Instant at, Duration offset, Optional<String> diagnosis) {}

    /** Records a Lease's renewal time. Returns a diagnosis, always the same, once two renewals show the same offset. */
    synchronized Optional<String> onLease(String node, Instant renewed, Instant now) {
        Renewal before = skewed.get(node);
        if (before != null && before.at.equals(renewed)) {
            return before.diagnosis;
        }
        Duration offset = Duration.between(now, renewed);
        if (offset.abs().compareTo(TOLERATED) <= 0) {
            forget(node);
            return Optional.empty();
        }
        Optional<String> diagnosis = Optional.ofNullable(before)
                .filter(last -> last.offset.minus(offset).abs().compareTo(STEADY) < 0)
                .map(last -> last.diagnosis.orElseGet(() -> text(node, renewed, now)));
        skewed.put(node, new Renewal(renewed, offset, diagnosis));
        return diagnosis;
    }

    synchronized void forget(String node) {
        skewed.remove(node);
    }

    private static String text(String node, Instant there, Instant here) {
        return "the clock of node " + node + " showed " + there.truncatedTo(ChronoUnit.SECONDS)
                + " when the operator's showed " + here.truncatedTo(ChronoUnit.SECONDS)
                + ", so its agents may reject valid certificates; synchronise the clocks";
    }
}
