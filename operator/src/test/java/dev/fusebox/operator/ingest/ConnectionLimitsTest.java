package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionLimitsTest {
    private static final String NODE = "10.0.0.1";
    private static final int HALF = ConnectionLimits.MAX_BYTES / 2;

    private final ConnectionLimits limits = new ConnectionLimits();

    /** One connection, with a clock of its own. */
    private record Opened(EmbeddedChannel channel, ConnectionLimits.Connection connection) {
        boolean isOpen() {
            return channel.isOpen();
        }

        void sends(int bytes) {
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
            channel.releaseInbound();
        }

        void waits(long seconds) {
            channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
        }
    }

    private Opened open(String address) {
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(address, 7);
            }
        };
        channel.freezeTime();
        ConnectionLimits.Connection connection = limits.accept(channel);
        channel.pipeline().addFirst(connection);
        return new Opened(channel, connection);
    }

    private List<Opened> openAll(String address) {
        return Stream.generate(() -> open(address))
                .limit(ConnectionLimits.MAX_PER_ADDRESS)
                .toList();
    }

    @Test
    void connectionWithoutAnAcceptedCallIsClosedAfterATimeout() {
        Opened silent = open(NODE);
        silent.waits(ConnectionLimits.MAX_SECONDS - 1);
        assertThat(silent.isOpen()).isTrue();
        silent.waits(1);
        assertThat(silent.isOpen()).isFalse();
    }

    @Test
    void connectionStaysOpenUntilItsAcceptedCallEnds() {
        Opened agent = open(NODE);
        agent.connection().accepted("call");
        agent.waits(100);
        agent.connection().ended("an earlier call");
        agent.waits(100);
        assertThat(agent.isOpen()).isTrue();
        agent.connection().ended("call");
        agent.waits(ConnectionLimits.MAX_SECONDS);
        assertThat(agent.isOpen()).isFalse();
    }

    @Test
    void connectionsWithoutAnAcceptedCallAreLimitedPerAddress() {
        List<Opened> first = openAll(NODE);
        assertThat(first).allMatch(Opened::isOpen);
        assertThat(open(NODE).isOpen()).isFalse();
        assertThat(open("10.0.0.2").isOpen()).isTrue();

        first.get(0).connection().accepted("call");
        assertThat(open(NODE).isOpen()).isTrue();
        assertThat(open(NODE).isOpen()).isFalse();

        first.get(1).channel().close();
        assertThat(open(NODE).isOpen()).isTrue();
    }

    @Test
    void attachedAgentsDoNotCountTowardThePerAddressConnectionLimit() {
        openAll(NODE).forEach(agent -> agent.connection().accepted("call"));
        assertThat(openAll(NODE)).allMatch(Opened::isOpen);
    }

    @Test
    void unacceptedConnectionThatSentMostIsClosedWhenTheSharedByteLimitIsExceeded() {
        Opened attached = open(NODE);
        attached.connection().accepted("call");
        attached.sends(4 * HALF);
        Opened greedy = open("10.0.0.2");
        greedy.sends(HALF + 1);
        Opened modest = open("10.0.0.3");
        modest.sends(HALF - 1);
        assertThat(greedy.isOpen()).isTrue();

        Opened small = open("10.0.0.4");
        small.sends(1);

        assertThat(greedy.isOpen()).isFalse();
        assertThat(List.of(attached, modest, small)).allMatch(Opened::isOpen);
        small.sends(HALF);
        assertThat(modest.isOpen())
                .as("what a closed connection sent does not count")
                .isTrue();
    }
}
