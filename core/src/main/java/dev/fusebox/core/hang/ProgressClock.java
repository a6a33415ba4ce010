package dev.fusebox.core.hang;

import dev.fusebox.core.roster.LearntLimit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Times a job's work and pauses in one epoch, and alone decides when a pause is reported and when it burns the fuse. A
 * pause is reported if it is a quarter and one sample longer than the longest earlier one of its kind. It burns when one
 * of three limits runs out: for a named member, for ranks that all wait, or for a job without a sign of life. Not
 * thread-safe.
 */
final class ProgressClock {
    /** At a job's start, ranks load and compile at their own pace, so no shorter pause is reported. */
    private static final long START_MILLIS = 60_000;
    /** A report outlasts a gap in its evidence of this length, as on a starved node, but the gap burns nothing. */
    private static final long HOLD_MILLIS = 10_000;
    /** A pause in which no rank is known to wait is reported once it has been lifeless for this long. */
    private static final long SILENCE_MILLIS = 10_000;
    /** A small model under DistributedDataParallel calls this collective in its third step. */
    private static final long GOING_SEQUENCE = 8;

    private final WorkSpan work;
    private final LifelessLimit limit;
    private final HindranceFinder hindrances = new HindranceFinder();
    private Hindrance hindrance = Hindrance.NONE;
    private boolean ranksWatched;
    /** Whether the job has taken some steps, even if too few to show as work. */
    private boolean gotGoing;

    private Judgement judgement = Judgement.of(Progress.State.NO_TRAFFIC);
    private PauseHistory.Pause lastRecord = PauseHistory.Pause.NONE;

    // The current pause.
    private PauseNamer namer = new PauseNamer();
    private OptionalLong waitsFromMillis = OptionalLong.empty();
    private Optional<Judgement> reported = Optional.empty();
    private String place = "";

    ProgressClock(LearntLimit learnt, ClockReading earlier, long readMillis) {
        this.work = new WorkSpan(earlier, readMillis);
        this.limit = new LifelessLimit(learnt, earlier);
        this.ranksWatched = earlier.ranksWatched();
    }

    /** Moves the clock on to the time of these reports. */
    Judgement advance(JobReports job) {
        JobPause ranks = new JobPause(job.probed());
        work.update(job);
        ranksWatched |= !ranks.members().isEmpty();
        gotGoing = gotGoing || work.hasBegun() || job.phaseByRanks() == Phase.TRAINED;
        learn(job, ranks);
        judgement = rendezvous(job).orElseGet(() -> judge(job, ranks));
        hindrance = hindrances.find(job, limit.seconds(place) * 1_000L);
        return judgement;
    }

    /** Returns what the clock shows after it has advanced to these reports. */
    ClockReading read(JobReports job) {
        return new ClockReading(
                work.read(job),
                ranksWatched,
                isGoing(new JobPause(job.probed())) || job.isServerWithoutWaits() ? 0 : job.lifelessMillis(),
                job.settings().burnsWhenLifeless() ? limit.seconds(place) : 0,
                limit.learntSeconds(),
                limit.pauses(),
                limit.longestMillis(),
                job.areRanksRead(),
                hindrance);
    }

    PauseHistory.Pause lastRecord() {
        return lastRecord;
    }

    /** The sequence number is not remembered, because an epoch's first reports can be about the previous processes. */
    private boolean isGoing(JobPause ranks) {
        return gotGoing || ranks.waiting().stream().anyMatch(p -> p.operation().sequence() >= GOING_SEQUENCE);
    }

    private void learn(JobReports job, JobPause ranks) {
        limit.configure(job.settings(), JobPause.max(job.all(), m -> m.vitals().raisedTimeoutMillis()));
        if (!ranks.members().isEmpty()) {
            limit.onProgress(JobPause.min(ranks.members(), TimedActivity::progressMillis));
        }
        boolean starting = !isGoing(ranks) && !job.isServerWithoutWaits();
        if (starting || !ranks.waiting().isEmpty()) {
            limit.onLifeless(job.lifelessMillis(), starting, JobPause.min(job.all(), TimedActivity::sampledMillis));
        }
    }

    /** Reports a rendezvous that lasts too long. It names no member and never burns: a pod may still load its data. */
    private static Optional<Judgement> rendezvous(JobReports job) {
        List<TimedActivity> joining = job.where(m -> m.ranks().joiningMillis() > 0);
        long millis = JobPause.max(joining, m -> m.ranks().joiningMillis());
        long limitMillis = Math.max(START_MILLIS, job.settings().reportAfterSeconds() * 1_000L);
        // A spare member stays in the rendezvous while the job runs.
        if (millis < limitMillis
                || !job.probed().isEmpty()
                || !job.where(m -> m.activity().idleMillis() < limitMillis).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Judgement.of(new HangComposer(job.roster()).rendezvous(joining, millis), PauseHistory.Pause.NONE));
    }

    private Judgement judge(JobReports job, JobPause ranks) {
        if (ranks.members().isEmpty() && !job.isEnough(job.working())) {
            return withoutPause(Progress.State.NO_TRAFFIC);
        }
        if (!job.isPaused() || job.isServerWithoutWaits()) {
            lastRecord = judgement.record().millis() > 0 ? judgement.record() : lastRecord;
            return withoutPause(isStarting(job) ? Progress.State.LEARNING : Progress.State.PROGRESSING);
        }
        if (!job.areFresh(job.active())) {
            return judgement.withoutBurn();
        }
        Naming naming = namer.name(job);
        boolean waits = !ranks.waiting().isEmpty();
        waitsFromMillis = waits
                ? OptionalLong.of(waitsFromMillis.orElse(PauseNamer.countsFromMillis(ranks)))
                : OptionalLong.empty();
        place = waits && isGoing(ranks) && job.lifelessMillis() > 0 ? ranks.place() : "";
        if (job.settings().burnsWhenLifeless()
                && !place.isEmpty()
                && job.lifelessMillis() >= limit.seconds(place) * 1_000L) {
            return Judgement.of(naming.description().get(), naming.pause().asRecord(naming.blockers()))
                    .burning(naming.kind(), Optional.of(limit.burnAt(place)));
        }
        Judgement timed = time(naming, job, ranks);
        return ranks.members().isEmpty() ? timed : held(timed, naming);
    }

    private Judgement withoutPause(Progress.State state) {
        namer = new PauseNamer();
        waitsFromMillis = OptionalLong.empty();
        reported = Optional.empty();
        place = "";
        return Judgement.of(state);
    }

    private static boolean isStarting(JobReports job) {
        return job.phaseByRanks() == Phase.STARTING && job.phaseByTraffic() == Phase.STARTING;
    }

    /** Applies the limit for a report, and the two limits that ignore signs of life. */
    private Judgement time(Naming naming, JobReports job, JobPause ranks) {
        JobPause pause = naming.pause();
        PauseHistory.Pause record = pause.asRecord(naming.blockers());
        if (isStarting(job) && (ranks.members().isEmpty() || pause.millis() < START_MILLIS)) {
            return Judgement.of(Progress.State.LEARNING, record);
        }
        long unusualMillis = pause.limitMillis(naming.blockers(), naming.leadMillis(), job.settings());
        if (pause.millis() < unusualMillis) {
            return Judgement.of(isStarting(job) ? Progress.State.LEARNING : Progress.State.PROGRESSING, record);
        }
        boolean named = naming.kind() == Naming.Kind.NAMED;
        // All ranks also wait during a large collective, which is not worth a report.
        boolean allWait = naming.kind() == Naming.Kind.ALL_WAIT && pause.millis() >= PauseNamer.LOOK_MILLIS;
        if (!(named || allWait) || pause.millis() - naming.foundMillis() < unusualMillis) {
            return isReportedWithoutName(job, ranks)
                    ? Judgement.of(HangComposer.nameless(ranks), record)
                    : Judgement.of(Progress.State.NO_MEMBER_NAMED, record);
        }
        int burnSeconds =
                named ? job.settings().burnAfterSeconds() : job.settings().burnWhenAllWaitAfterSeconds();
        boolean burnDue = burnSeconds > 0
                && naming.phase() == Phase.TRAINED
                && pause.confirmedMillis() - naming.foundMillis() >= burnSeconds * 1_000L;
        Judgement report = Judgement.of(naming.description().get(), record);
        return burnDue ? report.burning(naming.kind(), Optional.empty()) : report;
    }

    /** Without a name, the pause could be the usual one of any member. */
    private boolean isReportedWithoutName(JobReports job, JobPause ranks) {
        long unusualMillis = ranks.limitMillis(new Blockers(ranks.members(), false), 0, job.settings());
        return waitsFromMillis.isPresent()
                ? ranks.millis() - waitsFromMillis.getAsLong() >= Math.max(unusualMillis, PauseNamer.LOOK_MILLIS)
                : ranks.millis() >= unusualMillis && job.lifelessMillis() >= SILENCE_MILLIS;
    }

    /** Returns the latest report instead of a judgement that says less, until the gap in its evidence is too long. */
    private Judgement held(Judgement timed, Naming naming) {
        Optional<Judgement> recent = reported.filter(
                last -> naming.pause().millis() - last.hang().orElseThrow().millis() < HOLD_MILLIS);
        if (recent.isPresent() && timed.saysLessThan(recent.get())) {
            return recent.get().withoutBurn();
        }
        reported = timed.hang().isPresent() ? Optional.of(timed) : Optional.empty();
        return timed;
    }
}
