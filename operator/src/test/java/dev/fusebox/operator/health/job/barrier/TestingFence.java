package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RunOptions;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.job.barrier.AwaitedPod.Reason;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.LastAnswer;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReport.OnJoin;
import dev.fusebox.proto.v1.SupervisorReport.State;
import dev.fusebox.proto.v1.SupervisorReports;
import dev.fusebox.proto.v1.VerdictKind;
import dev.fusebox.proto.v1.WitnessRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The fence of four pods, on a virtual clock in milliseconds. The timeout is 4 s and the grace 10 s, so the fence time is 14 s. A pod's grace period is 60 s, and a hard lease 30 s. The fence sees a change at the next {@link #evaluate}.
 */
final class TestingFence {
    static final String A = "a";
    static final String B = "b";
    static final String C = "c";
    static final String D = "d";
    static final long FOR_EVER = Long.MAX_VALUE;
    static final long ENDED = Long.MIN_VALUE;

    private static final String GROUP = "shop/cart";
    private static final List<String> ALL = List.of(A, B, C, D);
    /** A monotonic clock has no fixed origin. */
    private static final long ORIGIN_NANOS = 7_000_000_000_000L;

    final TestingSpec spec = new TestingSpec().detection(detection(4_000).build());
    final Set<String> members = new HashSet<>();
    final Set<String> joinedLate = new HashSet<>();
    final Set<String> excused = new HashSet<>();
    final CommandDeadlines fence;
    boolean leading = true;

    private final AgentStates agents = new AgentStates();
    private final Map<String, PodFact> pods = new TreeMap<>();
    private final Map<String, NodeState> nodes = new HashMap<>();
    private final Map<String, Suspicion> suspicions = new HashMap<>();
    private final List<AgentPush> sent = new ArrayList<>();
    private long epoch;
    private Fuse fuse = Fuse.NONE;
    private boolean inherited;
    private long nowMillis;

    /** Creates a group without an epoch, whose agents have not attached. */
    TestingFence() {
        this(Optional.empty());
    }

    private TestingFence(Optional<StoredFence> stored) {
        fence = new CommandDeadlines(GROUP, stored, agents, nanos(0));
        ALL.forEach(this::add);
    }

    /** Returns a job whose commands run in epoch 1. */
    static TestingFence running() {
        return new TestingFence().start();
    }

    /** Returns a job whose commands have started under the hard lease. */
    static TestingFence leased() {
        return new TestingFence().replace(Mode.ENFORCE).start();
    }

    /** Returns a job that got its hard lease while it ran, so that no command is known to hold it. */
    static TestingFence leasedAfterStart() {
        return running().replace(Mode.ENFORCE).evaluate();
    }

    /** Returns a new leader that finds epoch 1 burnt, before its first evaluation. */
    static TestingFence successor(Optional<StoredFence> stored) {
        return new TestingFence(stored).inherit(1, Fuse.BURNT);
    }

    private TestingFence start() {
        ALL.forEach(uid -> attach(uid, supervisor(State.WAITING)));
        beginEpoch(1).evaluate();
        ALL.forEach(uid -> says(uid, report(FuseState.INTACT))
                .says(uid, supervisor(State.RUNNING).setEpoch(1)));
        return evaluate();
    }

    // ---- the operator ----

    TestingFence at(long millis) {
        nowMillis = millis;
        return this;
    }

    TestingFence evaluate() {
        GroupSpec current = spec.spec();
        FenceInput.Epoch state = new FenceInput.Epoch(
                new EpochState(epoch, fuse),
                inherited,
                Set.copyOf(members),
                joinedLate::contains,
                pod -> excused.contains(pod.uid()),
                ConfirmedContacts.hardLeaseMilliseconds(current, current.detection()),
                () -> List.copyOf(suspicions.values()));
        Evaluation now = Evaluation.of(groupPods(), Set.of(), nanos(nowMillis), Instant.ofEpochMilli(nowMillis));
        fence.update(new FenceInput(
                now, current, state, List.copyOf(sent), node -> nodes.getOrDefault(node, NodeState.READY), leading));
        sent.clear();
        return this;
    }

    TestingFence replace(Mode mode) {
        spec.policy(new TestingPolicy(mode).replace().policy());
        return this;
    }

    TestingFence beginEpoch(long number) {
        epoch = number;
        fuse = Fuse.INTACT;
        inherited = false;
        members.addAll(pods.keySet());
        return this;
    }

    TestingFence inherit(long number, Fuse state) {
        epoch = number;
        fuse = state;
        inherited = true;
        members.clear();
        return this;
    }

    TestingFence endEpoch() {
        fuse = Fuse.BURNT;
        members.clear();
        return this;
    }

    /** Lets the epoch go on without the pod. */
    TestingFence drop(String uid) {
        members.remove(uid);
        return this;
    }

    /** Cuts the pod off, ends the epoch with B as the witness, and evaluates. */
    TestingFence lose(String uid) {
        return detach(uid).endEpoch().burn(B).evaluate();
    }

    TestingFence suspect(String uid, VerdictKind verdict) {
        suspicions.put(uid, new Suspicion(uid, verdict, 2, 3, 1_000, false, List.of()));
        return this;
    }

    TestingFence acquit(String uid) {
        suspicions.remove(uid);
        return this;
    }

    TestingFence sendRoster(String uid, long revision, int hardLeaseMillis) {
        Roster.Builder roster = Roster.newBuilder().setRevision(revision).setHardLeaseMilliseconds(hardLeaseMillis);
        sent.add(new AgentPush(
                uid, OperatorMessage.newBuilder().setRoster(roster).build()));
        return this;
    }

    // ---- Kubernetes ----

    TestingFence add(String uid) {
        pods.put(
                uid,
                new TestingPod(uid)
                        .named(uid)
                        .on(uid)
                        .labels(Map.of("app", "cart"))
                        .command(command(true, true, Optional.empty()))
                        .fact());
        return this;
    }

    TestingFence change(String uid, UnaryOperator<TestingPod> change) {
        pods.put(uid, change.apply(TestingPod.like(pod(uid))).fact());
        return this;
    }

    TestingFence unsupervised(String uid) {
        return change(uid, pod -> pod.command(command(false, true, Optional.empty())));
    }

    TestingFence containerRuns(String uid, boolean runs) {
        return change(
                uid, pod -> pod.command(command(true, runs, pod(uid).command().deletion())));
    }

    /** Sets a final phase, and leaves the state of the command's container as it is. */
    TestingFence finish(String uid, boolean mayFinish) {
        return change(
                uid,
                pod -> pod.finished(true)
                        .containers(new PodFact.Containers(true, OptionalInt.empty(), 0, "", mayFinish, false)));
    }

    TestingFence delete(String uid, long graceSeconds) {
        return delete(uid, graceSeconds, nowMillis + graceSeconds * 1_000);
    }

    TestingFence delete(String uid, long graceSeconds, long deadlineMillis) {
        CommandFact before = pod(uid).command();
        var deletion = Optional.of(new CommandFact.Deletion(Instant.ofEpochMilli(deadlineMillis), graceSeconds));
        return change(uid, pod -> pod.ending(true).command(command(before.supervised(), before.running(), deletion)));
    }

    TestingFence deleteByForce(String uid) {
        pods.remove(uid);
        return drop(uid);
    }

    TestingFence nodeOf(String uid, NodeState state) {
        nodes.put(uid, state);
        return this;
    }

    // ---- the agents ----

    TestingFence attach(String uid, SupervisorReport.Builder supervisor, GroupReport.Builder... reports) {
        AgentHello.Builder hello =
                hello(uid).setSupervisors(SupervisorReports.newBuilder().addReports(supervisor));
        List.of(reports).forEach(hello::addGroups);
        agents.attached(hello.build(), nanos(nowMillis));
        return this;
    }

    /** Attaches an agent to which no supervisor has reported. */
    TestingFence attach(String uid) {
        agents.attached(
                hello(uid)
                        .setSupervisors(SupervisorReports.getDefaultInstance())
                        .build(),
                nanos(nowMillis));
        return this;
    }

    TestingFence detach(String uid) {
        agents.detached(uid, nanos(nowMillis));
        return this;
    }

    TestingFence hear(String uid) {
        agents.onContact(uid, nanos(nowMillis));
        return this;
    }

    TestingFence says(String uid, SupervisorReport.Builder supervisor) {
        agents.supervisors(
                uid, SupervisorReports.newBuilder().addReports(supervisor).build());
        return hear(uid);
    }

    TestingFence says(String uid, GroupReport.Builder report) {
        agents.report(uid, report.setGroupEpoch(groupEpoch(epoch)).build());
        return hear(uid);
    }

    TestingFence burn(String uid) {
        return says(uid, report(FuseState.BURNT).setTookPart(true));
    }

    /** Reports when the witnesses last answered a request of A. */
    TestingFence lastAnswered(WitnessRequest.Builder request, long atMillis, String... witnesses) {
        LastAnswer last = LastAnswer.newBuilder()
                .setMember(A)
                .setRequest(request)
                .setAgeMilliseconds(Math.toIntExact(nowMillis - atMillis))
                .build();
        List.of(witnesses).forEach(witness -> fence.onLastAnswer(witness, last, nanos(nowMillis)));
        return this;
    }

    boolean confirm(String uid, ContactRequest.Builder request) {
        return fence.confirm(uid, pods.containsKey(uid), request.build(), nanos(nowMillis));
    }

    // ---- the fence's answers ----

    long mayRunUntil(String uid) {
        return millis(fence.mayRunUntilNanos(uid));
    }

    long onDeadNodeUntil(String uid, long confirmedMillis, Optional<Long> toldMillis) {
        return millis(fence.onDeadNodeUntilNanos(
                pod(uid), new Fence.Silence(nanos(confirmedMillis), toldMillis.map(TestingFence::nanos))));
    }

    /** Returns why an epoch of new pods would wait for this one. */
    Optional<Reason> awaited(String uid) {
        return fence.awaited(Set.of()).stream()
                .filter(pod -> pod.name().equals(uid))
                .map(AwaitedPod::reason)
                .findAny();
    }

    boolean awaitsUnseenPod() {
        return !fence.awaited(Set.copyOf(ALL)).isEmpty();
    }

    Optional<StoredFence> toStore() {
        return fence.toStore(groupPods());
    }

    // ---- values ----

    static Detection.Builder detection(int timeoutMillis) {
        return Detection.newBuilder().setUnresponsiveTimeoutMilliseconds(timeoutMillis);
    }

    static SupervisorReport.Builder supervisor(State state) {
        return SupervisorReport.newBuilder()
                .setState(state)
                .setGraceMilliseconds(10_000)
                .setFenceMilliseconds(14_000)
                .setOnJoin(OnJoin.BURN);
    }

    static GroupReport.Builder report(FuseState state) {
        return GroupReport.newBuilder()
                .setGroupEpoch(groupEpoch(1))
                .setRevision(1)
                .setFuse(state);
    }

    static WitnessRequest.Builder request(long epoch) {
        return WitnessRequest.newBuilder()
                .setGroupEpoch(groupEpoch(epoch))
                .setRevision(1)
                .setWitnesses(3)
                .setHeldMilliseconds(30_000);
    }

    static ContactRequest.Builder contact(long epoch) {
        return ContactRequest.newBuilder().setGroupEpoch(groupEpoch(epoch)).setHeldMilliseconds(30_000);
    }

    /** Returns a record of epoch 1. */
    static Optional<StoredFence> stored(
            long fenceMillis, long gracePeriodSeconds, int hardLeaseMillis, String... uids) {
        Set<String> hashes = Set.of(uids).stream().map(StoredFence::hash).collect(Collectors.toSet());
        return Optional.of(new StoredFence(1, hashes, fenceMillis, gracePeriodSeconds, hardLeaseMillis, List.of()));
    }

    private static CommandFact command(boolean supervised, boolean running, Optional<CommandFact.Deletion> deletion) {
        return new CommandFact(
                supervised,
                running,
                !running,
                60,
                deletion,
                Optional.empty(),
                RunRules.NONE,
                false,
                false,
                RunOptions.NONE);
    }

    private static AgentHello.Builder hello(String uid) {
        return AgentHello.newBuilder().setMember(uid).setNamespace("shop");
    }

    private static GroupEpoch groupEpoch(long number) {
        return GroupEpoch.newBuilder().setGroup(GROUP).setEpoch(number).build();
    }

    private PodFact pod(String uid) {
        return Objects.requireNonNull(pods.get(uid));
    }

    private GroupPods groupPods() {
        return GroupPods.of(List.copyOf(pods.values()), spec.spec(), agents, OptionalInt.empty());
    }

    private static long nanos(long millis) {
        return ORIGIN_NANOS + millis * 1_000_000;
    }

    private static long millis(long nanos) {
        return nanos == FOR_EVER || nanos == ENDED ? nanos : (nanos - ORIGIN_NANOS) / 1_000_000;
    }
}
