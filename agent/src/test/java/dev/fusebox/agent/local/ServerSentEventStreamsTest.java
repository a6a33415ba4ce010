package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.StreamingBody;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerSentEventStreamsTest {
    private final ServerSentEventStreams streams = new ServerSentEventStreams(new EventRing(1), new AgentCounters());

    /** A connection that is full after each write, and has sent it all before the write returns. */
    private static final class Connection implements HttpResponder, StreamingBody {
        final List<String> written = new ArrayList<>();
        private Listener listener = new Listener() {
            @Override
            public void writable() {}

            @Override
            public void closed() {}
        };

        @Override
        public void answer(int status, String contentType, String body) {
            throw new AssertionError(status + " " + body);
        }

        @Override
        public StreamingBody stream(String contentType, Listener bodyListener) {
            listener = bodyListener;
            return this;
        }

        @Override
        public void later(Runnable gone) {
            throw new AssertionError("an event stream begins at once");
        }

        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public void write(String text) {
            written.add(text.lines().skip(1).findFirst().orElse(""));
            listener.writable();
        }

        @Override
        public void end() {
            throw new AssertionError("nobody is slow here");
        }
    }

    @Test
    void eventIsSentOnceEvenIfTheConnectionBecomesWritableDuringTheWrite() {
        Connection connection = new Connection();
        streams.subscribe(ConnectionPool.WITH_CLIENT_HEADER, "", connection, () -> "{}");
        streams.publish("fuse-intact", "{}");
        streams.publish("fuse-burnt", "{}");

        assertThat(connection.written).containsExactly("event: snapshot", "event: fuse-intact", "event: fuse-burnt");
    }
}
