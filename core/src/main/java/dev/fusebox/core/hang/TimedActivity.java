package dev.fusebox.core.hang;

import dev.fusebox.core.roster.MemberId;

/** A member's report, with its ages turned into times of the coordinator's monotonic clock. */
record TimedActivity(Activity activity, long sampledMillis, long progressMillis, long sentMillis) {
    /** Two reports of an idle member are about the same event if their times differ by less than this. */
    private static final long SAME_EVENT_MILLIS = 1_000;

    static TimedActivity of(Activity activity, long nowMillis) {
        long sampledMillis = nowMillis - activity.sampleAgeMillis();
        return new TimedActivity(
                activity,
                sampledMillis,
                sampledMillis - activity.idleMillis(),
                sampledMillis - activity.sentAgoMillis());
    }

    /** Returns the newer report. A delay on the way makes events seem later, so the earliest estimate is kept. */
    TimedActivity followedBy(TimedActivity newer) {
        if (!activity.isIdle()
                || !newer.activity.isIdle()
                || newer.progressMillis - progressMillis >= SAME_EVENT_MILLIS) {
            return newer;
        }
        return new TimedActivity(
                newer.activity,
                newer.sampledMillis,
                Math.min(progressMillis, newer.progressMillis),
                Math.min(sentMillis, newer.sentMillis));
    }

    MemberId member() {
        return activity.member();
    }

    Vitals vitals() {
        return activity.vitals();
    }

    RankActivity ranks() {
        return activity.ranks();
    }
}
