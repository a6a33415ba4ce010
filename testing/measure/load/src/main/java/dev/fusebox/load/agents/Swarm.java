package dev.fusebox.load.agents;

import dev.fusebox.core.roster.GroupEpoch;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;

/** All agents, each with a connection of its own, over few threads. Thread-safe. */
public final class Swarm implements AutoCloseable {
    private static final int THREADS = 2;

    // The same limit as in the real agent.
    private static final int MAX_MESSAGE_BYTES = 256 * 1024;
    static final int CONNECT_TIMEOUT_MILLISECONDS = 3_000;
    private static final int KEEP_ALIVE_SECONDS = 20;

    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(THREADS, Swarm::daemon, NioIoHandler.newFactory());
    private final Map<String, SwarmGroup> groups = new ConcurrentHashMap<>();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder connections = new LongAdder();
    private final Function<Member, ChannelCredentials> credentials;
    private final AtomicInteger agents = new AtomicInteger();
    private final String operator;
    private final UnaryOperator<String> route;
    private final SplittableRandom random;

    /**
     * A swarm without agents.
     *
     * @param operator host:port that agents are configured with
     * @param route where a connection to a host:port goes, also as host:port; asked for each connection
     * @param seed of everything that is random here
     */
    public Swarm(String operator, UnaryOperator<String> route, long seed) {
        this(operator, route, member -> InsecureChannelCredentials.create(), seed);
    }

    /** A swarm whose agents connect with these credentials. */
    public Swarm(
            String operator, UnaryOperator<String> route, Function<Member, ChannelCredentials> credentials, long seed) {
        this.credentials = credentials;
        this.operator = operator;
        this.route = route;
        this.random = new SplittableRandom(seed);
    }

    /** Adds agents to a group. They attach some time within that period from now. */
    public void add(String group, List<Member> members, long withinMilliseconds) {
        SwarmGroup together = groups.computeIfAbsent(group, key -> new SwarmGroup(loops.next()));
        EventLoop loop = together.loop();
        for (Member member : members) {
            SplittableRandom own = random.split();
            Wire wire = new Wire(agents.getAndIncrement(), receivedBytes, connections);
            ChannelCredentials security = credentials.apply(member);
            boolean tls = !(security instanceof InsecureChannelCredentials);
            SwarmAgent agent = new SwarmAgent(
                    member, tls, wire, operator, target -> open(loop, wire, security, target), together, own);
            together.add(agent);
            agent.start(own.nextLong(withinMilliseconds + 1));
        }
    }

    /**
     * Lets the group reach a verdict about one of its members and burn, if it is intact; see {@link SwarmGroup#burn}.
     */
    public void burn(String group, int subject, ObjLongConsumer<GroupEpoch> burning) {
        group(group).burn(subject, burning);
    }

    /** Returns what opens connections to that host:port from an address of its own, for a pod without a stream. */
    public Function<ChannelCredentials, ManagedChannel> dialler(String target) {
        EventLoop loop = loops.next();
        Wire wire = new Wire(agents.getAndIncrement(), receivedBytes, connections);
        return security -> open(loop, wire, security, target);
    }

    /** Returns the bytes that all agents have received from operators, including those of TLS and HTTP/2. */
    public long receivedBytes() {
        return receivedBytes.sum();
    }

    /** Returns the number of connections that agents have opened. */
    public long connections() {
        return connections.sum();
    }

    /** Returns the group {@code namespace/name}. */
    public SwarmGroup group(String group) {
        SwarmGroup chosen = groups.get(group);
        if (chosen == null) {
            throw new IllegalArgumentException("no group " + group + " in the swarm");
        }
        return chosen;
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }

    private ManagedChannel open(EventLoop loop, Wire wire, ChannelCredentials security, String target) {
        String[] to = route.apply(target).split(":", 2);
        return NettyChannelBuilder.forAddress(new InetSocketAddress(to[0], Integer.parseInt(to[1])), security)
                .eventLoopGroup(loop)
                .channelFactory(wire::newChannel)
                .directExecutor()
                .disableRetry()
                .disableServiceConfigLookUp()
                .proxyDetector(address -> null)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLISECONDS)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .build();
    }

    private static Thread daemon(Runnable run) {
        Thread thread = new Thread(run, "swarm");
        thread.setDaemon(true);
        return thread;
    }
}
