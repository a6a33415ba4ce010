package dev.fusebox.core.hang;

import dev.fusebox.core.roster.HangSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;

/** The reports of the members that take part in a job, at a time when all of them are idle. */
record JobPause(List<TimedActivity> members) {
    static final long SAMPLE_MILLIS = 1_000;
    static final String UNKNOWN_PLACE = "unknown";

    /** Returns the time of the last progress. */
    long progressMillis() {
        return max(members, TimedActivity::progressMillis);
    }

    /** Returns the length of the pause at the latest sample. */
    long millis() {
        return max(members, TimedActivity::sampledMillis) - progressMillis();
    }

    /** Returns the length of the pause that every member has confirmed. */
    long confirmedMillis() {
        return min(members, TimedActivity::sampledMillis) - progressMillis();
    }

    /** Returns this pause if it is longer than all earlier ones of these members. */
    PauseHistory.Pause asRecord(Blockers blockers) {
        long longestMillis = blockers.members().isEmpty() ? unnamedMillis() : ownMillis(blockers);
        return millis() > longestMillis ? new PauseHistory.Pause(blockers.ids(), millis()) : PauseHistory.Pause.NONE;
    }

    /**
     * Returns the length from which the pause is unusual.
     *
     * @param leadMillis for how long the others went on after the blockers had fallen silent
     */
    long limitMillis(Blockers blockers, long leadMillis, HangSettings settings) {
        long usualMillis = Math.max(ownMillis(blockers), blockers.clear() ? 0 : unnamedMillis());
        // After a long computation of all members, the last one may take half as long again as the others.
        long lateMillis = Math.min(leadMillis / 2, unnamedMillis());
        return Math.max(
                settings.reportAfterSeconds() * 1_000L,
                Math.max(usualMillis + usualMillis / 4 + SAMPLE_MILLIS, lateMillis));
    }

    List<RankProcess> processes() {
        List<RankProcess> all = new ArrayList<>();
        members.forEach(member -> all.addAll(member.ranks().processes()));
        return all;
    }

    List<RankProcess> waiting() {
        return processes().stream()
                .filter(p -> p.state() == RankProcess.State.WAITING)
                .toList();
    }

    /** Returns the commonest line of the ranks that do not wait, or else of those that do. Never empty. */
    String place() {
        List<RankProcess> located =
                processes().stream().filter(p -> !p.location().isEmpty()).toList();
        List<RankProcess> late = located.stream()
                .filter(p -> p.state() != RankProcess.State.WAITING)
                .toList();
        return RankFinding.commonest(late.isEmpty() ? located : late, RankProcess::location).stream()
                .map(RankProcess::location)
                .findFirst()
                .orElse(UNKNOWN_PLACE);
    }

    /** Returns the members that run these ranks. */
    List<TimedActivity> membersOf(Set<Integer> ranks) {
        return members.stream()
                .filter(m -> m.ranks().processes().stream().anyMatch(p -> ranks.contains(p.rank())))
                .toList();
    }

    static <T> long max(List<T> items, ToLongFunction<T> value) {
        return items.stream().mapToLong(value).max().orElse(0);
    }

    static <T> long min(List<T> items, ToLongFunction<T> value) {
        return items.stream().mapToLong(value).min().orElse(0);
    }

    private long unnamedMillis() {
        return max(members, m -> m.activity().pauses().unnamedMillis());
    }

    private static long ownMillis(Blockers blockers) {
        return max(blockers.members(), m -> m.activity().pauses().ownMillis());
    }
}
