package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.CommandFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Replaces the fingerprint of each reported error by a keyed hash of it, and passes all messages on.
 *
 * <p>An agent's fingerprint is a plain hash of the error's message. If the status stored that, its readers could try
 * passwords until one gave the same hash. The group's name is hashed too, because otherwise they could have the
 * operator hash their guesses in a group of their own. Thread-safe.
 */
public final class KeyedFingerprints implements AgentListener {
    private static final String ALGORITHM = "HmacSHA256";

    private final AgentListener next;
    private final Supplier<Optional<byte[]>> sharedKey;
    private final byte[] ownKey = new byte[32];

    /**
     * Creates the listener.
     *
     * @param sharedKey a secret of all replicas. Without one, this replica uses a random key, so the next leader takes
     *     the first repetition of an error for a new error.
     */
    public KeyedFingerprints(AgentListener next, Supplier<Optional<byte[]>> sharedKey) {
        this.next = next;
        this.sharedKey = sharedKey;
        new SecureRandom().nextBytes(ownKey);
    }

    @Override
    public boolean onMessage(String uid, AgentMessage message) {
        if (!message.getIdle().hasFailure()) {
            return next.onMessage(uid, message);
        }
        AgentMessage.Builder keyed = message.toBuilder();
        keyed.getIdleBuilder()
                .getFailureBuilder()
                .getTraitsBuilder()
                .setFingerprint(hash(message.getIdle().getFailure()));
        return next.onMessage(uid, keyed.build());
    }

    private int hash(CommandFailure failure) {
        String error = failure.getTraits().getFingerprint() + " in "
                + failure.getGroupEpoch().getGroup();
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(sharedKey.get().orElse(ownKey), ALGORITHM));
            return ByteBuffer.wrap(mac.doFinal(error.getBytes(StandardCharsets.UTF_8)))
                    .getInt();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java lacks " + ALGORITHM, impossible);
        }
    }

    @Override
    public boolean attached(AgentHello hello) {
        return next.attached(hello);
    }

    @Override
    public void detached(String uid) {
        next.detached(uid);
    }

    @Override
    public void refusedAtLimit(String uid, int limit) {
        next.refusedAtLimit(uid, limit);
    }
}
