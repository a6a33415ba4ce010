package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.LastAnswer;
import dev.fusebox.proto.v1.WitnessRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Computes when the job's process (the command) in an unreachable pod must have been killed, in a group that replaces
 * lost pods. The job can then restart without the pod after about 30 s, instead of after the pod's whole grace period.
 *
 * <p>In such a group, the pod's supervisor kills the command a fixed time after the pod's last confirmed contact. That
 * time is the hard lease. The pod's agent keeps asking for confirmation, and has it when the operator answers, or half
 * of the pod's witnesses do: the members with which it exchanges heartbeats. A witness stops answering once its epoch
 * has ended, or goes on without the pod. This class records the operator's own answers, and the last answer that each
 * witness reports once it has stopped answering. Together they give the latest possible time of the last contact. The
 * proof is in docs/develop/fence.md. Not thread-safe; time is an argument.
 */
public final class ConfirmedContacts {
    /** The hard lease of a group whose detection timeouts are no longer than this. */
    private static final int SHORTEST_LEASE_MILLISECONDS = 30_000;
    /** Covers the supervisor's timer, its signals, and the difference between the rates of two clocks. */
    private static final long MARGIN_NANOS = 1_000_000_000L;

    private final Map<String, Contacts> byPod = new HashMap<>();
    /**
     * When this leader of the operator began to track the group. No earlier leader or group of this name confirms a
     * contact later.
     */
    private final long startNanos;

    private int longestHeldMilliseconds;

    /** The answers that one pod has got. */
    private static final class Contacts {
        private final Map<String, Answer> byWitness = new HashMap<>();
        /** When the operator last confirmed a contact, or may have under an earlier leader. */
        private long byOperatorNanos;
        /** The pod's last request to the operator, if it says that the pod's epoch is over. */
        private Optional<ContactRequest> afterEpoch = Optional.empty();
        /** The revision of the last roster that this leader has sent to the pod; 0 for none. */
        private long sentRevision;
        /** The revision of the epoch's last roster that told the pod to hold no hard lease; 0 for none. */
        private long liftedRevision;

        Contacts(long byOperatorNanos) {
            this.byOperatorNanos = byOperatorNanos;
        }
    }

    /**
     * A witness's last answer to a pod. All components but the time repeat what the pod said in its request.
     *
     * @param revision the revision of the pod's roster, which determines its witnesses
     * @param witnesses how many witnesses the pod has
     * @param heldMilliseconds the hard lease that the pod's command held; 0 for none
     */
    private record Answer(long epoch, long revision, int witnesses, int heldMilliseconds, long atNanos) {}

    ConfirmedContacts(long startNanos) {
        this.startNanos = startNanos;
    }

    /**
     * Returns the group's hard lease, or 0 for none. A group has one if it enforces {@code remediation.replace}, and
     * its {@code fate} is not None, so that one member's failure stops the others. The hard lease is at least as long
     * as each detection timeout, because otherwise it would kill a command during a silence that the group still
     * tolerates.
     */
    public static int hardLeaseMilliseconds(GroupSpec spec, Detection detection) {
        RemediationPolicy policy = spec.remediation();
        if (!policy.replace() || policy.mode() != RemediationPolicy.Mode.ENFORCE || spec.fate() == Fate.NONE) {
            return 0;
        }
        int timeout = (int) (FenceTime.of(detection, 0).nanos() / 1_000_000);
        return Math.max(SHORTEST_LEASE_MILLISECONDS, timeout);
    }

    /** Returns how long after its last confirmed contact a command with this hard lease has been killed. */
    static long fenceNanos(int leaseMilliseconds) {
        return leaseMilliseconds * 1_000_000L + MARGIN_NANOS;
    }

    /**
     * Returns how long after a single witness has stopped answering a pod its command has been killed. Pods that are
     * cut off together confirm each other's contacts for up to one hard lease, until the witness's silence makes them
     * end their epoch. The last of those contacts lasts for a second hard lease.
     */
    static long afterWitnessNanos(int leaseMilliseconds) {
        return leaseMilliseconds * 1_000_000L + fenceNanos(leaseMilliseconds);
    }

    /**
     * Returns when the pod's command has been killed, if one witness had stopped answering by {@code witnessedNanos}.
     * When the operator has confirmed a contact late enough, the hard lease from that contact sets the time instead.
     */
    long endAfterWitnessNanos(String uid, int heldMilliseconds, long witnessedNanos) {
        long byOperatorNanos = of(uid).map(contacts -> contacts.byOperatorNanos).orElse(startNanos);
        return Math.max(
                witnessedNanos + afterWitnessNanos(heldMilliseconds), byOperatorNanos + fenceNanos(heldMilliseconds));
    }

    /** Returns the hard lease that a witness has seen the pod's command hold, or 0 if a roster has lifted it since. */
    int heldMilliseconds(String uid, long epoch) {
        return of(uid).stream()
                .flatMap(contacts -> contacts.byWitness.values().stream()
                        .filter(one -> one.epoch() == epoch && one.revision() > contacts.liftedRevision))
                .mapToInt(Answer::heldMilliseconds)
                .max()
                .orElse(0);
    }

    /** Returns the longest hard lease that a witness has reported, also of a pod that this leader has never seen. */
    int longestHeldMilliseconds() {
        return longestHeldMilliseconds;
    }

    void track(String uid) {
        byPod.computeIfAbsent(uid, unknown -> new Contacts(startNanos));
    }

    void retain(Predicate<String> uids) {
        byPod.keySet().removeIf(uids.negate());
    }

    /**
     * Records that the pod was sent a roster. That outdates the earlier evidence, because a roster may change the pod's
     * witnesses, lift its hard lease, or take the pod back into its epoch.
     */
    void onRosterSent(String uid, long revision, boolean hasHardLease) {
        of(uid).ifPresent(contacts -> {
            // Revision 1 begins an epoch, so a hard lease that was lifted in the last epoch is forgotten.
            if (!hasHardLease || revision == 1) {
                contacts.liftedRevision = hasHardLease ? 0 : revision;
            }
            contacts.sentRevision = revision;
            contacts.afterEpoch = Optional.empty();
        });
    }

    /**
     * Records that this leader confirms the pod's request. When the pod is still a member, its word that the epoch is
     * over is ignored, because a roster that takes it back may be on its way.
     */
    void onConfirmed(String uid, ContactRequest request, boolean member, long nowNanos) {
        track(uid);
        Contacts contacts = of(uid).orElseThrow();
        contacts.byOperatorNanos = nowNanos;
        contacts.afterEpoch = Optional.of(request).filter(last -> last.getEpochOver() && !member);
    }

    /** Records a witness's report that it has answered a pod for the last time. */
    void onLastAnswer(String witness, LastAnswer last, long nowNanos) {
        // When the reporting pod is not one of the group's, it is no witness.
        if (!byPod.containsKey(witness)) {
            return;
        }
        WitnessRequest request = last.getRequest();
        longestHeldMilliseconds = Math.max(longestHeldMilliseconds, request.getHeldMilliseconds());
        Answer answer = new Answer(
                request.getGroupEpoch().getEpoch(),
                request.getRevision(),
                request.getWitnesses(),
                request.getHeldMilliseconds(),
                nowNanos - last.getAgeMilliseconds() * 1_000_000L);
        of(last.getMember()).ifPresent(contacts -> {
            contacts.byWitness.values().removeIf(other -> other.epoch() < answer.epoch());
            contacts.byWitness.put(witness, answer);
        });
    }

    /**
     * Returns when the pod's command of that epoch has been killed, unless this leader confirms another contact. Empty
     * if the command is not known to hold a hard lease, or its witnesses may still renew it. When the pod has said
     * itself that its epoch is over, no witness can renew it, so only the operator's last answer counts.
     *
     * @param possibleWitnesses the pods whose heartbeats this pod still expected when its epoch ended; other answers
     *     are ignored
     * @param reportedRevision the newest revision that any agent reports; used if this leader has sent the pod no
     *     roster
     */
    Optional<Long> leaseEndNanos(String uid, long epoch, Set<String> possibleWitnesses, long reportedRevision) {
        return of(uid).flatMap(contacts -> contacts.afterEpoch
                .filter(last -> last.getGroupEpoch().getEpoch() == epoch && last.getHeldMilliseconds() > 0)
                .map(last -> contacts.byOperatorNanos + fenceNanos(last.getHeldMilliseconds()))
                .or(() -> byWitnesses(contacts, epoch, possibleWitnesses, reportedRevision)));
    }

    private static Optional<Long> byWitnesses(
            Contacts contacts, long epoch, Set<String> possibleWitnesses, long reportedRevision) {
        List<Answer> ofEpoch = contacts.byWitness.entrySet().stream()
                .filter(one -> possibleWitnesses.contains(one.getKey())
                        && one.getValue().epoch() == epoch)
                .map(Map.Entry::getValue)
                .toList();
        // Only answers under the newest roster that the pod may have count, because with another roster the pod may
        // have other witnesses, which still answer it.
        long newest = ofEpoch.stream()
                .mapToLong(Answer::revision)
                .reduce(contacts.sentRevision > 0 ? contacts.sentRevision : reportedRevision, Math::max);
        int witnesses = ofEpoch.stream().mapToInt(Answer::witnesses).max().orElse(0);
        // A contact needs answers from half of the witnesses, which includes one of any majority. So no contact is
        // later than the time by which the first majority had given its last answers.
        return ofEpoch.stream()
                .filter(one -> one.revision() == newest && one.heldMilliseconds() > 0)
                .map(one -> Math.max(one.atNanos(), contacts.byOperatorNanos) + fenceNanos(one.heldMilliseconds()))
                .sorted()
                .skip(witnesses / 2)
                .findFirst();
    }

    private Optional<Contacts> of(String uid) {
        return Optional.ofNullable(byPod.get(uid));
    }
}
