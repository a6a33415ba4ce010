package dev.fusebox.core.roster;

import org.jspecify.annotations.Nullable;

/**
 * A member: in Kubernetes the UID of its pod, elsewhere a free name.
 *
 * @param value 1 to 63 characters
 */
public record MemberId(String value) implements Comparable<MemberId> {
    /** The longest id, in characters. */
    public static final int MAX_LENGTH = 63;

    public MemberId {
        if (value.isEmpty() || value.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a member id has 1 to " + MAX_LENGTH + " characters, this one has " + value.length());
        }
    }

    /**
     * Compares by value. Written out, like {@code hashCode}, because a record's default methods are generated at each
     * JVM start and run through method handles.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MemberId id && value.equals(id.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public int compareTo(MemberId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
