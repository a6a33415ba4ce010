package dev.fusebox.core.hang;

import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides from all members' reports whether the job progresses. A pause is a hang if it is a quarter and one sample
 * longer than the longest earlier pause of the member that causes it. Runs in one member, the coordinator. Not
 * thread-safe.
 */
public final class HangDetector {
    /** A member that has not reported for this long is unknown. */
    public static final long EXPIRY_MILLIS = 15_000;

    /** An older report does not show that a member is still idle. */
    private static final long FRESH_MILLIS = 4_000;
    /** A straggler blocks in a third of 64 samples, and three times as often as any other member. */
    private static final int STRAGGLER_SAMPLES = 21;

    private static final int STRAGGLER_FACTOR = 3;

    private final Map<MemberId, TimedActivity> reports = new TreeMap<>();
    private RankJudge rankJudge = new RankJudge();
    private PauseHistory.Pause lastRecord = PauseHistory.Pause.NONE;
    private Judgement judgement = Judgement.of(Progress.State.NO_TRAFFIC);
    private Optional<MemberId> straggler = Optional.empty();

    /** Stores a member's report. */
    public void record(Activity activity, long nowMillis) {
        reports.merge(activity.member(), TimedActivity.of(activity, nowMillis), TimedActivity::followedBy);
    }

    /** Returns the latest pause that set a record and ended by itself. The members add it to their histories. */
    public PauseHistory.Pause lastRecord() {
        return lastRecord;
    }

    /** Returns whether, at the last evaluation, every member had confirmed a hang that is long enough to burn. */
    public boolean isBurnDue() {
        return judgement.burnDue();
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
        judgement = rendezvous(roster).orElseGet(() -> judge(roster, nowMillis));
        findStraggler(steady());
        OptionalLong lowestStep = reports.values().stream()
                .flatMapToLong(m -> m.activity().step().stream())
                .min();
        return new Progress(judgement.state(), lowestStep, judgement.hang(), straggler);
    }

    /** Reports a rendezvous that lasts too long. It names no member and never burns: a pod may still load its data. */
    private Optional<Judgement> rendezvous(Roster roster) {
        List<TimedActivity> joining = where(m -> m.ranks().joiningMillis() > 0);
        long millis = JobPause.max(joining, m -> m.ranks().joiningMillis());
        long limitMillis =
                Math.max(RankJudge.START_MILLIS, roster.detection().hang().reportAfterSeconds() * 1_000L);
        // A spare member stays in the rendezvous while the job runs.
        if (millis < limitMillis
                || !probed().isEmpty()
                || !where(m -> m.activity().idleMillis() < limitMillis).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Judgement.of(new HangComposer(roster).rendezvous(joining, millis), PauseHistory.Pause.NONE, false));
    }

    private Judgement judge(Roster roster, long nowMillis) {
        List<TimedActivity> probed = probed();
        List<TimedActivity> active = where(m -> m.activity().takesPart());
        if (probed.isEmpty() && !isEnough(working(), roster)) {
            rankJudge = new RankJudge();
            return Judgement.of(Progress.State.NO_TRAFFIC);
        }
        if (!active.stream().allMatch(m -> m.activity().isIdle())) {
            rankJudge = new RankJudge();
            lastRecord = judgement.record().millis() > 0 ? judgement.record() : lastRecord;
            boolean started = isEnough(steady(), roster)
                    || (!probed.isEmpty() && RankJudge.haveMoved(probed, RankActivity.STEADY_SAMPLES));
            return Judgement.of(started ? Progress.State.PROGRESSING : Progress.State.LEARNING);
        }
        if (active.stream().anyMatch(m -> nowMillis - m.sampledMillis() > FRESH_MILLIS)) {
            return judgement.withoutBurn();
        }
        if (probed.isEmpty()) {
            return byTrafficAndSteps(roster);
        }
        JobPause pause = new JobPause(probed);
        Judgement byRanks = rankJudge.judge(pause, roster);
        return rankJudge.isBlind(pause) && isEnough(steady(), roster) ? byTrafficAndSteps(roster) : byRanks;
    }

    private Judgement byTrafficAndSteps(Roster roster) {
        boolean learning = !isEnough(steady(), roster);
        JobPause pause = new JobPause(learning ? working() : steady());
        Blockers blockers = Blockers.among(pause.members(), reports.size() == roster.size());
        PauseHistory.Pause record = pause.asRecord(blockers);
        HangSettings settings = roster.detection().hang();
        long leadMillis = JobPause.max(blockers.members(), m -> pause.progressMillis() - m.sentMillis());
        if (learning || pause.millis() < pause.limitMillis(blockers, leadMillis, settings)) {
            return Judgement.of(learning ? Progress.State.LEARNING : Progress.State.PROGRESSING, record);
        }
        if (blockers.members().isEmpty()) {
            return Judgement.of(Progress.State.NO_MEMBER_NAMED, record);
        }
        long starting = pause.members().stream()
                .filter(m -> m.activity().onlyStartTraffic())
                .count();
        boolean burnDue = settings.burnAfterSeconds() > 0
                && 2 * starting <= pause.members().size()
                && pause.confirmedMillis() >= settings.burnAfterSeconds() * 1_000L;
        return Judgement.of(new HangComposer(roster).members(blockers, pause), record, burnDue);
    }

    /** Returns the members with ranks if they make up one whole job; otherwise none. */
    private List<TimedActivity> probed() {
        List<TimedActivity> probed = where(m -> m.ranks().count() > 0);
        int count = probed.stream().mapToInt(m -> m.ranks().count()).sum();
        return count >= 2 && probed.stream().allMatch(m -> m.ranks().worldSize() == count) ? probed : List.of();
    }

    private List<TimedActivity> working() {
        return where(m -> m.activity().signal() != Activity.Signal.NONE);
    }

    private List<TimedActivity> steady() {
        return where(m -> m.activity().signal() == Activity.Signal.STEADY);
    }

    private List<TimedActivity> where(Predicate<TimedActivity> condition) {
        return reports.values().stream().filter(condition).toList();
    }

    private static boolean isEnough(List<TimedActivity> members, Roster roster) {
        return members.size() >= 2 && 2 * members.size() >= roster.size();
    }

    private void findStraggler(List<TimedActivity> steady) {
        Optional<MemberId> first = Optional.empty();
        int most = 0;
        int second = 0;
        for (TimedActivity report : steady) {
            int samples = report.activity().blockingSamples();
            second = Math.max(second, Math.min(most, samples));
            if (samples > most) {
                most = samples;
                first = Optional.of(report.member());
            }
        }
        // Half the evidence keeps a straggler, so that the status does not flap.
        int weighted = first.equals(straggler) ? 2 * most : most;
        straggler = weighted >= Math.max(STRAGGLER_SAMPLES, STRAGGLER_FACTOR * second) ? first : Optional.empty();
    }
}
