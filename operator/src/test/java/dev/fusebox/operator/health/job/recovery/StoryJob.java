package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.job.pace.Departures;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.SupervisorReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The job of a story, with the table's state for it. It begins with the pods a1, b1 and c1 on the nodes x, y and z, whose
 * wrapped commands wait for their first epoch. No action takes effect unless the story says so, but the records of nodes are kept.
 */
final class StoryJob {
    static final String GROUP = "shop/cart";

    final StoryWorkload workload = new StoryWorkload();
    final StoryNodes nodes = new StoryNodes();
    final Map<String, StoryPod> pods = new TreeMap<>();
    final TestingSpec spec = new TestingSpec()
            .detection(Detection.newBuilder()
                    .setHangBurnWhenLifelessAfterSeconds(120)
                    .build());
    final TestingPolicy policy =
            new TestingPolicy(RemediationPolicy.Mode.ENFORCE).replace().nodeCondition(StoryNodes.CONDITION);

    /** The members that have voted against each pod. */
    final Map<String, List<String>> accusers = new TreeMap<>();

    /** The pods with a degraded link, each with what its job has lost beyond the time of a restart. */
    final Map<String, Optional<Double>> degraded = new TreeMap<>();

    final Set<String> slowNodes = new HashSet<>();
    final Set<String> soundNodes = new HashSet<>();
    final List<RepairHistory.Entry> repairs = new ArrayList<>();
    final List<HealthEvent> events = new ArrayList<>();

    long nowNanos = TimeUnit.DAYS.toNanos(1);
    int minMembers = 3;
    int userLimit;
    long epoch;
    Fuse fuse = Fuse.NONE;
    Set<String> members = Set.of();
    Optional<Instant> lastBurn = Optional.empty();
    boolean leading = true;
    boolean takingOver;
    boolean burntAsLifeless;
    boolean commandsMayRun;
    boolean hasWitness;
    boolean fenceIsStored = true;
    boolean repairUnderWay;
    Optional<Removal> refused = Optional.empty();
    RecoveryState state = RecoveryState.restored(Attempts.EMPTY, false, false);
    Actions actions = Actions.NONE;

    private final RecoveryTable table;
    private long startedNanos;
    private Observation.FailureReport failure = noFailure();

    StoryJob(RecoveryTable table) {
        this.table = table;
        Map.of("a1", "x", "b1", "y", "c1", "z")
                .forEach((name, node) -> create(name, node).start());
    }

    StoryPod create(String name, String node) {
        pods.put(name, new StoryPod(name, node));
        pod(name).createdAt = Optional.of(wall());
        pod(name).supervised = workload.wrapsCommands;
        return pod(name);
    }

    StoryPod pod(String name) {
        return Objects.requireNonNull(pods.get(name), "the story has no pod " + name);
    }

    void remove(String name) {
        pods.remove(name);
        accusers.remove(name);
    }

    /** Evicts the pod, and records the repair if the table has ordered it. */
    void evict(String name) {
        actions.replacements()
                .filter(order -> order.pod().name().equals(name))
                .forEach(order -> repairs.addFirst(
                        new RepairHistory.Entry(order.removal().id().text(), "Evict", name, wall())));
        pod(name).deletion = Optional.of(
                new CommandFact.Deletion(wall().plusSeconds(StoryPod.GRACE_SECONDS), StoryPod.GRACE_SECONDS));
    }

    /** Taints the node for the move that the table has ordered. */
    void taint(String node) {
        Removal move = actions.replacements()
                .filter(order ->
                        order.rung() == Rung.ANOTHER_NODE && order.pod().node().equals(node))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no pod is to leave node " + node))
                .removal();
        int round = BadNodeMark.nextRound(nodes.named(node).orElseThrow(), wall());
        RemovalId id =
                new RemovalId(move.id().kind(), move.id().epoch(), move.id().rank(), round);
        nodes.tainted.put(node, new BadNodeMark(GROUP, id, move.ground().text(), wall()));
        nodes.note(node, wall(), NodeRecord.What.LEFT, GROUP);
    }

    /** Lifts the node's taint, and notes a wait for room that the table has given up. */
    void reopen(String node) {
        if (actions.releases().stream()
                .anyMatch(release ->
                        release.node().equals(node) && release.reopening().waitedForRoom())) {
            nodes.note(node, wall(), NodeRecord.What.NO_ROOM, GROUP);
        }
        nodes.tainted.remove(node);
    }

    /** Begins the next epoch with the live pods that the operator hears. */
    void beginEpoch() {
        epoch++;
        fuse = Fuse.FORMING;
        failure = noFailure();
        burntAsLifeless = false;
        hasWitness = false;
        refused = Optional.empty();
        members = PodUids.uids(
                pods.keySet(), name -> pod(name).attached && fact(name).live());
        members.forEach(name -> pod(name).agentEpoch = epoch);
        state = state.afterEpochBegan(observe());
        decide();
    }

    void startCommands() {
        startedNanos = nowNanos;
        members.stream().map(this::pod).forEach(pod -> {
            pod.supervisor = Optional.of(SupervisorReport.State.RUNNING);
            pod.ranInEpoch = epoch;
        });
    }

    void start() {
        beginEpoch();
        startCommands();
        fuse = Fuse.INTACT;
        decide();
    }

    /** Ends the epoch. The commands that the operator hears end, and wait for the next one. */
    void burn() {
        fuse = Fuse.BURNT;
        lastBurn = Optional.of(wall());
        hasWitness = true;
        pods.values().stream()
                .filter(pod -> pod.attached && pod.supervisor.isPresent())
                .forEach(StoryPod::start);
    }

    void interrupt(Optional<Long> step, boolean newStage) {
        end(Attempt.End.INTERRUPTED, step, newStage, Attempt.Failure.NONE);
    }

    /**
     * Ends the epoch by a failure of the program.
     *
     * @param alone whether the culprit is the only cause, and so a suspect
     */
    void fail(
            Optional<Long> step,
            boolean newStage,
            String culprit,
            boolean alone,
            Attempt.Failure error,
            boolean killed) {
        failure = new Observation.FailureReport(
                culprit,
                error.exitCode(),
                killed,
                false,
                new Suspects(NodeRecord.What.CRASH, alone ? List.of(fact(culprit)) : List.of()));
        end(Attempt.End.FAILED, step, newStage, error);
    }

    /** Ends the epoch by a failure that no command has caused by itself, but which points to those pods. */
    void suspect(NodeRecord.What what, List<String> names) {
        failure = new Observation.FailureReport(
                "",
                0,
                false,
                false,
                new Suspects(what, names.stream().map(this::fact).toList()));
        if (what == NodeRecord.What.HANG) {
            interrupt(Optional.empty(), false);
        } else {
            end(Attempt.End.FAILED, Optional.empty(), false, new Attempt.Failure(3, 1, Optional.of(0)));
        }
    }

    void killContainer() {
        end(
                Attempt.End.INTERRUPTED,
                Optional.empty(),
                false,
                new Attempt.Failure(Attempt.Failure.KILLED_CONTAINER, 0, Optional.empty()));
    }

    void request() {
        failure = new Observation.FailureReport("", 0, false, true, Suspects.NONE);
        end(Attempt.End.FAILED, Optional.empty(), false, new Attempt.Failure(2, 0, Optional.empty()));
    }

    private void end(Attempt.End end, Optional<Long> step, boolean newStage, Attempt.Failure error) {
        burn();
        Attempt.Run run = new Attempt.Run(runSeconds(), step, newStage);
        state = state.with(state.attempts()
                .with(new Attempt(
                        epoch,
                        wall(),
                        end,
                        run,
                        error,
                        failure.suspects().certain().map(Attempt.Suspect::of))));
    }

    /** The table decides after the first second, and at the end. */
    void pass(long seconds) {
        for (long part : new long[] {1, seconds - 1}) {
            nowNanos += TimeUnit.SECONDS.toNanos(part);
            if (part > 0) {
                decide();
            }
        }
    }

    void decide() {
        RecoveryTable.Outcome outcome = table.decide(state, observe());
        slowNodes.clear();
        soundNodes.clear();
        state = outcome.state();
        actions = outcome.actions();
        events.addAll(actions.events());
        actions.notes().forEach(note -> nodes.note(note.node(), note.at(), note.what(), GROUP));
        actions.withdrawnSince()
                .ifPresent(since -> nodes.records.replaceAll(
                        (node, record) -> nodes.tainted.containsKey(node) ? record : record.without(GROUP, since)));
    }

    Stalls stalls() {
        return RecoveryStalls.of(state, observe(), runSeconds(), "its members");
    }

    Instant wall() {
        return Instant.EPOCH.plusNanos(nowNanos);
    }

    private long runSeconds() {
        return TimeUnit.NANOSECONDS.toSeconds(nowNanos - startedNanos);
    }

    private PodFact fact(String name) {
        return pod(name).fact(workload);
    }

    private Observation observe() {
        GroupSpec stored = spec.minMembers(minMembers).policy(policy.policy()).spec();
        List<PodFact> all = pods.keySet().stream().map(this::fact).toList();
        List<PodFact> live = all.stream().filter(PodFact::live).toList();
        Map<String, PodFact> byUid = all.stream().collect(Collectors.toMap(PodFact::uid, pod -> pod));
        List<String> unkillable =
                pods.keySet().stream().filter(name -> pod(name).unkillable).toList();
        StoryAgents agents = new StoryAgents(this);
        GroupSpec group = stored.forType(Optional.of(
                GroupType.of(stored, all, pod -> agents.supervisors(pod).supervise(pod, stored.key()))));
        Suspects suspect = new Suspects(
                failure.suspects().what(),
                failure.suspects().pods().stream()
                        .map(pod -> byUid.getOrDefault(pod.uid(), pod))
                        .toList());
        RepairHistory made = new RepairHistory("", List.copyOf(repairs), false);
        return new Observation(
                nowNanos,
                wall(),
                leading,
                group,
                new Observation.Epoch(epoch, fuse, phase(group), members, burntAsLifeless),
                new GroupPods(all, byUid, live, live, minMembers, OptionalInt.empty()),
                agents,
                nodes,
                new Observation.Barrier(commandsMayRun, unkillable, agents),
                new Observation.FailureReport(
                        failure.podName(), failure.exitCode(), failure.killed(), failure.requested(), suspect),
                new RepairResults(
                        refused, repairUnderWay, Optional.of(made).filter(_ -> !repairs.isEmpty()), nodes.tainted),
                new Departures(
                        degraded.entrySet().stream()
                                .filter(pod -> pods.containsKey(pod.getKey())
                                        && fact(pod.getKey()).live())
                                .map(pod -> new Departures.Candidate(fact(pod.getKey()), pod.getValue()))
                                .toList(),
                        Set.of(),
                        slowNodes,
                        soundNodes));
    }

    private GroupPhase phase(GroupSpec group) {
        if (takingOver) {
            return GroupPhase.TAKING_OVER;
        }
        return switch (fuse) {
            case NONE -> GroupPhase.GATHERING;
            case FORMING -> GroupPhase.FORMING;
            case INTACT -> GroupPhase.INTACT;
            case BURNT -> group.reformsAutomatically() ? GroupPhase.GATHERING : GroupPhase.AWAITING_RESUME;
        };
    }

    private static Observation.FailureReport noFailure() {
        return new Observation.FailureReport("", 0, false, false, Suspects.NONE);
    }
}
