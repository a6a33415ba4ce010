package dev.fusebox.core.hang;

import dev.fusebox.core.roster.MemberId;
import java.util.OptionalLong;

/**
 * One member's report about its application. Times are ages, because the members' clocks differ.
 *
 * @param sampleAgeMillis time since the sample; the other ages count back from the sample
 * @param idleMillis time since the last progress; 0 if there was progress since the previous sample
 * @param sentAgoMillis time since the application last sent data or reported a new step
 * @param unread whether received data waits for the application
 * @param stepBeforeReset the last step before the counter last started again; 0 if it has only risen
 * @param onlyStartTraffic whether all that was seen so far could be the distribution of data at a job's start
 */
public record Activity(
        MemberId member,
        Signal signal,
        long sampleAgeMillis,
        long idleMillis,
        long sentAgoMillis,
        Role role,
        boolean unread,
        OptionalLong step,
        PauseHistory pauses,
        Diagnosis diagnosis,
        long stepBeforeReset,
        boolean onlyStartTraffic,
        RankActivity ranks,
        Vitals vitals) {

    /** How much traffic and how many steps there are to judge the member by. */
    public enum Signal {
        /** Neither traffic nor steps. */
        NONE,
        /** Too little to tell work from a program's start. */
        NEW,
        STEADY
    }

    /** What the direction of the last data says about the member. */
    public enum Role {
        /** It has sent last on some connection, or has no connection that tells. */
        WAITS,
        /** It has received last on every connection. */
        BLOCKS,
        /** It has one connection, and sent and received within one tick of the kernel's clock. */
        TIED
    }

    /** Returns this report as it stands that much later. */
    public Activity after(long millis) {
        return new Activity(
                member,
                signal,
                sampleAgeMillis + millis,
                idleMillis,
                sentAgoMillis,
                role,
                unread,
                step,
                pauses,
                diagnosis,
                stepBeforeReset,
                onlyStartTraffic,
                ranks,
                vitals);
    }

    /** Returns whether the application takes part in the job, and made no progress since the previous sample. */
    public boolean isIdle() {
        return takesPart() && idleMillis > 0;
    }

    boolean takesPart() {
        return signal != Signal.NONE || ranks.count() > 0;
    }
}
