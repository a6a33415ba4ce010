package dev.fusebox.operator.health.model;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The content of {@code status.fence}, by which one leader of the operator tells the next which pods may be running the
 * job's command. The old commands must have ended before the job restarts, so that two copies never run at once. A pod
 * that was deleted by force can still run its command until its supervisor kills it for lack of contact, so a new
 * leader that cannot find one of these pods delays the job's restart until that command must have been killed. See
 * docs/develop/fence.md, "A new leader".
 *
 * @param epoch the number of the epoch for which the record was written
 * @param pods the {@linkplain #hash hashes} of the pods that may run a command in that epoch or the next
 * @param fenceMilliseconds how long a command can run on after its pod has lost contact with its peers
 * @param gracePeriodSeconds the longest termination grace period of these pods
 * @param hardLeaseMilliseconds a stricter limit that some jobs have: each command is killed this long after a peer or
 *     the operator last answered its pod, whatever the grace period; 0 if one of the commands may have no such limit
 * @param witnessNodes the nodes of some pods whose end would end every other command of the epoch
 */
public record StoredFence(
        long epoch,
        Set<String> pods,
        long fenceMilliseconds,
        long gracePeriodSeconds,
        int hardLeaseMilliseconds,
        List<String> witnessNodes) {
    /**
     * The characters of a hash, which hold 48 bits. 1000 pods then take 8 kB of the status, and one new pod in
     * 2<sup>38</sup> is mistaken for one of them.
     */
    public static final int HASH_LENGTH = 8;

    /** A group with more pods stores no record. A new leader then waits as if one of the pods were missing. */
    public static final int MAX_PODS = 2_000;

    /** One of so many nodes is very likely to survive. */
    public static final int MAX_WITNESS_NODES = 4;

    /** Returns a record that also lists that UID. */
    public StoredFence with(String uid) {
        Set<String> all = new HashSet<>(pods);
        all.add(hash(uid));
        return new StoredFence(epoch, all, fenceMilliseconds, gracePeriodSeconds, hardLeaseMilliseconds, witnessNodes);
    }

    /** Returns the beginning of the UID's MD5, in Base64 for URLs. */
    public static String hash(String uid) {
        long bits = UUID.nameUUIDFromBytes(uid.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
        return Base64.getUrlEncoder()
                .encodeToString(ByteBuffer.allocate(Long.BYTES).putLong(bits).array())
                .substring(0, HASH_LENGTH);
    }
}
