package dev.fusebox.operator.facts;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The profiles that the label {@code fusebox.dev/group} can name without a FailureGroupProfile. Their settings are in
 * {@code Profile}. {@code BuiltInProfileTest} compares the names in {@code fusebox-run}, the plugin, the chart and the
 * definition with these.
 */
public enum BuiltInProfile {
    TRAINING,
    UNATTENDED,
    SERVING;

    /**
     * No built-in profile has a longer detection timeout. A pod that starts without the operator waits this long for
     * the command of its predecessor to lose its lease.
     */
    public static final long LONGEST_TIMEOUT_SECONDS = 60;

    /** Reads a label's value, or the field extends. */
    public static Optional<BuiltInProfile> named(String text) {
        return Stream.of(values())
                .filter(profile -> profile.text().equals(text))
                .findFirst();
    }

    /** Returns the name that users write. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether no FailureGroupProfile may have this name. One with the name unattended replaces that profile. */
    public boolean isReserved() {
        return this != UNATTENDED;
    }
}
