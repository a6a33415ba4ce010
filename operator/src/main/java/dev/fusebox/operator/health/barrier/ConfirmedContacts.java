package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.RemediationPolicy;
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
 * Bounds the last confirmed contact of each pod of a group, and with it the end of its hard lease. The proof is in
 * docs/develop/fence.md. Not thread-safe; time is an argument.
 */
public final class ConfirmedContacts {
    private static final int SHORTEST_LEASE_MILLISECONDS = 30_000;
    /** Covers the supervisor's timer, its signals, and the difference between the rates of two clocks. */
    private static final long MARGIN_NANOS = 1_000_000_000L;

    private final Map<String, Contacts> byPod = new HashMap<>();
    /** No other leader, and no earlier group of this name, confirms a contact after this time. */
    private final long startNanos;

    private int longestHeldMilliseconds;

    private static final class Contacts {
        private final Map<String, Answer> byWitness = new HashMap<>();
        private long byOperatorNanos;
        /** The pod's last request to the operator, if it says that the epoch is over. */
        private Optional<ContactRequest> afterEpoch = Optional.empty();
        /** Of the last roster that this leader has sent to the pod; 0 for none. */
        private long sentRevision;
        /** Of the last such roster without a hard lease, in the same epoch; 0 for none. */
        private long liftedRevision;

        Contacts(long byOperatorNanos) {
            this.byOperatorNanos = byOperatorNanos;
        }
    }

    private record Answer(long epoch, long revision, int witnesses, int heldMilliseconds, long atNanos) {}

    ConfirmedContacts(long startNanos) {
        this.startNanos = startNanos;
    }

    /** Returns the group's hard lease, or 0. It is never shorter than the time for which an agent may be away. */
    public static int hardLeaseMilliseconds(GroupSpec spec, Detection detection) {
        RemediationPolicy policy = spec.remediation();
        if (!policy.replace() || policy.mode() != RemediationPolicy.Mode.ENFORCE || spec.fate() == Fate.NONE) {
            return 0;
        }
        int timeout = (int) (FenceTime.of(detection, 0).nanos() / 1_000_000);
        return Math.max(SHORTEST_LEASE_MILLISECONDS, Math.max(timeout, detection.getRefusedTimeoutMilliseconds()));
    }

    /** Returns how long after its last contact a command with that lease has been killed. */
    private static long fenceNanos(int leaseMilliseconds) {
        return leaseMilliseconds * 1_000_000L + MARGIN_NANOS;
    }

    /** Returns how long after a witness has turned away such a command has been killed. Its fuse burns within a lease. */
    static long afterWitnessNanos(int leaseMilliseconds) {
        return leaseMilliseconds * 1_000_000L + fenceNanos(leaseMilliseconds);
    }

    /** Returns when a command has been killed from whose pod a witness has turned away at that time. */
    long endAfterWitnessNanos(String uid, int heldMilliseconds, long witnessedNanos) {
        long byOperatorNanos = of(uid).map(contacts -> contacts.byOperatorNanos).orElse(startNanos);
        return Math.max(
                witnessedNanos + afterWitnessNanos(heldMilliseconds), byOperatorNanos + fenceNanos(heldMilliseconds));
    }

    /** Returns the lease that any witness has seen the pod's command hold, and that no roster has lifted since. */
    int heldMilliseconds(String uid, long epoch) {
        return of(uid).stream()
                .flatMap(contacts -> contacts.byWitness.values().stream()
                        .filter(one -> one.epoch() == epoch && one.revision() > contacts.liftedRevision))
                .mapToInt(Answer::heldMilliseconds)
                .max()
                .orElse(0);
    }

    /** Returns the longest lease that a witness has reported, also of a pod that this leader has never seen. */
    int longestHeldMilliseconds() {
        return longestHeldMilliseconds;
    }

    void track(String uid) {
        byPod.computeIfAbsent(uid, unknown -> new Contacts(startNanos));
    }

    void retain(Predicate<String> uids) {
        byPod.keySet().removeIf(uids.negate());
    }

    /** A roster may change the pod's witnesses, lift its lease, or take it back into its epoch. */
    void onRosterSent(String uid, long revision, boolean hasHardLease) {
        of(uid).ifPresent(contacts -> {
            if (!hasHardLease || revision == 1) {
                contacts.liftedRevision = hasHardLease ? 0 : revision;
            }
            contacts.sentRevision = revision;
            contacts.afterEpoch = Optional.empty();
        });
    }

    /** Records that this leader confirms the request. For a member, a roster may be on its way. */
    void onConfirmed(String uid, ContactRequest request, boolean member, long nowNanos) {
        track(uid);
        Contacts contacts = of(uid).orElseThrow();
        contacts.byOperatorNanos = nowNanos;
        contacts.afterEpoch = Optional.of(request).filter(last -> last.getEpochOver() && !member);
    }

    void onLastAnswer(String witness, LastAnswer last, long nowNanos) {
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
     * if the command is not known to hold a hard lease, or its witnesses may still renew that.
     *
     * @param stayed the pods of whose leave the operator cannot have told this one
     * @param reportedRevision the newest that the agents report; it counts if this leader has sent the pod no roster
     */
    Optional<Long> leaseEndNanos(String uid, long epoch, Set<String> stayed, long reportedRevision) {
        return of(uid).flatMap(contacts -> contacts.afterEpoch
                .filter(last -> last.getGroupEpoch().getEpoch() == epoch && last.getHeldMilliseconds() > 0)
                .map(last -> contacts.byOperatorNanos + fenceNanos(last.getHeldMilliseconds()))
                .or(() -> byWitnesses(contacts, epoch, stayed, reportedRevision)));
    }

    private static Optional<Long> byWitnesses(
            Contacts contacts, long epoch, Set<String> stayed, long reportedRevision) {
        List<Answer> ofEpoch = contacts.byWitness.entrySet().stream()
                .filter(one -> stayed.contains(one.getKey()) && one.getValue().epoch() == epoch)
                .map(Map.Entry::getValue)
                .toList();
        long newest = ofEpoch.stream()
                .mapToLong(Answer::revision)
                .reduce(contacts.sentRevision > 0 ? contacts.sentRevision : reportedRevision, Math::max);
        int witnesses = ofEpoch.stream().mapToInt(Answer::witnesses).max().orElse(0);
        // Each contact needs an answer from one of any majority, so the earliest majority bounds it.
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
