package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.roster.PodFact;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Passes the fence from one leader to the next. A pod that is gone may still run its command, so a new leader waits
 * unless it finds every pod that its predecessor has stored. Not thread-safe; time is an argument.
 */
final class Succession {
    private final Map<String, String> hashes = new HashMap<>();
    private Optional<StoredFence> stored;

    /** The hashes of the stored pods that this leader has never seen. */
    private final Set<String> unseen;

    /** Since when no pod of another leader's epoch gets its lease renewed; empty in this leader's own epoch. */
    private Optional<Long> sinceNanos;

    private long epoch;
    private boolean lackedRoster;
    private boolean takesOver;

    Succession(Optional<StoredFence> stored, long startNanos) {
        this.sinceNanos = Optional.of(startNanos);
        this.stored = stored;
        this.unseen = new HashSet<>(stored.map(StoredFence::pods).orElse(Set.of()));
    }

    void update(FenceInput input) {
        FenceInput.Epoch current = input.epoch();
        // An epoch may begin without a write, and a released operator keeps the field without updating it.
        stored = stored.filter(fence -> fence.epoch() == current.number());
        takesOver = current.inherited() && (epoch != current.number() || lackedRoster);
        if (takesOver && (epoch > 0 || sinceNanos.isEmpty())) {
            sinceNanos = Optional.of(input.now().nowNanos());
        } else if (!current.inherited()) {
            sinceNanos = Optional.empty();
        }
        epoch = current.number();
        lackedRoster = current.lacksRoster();
        if (stored.isEmpty()) {
            unseen.clear();
        } else if (!unseen.isEmpty()) {
            input.now().byUid().keySet().forEach(uid -> unseen.remove(hash(uid)));
        }
        hashes.keySet().retainAll(input.now().byUid().keySet());
    }

    /** Returns whether an unheard pod may run a command of another leader. */
    boolean mayHaveStarted(PodFact pod) {
        return takesOver
                && (isStored(pod.uid())
                        || (pod.command().supervised() && pod.command().running()));
    }

    /** Returns the hard lease that the last leader knew the pod's command to hold. */
    int heldMilliseconds(String uid) {
        return isStored(uid) ? stored.orElseThrow().hardLeaseMilliseconds() : 0;
    }

    long fenceNanos() {
        return TimeUnit.MILLISECONDS.toNanos(
                stored.map(StoredFence::fenceMilliseconds).orElse(0L));
    }

    /**
     * Returns whether a pod that only the last leader knew may still run its command.
     *
     * @param assumedNanos how long it may without a stored fence
     */
    boolean awaitsUnseenPod(long assumedNanos, boolean keepsHardLease, long nowNanos) {
        long nanos = stored.map(fence -> {
                    if (unseen.isEmpty()) {
                        return 0L;
                    }
                    return fence.hardLeaseMilliseconds() > 0 && keepsHardLease
                            ? ConfirmedContacts.afterWitnessNanos(fence.hardLeaseMilliseconds())
                            : Math.max(assumedNanos, Command.untilKillNanos(fence.gracePeriodSeconds()));
                })
                .orElse(assumedNanos);
        return sinceNanos.filter(since -> nowNanos - since < nanos).isPresent();
    }

    /** Returns the record for the next leader; empty while this one cannot name all pods itself. */
    Optional<StoredFence> toStore(
            Collection<PodFact> pods, long fenceNanos, int heldMilliseconds, boolean awaitsUnseenPod) {
        Set<String> all = pods.stream().map(pod -> hash(pod.uid())).collect(Collectors.toCollection(HashSet::new));
        long grace = pods.stream()
                .mapToLong(pod -> pod.command().gracePeriodSeconds())
                .max()
                .orElse(0);
        int held = heldMilliseconds;
        if (awaitsUnseenPod) {
            if (stored.isEmpty()) {
                return Optional.empty();
            }
            all.addAll(unseen);
            grace = Math.max(grace, stored.get().gracePeriodSeconds());
            held = Math.min(held, stored.get().hardLeaseMilliseconds());
        }
        return Optional.of(new StoredFence(
                        epoch,
                        all,
                        TimeUnit.NANOSECONDS.toMillis(fenceNanos),
                        TimeUnit.NANOSECONDS.toSeconds(Command.graceNanos(grace)),
                        held))
                .filter(fence -> epoch > 0 && all.size() <= StoredFence.MAX_PODS);
    }

    private boolean isStored(String uid) {
        return stored.filter(fence -> fence.pods().contains(hash(uid))).isPresent();
    }

    private String hash(String uid) {
        return hashes.computeIfAbsent(uid, StoredFence::hash);
    }
}
