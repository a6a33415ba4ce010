package dev.fusebox.core.roster;

/**
 * When a hang is reported, and when it burns the fuse: {@code FailureGroup.spec.detection.hang}.
 *
 * @param reportAfterSeconds no shorter pause is reported; 1 to 86400
 * @param burnAfterSeconds time from the last progress until a reported hang burns the fuse; at most 86400, 0 for never
 * @param burnWhenAllWaitAfterSeconds the same for a job in which every rank waits
 */
public record HangSettings(int reportAfterSeconds, int burnAfterSeconds, int burnWhenAllWaitAfterSeconds) {
    /** Hangs are only reported. */
    public static final HangSettings DEFAULTS = new HangSettings(2, 0, 0);

    private static final int MAX_SECONDS = 86_400;

    public HangSettings {
        DetectionSettings.inRange("hang.reportAfterSeconds", reportAfterSeconds, 1, MAX_SECONDS);
        DetectionSettings.inRange("hang.burnAfterSeconds", burnAfterSeconds, 0, MAX_SECONDS);
        DetectionSettings.inRange("hang.burnWhenAllWaitAfterSeconds", burnWhenAllWaitAfterSeconds, 0, MAX_SECONDS);
    }
}
