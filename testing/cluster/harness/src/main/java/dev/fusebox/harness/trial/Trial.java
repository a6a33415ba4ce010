package dev.fusebox.harness.trial;

import dev.fusebox.harness.cluster.FaultInjector;
import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.cluster.FaultTime;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.GroupWatch;
import dev.fusebox.harness.observe.LoggedNotice;
import dev.fusebox.harness.observe.MemberView;
import dev.fusebox.harness.observe.SampleLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The steps of a trial, in the order in which they are called: {@link #prepare}, {@link #inject}, {@link #hold},
 * {@link #heal}, {@link #collect}, {@link #restore}. For one thread.
 */
public final class Trial {
    /** Longer than any notice may take, so that a late one is seen as late. */
    private static final Duration HOLD = Duration.ofMillis(3200);

    /** Long enough that a freeze does not count as a flap, which would extend the pod's timeout in the next run. */
    private static final Duration HOLD_FROZEN = Duration.ofSeconds(5);

    private static final Duration WHOLE = Duration.ofSeconds(90);
    private static final Duration COLLECT = Duration.ofSeconds(12);
    private static final Duration POLL = Duration.ofMillis(400);

    /** Long enough to include the logs from the start of the epoch; notices are counted by epoch, not by time. */
    private static final int LOG_SECONDS = 600;

    private final FaultInjector faults;
    private final SampleWorkload workload;
    private final MemberView view;
    private final GroupWatch watch;
    private Duration hold = HOLD;

    public Trial(FaultInjector faults, SampleWorkload workload, MemberView view, GroupWatch watch) {
        this.faults = faults;
        this.workload = workload;
        this.view = view;
        this.watch = watch;
    }

    /**
     * Waits until the group is whole, and every application knows it: a pod's agent runs before its application does.
     *
     * @param turn victims take turns by it
     * @param sparedNode a fault of a node never hits this one
     */
    public TrialSetup prepare(FaultKind fault, int members, int turn, String sparedNode) {
        GroupState whole = awaitWhole(members);
        List<MemberPod> pods = workload.pods();
        // The last victim's group may be whole again before its replacement is there.
        for (long end = System.nanoTime() + WHOLE.toNanos(); pods.size() != members; pods = workload.pods()) {
            if (System.nanoTime() - end > 0) {
                throw new CommandFailure(
                        pods.size() + " pods instead of " + members + " after " + WHOLE.toSeconds() + " s");
            }
            Pause.sleep(POLL);
            whole = awaitWhole(members);
        }
        awaitApplications(pods, whole.epoch());
        List<MemberPod> candidates = fault == FaultKind.NODE ? oneOfEachNode(pods, sparedNode) : pods;
        if (candidates.isEmpty()) {
            throw new CommandFailure(
                    "no member runs on another node than " + sparedNode + "; use more nodes or members");
        }
        MemberPod victim = candidates.get(Math.floorMod(turn, candidates.size()));
        TrialSetup scene = new TrialSetup(fault, victim, pods, whole.epoch(), 0);
        return new TrialSetup(fault, victim, pods, whole.epoch(), view.ownStalls(scene.survivors()));
    }

    public FaultTime inject(TrialSetup scene) {
        hold = scene.fault() == FaultKind.HANG ? HOLD_FROZEN : HOLD;
        return faults.inject(scene.fault(), workload.namespace(), scene.victim());
    }

    /** Lets the fault stand until everyone should have been told. Nothing else runs meanwhile that could disturb. */
    public void hold(FaultTime effect) {
        Pause.until(effect.atNanos() + hold.toNanos());
    }

    public void heal(TrialSetup scene) {
        faults.heal(scene.fault(), workload.namespace(), scene.victim());
    }

    /** What the survivors were told. Waits for those that were not told yet, and for logs that come after healing. */
    public Observation collect(TrialSetup scene, FaultTime effect, int run) {
        List<MemberPod> survivors = scene.survivors();
        List<SampleLog> logs = awaitSaid(LoggedNotice.BURNT, survivors, scene.epoch(), COLLECT);
        OptionalLong status = statusMillis(scene, effect);
        double stalls = view.ownStalls(survivors) - scene.ownStalls();
        return new Observation(outcome(scene, effect, run, logs, status, Math.max(stalls, 0), 0), logs);
    }

    /**
     * Waits until the group is whole in a later epoch, and looks once more at what everyone was told.
     *
     * @return the outcome with all notices that came until then
     */
    public Observation restore(TrialSetup scene, FaultTime effect, Observation seen) {
        if (scene.fault().killsContainers()) {
            workload.deletePod(scene.victim().name());
        }
        GroupState whole = watch.await(
                "whole after the fault",
                state -> state.epoch() > scene.epoch()
                        && state.isWhole(scene.members().size()),
                WHOLE);
        List<SampleLog> logs = awaitSaid(LoggedNotice.BURNT, scene.survivors(), scene.epoch(), COLLECT);
        Outcome before = seen.outcome();
        OptionalLong status = before.statusMillis().isPresent() ? before.statusMillis() : statusMillis(scene, effect);
        long otherBurns = whole.epoch() - scene.epoch() - 1;
        return new Observation(
                outcome(scene, effect, before.run(), logs, status, before.ownStalls(), otherBurns), logs);
    }

    /** When the first state of a later epoch with a whole fuse arrived. */
    public Optional<GroupState> reformed(TrialSetup scene) {
        return watch.states().stream()
                .filter(state -> state.epoch() > scene.epoch() && state.fuse().equals(GroupState.INTACT))
                .findFirst();
    }

    private GroupState awaitWhole(int members) {
        return watch.await("whole with " + members + " members", state -> state.isWhole(members), WHOLE);
    }

    private void awaitApplications(List<MemberPod> pods, long epoch) {
        List<SampleLog> logs = awaitSaid(LoggedNotice.INTACT, pods, epoch, WHOLE);
        if (sayers(LoggedNotice.INTACT, logs, epoch).size() < pods.size()) {
            throw new CommandFailure("FailureGroup " + watch.name() + ": not every application has heard of epoch "
                    + epoch + " after " + WHOLE.toSeconds() + " s");
        }
    }

    /**
     * Returns the applications' logs once all contain the event for the epoch, or after the timeout. On busy nodes a
     * read may fail; the previous read of that log is then used.
     */
    private List<SampleLog> awaitSaid(String event, List<MemberPod> pods, long epoch, Duration patience) {
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        Map<String, SampleLog> logs = new TreeMap<>();
        while (true) {
            view.logs(pods, LOG_SECONDS).forEach(log -> logs.put(log.pod(), log));
            boolean all = sayers(event, logs.values(), epoch).size() == pods.size();
            if (all || System.nanoTime() - deadlineNanos >= 0) {
                return List.copyOf(logs.values());
            }
            Pause.sleep(POLL);
        }
    }

    private OptionalLong statusMillis(TrialSetup scene, FaultTime effect) {
        return watch.states().stream()
                .filter(state -> state.showsBurnOf(scene.epoch()))
                .mapToLong(state -> millis(effect, state.arrivedNanos()))
                .findFirst();
    }

    private Outcome outcome(
            TrialSetup scene,
            FaultTime effect,
            int run,
            List<SampleLog> logs,
            OptionalLong status,
            double stalls,
            long otherBurns) {
        List<Outcome.Survivor> survivors = new ArrayList<>();
        for (MemberPod survivor : scene.survivors()) {
            List<LoggedNotice> notices = logs.stream()
                    .filter(log -> log.pod().equals(survivor.name()))
                    .flatMap(log -> log.all(LoggedNotice.BURNT, watch.name(), scene.epoch()).stream())
                    .toList();
            OptionalLong first = notices.stream()
                    .mapToLong(notice -> millis(effect, notice.atNanos()))
                    .min();
            survivors.add(new Outcome.Survivor(survivor.name(), notices.size(), first));
        }
        return new Outcome(
                scene.fault(), run, scene.epoch(), scene.victimName(), survivors, status, stalls, otherBurns);
    }

    /** Returns the pods that logged the event for the epoch. */
    private Set<String> sayers(String event, Collection<SampleLog> logs, long epoch) {
        return logs.stream()
                .filter(log -> log.first(event, watch.name(), epoch).isPresent())
                .map(SampleLog::pod)
                .collect(Collectors.toSet());
    }

    private static List<MemberPod> oneOfEachNode(List<MemberPod> pods, String sparedNode) {
        return pods.stream()
                .map(MemberPod::node)
                .filter(node -> !node.equals(sparedNode))
                .distinct()
                .flatMap(node ->
                        pods.stream().filter(pod -> pod.node().equals(node)).limit(1))
                .toList();
    }

    private static long millis(FaultTime effect, long atNanos) {
        return Math.round((atNanos - effect.atNanos()) / 1e6);
    }
}
