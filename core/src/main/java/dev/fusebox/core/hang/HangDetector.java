package dev.fusebox.core.hang;

import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Decides from all members' reports whether the job progresses. A pause is a hang if it is a quarter and one sample
 * longer than the longest earlier pause of the member that causes it. Runs in one member, the coordinator. Not
 * thread-safe.
 */
public final class HangDetector {
    /** A member that has not reported for this long is unknown. */
    public static final long EXPIRY_MILLIS = 15_000;

    private static final long SAMPLE_MILLIS = 1_000;
    /** An older report does not show that a member is still idle. */
    private static final long FRESH_MILLIS = 4_000;
    /** A straggler blocks in a third of 64 samples, and three times as often as any other member. */
    private static final int STRAGGLER_SAMPLES = 21;

    private static final int STRAGGLER_FACTOR = 3;

    private final Map<MemberId, TimedActivity> reports = new TreeMap<>();
    private PauseHistory.Pause currentRecord = PauseHistory.Pause.NONE;
    private PauseHistory.Pause lastRecord = PauseHistory.Pause.NONE;
    private Progress.State state = Progress.State.NO_TRAFFIC;
    private Optional<Hang> hang = Optional.empty();
    private Optional<MemberId> straggler = Optional.empty();
    private boolean burnDue;

    /** Stores a member's report. */
    public void record(Activity activity, long nowMillis) {
        reports.merge(activity.member(), TimedActivity.of(activity, nowMillis), TimedActivity::followedBy);
    }

    /** Returns the latest pause that set a record and ended by itself. The members add it to their histories. */
    public PauseHistory.Pause lastRecord() {
        return lastRecord;
    }

    /** Returns whether, at the last evaluation, every member had confirmed a hang of {@code burnAfterSeconds}. */
    public boolean isBurnDue() {
        return burnDue;
    }

    /** Evaluates the reports of the roster's members that have not left. */
    public Progress evaluate(Roster roster, Predicate<MemberId> hasLeft, long nowMillis) {
        reports.values()
                .removeIf(m -> nowMillis - m.sampledMillis() > EXPIRY_MILLIS
                        || !roster.contains(m.member())
                        || hasLeft.test(m.member()));
        List<TimedActivity> working = new ArrayList<>();
        List<TimedActivity> steady = new ArrayList<>();
        long lowestStep = Long.MAX_VALUE;
        boolean paused = true;
        for (TimedActivity report : reports.values()) {
            Activity activity = report.activity();
            if (activity.signal() != Activity.Signal.NONE) {
                working.add(report);
                paused &= activity.isIdle();
                lowestStep = Math.min(lowestStep, activity.step().orElse(Long.MAX_VALUE));
            }
            if (activity.signal() == Activity.Signal.STEADY) {
                steady.add(report);
            }
        }
        boolean learning = !isEnough(steady, roster);
        burnDue = false;
        if (!isEnough(working, roster)) {
            currentRecord = PauseHistory.Pause.NONE;
            become(Progress.State.NO_TRAFFIC);
        } else if (!paused) {
            lastRecord = currentRecord.millis() > 0 ? currentRecord : lastRecord;
            currentRecord = PauseHistory.Pause.NONE;
            become(learning ? Progress.State.LEARNING : Progress.State.PROGRESSING);
        } else if (working.stream().allMatch(m -> nowMillis - m.sampledMillis() <= FRESH_MILLIS)) {
            evaluatePause(learning ? working : steady, learning, roster);
        }
        findStraggler(steady);
        return new Progress(
                state,
                lowestStep == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(lowestStep),
                hang,
                straggler);
    }

    private static boolean isEnough(List<TimedActivity> members, Roster roster) {
        return members.size() >= 2 && 2 * members.size() >= roster.size();
    }

    private void become(Progress.State withoutHang) {
        state = withoutHang;
        hang = Optional.empty();
    }

    private void evaluatePause(List<TimedActivity> idle, boolean learning, Roster roster) {
        long progressMillis = max(idle, TimedActivity::progressMillis);
        long pauseMillis = max(idle, TimedActivity::sampledMillis) - progressMillis;
        Blockers blockers = Blockers.among(idle, reports.size() == roster.size());
        long ownMillis = max(blockers.members(), m -> m.activity().pauses().ownMillis());
        long unnamedMillis = max(idle, m -> m.activity().pauses().unnamedMillis());
        boolean named = !blockers.members().isEmpty();
        if (pauseMillis > (named ? ownMillis : unnamedMillis)) {
            currentRecord = new PauseHistory.Pause(blockers.ids(), pauseMillis);
        } else {
            currentRecord = PauseHistory.Pause.NONE;
        }
        long usualMillis = blockers.clear() ? ownMillis : Math.max(ownMillis, unnamedMillis);
        // After a long computation of all members, the last one may take half as long again as the others.
        long othersMillis = max(blockers.members(), m -> Math.min(progressMillis - m.sentMillis(), 2 * unnamedMillis));
        HangSettings settings = roster.detection().hang();
        long limitMillis = Math.max(
                settings.reportAfterSeconds() * 1_000L,
                Math.max(usualMillis + usualMillis / 4 + SAMPLE_MILLIS, othersMillis / 2));
        if (learning) {
            become(Progress.State.LEARNING);
        } else if (pauseMillis < limitMillis) {
            become(Progress.State.PROGRESSING);
        } else if (!named) {
            become(Progress.State.NO_MEMBER_NAMED);
        } else {
            state = Progress.State.MEMBER_HANGS;
            hang = Optional.of(describe(blockers, idle, pauseMillis, roster));
            burnDue = settings.burnAfterSeconds() > 0
                    && idle.stream()
                            .allMatch(m -> m.sampledMillis() - progressMillis >= settings.burnAfterSeconds() * 1_000L);
        }
    }

    private static Hang describe(Blockers blockers, List<TimedActivity> idle, long pauseMillis, Roster roster) {
        List<String> names = blockers.ids().stream()
                .map(id -> roster.member(id)
                        .map(RosterMember::name)
                        .filter(name -> !name.isEmpty())
                        .orElse(id.value()))
                .toList();
        Activity first = blockers.members().get(0).activity();
        String subject = names.size() == 1 ? " It is " : " " + names.get(0) + " is ";
        int waiting = idle.size() - names.size();
        long highestStep = max(idle, m -> m.activity().step().orElse(0));
        long step = first.step().orElse(highestStep);
        String because =
                waiting + (waiting == 1 ? " member waits for " : " members wait for ") + String.join(", ", names) + "."
                        + (step < highestStep ? subject + "at step " + step + ", others at " + highestStep + "." : "")
                        + (first.diagnosis().activity().isEmpty()
                                ? ""
                                : subject + first.diagnosis().activity() + ".");
        return new Hang(pauseMillis, blockers.ids(), because, first.diagnosis());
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

    private static long max(List<TimedActivity> members, ToLongFunction<TimedActivity> value) {
        return members.stream().mapToLong(value).max().orElse(0);
    }
}
