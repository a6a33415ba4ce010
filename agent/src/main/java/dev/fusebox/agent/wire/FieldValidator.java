package dev.fusebox.agent.wire;

import dev.fusebox.core.roster.MemberId;

/**
 * Validates fields of the wire format. Each check returns the value or throws; the codecs turn the exception into an
 * empty result.
 */
final class FieldValidator {
    /** Limit for human-readable texts. */
    static final int MAX_TEXT_LENGTH = 256;

    /** Addresses: the longest host name, a colon and a port. */
    static final int MAX_ADDRESS_LENGTH = 259;

    /** Limit for lists that the wire format caps at 64 entries. */
    static final int MAX_GROUPS = 64;

    /** Limit for unsigned 64-bit counters; a real counter would take centuries to reach it. */
    private static final long MAX_COUNTER = 1L << 53;

    private FieldValidator() {}

    /** A field is invalid. Code outside this package sees at most an {@link IllegalArgumentException}. */
    static final class RefusedException extends IllegalArgumentException {
        RefusedException(String what) {
            super(what);
        }
    }

    static long counter(String name, long value) {
        return inRange(name, value, 0, MAX_COUNTER);
    }

    static long positive(String name, long value) {
        return inRange(name, value, 1, MAX_COUNTER);
    }

    static int inRange(String name, int value, int min, int max) {
        return (int) inRange(name, (long) value, min, max);
    }

    static long inRange(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new RefusedException(name + " is " + value + ", not " + min + " to " + max);
        }
        return value;
    }

    static String text(String name, String value, int maxLength) {
        if (value.length() > maxLength) {
            throw new RefusedException(name + " has more than " + maxLength + " characters");
        }
        return PrintableText.of(value);
    }

    /** Rejects control characters. Ids and names are compared, so they cannot be sanitised like other texts. */
    static String id(String name, String value) {
        if (!PrintableText.isPlain(value)) {
            throw new RefusedException(name + " has control characters");
        }
        return value;
    }

    static int count(String name, int count, int max) {
        return inRange(name + " entries", count, 0, max);
    }

    static MemberId member(String id) {
        return new MemberId(id("member id", id));
    }

    static RefusedException unknown(String what) {
        return new RefusedException("unknown or missing " + what);
    }
}
