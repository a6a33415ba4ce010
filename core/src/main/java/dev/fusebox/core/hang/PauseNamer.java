package dev.fusebox.core.hang;

import dev.fusebox.core.hang.RankFinding.Kind;
import java.util.function.Supplier;

/** Follows one pause, and supplies its names: from the probes if they can tell, else from traffic and steps. Not thread-safe. */
final class PauseNamer {
    /** By this time of a pause, the probes have looked at their processes, and their reports have arrived. */
    static final long LOOK_MILLIS = 5_000;

    /** A rank in a loop is at another line in each report. The text follows it only this often. */
    private static final long DESCRIBE_MILLIS = 10_000;

    private RankFinding finding = RankFinding.unnamed(Kind.UNKNOWN);
    private RankFinding described = finding;
    private long describedMillis;
    private long foundMillis;

    /**
     * Returns the time within a pause from which evidence counts that appears now. If it appears late, as for a moment
     * at the end of a checkpoint, it must not inherit the time before it.
     */
    static long countsFromMillis(JobPause pause) {
        return pause.millis() > LOOK_MILLIS ? pause.millis() : 0;
    }

    Naming name(JobReports job) {
        JobPause pause = new JobPause(job.probed());
        if (pause.members().isEmpty()) {
            return byTraffic(job);
        }
        follow(find(pause), pause);
        return isBlind(pause) && job.phaseByTraffic() != Phase.STARTING ? byTraffic(job) : byRanks(job, pause);
    }

    private Naming byRanks(JobReports job, JobPause pause) {
        HangComposer composer = new HangComposer(job.roster());
        Phase phase = isBypassed(pause) && job.phaseByTraffic() == Phase.TRAINED ? Phase.TRAINED : job.phaseByRanks();
        if (finding.kind() == Kind.ALL_WAIT) {
            return new Naming(
                    Naming.Kind.ALL_WAIT, pause, phase, Blockers.NONE, 0, foundMillis, () -> composer.allWait(pause));
        }
        if (finding.named().isEmpty()) {
            return nameless(job, pause, phase);
        }
        Blockers blockers = new Blockers(pause.membersOf(finding.ranks()), true);
        long leadMillis = JobPause.max(finding.named(), RankProcess::stillMillis) - pause.millis();
        Supplier<Hang> description = () -> composer.ranks(described, blockers, pause);
        return new Naming(Naming.Kind.NAMED, pause, phase, blockers, leadMillis, foundMillis, description);
    }

    private static Naming byTraffic(JobReports job) {
        Phase phase = job.phaseByTraffic();
        JobPause pause = new JobPause(phase == Phase.STARTING ? job.working() : job.steady());
        Blockers blockers =
                Blockers.among(pause.members(), job.all().size() == job.roster().size());
        if (blockers.members().isEmpty()) {
            return nameless(job, pause, phase);
        }
        long leadMillis = JobPause.max(blockers.members(), m -> pause.progressMillis() - m.sentMillis());
        Supplier<Hang> description = () -> new HangComposer(job.roster()).members(blockers, pause);
        return new Naming(Naming.Kind.NAMED, pause, phase, blockers, leadMillis, 0, description);
    }

    private static Naming nameless(JobReports job, JobPause pause, Phase phase) {
        Supplier<Hang> description = () -> HangComposer.nameless(new JobPause(job.probed()));
        return new Naming(Naming.Kind.NAMELESS, pause, phase, Blockers.NONE, 0, 0, description);
    }

    /** Returns whether the probes cannot explain the pause. */
    private boolean isBlind(JobPause pause) {
        return finding.kind() == Kind.UNKNOWN
                ? pause.millis() - foundMillis > LOOK_MILLIS
                : finding.kind() == Kind.NONE_WAITS && isBypassed(pause);
    }

    /** Returns whether the job's work went on well after its process groups had last moved. */
    private static boolean isBypassed(JobPause pause) {
        long pauseMillis = pause.millis();
        return pause.processes().stream().allMatch(p -> p.stillMillis() > pauseMillis + LOOK_MILLIS);
    }

    private static RankFinding find(JobPause pause) {
        if (pause.confirmedMillis() <= 0) {
            // Some report is about an earlier pause.
            return RankFinding.unnamed(Kind.UNKNOWN);
        }
        RankFinding found = RankFinding.among(
                pause.processes(), pause.members().getFirst().ranks().worldSize());
        return pause.membersOf(found.ranks()).size() > Hang.MAX_MEMBERS ? RankFinding.unnamed(Kind.UNCLEAR) : found;
    }

    private void follow(RankFinding found, JobPause pause) {
        boolean changed = !found.agreesWith(finding);
        if (changed) {
            foundMillis = countsFromMillis(pause);
        }
        if (changed || pause.millis() - describedMillis >= DESCRIBE_MILLIS) {
            described = found;
            describedMillis = pause.millis();
        }
        finding = found;
    }
}
