package dev.fusebox.core.roster;

/**
 * When a hang is reported, and when it burns the fuse: {@code FailureGroup.spec.detection.hang}.
 *
 * @param reportAfterSeconds no shorter pause is reported; 1 to 86400
 * @param burnAfterSeconds time from the last progress until a reported hang burns the fuse; at most 86400, 0 for never
 * @param burnWhenAllWaitAfterSeconds the same for a job in which every rank waits
 * @param burnWhenLifelessAfterSeconds time without a sign of life until a job in which some rank waits burns the fuse
 * @param learnt what the operator has stored about that limit
 */
public record HangSettings(
        int reportAfterSeconds,
        int burnAfterSeconds,
        int burnWhenAllWaitAfterSeconds,
        int burnWhenLifelessAfterSeconds,
        LearntLimit learnt) {
    /** Hangs are only reported. */
    public static final HangSettings DEFAULTS = new HangSettings(2, 0, 0);

    public static final int MAX_SECONDS = 86_400;

    public HangSettings {
        SettingRanges.inRange("hang.reportAfterSeconds", reportAfterSeconds, 1, MAX_SECONDS);
        SettingRanges.inRange("hang.burnAfterSeconds", burnAfterSeconds, 0, MAX_SECONDS);
        SettingRanges.inRange("hang.burnWhenAllWaitAfterSeconds", burnWhenAllWaitAfterSeconds, 0, MAX_SECONDS);
        SettingRanges.inRange("hang.burnWhenLifelessAfterSeconds", burnWhenLifelessAfterSeconds, 0, MAX_SECONDS);
    }

    /** Creates settings without a limit for lifeless jobs. */
    public HangSettings(int reportAfterSeconds, int burnAfterSeconds, int burnWhenAllWaitAfterSeconds) {
        this(reportAfterSeconds, burnAfterSeconds, burnWhenAllWaitAfterSeconds, 0, LearntLimit.NONE);
    }

    public boolean burnsWhenLifeless() {
        return burnWhenLifelessAfterSeconds > 0;
    }
}
