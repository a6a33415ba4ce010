package dev.fusebox.core.roster;

/** Checks settings. It has no constants, so that the defaults of the settings can be initialised in any order. */
final class SettingRanges {
    private SettingRanges() {}

    static void inRange(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " must be " + min + " to " + max + ", not " + value);
        }
    }
}
