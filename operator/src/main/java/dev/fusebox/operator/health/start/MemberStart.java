package dev.fusebox.operator.health.start;

import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.ContainerStart;
import dev.fusebox.operator.roster.ContainerStart.Stage;
import dev.fusebox.operator.roster.PodDiagnosis.Kind;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.StartRule;
import dev.fusebox.operator.rules.Startup;
import dev.fusebox.operator.rules.Startup.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Follows the starts of one pod. A start lasts until the container has started and the check, if there is one, has
 * passed. The agent cannot tell by itself: its check outlives a restart of the container, and begins anew with the
 * agent. Not thread-safe; time is an argument.
 */
final class MemberStart {
    /** The time for init containers, before the group is stalled. */
    private static final Duration LONGEST_INIT = Duration.ofMinutes(30);

    /** The kubelet also forgets the crashes of a container that has run for this long. */
    private static final Duration STEADY = Duration.ofMinutes(10);

    private static final int CRASH_LOOP_RESTARTS = 3;

    private final Since unpassed = new Since();

    private PodFact pod;
    private Startup startup = Startup.DONE;
    private int restartsWhenWorking;
    private int patienceSeconds;

    /** When the pod began to prepare, or the application to run. */
    private long beganNanos;

    /** Whether that was before this leader saw the pod. */
    private boolean inherited = true;

    /** Whether the agent has been attached since then. */
    private boolean heard;

    /** Whether the agent has since said that its check has yet to pass, so that a pass is one of this run. */
    private boolean checkIsNew;

    /** When the check was last known to have passed in this run. */
    private Optional<Long> passedNanos = Optional.empty();

    /**
     * What the pod's agent says about its checks.
     *
     * @param attachedNanos when the agent attached; empty while it is not attached
     * @param passed whether each check has passed at some time in the agent's life
     * @param pending whether one has not
     * @param failed whether the agent reports a failure of the application
     * @param lastPass when a check that fails or is pending is last known to have passed, by the node's clock
     * @param window the time in which an agent finds that a check fails
     */
    record Checks(
            Optional<Long> attachedNanos,
            boolean passed,
            boolean pending,
            boolean failed,
            Optional<Instant> lastPass,
            Duration window) {}

    /** Takes the first state of the pod. */
    MemberStart(PodFact first, long nowNanos, Instant wall) {
        pod = first;
        restartsWhenWorking =
                start().stage() == Stage.DOWN ? 0 : first.containers().restarts();
        Instant since = start().since().filter(wall::isAfter).orElse(wall);
        beganNanos = nowNanos - Math.min(Duration.between(since, wall).toSeconds(), Integer.MAX_VALUE) * 1_000_000_000L;
    }

    /** Sets the time for a start without a startup probe. */
    void patience(int seconds) {
        patienceSeconds = seconds;
    }

    /** Returns whether that state of the pod shows a crash. */
    boolean showsCrash(PodFact now) {
        return now.containers().start().stage() == Stage.DOWN
                || now.containers().restarts() > pod.containers().restarts();
    }

    /**
     * Takes the pod's current state, and returns where its start is.
     *
     * @param awaitsReadiness whether a pod without a check is starting until it has been ready
     * @param nodeLost whether the pod's kubelet is silent, so that a start gets no further
     */
    Startup update(PodFact now, Checks checks, boolean awaitsReadiness, boolean nodeLost, long nowNanos) {
        Stage stage = now.containers().start().stage();
        boolean sameStage = stage.runs() ? start().stage().runs() : stage == start().stage();
        if (!sameStage || now.containers().restarts() != pod.containers().restarts()) {
            begin(nowNanos);
        }
        pod = now;
        if (stage.runs()) {
            checks.attachedNanos().ifPresent(attached -> observe(checks, attached, nowNanos));
        }
        unpassed.update(passedNanos.isPresent() && checks.pending(), nowNanos);
        Phase phase = phase(checks, awaitsReadiness, nowNanos);
        if (nodeLost && phase != Phase.DONE) {
            phase = Phase.DOWN;
        }
        if (phase == Phase.DONE && (hasBeenReady() || age(nowNanos).compareTo(STEADY) >= 0)) {
            restartsWhenWorking = pod.containers().restarts();
        }
        boolean crashLoop = pod.containers().restarts() - restartsWhenWorking >= CRASH_LOOP_RESTARTS;
        startup = phase == Phase.DONE ? Startup.DONE : new Startup(phase, crashLoop);
        return startup;
    }

    private void begin(long nowNanos) {
        beganNanos = nowNanos;
        inherited = false;
        heard = false;
        checkIsNew = false;
        passedNanos = Optional.empty();
    }

    private void observe(Checks checks, long attachedNanos, long nowNanos) {
        boolean agentRestarted =
                passedNanos.filter(at -> attachedNanos - at > 0).isPresent();
        if (checks.pending() && heard && startup.phase() == Phase.DONE && !agentRestarted) {
            // The group has a new check, or the application has begun a new life in its container.
            begin(nowNanos);
        }
        heard = true;
        checkIsNew |= checks.pending();
        boolean passedBeforeRestart = checks.pending()
                && passedNanos.isEmpty()
                && checks.lastPass().filter(this::isInThisRun).isPresent();
        if (passedBeforeRestart
                || (checks.passed() && (passedNanos.isPresent() || hasPassedInThisRun(checks, nowNanos)))) {
            passedNanos = Optional.of(nowNanos);
        }
    }

    private boolean isInThisRun(Instant pass) {
        return start().since()
                .filter(since -> pass.isAfter(since.plus(ContainerStart.SLACK)))
                .isPresent();
    }

    private boolean hasPassedInThisRun(Checks checks, long nowNanos) {
        if (checkIsNew) {
            return true;
        }
        if (checks.lastPass().isPresent()) {
            return isInThisRun(checks.lastPass().get());
        }
        if (checks.failed()) {
            // If the agent names no pass, a new leader needs another sign that the start is over.
            return inherited && (start().lostReadiness() || isPastLimit(nowNanos));
        }
        return age(nowNanos).compareTo(checks.window()) >= 0;
    }

    private Phase phase(Checks checks, boolean awaitsReadiness, long nowNanos) {
        return switch (start().stage()) {
            case DOWN -> Phase.DOWN;
            case PREPARING ->
                pod.diagnosis(Kind.UNSCHEDULABLE)
                                .or(() -> pod.diagnosis(Kind.GATED))
                                .isPresent()
                        ? Phase.DOWN
                        : Phase.PROTECTED;
            case PROBING -> Phase.PROTECTED;
            case STARTED -> afterProbe(checks, awaitsReadiness, nowNanos);
        };
    }

    private Phase afterProbe(Checks checks, boolean awaitsReadiness, long nowNanos) {
        if (passedNanos.isPresent() && !checks.pending()) {
            return Phase.DONE;
        }
        if (passedNanos.isPresent()) {
            return unpassed.length(nowNanos).compareTo(checks.window()) < 0 ? Phase.UNPROTECTED : Phase.FAILS_CHECK;
        }
        if (checks.passed() || checks.pending() || (awaitsReadiness && !hasBeenReady())) {
            return age(nowNanos).toSeconds() < start().probeSeconds() ? Phase.PROTECTED : Phase.UNPROTECTED;
        }
        return Phase.DONE;
    }

    /** Returns what the start has outlasted, with the pod's name and a remedy; empty while it has time. */
    Optional<String> overdue(long nowNanos) {
        if (startup.phase() == Phase.DONE || passedNanos.isPresent()) {
            return Optional.empty();
        }
        String its = "Pod " + pod.name() + " has not started ";
        if (start().stage() == Stage.PREPARING) {
            return Optional.of(its + "in " + LONGEST_INIT.toMinutes()
                            + " minutes, and Fusebox keeps waiting. Check its events and its init containers.")
                    .filter(any -> startup.isStarting() && age(nowNanos).compareTo(LONGEST_INIT) >= 0);
        }
        // While the probe runs, the kubelet decides when its time is up.
        boolean late = start().stage() == Stage.STARTED && heard && isPastLimit(nowNanos);
        String time = start().probeSeconds() == 0
                ? "in patienceSeconds and ten more minutes"
                : "in the " + start().probeSeconds() + " s that its startup probe allows";
        return Optional.of(its + time + ", so it does not count as healthy. Read its log, and check its probes and the"
                        + " group's application check.")
                .filter(any -> late || start().outlastedProbe());
    }

    private boolean isPastLimit(long nowNanos) {
        long limitSeconds =
                start().probeSeconds() == 0 ? patienceSeconds + StartRule.DOUBT_SECONDS : start().probeSeconds();
        return age(nowNanos).toSeconds() >= limitSeconds;
    }

    private boolean hasBeenReady() {
        return pod.ready() != ConditionStatus.FALSE || start().lostReadiness();
    }

    private Duration age(long nowNanos) {
        return Duration.ofNanos(nowNanos - beganNanos);
    }

    private ContainerStart start() {
        return pod.containers().start();
    }
}
