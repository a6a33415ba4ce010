package dev.fusebox.load.agents;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.ReferenceCountUtil;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * The network between one agent and the operator. It counts traffic, and can fall silent like a lost node, which closes
 * no connection. Confined to the agent's event loop.
 */
final class Wire {
    private final LongAdder receivedBytes;
    private final LongAdder connections;
    private Optional<ChannelHandlerContext> current = Optional.empty();
    private final SocketAddress source;
    private boolean cut;

    /** Gives each agent a loopback address of its own, because the operator limits new connections per address. */
    Wire(int number, LongAdder receivedBytes, LongAdder connections) {
        this.source = new InetSocketAddress("127.1." + number / 250 + "." + (1 + number % 250), 0);
        this.receivedBytes = receivedBytes;
        this.connections = connections;
    }

    Channel newChannel() {
        Channel channel = new NioSocketChannel();
        channel.pipeline().addFirst(new Filter());
        return channel;
    }

    boolean isCut() {
        return cut;
    }

    void cut() {
        cut = true;
    }

    /** Ends the silence. The old connection has lost bytes, so it is closed. */
    void restore() {
        cut = false;
        disconnect();
    }

    void disconnect() {
        current.ifPresent(ChannelHandlerContext::close);
    }

    private final class Filter extends ChannelDuplexHandler {
        @Override
        public void connect(
                ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            if (cut) {
                context.executor()
                        .schedule(
                                () -> {
                                    promise.tryFailure(new ConnectException("the node is lost"));
                                    context.close();
                                },
                                Swarm.CONNECT_TIMEOUT_MILLISECONDS,
                                TimeUnit.MILLISECONDS);
                return;
            }
            connections.increment();
            current = Optional.of(context);
            context.connect(remote, source, promise);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes) {
                receivedBytes.add(bytes.readableBytes());
            }
            if (cut) {
                ReferenceCountUtil.release(message);
            } else {
                context.fireChannelRead(message);
            }
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (cut) {
                ReferenceCountUtil.release(message);
                promise.trySuccess();
            } else {
                context.write(message, promise);
            }
        }
    }
}
