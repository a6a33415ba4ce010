package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The hub with one job of supervised pods, in virtual time. Pods come and go at a Job controller's 20 per second. */
final class TestingJob {
    static final long GAP_MILLIS = 50;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** The messages about facts and rosters that each pod's agent has got. */
    final Map<String, List<OperatorMessage>> received = new HashMap<>();

    /** What the hub has given the repair worker to do, in order. */
    final List<Task> tasks = new ArrayList<>();

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMillis).thenComparingLong(Event::order));
    private final Set<String> attached = new HashSet<>();
    private final Map<String, Long> epochs = new HashMap<>();
    private final int size;
    private final String version;
    private final GroupSpec spec;
    private final Hub hub;
    private long nowMillis;
    private long order;
    private long messages;

    private record Event(long atMillis, long order, Runnable task) {}

    /** The messages to attached agents, and the sum of the group's size over its evaluations. */
    record Work(long messages, long evaluatedPods) {}

    TestingJob(int size) {
        this(size, RemediationPolicy.DEFAULT, "0.7.0");
    }

    /** Creates a job that may use every right, and whose agents state that version. */
    TestingJob(int size, RemediationPolicy policy, String version) {
        this.size = size;
        this.version = version;
        this.spec = new TestingSpec().minMembers(size).policy(policy).spec();
        Set<String> granted = Set.of(spec.namespace());
        this.hub = new Hub(new Grants(granted, granted, true, true), moment(), this::carryOut);
        receive(new HubInput.RoleChanged(true));
        run(70_000);
        receive(new HubInput.GroupRead(
                spec, RestoredStatus.of(new EpochState(0, Fuse.NONE)), Optional.of(RepairHistory.empty(spec))));
    }

    static String uid(int pod) {
        return "p" + (1_000 + pod);
    }

    long nowMillis() {
        return nowMillis;
    }

    GroupState state() {
        return hub.published(spec.key(), spec.uid()).orElseThrow();
    }

    Work measure(Runnable phase) {
        Work before = new Work(messages, hub.evaluatedPods());
        phase.run();
        return new Work(messages - before.messages(), hub.evaluatedPods() - before.evaluatedPods());
    }

    /** Creates the pods, and runs until the first epoch is intact. A pod's supervisor waits 4 s after its creation. */
    void start(long gapMillis) {
        for (int number = 0; number < size; number++) {
            int pod = number;
            after(pod * gapMillis, () -> changed(pod(pod, false, false)));
            after(pod * gapMillis + 3_000, () -> attach(pod));
            after(pod * gapMillis + 4_000, () -> {
                changed(pod(pod, true, false));
                supervisor(uid(pod), SupervisorReport.State.WAITING);
            });
        }
        runUntil(new EpochState(1, Fuse.INTACT));
    }

    /** Lets all attached agents report a burn. Their commands end within 3 s. */
    void burn() {
        for (int pod = 0; pod < size; pod++) {
            String uid = uid(pod);
            if (!attached.contains(uid)) {
                continue;
            }
            after(50 * pod / size, () -> report(uid, 1, FuseState.BURNT));
            after(100 + 3_000 * pod / size, () -> supervisor(uid, SupervisorReport.State.WAITING));
        }
    }

    /** Lets the last pod's command raise an error, which burns the fuse. */
    void crash() {
        CommandFailure.Builder failure = CommandFailure.newBuilder()
                .setSymptom(CommandFailure.Symptom.RAISED)
                .setBurntFuse(true);
        failure.getGroupEpochBuilder().setGroup(spec.key()).setEpoch(1);
        failure.getErrorBuilder().setExitCode(1);
        idle(uid(size - 1), IdleSummary.newBuilder().setFailure(failure));
        burn();
    }

    /** Lets the pod's agent report for two minutes that its application fails its check. */
    void failCheck(int pod) {
        IdleSummary.Builder summary =
                IdleSummary.newBuilder().setApplication(ApplicationState.APPLICATION_FAILED_STATE);
        AgentMessage message = AgentMessage.newBuilder().setIdle(summary).build();
        for (int millis = 0; millis < 120_000; millis += 10_000) {
            after(millis, () -> receive(new HubInput.AgentReported(uid(pod), message)));
        }
    }

    /** Begins to delete the first pods. Each agent ends 2 s later, and its pod is gone after 3 s. */
    void delete(int pods) {
        delete(pods, GAP_MILLIS, 2_100);
    }

    void delete(int pods, long gapMillis, long agentEndsMillis) {
        for (int number = 0; number < pods; number++) {
            int pod = number;
            after(100 + pod * gapMillis, () -> terminate(pod));
            after(agentEndsMillis + pod * gapMillis, () -> endAgent(pod));
            after(3_100 + pod * gapMillis, () -> receive(new HubInput.PodDeleted(uid(pod))));
        }
    }

    void terminate(int pod) {
        changed(pod(pod, true, true));
    }

    void endAgent(int pod) {
        supervisor(uid(pod), SupervisorReport.State.ENDED);
        detach(pod);
    }

    void attach(int pod) {
        attached.add(uid(pod));
        receive(new HubInput.AgentAttached(AgentHello.newBuilder()
                .setMember(uid(pod))
                .setNamespace(spec.namespace())
                .setAgentVersion(version)
                .setSupervisors(SupervisorReports.getDefaultInstance())
                .build()));
    }

    void detach(int pod) {
        attached.remove(uid(pod));
        receive(new HubInput.AgentDetached(uid(pod)));
    }

    TestingPod pod(int pod, boolean running, boolean ending) {
        Optional<CommandFact.Deletion> deletion =
                ending ? Optional.of(new CommandFact.Deletion(moment().wall().plusSeconds(30), 30)) : Optional.empty();
        return new TestingPod(uid(pod))
                .named("cart-" + pod)
                .labels(Map.of("app", "cart"))
                .on("node-" + pod)
                .running(running)
                .ending(ending)
                .command(new CommandFact(true, running, false, deletion));
    }

    void changed(TestingPod pod) {
        receive(new HubInput.PodChanged(pod.fact()));
    }

    void receive(HubInput input) {
        hub.receive(input, moment());
    }

    /** Lets the hub act on what it has received, without the passing of time. */
    void turn() {
        hub.advance(moment());
    }

    void run(long millis) {
        after(millis, () -> {});
        long end = nowMillis + millis;
        runUntil(() -> nowMillis >= end);
    }

    void runUntil(EpochState life) {
        runUntil(() -> hub.published(spec.key(), spec.uid())
                .filter(state -> state.life().equals(life))
                .isPresent());
    }

    void runToTheEnd() {
        runUntil(events::isEmpty);
    }

    private void runUntil(BooleanSupplier done) {
        long deadline = nowMillis + 200_000;
        while (!done.getAsBoolean()) {
            if (nowMillis > deadline) {
                throw new AssertionError("the job does not get on: " + state().waitingFor());
            }
            long nextEvent =
                    events.isEmpty() ? Long.MAX_VALUE : events.element().atMillis();
            nowMillis = Math.min(nextEvent, hub.nextDeadlineNanos() / NANOS_PER_MILLI);
            while (!events.isEmpty() && events.element().atMillis() <= nowMillis) {
                events.remove().task().run();
            }
            turn();
        }
    }

    private void after(long millis, Runnable task) {
        events.add(new Event(nowMillis + millis, order++, task));
    }

    private Moment moment() {
        return new Moment(nowMillis * NANOS_PER_MILLI, Instant.ofEpochMilli(nowMillis), true, 0);
    }

    private void carryOut(HubEffect effect) {
        switch (effect) {
            case HubEffect.Defect defect -> throw new AssertionError(defect.cause());
            case HubEffect.WriteStatus write -> {
                EpochState life = state().life();
                after(20, () -> receive(new HubInput.EpochStored(write.key(), spec.uid(), life)));
            }
            case HubEffect.Send(AgentPush push)
            when attached.contains(push.uid()) -> deliver(push.uid(), push.message());
            case HubEffect.RunTask(Task task) -> {
                tasks.add(task);
                after(20, () -> receive(new HubInput.TaskEnded(task, Result.DONE)));
            }
            default -> {}
        }
    }

    private void deliver(String uid, OperatorMessage message) {
        messages++;
        if (message.hasFact() || message.hasRoster()) {
            received.computeIfAbsent(uid, _ -> new ArrayList<>()).add(message);
        }
        if (message.hasRoster()) {
            acknowledge(uid, message.getRoster());
        }
    }

    private void acknowledge(String uid, Roster roster) {
        Long epoch = roster.getGroupEpoch().getEpoch();
        if (epoch.equals(epochs.put(uid, epoch))) {
            after(5, () -> report(uid, roster.getRevision(), FuseState.INTACT));
            return;
        }
        after(5, () -> report(uid, roster.getRevision(), FuseState.FORMING));
        after(250, () -> {
            report(uid, roster.getRevision(), FuseState.INTACT);
            supervisor(uid, SupervisorReport.State.RUNNING);
        });
    }

    private void report(String uid, long revision, FuseState fuse) {
        GroupReport.Builder report = GroupReport.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setGroup(spec.key()).setEpoch(epochs.getOrDefault(uid, 0L)))
                .setRevision(revision)
                .setFuse(fuse);
        if (fuse == FuseState.BURNT) {
            String last = uid(size - 1);
            report.getCauseBuilder()
                    .setKind(Cause.Kind.SIGNAL)
                    .setTrigger(Cause.Trigger.COMMAND_FAILED)
                    .addSubjects(last)
                    .setOrigin(last);
        }
        receive(new HubInput.AgentReported(
                uid, AgentMessage.newBuilder().setGroup(report).build()));
    }

    private void supervisor(String uid, SupervisorReport.State state) {
        SupervisorReport.Builder report = SupervisorReport.newBuilder()
                .setGroup(spec.key())
                .setState(state)
                .setGraceMilliseconds(30_000)
                .setFenceMilliseconds(90_000);
        idle(
                uid,
                IdleSummary.newBuilder()
                        .setSupervisors(SupervisorReports.newBuilder().addReports(report)));
    }

    private void idle(String uid, IdleSummary.Builder summary) {
        summary.setApplication(ApplicationState.APPLICATION_HEALTHY);
        receive(new HubInput.AgentReported(
                uid, AgentMessage.newBuilder().setIdle(summary).build()));
    }
}
