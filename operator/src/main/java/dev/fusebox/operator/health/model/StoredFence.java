package dev.fusebox.operator.health.model;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;

/**
 * What a new leader needs to know of the commands that may run.
 *
 * @param pods the {@linkplain #hash hashes} of the pods that may run one in that epoch or the next
 * @param gracePeriodSeconds the longest of these pods
 * @param hardLeaseMilliseconds the hard lease that all the commands hold; 0 if one may hold none
 */
public record StoredFence(
        long epoch, Set<String> pods, long fenceMilliseconds, long gracePeriodSeconds, int hardLeaseMilliseconds) {
    /** With 48 bits, 1000 pods take 8 kB, and one new pod in 2<sup>38</sup> is mistaken for one of them. */
    public static final int HASH_LENGTH = 8;

    /** A group with more pods stores no fence. */
    public static final int MAX_PODS = 2_000;

    /** Returns the beginning of the UID's MD5, in Base64 for URLs. */
    public static String hash(String uid) {
        long bits = UUID.nameUUIDFromBytes(uid.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
        return Base64.getUrlEncoder()
                .encodeToString(ByteBuffer.allocate(Long.BYTES).putLong(bits).array())
                .substring(0, HASH_LENGTH);
    }
}
