package dev.fusebox.world.cluster;

import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.hub.HubEffect;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.requests.ExitAnswers;
import dev.fusebox.operator.kubernetes.requests.KubernetesApi;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.leader.Leadership;
import dev.fusebox.operator.leader.LeadershipListener;
import dev.fusebox.operator.leader.Redirects;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.operator.status.EventComposer;
import dev.fusebox.operator.status.GroupEvent;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One operator process: the real hub, election and repair worker, without their threads and sockets. */
public final class Replica implements LeadershipListener {
    private static final long BUSY_TICK_NANOS = World.nanos(0.5);

    /** The node of a member on which this replica runs. By default it has a node of its own, without faults. */
    public Optional<SimNode> node = Optional.empty();

    final String name;
    final SimProcess process;
    final Leadership leadership;
    final Hub hub;
    final ApiLink link;
    final ReplicaElection election;

    private final World world;
    private final Redirects redirects;
    private final Informers informers;
    private final ReplicaWorker worker;
    private final ReplicaMarks marks;
    private final ExitAnswers exits;
    private final Map<String, AgentStream> streams = new TreeMap<>();
    private final List<HubInput> inbox = new ArrayList<>();

    /** True in a turn of skipped time, until the hub has had an effect. */
    private boolean idle;

    /** True in all of that turn. Each effect stirs the world, but a status does so only when it is stored. */
    private boolean skipping;

    /** The election's clock leaves skipped time out. This is how much of it there was when the term began. */
    private long skippedBeforeTermNanos;

    Replica(World world, String name) {
        this.world = world;
        this.name = name;
        process = new SimProcess(world);
        leadership = new Leadership(process::nowNanos);
        redirects = new Redirects(leadership, name + ":7443", world.random.split());
        hub = new Hub(world.grants, now(), this::execute);
        link = new ApiLink(world);
        informers = new Informers(world, this);
        worker = new ReplicaWorker(world, this);
        marks = new ReplicaMarks(world, this);
        KubernetesApi api = new KubernetesApi(
                link::sendBesideRepairs, "fusebox-system", name, () -> new Read.Found<>(true), world::wall);
        exits = new ExitAnswers(api::pod, read -> process.after(link.readNanos(), read), this::send);
        process.after(0, this::tick);
        election = new ReplicaElection(world, this, worker);
    }

    /** Stops the process for that long, as a long garbage collection does. */
    public void pause(double seconds) {
        world.log("operator " + name + " pauses");
        process.setFrozen(true);
        world.after(seconds, () -> process.setFrozen(false));
    }

    /** Cuts this replica alone off from the API server, for that long. */
    public void cutOff(double seconds) {
        world.log("operator " + name + " loses the API server");
        link.cutOff = true;
        world.after(seconds, () -> link.cutOff = false);
    }

    /** Ends the connections of the watches without an error. */
    public void silenceWatches() {
        world.log("the watches of operator " + name + " go silent");
        informers.silence();
    }

    void readWorkloads() {
        ReplicaWorkloads.start(world, this, informers);
    }

    void delayWatches(double seconds) {
        informers.delay(seconds);
    }

    public int attachedAgents() {
        return streams.size();
    }

    /** Kills the process, which its kubelet starts again. */
    public void crash() {
        streams.values().forEach(AgentStream::reset);
        lose(5);
    }

    /** Ends the process without a word to its agents. A new one starts after that time. */
    public void lose(double seconds) {
        world.log("operator " + name + " ends");
        end();
        world.operators.restart(name, seconds);
    }

    void end() {
        process.end();
        worker.end();
        marks.end();
        election.end();
    }

    boolean isRepairing() {
        return worker.isRunning();
    }

    /** Returns whether the watches seem connected, but deliver nothing. */
    boolean hasSilentWatches() {
        return informers.isSilent();
    }

    Moment now() {
        return new Moment(
                nowNanos(), world.wall(), leadership.isLeader(), leadership.sinceNanos() + skippedBeforeTermNanos);
    }

    /** Returns the hub's monotonic time, which includes skipped time. */
    long nowNanos() {
        return process.nowNanos() + world.alarms.skippedNanos();
    }

    boolean rests() {
        return process.runs() && link.isOpen() && !isRepairing();
    }

    /** Gives the hub the last of the renewals and the agents' messages that were skipped. */
    void catchUp() {
        Moment now = now();
        receiveInbox(now);
        hub.receive(new HubInput.LeaseWatch(true, now.nanos()), now);
        String renewed = String.valueOf(now.nanos());
        for (SimNode node : world.nodes) {
            if (node.reachesApi()) {
                long duration = World.nanos(SimNode.LEASE_SECONDS);
                hub.receive(new HubInput.LeaseSeen(node.name, renewed, duration, now.nanos()), now);
            }
        }
        streams.forEach((uid, stream) -> hub.receive(new HubInput.AgentReported(uid, stream.repeatedSummary()), now));
    }

    /** Gives the hub only the agents' reports of their pace, which cause no evaluation. Returns whether that has no effect. */
    boolean readsPaceWithoutEffect() {
        Moment now = now();
        return hasNoEffect(() -> streams.forEach(
                (uid, stream) -> hub.receive(new HubInput.AgentReported(uid, stream.paceSummary()), now)));
    }

    /** Returns whether the hub delays the write of a status. */
    boolean defersStatus() {
        return hub.all().stream().anyMatch(state -> !hub.latest(state.key()).equals(Optional.of(state)));
    }

    /** Lets the hub do what is due, and returns whether that has no effect. */
    boolean turnsWithoutEffect() {
        return hasNoEffect(this::turn);
    }

    private boolean hasNoEffect(Runnable work) {
        idle = true;
        skipping = true;
        work.run();
        skipping = false;
        boolean stayedIdle = idle;
        idle = false;
        return stayedIdle;
    }

    void submit(HubInput input) {
        if (inbox.isEmpty()) {
            process.after(0, this::turn);
        }
        inbox.add(input);
    }

    private void turn() {
        Moment now = now();
        receiveInbox(now);
        if (hub.advance(now) && world.operators.busy && !idle) {
            hub.tickEnded(
                    new Moment(now.nanos() + BUSY_TICK_NANOS, now.wall(), now.leading(), now.leadingSinceNanos()));
        }
    }

    private void receiveInbox(Moment now) {
        while (!inbox.isEmpty()) {
            hub.receive(inbox.removeFirst(), now);
        }
    }

    private void tick() {
        turn();
        process.after(hub.nextDeadlineNanos() - nowNanos(), this::tick);
    }

    private void execute(HubEffect effect) {
        if (idle && effect instanceof HubEffect.RunTask(Task.Ask review) && world.api.forbidden.isEmpty()) {
            // The hub reviews its rights every ten minutes, and the model grants them all.
            inbox.add(new HubInput.TaskEnded(review, Result.DONE));
            return;
        }
        if (skipping && !(effect instanceof HubEffect.WriteStatus)) {
            world.alarms.stir();
        }
        idle = false;
        switch (effect) {
            case HubEffect.Send(AgentPush push) -> send(push);
            case HubEffect.AnswerExit question -> exits.answer(question);
            case HubEffect.WriteStatus(String key) -> informers.enqueue(key);
            case HubEffect.Emit emit -> {
                GroupEvent event = EventComposer.of(emit.event());
                world.operators.events.add(event.reason());
                world.log("  event " + event.reason() + ": " + event.message());
            }
            case HubEffect.Dropped drop -> world.log("  a message of " + drop.uid() + " is dropped: " + drop.reason());
            case HubEffect.RankReported reported -> informers.pods.reported(reported.uid(), reported.report());
            case HubEffect.OrderAnswered answer -> worker.onAnswer(answer.result());
            case HubEffect.RunTask(Task task) -> worker.start(task);
            case HubEffect.RunMark mark -> marks.start(mark.task());
            case HubEffect.Defect defect -> throw defect.cause();
        }
    }

    void send(AgentPush push) {
        Optional.ofNullable(streams.get(push.uid())).ifPresent(stream -> stream.sendToAgent(push.message()));
    }

    boolean isAttached(AgentStream stream) {
        return stream.equals(streams.get(stream.pod.uid()));
    }

    void onMessage(AgentStream stream, AgentMessage message) {
        if (message.hasHello()) {
            redirects.onAttach().ifPresentOrElse(refusal -> refuse(stream, refusal), () -> {
                Optional.ofNullable(streams.put(stream.pod.uid(), stream)).ifPresent(AgentStream::reset);
                submit(new HubInput.AgentAttached(message.getHello()));
            });
        } else if (isAttached(stream)) {
            submit(new HubInput.AgentReported(stream.pod.uid(), message));
        }
    }

    void onClosed(AgentStream stream) {
        if (streams.remove(stream.pod.uid(), stream)) {
            submit(new HubInput.AgentDetached(stream.pod.uid()));
        }
    }

    private void refuse(AgentStream stream, Refusal refusal) {
        stream.sendToAgent(OperatorMessage.newBuilder().setRefusal(refusal).build());
        onClosed(stream);
    }

    @Override
    public void leading(long term) {
        world.log("operator " + name + " leads, term " + term);
        skippedBeforeTermNanos = world.alarms.skippedNanos();
        submit(new HubInput.RoleChanged(true));
        informers.reconcileAll();
    }

    @Override
    public void suspended() {
        world.log("operator " + name + " is suspended");
    }

    @Override
    public void resumed() {
        world.log("operator " + name + " resumes");
        informers.reconcileAll();
    }

    @Override
    public void following() {
        world.log("operator " + name + " follows");
        submit(new HubInput.RoleChanged(false));
        List.copyOf(streams.values()).forEach(stream -> refuse(stream, redirects.toLeader(streams.size())));
    }
}
