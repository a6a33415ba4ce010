package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.OperatorIngestGrpc;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Refusal;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC server to which agents attach: one stream per agent, at most {@link #maxAgents}, each with bounded queues
 * and a rate limit. Thread-safe.
 */
public final class AgentGateway implements AgentSession.Sessions, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentGateway.class);
    /** Heap for 1000 agents with their pods and groups. A connection with TLS takes about 20 KB. */
    private static final double BYTES_PER_THOUSAND = 32 << 20;

    static final int MAX_AGENTS = maxAgents(Runtime.getRuntime().maxMemory());
    /** Agents refused for overload retry at a random time within this period. */
    private static final int OVERLOAD_MILLISECONDS = 10_000;

    /** Shortest retry delay for an agent that must first get a certificate, or request one again. */
    private static final int MIN_CERTIFICATE_MILLISECONDS = 2_000;

    private static final int MAX_CERTIFICATE_MILLISECONDS = 6_000;

    /** Above the message limit, so that an oversized message is counted instead of breaking the stream. */
    private static final int MAX_FRAME_BYTES = 4 * AgentGrpcMethods.MAX_BYTES;

    /** Unread bytes per agent. A fixed window also saves the pings with which gRPC would tune it. */
    private static final int WINDOW_BYTES = 64 * 1024;
    /** Interval of the pings that detect frozen or lost agents. A ping times out after half of it. */
    private static final int KEEPALIVE_SECONDS = 10;

    private final Map<String, AgentSession> sessions = new ConcurrentHashMap<>();
    private final AgentListener listener;
    private final DropListener dropped;
    private final AgentAttachGate admission;
    private final Consumer<String> quarantined;
    private final AgentQuarantine quarantine = new AgentQuarantine();
    private final RosterDiffs rosterDiffs = new RosterDiffs();
    private final LongSupplier clock;
    private final ExecutorService executor = Executors.newFixedThreadPool(2, run -> {
        Thread thread = new Thread(run, "agents");
        thread.setDaemon(true);
        return thread;
    });
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("backlog").factory());
    private final Server server;

    private Map<String, String> plannedFor = Map.of();
    private Displacement displacement = new Displacement(List.of(), plannedFor, 0);

    /**
     * Starts listening.
     *
     * @param port 0 for any
     * @param admission decides whether agents may attach
     * @param dropped counts dropped messages
     * @param quarantined receives the UID of each agent that is quarantined; must not block
     * @param others additional services on the same port
     * @param clock monotonic nanoseconds
     */
    public AgentGateway(
            int port,
            ServerCredentials credentials,
            AgentListener listener,
            AgentAttachGate admission,
            DropListener dropped,
            Consumer<String> quarantined,
            List<ServerServiceDefinition> others,
            LongSupplier clock)
            throws IOException {
        this(new InetSocketAddress(port), credentials, listener, admission, dropped, quarantined, others, clock);
    }

    /** Starts listening on one address only. */
    public AgentGateway(
            InetSocketAddress address,
            ServerCredentials credentials,
            AgentListener listener,
            AgentAttachGate admission,
            DropListener dropped,
            Consumer<String> quarantined,
            List<ServerServiceDefinition> others,
            LongSupplier clock)
            throws IOException {
        this.listener = listener;
        this.admission = admission;
        this.dropped = dropped;
        this.quarantined = quarantined;
        this.clock = clock;
        this.server = NettyServerBuilder.forAddress(address, credentials)
                .executor(executor)
                .maxInboundMessageSize(MAX_FRAME_BYTES)
                .flowControlWindow(WINDOW_BYTES)
                .maxConcurrentCallsPerConnection(1)
                .maxRstFramesPerWindow(100, 30)
                .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEPALIVE_SECONDS / 2, TimeUnit.SECONDS)
                .permitKeepAliveTime(5, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addService(service())
                .addServices(others.stream()
                        .map(other -> ServerInterceptors.intercept(other, ConnectionLimits::whileAnswering))
                        .toList())
                .build()
                .start();
        Backlog backlog = new Backlog(executor, () -> sessions.values().forEach(AgentSession::acknowledge));
        var unused = timer.scheduleWithFixedDelay(backlog::check, 0, Backlog.CHECK_MILLISECONDS, TimeUnit.MILLISECONDS);
    }

    /** Returns the number of agents that a heap of this size holds, in whole thousands. */
    static int maxAgents(long heapBytes) {
        return 1_000 * Math.clamp(Math.round(heapBytes / BYTES_PER_THOUSAND), 1, 1_000);
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return server.getPort();
    }

    /** Sends a message if the agent is attached. For a slow agent, only the newest message of each kind is kept. */
    public void push(String uid, OperatorMessage message) {
        AgentSession session = sessions.get(uid);
        if (session != null) {
            session.push(message);
        }
    }

    private ServerServiceDefinition service() {
        MethodDescriptor<AgentGrpcMethods.Incoming, OperatorMessage> method = AgentGrpcMethods.attach();
        return ServerServiceDefinition.builder(ServiceDescriptor.newBuilder(OperatorIngestGrpc.SERVICE_NAME)
                        .addMethod(method)
                        .build())
                .addMethod(method, this::attach)
                .build();
    }

    private ServerCall.Listener<AgentGrpcMethods.Incoming> attach(
            ServerCall<AgentGrpcMethods.Incoming, OperatorMessage> call, Metadata headers) {
        CallerIdentity caller = CallerIdentity.of(call);
        return ServerCalls.<AgentGrpcMethods.Incoming, OperatorMessage>asyncBidiStreamingCall(
                        responses -> attach(caller, (ServerCallStreamObserver<OperatorMessage>) responses))
                .startCall(call, headers);
    }

    private StreamObserver<AgentGrpcMethods.Incoming> attach(
            CallerIdentity caller, ServerCallStreamObserver<OperatorMessage> stream) {
        AgentSendQueue sendQueue = new AgentSendQueue(stream, rosterDiffs);
        stream.setOnReadyHandler(sendQueue::drain);
        return new AgentSession(this, sendQueue, caller, clock);
    }

    /**
     * Disconnects all agents, because this replica no longer serves them.
     *
     * @param refusal builds one agent's refusal from the total number of agents
     */
    public void dismissAll(IntFunction<Refusal> refusal) {
        List<AgentSession> all = List.copyOf(sessions.values());
        for (AgentSession session : all) {
            Refusal own = refusal.apply(all.size());
            session.dismissed(own, Status.UNAVAILABLE.withDescription(own.getReason()));
        }
    }

    /** Counts a refused message against the agent, and quarantines the agent if there were too many. */
    public void refused(String uid, DropReason reason) {
        if (!quarantine.strike(uid, reason.weight(), clock.getAsLong())) {
            return;
        }
        LOG.warn(
                "agent={} is disconnected for 1 to 16 minutes: the operator dropped too many of its messages, the last with reason {}",
                uid,
                reason.text());
        quarantined.accept(uid);
        AgentSession session = sessions.get(uid);
        if (session != null) {
            Refusal refusal = inQuarantine(uid);
            session.dismissed(
                    refusal,
                    Status.RESOURCE_EXHAUSTED.withDescription(
                            refusal.getReason() + ", the last with reason " + reason.text()));
        }
    }

    @Override
    public Optional<Refusal> admit(String uid, AgentSession session) {
        Optional<Refusal> closed = admission.refusal();
        if (closed.isPresent()) {
            return closed;
        }
        // Checked first, because the quarantine and any open stream belong to the agent that has the certificate.
        if (session.lacksCertificate()) {
            dropped.dropped(uid, DropReason.STRANGER);
            return Optional.of(certificateNeeded());
        }
        if (quarantine.remainingNanos(uid, clock.getAsLong()) > 0) {
            dropped.dropped(uid, DropReason.QUARANTINED);
            return Optional.of(inQuarantine(uid));
        }
        if (sessions.size() >= admission.maxAgents() && !sessions.containsKey(uid) && !makeRoomFor(uid)) {
            dropped.dropped(uid, DropReason.NO_ROOM);
            listener.refusedAtLimit(uid, admission.maxAgents());
            return Optional.of(noRoom());
        }
        AgentSession older = sessions.put(uid, session);
        if (older != null) {
            older.replaced();
        }
        return Optional.empty();
    }

    /** Disconnects the agent that {@link Displacement} chooses, if any. That one then tries again like a refused one. */
    private boolean makeRoomFor(String uid) {
        Optional<String> chosen = chooseDisplaced(uid);
        chosen.ifPresent(other -> {
            AgentSession session = sessions.get(other);
            if (session != null) {
                Refusal refusal = noRoom();
                session.dismissed(refusal, Status.UNAVAILABLE.withDescription(refusal.getReason()));
                // A session that is still being admitted does not leave by itself.
                leave(other, session);
            }
        });
        return chosen.isPresent();
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the entries would cost as much as a new plan.
    private synchronized Optional<String> chooseDisplaced(String uid) {
        Map<String, String> needed = admission.neededAgents();
        if (needed != plannedFor) {
            plannedFor = needed;
            displacement = new Displacement(sessions.keySet(), needed, admission.maxAgents());
        }
        Optional<String> chosen = displacement.nextFor(uid);
        while (chosen.isPresent() && !sessions.containsKey(chosen.get())) {
            chosen = displacement.nextFor(uid);
        }
        return chosen;
    }

    private static Refusal certificateNeeded() {
        return Refusal.newBuilder()
                .setReason("the operator refuses this agent until it shows a certificate")
                .setRetryAfterMilliseconds(
                        ThreadLocalRandom.current().nextInt(MIN_CERTIFICATE_MILLISECONDS, MAX_CERTIFICATE_MILLISECONDS))
                .build();
    }

    private Refusal inQuarantine(String uid) {
        long nanos = quarantine.remainingNanos(uid, clock.getAsLong());
        return Refusal.newBuilder()
                .setReason("quarantined: the operator dropped too many of this agent's messages")
                .setRetryAfterMilliseconds((int) TimeUnit.NANOSECONDS.toMillis(nanos))
                .build();
    }

    @Override
    public Refusal noRoom() {
        return Refusal.newBuilder()
                .setReason("the operator is overloaded, or at its limit of agents")
                .setRetryAfterMilliseconds(ThreadLocalRandom.current().nextInt(OVERLOAD_MILLISECONDS))
                .build();
    }

    @Override
    public void leave(String uid, AgentSession session) {
        if (sessions.remove(uid, session)) {
            listener.detached(uid);
        }
    }

    @Override
    public AgentListener listener() {
        return listener;
    }

    @Override
    public void dropped(String uid, DropReason reason) {
        dropped.dropped(uid, reason);
        refused(uid, reason);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        server.shutdown();
        try {
            if (!server.awaitTermination(1, TimeUnit.SECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            server.shutdownNow();
        }
        executor.shutdownNow();
    }
}
