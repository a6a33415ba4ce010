package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counts an unreachable member's fence time from its peers' first suspicion, when it had already lost contact. One
 * instance serves one epoch. Not thread-safe; time is an argument.
 */
final class FirstSuspicions {
    private Map<String, Long> suspectedSinceNanos = new HashMap<>();

    /** When the operator learnt of the epoch's burn. */
    private Optional<Long> burntNanos = Optional.empty();

    void onBurnt(long nowNanos) {
        burntNanos = burntNanos.or(() -> Optional.of(nowNanos));
    }

    void forget(String uid) {
        suspectedSinceNanos.remove(uid);
    }

    /** Moves the start of the fence time back for each of these commands, by pod UID, whose pod is unreachable. */
    void apply(List<Suspicion> suspicions, Map<String, Command> commands, FenceTime fenceTime, long nowNanos) {
        Map<String, Long> before = suspectedSinceNanos;
        suspectedSinceNanos = new HashMap<>();
        for (Suspicion suspicion : suspicions) {
            long sinceNanos = before.getOrDefault(suspicion.uid(), nowNanos);
            suspectedSinceNanos.put(suspicion.uid(), sinceNanos);
            Command command = commands.get(suspicion.uid());
            if (command != null && suspicion.verdict() == VerdictKind.UNREACHABLE && burntNanos.isPresent()) {
                // The start moves back to at most half a detection timeout before the burn, because a silent member may
                // still have heard of the burn, and then uses its whole grace.
                long silentNanos = Math.max(sinceNanos, burntNanos.get() - fenceTime.timeoutNanos() / 2);
                command.fenceStartNanos = command.fenceStartNanos.map(over -> Math.min(over, silentNanos));
            }
        }
    }
}
