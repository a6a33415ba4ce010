package dev.fusebox.core.message;

import java.util.HexFormat;

/**
 * Opaque proof that a subject itself answered a probe, as hexadecimal text so that it is a value.
 *
 * @param hex at most 4096 characters
 */
public record ProbeReplyProof(String hex) {
    /** No proof: the subject has no certificate, or answered the requester directly. */
    public static final ProbeReplyProof NONE = new ProbeReplyProof("");

    private static final int MAX_LENGTH = 4096;

    public ProbeReplyProof {
        if (hex.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a proof has at most " + MAX_LENGTH + " characters, not " + hex.length());
        }
    }

    /** Creates a proof from its wire form. */
    public static ProbeReplyProof of(byte[] bytes) {
        return bytes.length == 0 ? NONE : new ProbeReplyProof(HexFormat.of().formatHex(bytes));
    }

    /** Returns the wire form. */
    public byte[] bytes() {
        return HexFormat.of().parseHex(hex);
    }
}
