package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.StoredFence;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a job from restarting too early after the operator's leader has changed. A pod that was deleted by force may
 * still run the job's command, but a new leader cannot see that pod in Kubernetes.
 *
 * <p>So each leader writes the pods that may run a command into the group's status, as a {@link StoredFence}. When the
 * next leader finds all of those pods, it waits for no other. When one is missing, or no record fits the current epoch,
 * it waits until the unknown pod's supervisor must have killed its command, which it does by itself when the pod loses
 * contact with the job. The times are in docs/develop/fence.md, "A new leader".
 *
 * <p>The record is deleted with its group. So when a group without an epoch is younger than its pods or their workload,
 * it may have had a predecessor, and waits as a leader without a record does. Not thread-safe; time is an argument.
 */
final class Succession {
    /**
     * A group may come this long after its job, and still count as the first. A label's group needs some seconds, and
     * Fusebox removes no silent pod sooner.
     */
    private static final Duration FIRST_GROUP_DELAY = Duration.ofSeconds(30);

    /** Caches the hash under which the status stores each pod, by pod UID. */
    private final Map<String, String> hashes = new HashMap<>();

    private Optional<StoredFence> stored;

    /** The hashes of the stored pods that this leader has never seen. */
    private final Set<String> unseen;

    /** The hashes of the stored pods, of whichever epoch. An earlier leader has heard each of them. */
    private final Set<String> heard;

    /**
     * When the wait for unknown pods began: from then on, no such pod gets its permission to run its command renewed.
     * Empty in an epoch that this leader began.
     */
    private Optional<Long> sinceNanos;

    /** When this leader first heard a member of the epoch. Until then, a roll call may renew hard leases. */
    private Optional<Long> memberHeardNanos = Optional.empty();

    private long epoch;
    /** Whether the epoch's members were still unknown at the last update. */
    private boolean lackedRoster;
    /** Whether this leader has just found another leader's epoch, or has not known its members until now. */
    private boolean takesOver;

    /** The wall-clock time of the first update. A group without an epoch counts as created then. */
    private Optional<Instant> firstSeen = Optional.empty();
    /** Whether the group has no epoch yet, and its job is old enough to have run under a deleted group. */
    private boolean mayBeSuccessor;

    Succession(Optional<StoredFence> stored, long startNanos) {
        this.sinceNanos = Optional.of(startNanos);
        this.stored = stored;
        this.heard = stored.map(StoredFence::pods).orElse(Set.of());
        this.unseen = new HashSet<>(heard);
    }

    void update(FenceInput input) {
        FenceInput.Epoch current = input.epoch();
        // When the record is of another epoch, it is dropped, because it may lack pods: an epoch can begin without a
        // status write.
        stored = stored.filter(fence -> fence.epoch() == current.number());
        firstSeen = firstSeen.or(() -> Optional.of(input.now().wall()));
        boolean wasSuccessor = mayBeSuccessor;
        mayBeSuccessor = current.number() == 0 && (wasSuccessor || isYoungerThanItsJob(input));
        takesOver = (current.inherited() && (epoch != current.number() || lackedRoster))
                || (mayBeSuccessor && !wasSuccessor);
        // The wait begins again whenever this leader takes over another leader's epoch. At the first update, the time
        // from the constructor stays. An epoch that this leader began needs no wait.
        if (takesOver && (epoch > 0 || sinceNanos.isEmpty())) {
            sinceNanos = Optional.of(input.now().nowNanos());
        } else if (!current.inherited() && !mayBeSuccessor) {
            sinceNanos = Optional.empty();
        }
        memberHeardNanos = memberHeardNanos.filter(_ -> epoch == current.number());
        epoch = current.number();
        lackedRoster = current.lacksRoster();
        if (stored.isEmpty()) {
            unseen.clear();
        } else if (!unseen.isEmpty()) {
            input.now().byUid().keySet().forEach(uid -> unseen.remove(hash(uid)));
        }
        hashes.keySet().retainAll(input.now().byUid().keySet());
    }

    void onMemberHeard(long nowNanos) {
        memberHeardNanos = memberHeardNanos.or(() -> Optional.of(nowNanos));
    }

    private boolean isYoungerThanItsJob(FenceInput input) {
        Instant limit = firstSeen.orElseThrow().minus(FIRST_GROUP_DELAY);
        return input.now().pods().all().stream()
                .filter(pod -> pod.command().supervised())
                .flatMap(pod -> Stream.of(
                        pod.scheduling().createdAt(), pod.command().rules().workloadBegan()))
                .flatMap(Optional::stream)
                .anyMatch(limit::isAfter);
    }

    /**
     * Returns whether a pod whose agent has never connected to this leader may run a command that began under another
     * leader.
     */
    boolean mayHaveStarted(PodFact pod) {
        return takesOver
                && (isStored(pod.uid())
                        || (pod.command().supervised() && pod.command().running()));
    }

    /**
     * Returns the hard lease that the last leader stored for the pod's command; 0 for none. A hard lease is the time
     * from the pod's last answer from its peers or the operator until its command is killed.
     */
    int heldMilliseconds(String uid) {
        return isStored(uid) ? stored.orElseThrow().hardLeaseMilliseconds() : 0;
    }

    /** Returns the stored fence time, for which a command can run on after its pod has lost contact; 0 for none. */
    long fenceNanos() {
        return TimeUnit.MILLISECONDS.toNanos(
                stored.map(StoredFence::fenceMilliseconds).orElse(0L));
    }

    /**
     * Returns whether a pod that only the last leader knew may still run its command.
     *
     * @param assumedNanos how long a command may run on, if no stored hard lease gives the time
     * @param keepsHardLease whether the group's spec still asks for a hard lease
     */
    boolean awaitsUnseenPod(long assumedNanos, boolean keepsHardLease, long nowNanos) {
        long nanos = stored.map(fence -> {
                    if (unseen.isEmpty()) {
                        return 0L;
                    }
                    // A hard lease ends the command even while it saves its work. Without one, the command of a deleted
                    // pod may also use the pod's whole grace period.
                    return fence.hardLeaseMilliseconds() > 0 && keepsHardLease
                            ? afterHardLeaseNanos(fence.hardLeaseMilliseconds())
                            : Math.max(assumedNanos, Command.untilKillNanos(fence.gracePeriodSeconds()));
                })
                .orElse(assumedNanos);
        return sinceNanos.filter(since -> nowNanos - since < nanos).isPresent();
    }

    private long afterHardLeaseNanos(int leaseMilliseconds) {
        long untilHeardNanos = sinceNanos
                .flatMap(since -> memberHeardNanos.map(at -> at - since))
                .orElse(0L);
        return Math.max(
                ConfirmedContacts.afterWitnessNanos(leaseMilliseconds),
                untilHeardNanos + ConfirmedContacts.fenceNanos(leaseMilliseconds));
    }

    /**
     * Returns the record for the next leader. While this leader waits for stored pods that it has never seen, it passes
     * them on. While it waits without a record, it returns none, because an incomplete list would end the next leader's
     * wait too early. It also returns none before the first epoch, and for more than {@link StoredFence#MAX_PODS} pods.
     */
    Optional<StoredFence> toStore(
            Collection<PodFact> pods,
            long fenceNanos,
            int heldMilliseconds,
            boolean awaitsUnseenPod,
            List<String> witnessNodes) {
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
            // The record may promise a hard lease only if the unseen pods hold one too; 0 stands for none.
            held = Math.min(held, stored.get().hardLeaseMilliseconds());
        }
        return Optional.of(new StoredFence(
                        epoch,
                        all,
                        TimeUnit.NANOSECONDS.toMillis(fenceNanos),
                        TimeUnit.NANOSECONDS.toSeconds(Command.graceNanos(grace)),
                        held,
                        witnessNodes))
                .filter(fence -> epoch > 0 && all.size() <= StoredFence.MAX_PODS);
    }

    /** Returns whether an earlier leader is known to have heard the pod. */
    boolean wasHeard(String uid) {
        return heard.contains(hash(uid));
    }

    boolean isStored(String uid) {
        return stored.filter(fence -> fence.pods().contains(hash(uid))).isPresent();
    }

    private String hash(String uid) {
        return hashes.computeIfAbsent(uid, StoredFence::hash);
    }
}
