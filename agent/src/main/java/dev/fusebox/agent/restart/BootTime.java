package dev.fusebox.agent.restart;

/**
 * A time relative to a boot of the machine: comparable across processes, and independent of the wall clock.
 *
 * @param boot the boot id, at most 64 characters
 * @param sinceMillis the time since that boot
 */
public record BootTime(String boot, long sinceMillis) {
    private static final int MAX_BOOT_LENGTH = 64;

    public BootTime {
        if (boot.isEmpty() || boot.length() > MAX_BOOT_LENGTH || sinceMillis < 0) {
            throw new IllegalArgumentException("no time since a start of the machine");
        }
    }

    /**
     * Returns a lower bound for the age of {@code earlier}: a time from a previous boot is at least as old as this
     * boot. A restart thus counts against the budget too long rather than too briefly, even in a sandbox with its own
     * uptime.
     */
    long leastAgeMillis(BootTime earlier) {
        boolean comparable = earlier.boot.equals(boot) && earlier.sinceMillis <= sinceMillis;
        return comparable ? sinceMillis - earlier.sinceMillis : sinceMillis;
    }
}
