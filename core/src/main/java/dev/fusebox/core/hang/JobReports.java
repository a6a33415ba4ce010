package dev.fusebox.core.hang;

import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.Roster;
import java.util.List;
import java.util.function.Predicate;

/**
 * The latest reports of a group's members at one moment.
 *
 * @param expected the number of members that have not left
 */
record JobReports(List<TimedActivity> all, Roster roster, long expected, long nowMillis) {
    /** An older report does not show that a member is still idle. */
    private static final long FRESH_MILLIS = 4_000;

    /** Returns the members with ranks if they make up one whole job; otherwise none. */
    List<TimedActivity> probed() {
        List<TimedActivity> probed = where(m -> m.ranks().count() > 0);
        int count = probed.stream().mapToInt(m -> m.ranks().count()).sum();
        return count >= 2 && probed.stream().allMatch(m -> m.ranks().worldSize() == count) ? probed : List.of();
    }

    /** Returns whether every rank's probe reads its operations. */
    boolean areRanksRead() {
        return allRanks(ranks -> ranks.sight() == Sight.OPERATIONS);
    }

    /** Returns whether the ranks make up a server, and none waits for another. */
    boolean isServerWithoutWaits() {
        return allRanks(RankActivity::serves)
                && new JobPause(probed()).waiting().isEmpty();
    }

    private boolean allRanks(Predicate<RankActivity> condition) {
        List<TimedActivity> probed = probed();
        return !probed.isEmpty() && probed.stream().map(TimedActivity::ranks).allMatch(condition);
    }

    /** Returns the members with ranks, traffic or steps. */
    List<TimedActivity> active() {
        return where(m -> m.activity().takesPart());
    }

    /** Returns the members with traffic or steps. */
    List<TimedActivity> working() {
        return where(m -> m.activity().signal() != Activity.Signal.NONE);
    }

    List<TimedActivity> steady() {
        return where(m -> m.activity().signal() == Activity.Signal.STEADY);
    }

    List<TimedActivity> where(Predicate<TimedActivity> condition) {
        return all.stream().filter(condition).toList();
    }

    boolean isEnough(List<TimedActivity> members) {
        return members.size() >= 2 && 2 * members.size() >= roster.size();
    }

    boolean areFresh(List<TimedActivity> members) {
        return members.stream().allMatch(m -> nowMillis - m.sampledMillis() <= FRESH_MILLIS);
    }

    boolean isPaused() {
        return active().stream().allMatch(m -> m.activity().isIdle());
    }

    /** Returns for how long no member has shown a sign of life. A missing or old report counts as life. */
    long lifelessMillis() {
        return all.size() == expected && areFresh(all)
                ? JobPause.min(all, m -> m.vitals().lifelessMillis())
                : 0;
    }

    Phase phaseByRanks() {
        long samples = JobPause.min(probed(), m -> m.ranks().movingSamples());
        if (samples >= RankActivity.TRAINED_SAMPLES) {
            return Phase.TRAINED;
        }
        return samples >= RankActivity.STEADY_SAMPLES ? Phase.STEADY : Phase.STARTING;
    }

    Phase phaseByTraffic() {
        List<TimedActivity> steady = steady();
        if (!isEnough(steady)) {
            return Phase.STARTING;
        }
        long starting =
                steady.stream().filter(m -> m.activity().onlyStartTraffic()).count();
        return 2 * starting <= steady.size() ? Phase.TRAINED : Phase.STEADY;
    }

    HangSettings settings() {
        return roster.detection().hang();
    }
}
