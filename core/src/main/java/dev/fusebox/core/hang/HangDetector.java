package dev.fusebox.core.hang;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.roster.LearntLimit;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Collects all members' reports, and lets the {@link ProgressClock} judge them. Runs in one member, the coordinator.
 * Not thread-safe.
 */
public final class HangDetector {
    /** A member that has not reported for this long is unknown. */
    public static final long EXPIRY_MILLIS = 15_000;

    private final Map<MemberId, TimedActivity> reports = new TreeMap<>();
    private final ProgressClock clock;
    private Judgement judgement = Judgement.of(Progress.State.NO_TRAFFIC);

    /** Creates a detector that knows nothing about the job. */
    public HangDetector() {
        this(LearntLimit.NONE, ClockReading.NONE, 0);
    }

    /** Creates a detector that continues from earlier epochs, and from an earlier coordinator's reading in this one. */
    public HangDetector(LearntLimit learnt, ClockReading earlier, long readMillis) {
        this.clock = new ProgressClock(learnt, earlier, readMillis);
    }

    /** Stores a member's report. */
    public void record(Activity activity, long nowMillis) {
        reports.merge(activity.member(), TimedActivity.of(activity, nowMillis), TimedActivity::followedBy);
    }

    /** Returns the latest pause that set a record and ended by itself. The members add it to their histories. */
    public PauseHistory.Pause lastRecord() {
        return clock.lastRecord();
    }

    /** Returns the cause of a burn if, at the last evaluation, every member had confirmed that a limit has run out. */
    public Optional<BurnCause> dueBurn(MemberId origin) {
        return judgement.cause(origin);
    }

    /** Returns the process groups whose movement is no progress. Only members with a waiting rank can find them. */
    public List<String> sideGroups() {
        return reports.values().stream()
                .flatMap(m -> m.ranks().sideGroups().stream())
                .distinct()
                .sorted()
                .limit(RankActivity.MAX_SIDE_GROUPS)
                .toList();
    }

    /** Evaluates the reports of the roster's members that have not left. */
    public Progress evaluate(Roster roster, Predicate<MemberId> hasLeft, long nowMillis) {
        reports.values()
                .removeIf(m -> nowMillis - m.sampledMillis() > EXPIRY_MILLIS
                        || !roster.contains(m.member())
                        || hasLeft.test(m.member()));
        long expected =
                roster.members().stream().filter(m -> !hasLeft.test(m.id())).count();
        JobReports job = new JobReports(List.copyOf(reports.values()), roster, expected, nowMillis);
        judgement = clock.advance(job);
        OptionalLong lowestStep = reports.values().stream()
                .flatMapToLong(m -> m.activity().step().stream())
                .min();
        return new Progress(judgement.state(), lowestStep, judgement.hang(), clock.read(job));
    }
}
