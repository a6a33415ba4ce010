package dev.fusebox.agent.local;

import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.StreamingBody;
import java.util.HashSet;
import java.util.Set;

/**
 * The application's open lifelines. However the application dies, the operating system closes them, which signals the
 * exit. On the loop's thread.
 */
final class LifelineConnections {
    /** Maximum number of open lifelines. */
    static final int MAX_HELD = 16;

    private final Runnable oneOpened;
    private final Runnable oneClosed;
    private final Set<StreamingBody> held = new HashSet<>();
    private long opened;

    LifelineConnections(Runnable oneOpened, Runnable oneClosed) {
        this.oneOpened = oneOpened;
        this.oneClosed = oneClosed;
    }

    void hold(HttpResponder responder) {
        if (held.size() >= MAX_HELD) {
            responder.error(429, "there are " + MAX_HELD + " lifelines already: close one");
            return;
        }
        Held listener = new Held();
        StreamingBody body = responder.stream("text/plain", listener);
        listener.remove = () -> held.remove(body);
        held.add(body);
        opened++;
        body.write("held\n");
        oneOpened.run();
    }

    /** Returns the number of lifelines opened so far. */
    long opened() {
        return opened;
    }

    /** Sends a keep-alive on each writable lifeline. */
    void beat() {
        for (StreamingBody body : Set.copyOf(held)) {
            if (body.isWritable()) {
                body.write("beat\n");
            }
        }
    }

    private final class Held implements StreamingBody.Listener {
        private Runnable remove = () -> {};

        @Override
        public void writable() {
            // Nothing to catch up on: keep-alives are periodic.
        }

        @Override
        public void closed() {
            remove.run();
            oneClosed.run();
        }
    }
}
