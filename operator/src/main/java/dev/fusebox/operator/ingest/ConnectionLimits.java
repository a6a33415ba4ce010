package dev.fusebox.operator.ingest;

import io.grpc.Attributes;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits connections that have neither an attached agent nor a complete request in progress: their lifetime, their
 * number per address, and their total bytes received. Attached agents are exempt, because thousands may share one
 * address. Thread-safe.
 */
final class ConnectionLimits {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimits.class);

    /** Agents behind a NAT or on the host network reach a new leader together; those above this limit retry shortly. */
    static final int MAX_PER_ADDRESS = 128;

    /** An agent sends about 3 KB before it is attached. Received bytes may take three times their size in memory. */
    static final int MAX_BYTES = 8 * 1024 * 1024;

    /** Equals the agent's timeout for opening a stream, because many handshakes queue up after a change of leader. */
    static final long MAX_SECONDS = 5;

    private static final long WARNING_INTERVAL_SECONDS = 60;

    private final Map<String, Integer> perAddress = new HashMap<>();
    private final Set<Connection> limited = new HashSet<>();
    private long bytes;
    private boolean warned;

    /**
     * Counts a new connection, or closes it if its address has too many. The returned handler must be first in the
     * channel's pipeline.
     */
    synchronized Connection accept(Channel channel) {
        Connection connection = new Connection(channel);
        if (perAddress.getOrDefault(connection.address, 0) < MAX_PER_ADDRESS) {
            connection.limit();
        } else {
            warn(connection);
            channel.close();
        }
        return connection;
    }

    /** Lifts the limits while a complete request waits for its answer. */
    static <Q, A> ServerCall.Listener<Q> whileAnswering(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Connection connection = Connection.of(call);
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onHalfClose() {
                connection.accepted(call);
                super.onHalfClose();
            }

            @Override
            public void onCancel() {
                connection.ended(call);
                super.onCancel();
            }

            @Override
            public void onComplete() {
                connection.ended(call);
                super.onComplete();
            }
        };
    }

    private void warn(Connection connection) {
        if (!warned) {
            warned = true;
            connection.channel.eventLoop().schedule(this::resetWarning, WARNING_INTERVAL_SECONDS, TimeUnit.SECONDS);
            LOG.warn(
                    "address={} opens too many connections or sends too much before an agent attaches: the operator closes connections from"
                            + " there, so agents at that address attach later; check the pods with that address",
                    connection.address);
        }
    }

    private synchronized void resetWarning() {
        warned = false;
    }

    /** One connection. */
    final class Connection extends ChannelInboundHandlerAdapter {
        static final Attributes.Key<Connection> KEY = Attributes.Key.create("fusebox-connection");

        private final Channel channel;
        private final String address;
        private Optional<Object> accepted = Optional.empty();
        private Optional<Future<?>> deadline = Optional.empty();
        private int received;

        private Connection(Channel channel) {
            this.channel = channel;
            this.address = channel.remoteAddress() instanceof InetSocketAddress remote
                    ? remote.getAddress().getHostAddress()
                    : String.valueOf(channel.remoteAddress());
        }

        /** Returns the connection that carries the call. */
        static Connection of(ServerCall<?, ?> call) {
            return Optional.ofNullable(call.getAttributes().get(KEY)).orElseThrow();
        }

        /** Lifts the limits until {@link #ended}. There is one call at a time. */
        void accepted(Object call) {
            synchronized (ConnectionLimits.this) {
                accepted = Optional.of(call);
                lift();
            }
        }

        /** Restores the limits after a call. Does nothing if the call has already ended or was never accepted. */
        void ended(Object call) {
            synchronized (ConnectionLimits.this) {
                if (accepted.filter(current -> current == call).isPresent()) {
                    accepted = Optional.empty();
                    limit();
                }
            }
        }

        private void limit() {
            if (channel.isActive() && limited.add(this)) {
                perAddress.merge(address, 1, Integer::sum);
                deadline = Optional.of(channel.eventLoop().schedule(this::close, MAX_SECONDS, TimeUnit.SECONDS));
            }
        }

        private void lift() {
            if (limited.remove(this)) {
                perAddress.computeIfPresent(address, (same, count) -> count > 1 ? count - 1 : null);
                bytes -= received;
                received = 0;
                deadline.ifPresent(timer -> timer.cancel(false));
            }
        }

        /** Closes at once, bypassing the later handlers, which would wait for open calls to end. */
        private void close() {
            Optional.ofNullable(channel.pipeline().context(this)).ifPresent(ChannelHandlerContext::close);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf buffer) {
                received(buffer.readableBytes());
            }
            context.fireChannelRead(message);
        }

        private void received(int more) {
            synchronized (ConnectionLimits.this) {
                if (!limited.contains(this)) {
                    return;
                }
                received += more;
                bytes += more;
                if (bytes > MAX_BYTES) {
                    Connection greediest = limited.stream()
                            .max(Comparator.comparingInt(connection -> connection.received))
                            .orElseThrow();
                    warn(greediest);
                    greediest.lift();
                    greediest.close();
                }
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            synchronized (ConnectionLimits.this) {
                lift();
            }
            context.fireChannelInactive();
        }
    }
}
