package dev.fusebox.operator.health.service;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.ContainerStart.Stage;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.rules.Startup;
import dev.fusebox.operator.rules.Startup.Phase;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Tracks whether one pod's application is still starting. A member that is starting does not count as healthy, and the
 * rules for repairing failed pods leave it time, so that Fusebox does not evict a server that is only loading.
 *
 * <p>A start begins with each run of one of the pod's containers. It lasts until all have passed their startup probes,
 * and the application check or a readiness probe has passed, if the pod has them. The check is a health check that the pod's agent
 * runs. The agent cannot tell by itself whether a start is over: it remembers a pass across a restart of the container,
 * and forgets it when the agent restarts. So this class combines the agent's reports with the pod's status. Not
 * thread-safe; time is an argument.
 */
final class MemberStart {
    /**
     * How long a pod may take to pull its images and run its init containers before the group gets the condition
     * Stalled, which calls for a person.
     */
    private static final Duration LONGEST_INIT = Duration.ofMinutes(30);

    /**
     * How long a start without a startup probe may outlast {@code patienceSeconds}, the time that a failed member gets
     * ahead of a repair, before the group is Stalled. From outside, an application that hangs before it listens looks
     * like a long start, so a person has to decide.
     */
    private static final int EXTRA_START_SECONDS = 600;

    /**
     * When a container has run for this long, its earlier restarts no longer count towards a crash loop, even if it is
     * not ready. The kubelet forgets a container's crashes after the same time.
     */
    private static final Duration STEADY_RUN = Duration.ofMinutes(10);

    /** This many restarts without a run in between that became ready or lasted {@link #STEADY_RUN} are a crash loop. */
    private static final int CRASH_LOOP_RESTARTS = 3;

    /** How long the check has been pending although the start is over, as after a restart of the agent. */
    private final Since pendingAgain = new Since();

    private PodFact pod;
    private Startup startup = Startup.DONE;
    /** The containers' restart counts when the pod last worked. Only later restarts count towards a crash loop. */
    private List<Integer> restartsWhenWorking;

    private int patienceSeconds;

    /** When the pod began to prepare, or the application to run. */
    private long beganNanos;

    /** Whether the start began before this leader of the operator saw the pod. */
    private boolean inherited = true;

    /** Whether the agent has been connected to the operator since the start began. */
    private boolean agentConnected;

    /**
     * Whether the agent has reported its check as pending since the start began, so that a later pass is of this run.
     */
    private boolean checkIsNew;

    /** When the check was last known to have passed in this run. */
    private Optional<Long> passedNanos = Optional.empty();

    /**
     * What the pod's agent says about its checks.
     *
     * @param attachedNanos when the agent connected to the operator; empty while it is not connected
     * @param passed whether each check has passed at some time in the agent's life
     * @param pending whether a check has yet to pass
     * @param failed whether the agent reports a failure of the application
     * @param lastPass when a check that fails or is pending is last known to have passed, by the node's clock
     * @param miss why the check that is pending has last failed
     * @param passesElsewhere whether the check passes in some member, and so is known to be right
     * @param window the time that an agent needs to find and report that a check fails
     */
    record Checks(
            Optional<Long> attachedNanos,
            boolean passed,
            boolean pending,
            boolean failed,
            Optional<Instant> lastPass,
            SupervisorReports.Miss miss,
            boolean passesElsewhere,
            Duration window) {}

    /** Begins to track a pod. A start that is already under way is dated by the pod's status. */
    MemberStart(PodFact first, long nowNanos, Instant wall) {
        pod = first;
        // When the container is down at first sight, all its restarts count towards a crash loop. Otherwise none does.
        restartsWhenWorking = first.containers().restartsOfEach().stream()
                .map(count -> start().stage() == Stage.DOWN ? 0 : count)
                .toList();
        Instant since = start().since().filter(wall::isAfter).orElse(wall);
        beganNanos = nowNanos - Math.min(Duration.between(since, wall).toSeconds(), Integer.MAX_VALUE) * 1_000_000_000L;
    }

    /** Sets the group's {@code patienceSeconds}, on which the time for a start without a startup probe is based. */
    void patience(int seconds) {
        patienceSeconds = seconds;
    }

    /** Returns whether the pod's container is down, or has restarted since the last update. */
    boolean showsCrash(PodFact now) {
        return now.containers().start().stage() == Stage.DOWN
                || now.containers().restartsOfAll() > pod.containers().restartsOfAll();
    }

    /**
     * Takes the pod's current state, and returns the phase of its start. A start is PROTECTED from repairs while the
     * pod initializes or its startup probe has time. An UNPROTECTED start has only {@code patienceSeconds}.
     *
     * @param awaitsReadiness whether a pod without a check is starting until it has been ready
     * @param nodeLost whether the pod's kubelet is silent, so that a start gets no further
     */
    Startup update(PodFact now, Checks checks, boolean awaitsReadiness, boolean nodeLost, long nowNanos) {
        Stage stage = now.containers().start().stage();
        boolean sameStage = stage.runs() ? start().stage().runs() : stage == start().stage();
        if (!sameStage || now.containers().restartsOfAll() != pod.containers().restartsOfAll()) {
            begin(nowNanos);
        }
        pod = now;
        if (stage.runs()) {
            checks.attachedNanos().ifPresent(attached -> observe(checks, attached, nowNanos));
        }
        pendingAgain.update((passedNanos.isPresent() || hasProvedReady()) && checks.pending(), nowNanos);
        Phase phase = phase(checks, awaitsReadiness, nowNanos);
        if (nodeLost && (phase == Phase.PROTECTED || phase == Phase.UNPROTECTED)) {
            phase = Phase.DOWN;
        }
        if (phase == Phase.DONE && (hasBeenReady() || age(nowNanos).compareTo(STEADY_RUN) >= 0)) {
            restartsWhenWorking = pod.containers().restartsOfEach();
        }
        boolean unexplained = phase == Phase.UNCHECKED
                || (phase == Phase.UNPROTECTED && age(nowNanos).toSeconds() >= patienceSeconds);
        startup = phase == Phase.DONE
                ? Startup.DONE
                : new Startup(phase, isInCrashLoop(), unexplained ? text(checks.miss()) : "");
        return startup;
    }

    private boolean isInCrashLoop() {
        List<Integer> restarts = pod.containers().restartsOfEach();
        boolean initLoops =
                pod.containers().isStranded() && pod.containers().comingBack().orElse(0) >= CRASH_LOOP_RESTARTS;
        return initLoops
                || IntStream.range(0, Math.min(restarts.size(), restartsWhenWorking.size()))
                        .anyMatch(index -> restarts.get(index) - restartsWhenWorking.get(index) >= CRASH_LOOP_RESTARTS);
    }

    private static String text(SupervisorReports.Miss miss) {
        return switch (miss) {
            case REFUSED -> "the connection is refused";
            case TIMED_OUT -> "no answer comes in time";
            case WRONG_ANSWER -> "the answer is not the expected one";
            case MISS_UNSPECIFIED, UNRECOGNIZED -> "";
        };
    }

    private void begin(long nowNanos) {
        beganNanos = nowNanos;
        inherited = false;
        agentConnected = false;
        checkIsNew = false;
        passedNanos = Optional.empty();
    }

    /** Records whether the check has passed in this run of the container. */
    private void observe(Checks checks, long attachedNanos, long nowNanos) {
        boolean agentRestarted =
                passedNanos.filter(at -> attachedNanos - at > 0).isPresent();
        if (checks.pending() && agentConnected && startup.phase() == Phase.DONE && !agentRestarted) {
            // When the same agent reports a pending check after a finished start, a new start begins: the group has a
            // new check, or the application has started again inside its container.
            begin(nowNanos);
        }
        agentConnected = true;
        checkIsNew |= checks.pending();
        // A restarted agent reports the check as pending, but the time of the last pass can show that the check has
        // already passed in this run.
        boolean passedBeforeRestart = checks.pending()
                && passedNanos.isEmpty()
                && checks.lastPass().filter(this::isInThisRun).isPresent();
        if (passedBeforeRestart
                || (checks.passed() && (passedNanos.isPresent() || hasPassedInThisRun(checks, nowNanos)))) {
            passedNanos = Optional.of(nowNanos);
        }
    }

    /** Returns whether the pass came after the container's start, with a margin for the kubelet's imprecise times. */
    private boolean isInThisRun(Instant pass) {
        return start().since()
                .filter(since -> pass.isAfter(since.plus(ContainerStart.SLACK)))
                .isPresent();
    }

    /**
     * Returns whether a pass that the agent reports belongs to this run of the container. When nothing dates the pass,
     * it counts once the container has run for so long that the agent would have reported a failing check.
     */
    private boolean hasPassedInThisRun(Checks checks, long nowNanos) {
        if (checkIsNew) {
            return true;
        }
        if (checks.lastPass().isPresent()) {
            return isInThisRun(checks.lastPass().get());
        }
        if (checks.failed()) {
            // When the check fails and the agent names no earlier pass, a new leader of the operator needs another sign
            // that the start had ended: the pod has been ready, or the time for a start is over.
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
            case STARTED -> afterStartupProbe(checks, awaitsReadiness, nowNanos);
        };
    }

    /**
     * Returns the phase of a container that has passed its startup probe, or has none. While it waits for its check or
     * its readiness, it is protected from repairs for as long as the startup probe would have allowed. When the start is
     * over and the check is pending, the agent gets the time to run it. The check then counts as failing if the member has
     * passed it before, or if others pass it and the pod is no longer ready.
     */
    private Phase afterStartupProbe(Checks checks, boolean awaitsReadiness, long nowNanos) {
        if (passedNanos.isPresent() && !checks.pending()) {
            return Phase.DONE;
        }
        if (passedNanos.isEmpty()
                && checks.pending()
                && hasProvedReady()
                && pendingAgain.length(nowNanos).compareTo(checks.window()) >= 0) {
            return start().lostReadiness() && checks.passesElsewhere() ? Phase.FAILS_CHECK : Phase.UNCHECKED;
        }
        if (passedNanos.isPresent()) {
            return pendingAgain.length(nowNanos).compareTo(checks.window()) < 0 ? Phase.UNPROTECTED : Phase.FAILS_CHECK;
        }
        if (checks.passed() || checks.pending() || (awaitsReadiness && !hasBeenReady())) {
            return age(nowNanos).toSeconds() < start().probeSeconds() ? Phase.PROTECTED : Phase.UNPROTECTED;
        }
        return Phase.DONE;
    }

    /** Returns a message for the condition Stalled if the start has taken too long; empty while it has time. */
    Optional<String> overdue(long nowNanos) {
        if (startup.phase() == Phase.DONE || startup.phase() == Phase.FAILS_CHECK || passedNanos.isPresent()) {
            return Optional.empty();
        }
        String its = "Pod " + pod.name() + " has not started ";
        if (start().stage() == Stage.PREPARING) {
            return Optional.of(its + "in " + LONGEST_INIT.toMinutes()
                            + " minutes, and Fusebox keeps waiting. Check its events and its init containers.")
                    .filter(_ -> startup.isStarting() && age(nowNanos).compareTo(LONGEST_INIT) >= 0);
        }
        // While the startup probe runs, the start is not late, because the kubelet decides when its time is up.
        boolean late = start().stage() == Stage.STARTED && agentConnected && isPastLimit(nowNanos);
        if (!startup.miss().isEmpty()) {
            return Optional.of(
                            "Pod " + pod.name() + " has never passed the group's application check, because "
                                    + startup.miss()
                                    + ". It does not count as healthy. Read its log, and check the port and the request in detection.application.")
                    .filter(_ -> late || start().outlastedProbe());
        }
        String time = start().probeSeconds() == 0
                ? "in patienceSeconds and ten more minutes"
                : "in the " + start().probeSeconds() + " s that its startup probe allows";
        return Optional.of(its + time + ", so it does not count as healthy. Read its log, and check its probes and the"
                        + " group's application check.")
                .filter(_ -> late || start().outlastedProbe());
    }

    private boolean isPastLimit(long nowNanos) {
        long limitSeconds =
                start().probeSeconds() == 0 ? patienceSeconds + EXTRA_START_SECONDS : start().probeSeconds();
        return age(nowNanos).toSeconds() >= limitSeconds;
    }

    /** Returns whether a readiness probe has passed in this run. */
    private boolean hasProvedReady() {
        return start().readiness() != ContainerStart.Readiness.UNPROBED
                && (pod.ready() == ConditionStatus.TRUE || start().lostReadiness());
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
