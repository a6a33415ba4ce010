package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.wire.OperatorCodec;
import dev.fusebox.operator.ingest.MessageCheck;
import dev.fusebox.operator.ingest.RosterDiffEncoder;
import dev.fusebox.operator.ingest.RosterDiffs;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.OperatorMessage;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One gRPC stream between an agent and a replica. Messages wait while the path is broken, until the keep-alive gives up.
 * Each message must pass its receiver's validation.
 */
final class AgentStream extends ClientCall<AgentMessage, OperatorMessage> {
    private static final long DELAY_NANOS = World.nanos(0.001);

    final AgentPod pod;
    private final World world;
    private final SimProcess agent;
    private final Replica replica;
    private final RosterDiffEncoder diffs = new RosterDiffEncoder(new RosterDiffs());
    private final List<Runnable> inTransit = new ArrayList<>();
    private final int keepAliveSeconds;
    private Listener<OperatorMessage> listener = new Listener<>() {};
    private IdleSummary lastSummary = IdleSummary.getDefaultInstance();
    private int silentSeconds;
    private boolean closedAtAgent;

    AgentStream(World world, AgentPod pod, SimProcess agent, Replica replica) {
        this.world = world;
        this.pod = pod;
        this.agent = agent;
        this.replica = replica;
        // A ping comes every 10 s, and times out after 5 s.
        this.keepAliveSeconds = world.random.nextInt(5, 16);
    }

    @Override
    public void start(Listener<OperatorMessage> responses, Metadata headers) {
        listener = responses;
        if (!pod.hasPathTo(replica) || replica.process.hasEnded()) {
            agent.after(World.nanos(1), this::closeAtAgent);
        } else {
            transmit(replica.process, () -> toAgent(listener::onReady));
            keepAlive();
        }
    }

    @Override
    public void sendMessage(AgentMessage message) {
        pod.onSent(message);
        lastSummary = message.hasIdle() ? message.getIdle() : lastSummary;
        sendToOperator(message.hasIdle() ? withPace(message.getIdle().toBuilder()) : message);
    }

    /** Returns the summary that the agent sends every ten seconds while nothing changes. */
    AgentMessage repeatedSummary() {
        return withPace(repeated());
    }

    /** Returns that summary without the report of progress, which the hub would take for news after each jump. */
    AgentMessage paceSummary() {
        return withPace(repeated().clearProgress());
    }

    private IdleSummary.Builder repeated() {
        return lastSummary.toBuilder()
                .clearContactRequests()
                .clearLastAnswers()
                .clearFirstSteps()
                .clearFailure();
    }

    private AgentMessage withPace(IdleSummary.Builder summary) {
        pod.pace().ifPresent(summary::setPace);
        return AgentMessage.newBuilder().setIdle(summary).build();
    }

    void sendToOperator(AgentMessage message) {
        assertThat(MessageCheck.fault(message)).as(message::toString).isEmpty();
        transmit(replica.process, () -> replica.onMessage(this, message));
    }

    void sendToAgent(OperatorMessage message) {
        pod.onReceived(message);
        OperatorMessage encoded = diffs.encode(message);
        assertThat(OperatorCodec.decode(encoded)).as(encoded::toString).isPresent();
        toAgent(() -> listener.onMessage(encoded));
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        transmit(replica.process, () -> replica.onClosed(this));
        agent.after(0, this::closeAtAgent);
    }

    /** Closes the stream from the replica's side. */
    void reset() {
        toAgent(this::closeAtAgent);
    }

    @Override
    public void request(int messages) {}

    @Override
    public void halfClose() {}

    private void toAgent(Runnable arrival) {
        transmit(agent, () -> {
            if (!closedAtAgent) {
                arrival.run();
            }
        });
    }

    private void transmit(SimProcess receiver, Runnable arrival) {
        inTransit.add(() -> receiver.after(DELAY_NANOS, arrival));
        flush();
    }

    private void flush() {
        if (pod.hasPathTo(replica) && silentSeconds < keepAliveSeconds) {
            inTransit.forEach(Runnable::run);
            inTransit.clear();
        }
    }

    private void keepAlive() {
        flush();
        silentSeconds = pod.hasPathTo(replica) && agent.runs() && replica.process.runs() && !closedAtAgent
                ? 0
                : silentSeconds + 1;
        if (silentSeconds < keepAliveSeconds) {
            world.after(1, this::keepAlive);
        } else {
            agent.after(DELAY_NANOS, this::closeAtAgent);
            replica.process.after(DELAY_NANOS, () -> replica.onClosed(this));
        }
    }

    private void closeAtAgent() {
        if (!closedAtAgent) {
            closedAtAgent = true;
            listener.onClose(Status.UNAVAILABLE, new Metadata());
        }
    }
}
