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
    /** Longer than a notice should take, so that a late notice is measured during the fault. */
    private static final Duration HOLD = Duration.ofMillis(3200);

    /** Long enough that a freeze does not count as a flap, which would extend the pod's timeout in the next run. */
    private static final Duration HOLD_FROZEN = Duration.ofSeconds(5);

    private static final Duration INTACT_TIMEOUT = Duration.ofMinutes(4);
    private static final Duration COLLECT = Duration.ofSeconds(60);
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
     * Waits until the group is intact and every application knows it: an agent starts before its application.
     *
     * @param turn selects the victim, round robin
     * @param sparedNode the node that a node fault never hits
     */
    public TrialSetup prepare(FaultKind fault, int members, int turn, String sparedNode) {
        GroupState intact = awaitIntact(members);
        List<MemberPod> pods = workload.pods();
        // After the previous trial, the group may be intact before the victim's replacement exists.
        for (long end = System.nanoTime() + INTACT_TIMEOUT.toNanos(); pods.size() != members; pods = workload.pods()) {
            if (System.nanoTime() - end > 0) {
                throw new CommandFailure(
                        pods.size() + " pods instead of " + members + " after " + INTACT_TIMEOUT.toSeconds() + " s");
            }
            Pause.sleep(POLL);
            intact = awaitIntact(members);
        }
        awaitApplications(pods, intact.epoch());
        List<MemberPod> candidates = fault == FaultKind.NODE ? oneOfEachNode(pods, sparedNode) : pods;
        if (candidates.isEmpty()) {
            throw new CommandFailure(
                    "no member runs on another node than " + sparedNode + "; use more nodes or members");
        }
        MemberPod victim = candidates.get(Math.floorMod(turn, candidates.size()));
        TrialSetup setup = new TrialSetup(fault, victim, pods, intact.epoch(), 0);
        return new TrialSetup(fault, victim, pods, intact.epoch(), view.ownStalls(setup.survivors()));
    }

    public FaultTime inject(TrialSetup setup) {
        hold = setup.fault() == FaultKind.HANG ? HOLD_FROZEN : HOLD;
        return faults.inject(setup.fault(), workload.namespace(), setup.victim());
    }

    /** Keeps the fault in place for a fixed time, without any work that could disturb the measurement. */
    public void hold(FaultTime injected) {
        Pause.until(injected.atNanos() + hold.toNanos());
    }

    /** Keeps the fault in place until the status shows the burn, however slow the machine is. */
    public void holdUntilBurnt(TrialSetup setup, FaultTime injected) {
        hold(injected);
        watch.await("burnt", state -> state.showsBurnOf(setup.epoch()), INTACT_TIMEOUT);
    }

    public void heal(TrialSetup setup) {
        faults.heal(setup.fault(), workload.namespace(), setup.victim());
    }

    /** Collects the survivors' notices. Waits for late ones, and for logs that are readable only after healing. */
    public Observation collect(TrialSetup setup, FaultTime injected, int run) {
        List<MemberPod> survivors = setup.survivors();
        List<SampleLog> logs = awaitLogged(LoggedNotice.BURNT, survivors, setup.epoch(), COLLECT);
        OptionalLong status = statusMillis(setup, injected);
        double stalls = view.ownStalls(survivors) - setup.ownStalls();
        return new Observation(outcome(setup, injected, run, logs, status, Math.max(stalls, 0), 0), logs);
    }

    /**
     * Waits until the group is intact in a later epoch, and collects the notices again.
     *
     * @return the outcome with all notices that came until then
     */
    public Observation restore(TrialSetup setup, FaultTime injected, Observation seen) {
        if (setup.fault().killsContainers()) {
            workload.deletePod(setup.victim().name());
        }
        GroupState intact = watch.await(
                "whole after the fault",
                state -> state.epoch() > setup.epoch()
                        && state.isIntact(setup.members().size()),
                INTACT_TIMEOUT);
        List<SampleLog> logs = awaitLogged(LoggedNotice.BURNT, setup.survivors(), setup.epoch(), COLLECT);
        Outcome before = seen.outcome();
        OptionalLong status = before.statusMillis().isPresent() ? before.statusMillis() : statusMillis(setup, injected);
        long otherBurns = intact.epoch() - setup.epoch() - 1;
        return new Observation(
                outcome(setup, injected, before.run(), logs, status, before.ownStalls(), otherBurns), logs);
    }

    /** Returns the first state in which a later epoch is intact. */
    public Optional<GroupState> reformed(TrialSetup setup) {
        return watch.states().stream()
                .filter(state -> state.epoch() > setup.epoch() && state.fuse().equals(GroupState.INTACT))
                .findFirst();
    }

    private GroupState awaitIntact(int members) {
        return watch.await("whole with " + members + " members", state -> state.isIntact(members), INTACT_TIMEOUT);
    }

    private void awaitApplications(List<MemberPod> pods, long epoch) {
        List<SampleLog> logs = awaitLogged(LoggedNotice.INTACT, pods, epoch, INTACT_TIMEOUT);
        if (podsThatLogged(LoggedNotice.INTACT, logs, epoch).size() < pods.size()) {
            throw new CommandFailure("FailureGroup " + watch.name() + ": not every application has heard of epoch "
                    + epoch + " after " + INTACT_TIMEOUT.toSeconds() + " s");
        }
    }

    /**
     * Returns the applications' logs once all contain the event for the epoch, or after the timeout. On busy nodes a
     * read may fail; the previous read of that log is then used.
     */
    private List<SampleLog> awaitLogged(String event, List<MemberPod> pods, long epoch, Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        Map<String, SampleLog> logs = new TreeMap<>();
        while (true) {
            view.logs(pods, LOG_SECONDS).forEach(log -> logs.put(log.pod(), log));
            boolean all = podsThatLogged(event, logs.values(), epoch).size() == pods.size();
            if (all || System.nanoTime() - deadlineNanos >= 0) {
                return List.copyOf(logs.values());
            }
            Pause.sleep(POLL);
        }
    }

    private OptionalLong statusMillis(TrialSetup setup, FaultTime injected) {
        return watch.states().stream()
                .filter(state -> state.showsBurnOf(setup.epoch()))
                .mapToLong(state -> millis(injected, state.arrivedNanos()))
                .findFirst();
    }

    private Outcome outcome(
            TrialSetup setup,
            FaultTime injected,
            int run,
            List<SampleLog> logs,
            OptionalLong status,
            double stalls,
            long otherBurns) {
        List<Outcome.Survivor> survivors = new ArrayList<>();
        for (MemberPod survivor : setup.survivors()) {
            List<LoggedNotice> notices = logs.stream()
                    .filter(log -> log.pod().equals(survivor.name()))
                    .flatMap(log -> log.all(LoggedNotice.BURNT, watch.name(), setup.epoch()).stream())
                    .toList();
            OptionalLong first = notices.stream()
                    .mapToLong(notice -> millis(injected, notice.atNanos()))
                    .min();
            survivors.add(new Outcome.Survivor(survivor.name(), notices.size(), first));
        }
        return new Outcome(
                setup.fault(), run, setup.epoch(), setup.victimName(), survivors, status, stalls, otherBurns);
    }

    /** Returns the pods that logged the event for the epoch. */
    private Set<String> podsThatLogged(String event, Collection<SampleLog> logs, long epoch) {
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

    private static long millis(FaultTime injected, long atNanos) {
        return Math.round((atNanos - injected.atNanos()) / 1e6);
    }
}
