package dev.fusebox.agent.peer;

import dev.fusebox.agent.wire.SupervisorPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.net.InetSocketAddress;

/**
 * Tells a lost agent from a lost pod, by one connection to the {@link SupervisorPort} of a member whose peer port has
 * refused. The connection stays open until the timeout, because the supervisor of a killed pod may end a moment after
 * its agent. On the loop's thread.
 */
final class SupervisorProbe {
    private final PeerChannels channels;
    private final Runnable onOpen;
    private final Runnable onClosed;
    private boolean stayedOpen;

    /**
     * Creates a probe that has not connected yet.
     *
     * @param onClosed runs if the port is closed; also after {@code onOpen}, if the other side ends the connection
     */
    SupervisorProbe(PeerChannels channels, Runnable onOpen, Runnable onClosed) {
        this.channels = channels;
        this.onOpen = onOpen;
        this.onClosed = onClosed;
    }

    /**
     * Connects to the port, and returns the attempt.
     *
     * @param timeoutMilliseconds after this long a silent port counts as closed, because a firewall may hide it
     */
    ChannelFuture send(InetSocketAddress port, int timeoutMilliseconds) {
        ChannelFuture attempt = channels.connect(port);
        channels.afterTimeout(timeoutMilliseconds, () -> end(attempt));
        return attempt.addListener(connected -> {
            if (connected.isSuccess()) {
                onConnected(attempt.channel());
            } else {
                onClosed.run();
            }
        });
    }

    private void onConnected(Channel channel) {
        onOpen.run();
        channel.closeFuture().addListener(closed -> {
            if (!stayedOpen) {
                onClosed.run();
            }
        });
    }

    private void end(ChannelFuture attempt) {
        stayedOpen = attempt.isSuccess();
        if (stayedOpen || !attempt.isDone()) {
            attempt.channel().close();
        }
    }
}
