package dev.fusebox.core.hang;

import dev.fusebox.core.hang.RankFinding.Kind;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.Roster;
import java.util.List;
import java.util.Optional;

/** Follows one pause of a job in which every rank has a probe, and decides when to report and to burn. Not thread-safe. */
final class RankJudge {
    /** At a job's start, ranks load and compile at their own pace, so no shorter pause is reported. */
    static final long START_MILLIS = 60_000;

    /** By this time of a pause, the probes have looked at their processes, and their reports have arrived. */
    private static final long LOOK_MILLIS = 5_000;
    /** A report outlasts a gap in its evidence of this length, as on a starved node, but the gap burns nothing. */
    private static final long HOLD_MILLIS = 10_000;
    /** A rank in a loop is at another line in each report. The text follows it only this often. */
    private static final long DESCRIBE_MILLIS = 10_000;

    private RankFinding finding = RankFinding.unnamed(Kind.UNKNOWN);
    private RankFinding described = finding;
    private long describedMillis;
    /**
     * The time within the pause from which the finding counts. A finding that appears late, as for a moment at the end
     * of a checkpoint, must not inherit the time before it.
     */
    private long foundMillis;

    private Optional<Judgement> reported = Optional.empty();

    Judgement judge(JobPause pause, Roster roster) {
        follow(find(pause), pause.millis());
        Judgement judgement = decide(pause, roster);
        if (judgement.hang().isPresent()) {
            reported = Optional.of(judgement);
            return judgement;
        }
        return reported.filter(
                        last -> pause.millis() - last.hang().orElseThrow().millis() < HOLD_MILLIS)
                .map(Judgement::withoutBurn)
                .orElse(judgement);
    }

    /** Returns whether the probes cannot explain the pause that was just judged, or the job's work bypasses them. */
    boolean isBlind(JobPause pause) {
        long pauseMillis = pause.millis();
        return finding.kind() == Kind.UNKNOWN
                ? pauseMillis - foundMillis > LOOK_MILLIS
                : finding.kind() == Kind.NONE_WAITS
                        && pause.processes().stream().allMatch(p -> p.stillMillis() > pauseMillis + LOOK_MILLIS);
    }

    /** Returns whether the ranks of all these members have moved in that many samples. */
    static boolean haveMoved(List<TimedActivity> members, int samples) {
        return members.stream().allMatch(m -> m.ranks().movingSamples() >= samples);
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

    private void follow(RankFinding found, long pauseMillis) {
        boolean changed = !found.agreesWith(finding);
        if (changed) {
            foundMillis = pauseMillis > LOOK_MILLIS ? pauseMillis : 0;
        }
        if (changed || pauseMillis - describedMillis >= DESCRIBE_MILLIS) {
            described = found;
            describedMillis = pauseMillis;
        }
        finding = found;
    }

    private Judgement decide(JobPause pause, Roster roster) {
        HangSettings settings = roster.detection().hang();
        boolean named = !finding.named().isEmpty();
        Blockers blockers = new Blockers(pause.membersOf(finding.ranks()), named);
        PauseHistory.Pause record = pause.asRecord(blockers);
        long leadMillis = JobPause.max(finding.named(), RankProcess::stillMillis) - pause.millis();
        long limitMillis = pause.limitMillis(blockers, leadMillis, settings);
        boolean steady = haveMoved(pause.members(), RankActivity.STEADY_SAMPLES);
        if (pause.millis() < Math.max(limitMillis, steady ? 0 : START_MILLIS)) {
            return Judgement.of(steady ? Progress.State.PROGRESSING : Progress.State.LEARNING, record);
        }
        // All ranks also wait during a large collective, which is not worth a report.
        boolean allWait = finding.kind() == Kind.ALL_WAIT && pause.millis() >= LOOK_MILLIS;
        if (!(named || allWait) || pause.millis() - foundMillis < limitMillis) {
            return Judgement.of(Progress.State.NO_MEMBER_NAMED, record);
        }
        int burnSeconds = named ? settings.burnAfterSeconds() : settings.burnWhenAllWaitAfterSeconds();
        boolean burnDue = burnSeconds > 0
                && haveMoved(pause.members(), RankActivity.TRAINED_SAMPLES)
                && pause.confirmedMillis() - foundMillis >= burnSeconds * 1_000L;
        HangComposer composer = new HangComposer(roster);
        return Judgement.of(
                named ? composer.ranks(described, blockers, pause) : composer.allWait(pause), record, burnDue);
    }
}
