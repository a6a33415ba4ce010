package dev.fusebox.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A caller that floods an agent loses its connection, and traffic between members continues. */
@Timeout(300)
class FloodTest {
    private static final int FRAMES = 100_000;
    private static final int FULL = 16_384;

    /** Logs a warning for each frame; a real agent suppresses the warnings of libraries. */
    private static final Logger TRANSPORT = Logger.getLogger("io.grpc.netty");

    private final TestAgent a = new TestAgent("a", "b");
    private final TestAgent b = new TestAgent("b", "a");
    private long heartbeats;

    FloodTest() throws Exception {}

    /** The frames of a flood. */
    private interface Flood {
        void frames(RawHttp2 connection, int number) throws IOException;
    }

    @BeforeEach
    void greet() throws Exception {
        a.dial(b);
        assertThat(a.inputs.next()).isEqualTo(new Input.StreamOpened(b.id));
        a.send("b", a.helloTo("b"));
        assertThat(b.inputs.next()).isEqualTo(new Input.StreamOpened(a.id));
        assertThat(b.inputs.next()).isEqualTo(new Input.Received(a.id, a.helloTo("b")));
    }

    @AfterEach
    void close() throws Exception {
        a.close();
        b.close();
    }

    @BeforeAll
    static void silence() {
        TRANSPORT.setLevel(Level.OFF);
    }

    @AfterAll
    static void speak() {
        TRANSPORT.setLevel(null);
    }

    private void memberIsHeard() throws Exception {
        Message heartbeat = new Message.Heartbeat(++heartbeats, 0, 0, false, 0);
        a.send("b", heartbeat);
        assertThat(b.inputs.next()).isEqualTo(new Input.Received(a.id, heartbeat));
    }

    /** Returns whether the agent ended the connection before the flood did. */
    private boolean isEnded(Flood flood) throws Exception {
        try (RawHttp2 connection = new RawHttp2(b.server.getPort())) {
            for (int number = 0; number < FRAMES; number++) {
                flood.frames(connection, number);
                if (number % 1_000 == 0) {
                    memberIsHeard();
                }
            }
            return false;
        } catch (SocketException ended) {
            return true;
        } finally {
            memberIsHeard();
        }
    }

    @Test
    void agentClosesAConnectionThatFloodsItWithRapidResets() throws Exception {
        byte[] cancelled = ByteBuffer.allocate(4).putInt(8).array();
        assertThat(isEnded((connection, number) -> {
                    connection.frame(RawHttp2.HEADERS, RawHttp2.END_OF_HEADERS, 2 * number + 1, RawHttp2.call());
                    connection.frame(RawHttp2.RESET, 0, 2 * number + 1, cancelled);
                }))
                .isTrue();
    }

    @Test
    void agentClosesAConnectionThatSendsEndlessHeaderFrames() throws Exception {
        byte[] more = new byte[FULL];
        Arrays.fill(more, (byte) 0x86);
        assertThat(isEnded((connection, number) -> connection.frame(
                        number == 0 ? RawHttp2.HEADERS : RawHttp2.CONTINUATION,
                        0,
                        1,
                        number == 0 ? RawHttp2.call() : more)))
                .isTrue();
    }

    /** An HPACK bomb: a small header block that expands greatly when decoded. */
    @Test
    void agentKeepsReceivingHeartbeatsDuringAFloodOfHpackBombs() throws Exception {
        byte[] bomb = new byte[FULL / 2];
        Arrays.fill(bomb, (byte) 0xbe);
        byte[] entry =
                ByteBuffer.allocate(133).put(new byte[] {0x40, 1, 'x', 127, 1}).array();
        byte[] block = ByteBuffer.allocate(entry.length + bomb.length)
                .put(entry)
                .put(bomb)
                .array();
        isEnded((connection, number) ->
                connection.frame(RawHttp2.HEADERS, RawHttp2.END_OF_HEADERS, 2 * number + 1, RawHttp2.call(block)));
        assertThat(b.inputs.isEmpty()).isTrue();
    }

    /** All but a few are refused, so the connection need not be closed. */
    @Test
    void agentKeepsReceivingHeartbeatsDuringAFloodOfSilentCalls() throws Exception {
        isEnded((connection, number) ->
                connection.frame(RawHttp2.HEADERS, RawHttp2.END_OF_HEADERS, 2 * number + 1, RawHttp2.call()));
        assertThat(b.inputs.isEmpty()).isTrue();
    }

    /** Each frame requires a reply, and the replies pile up if the caller does not read. */
    @Test
    void agentClosesAConnectionThatFloodsItWithPingsWithoutReading() throws Exception {
        assertThat(isEnded((connection, number) -> connection.frame(RawHttp2.PING, 0, 0, new byte[8])))
                .isTrue();
    }

    /** Groups of unknown fields, one in the other, as deep as a message is long. */
    @Test
    void deeplyNestedPeerMessageIsRejectedWithoutAnException() {
        byte[] nested = new byte[PeerGrpcMethods.MAX_MESSAGE_BYTES];
        Arrays.fill(nested, (byte) (99 << 3 & 0x7f | 3));

        assertThat(PeerGrpcMethods.EXCHANGE.parseRequest(new ByteArrayInputStream(nested)))
                .isEmpty();
    }
}
