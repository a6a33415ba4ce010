package dev.fusebox.agent.local;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.StreamingBody;
import dev.fusebox.agent.supervisor.Supervision;
import java.util.HashSet;
import java.util.Set;

/**
 * The application's open lifelines. However the application dies, the operating system closes them, which signals the
 * exit. On the loop's thread.
 */
final class LifelineConnections {
    /** Maximum number of open lifelines. */
    static final int MAX_HELD = 16;

    private final ApplicationHealth application;
    private final Supervision supervision;
    private final Set<StreamingBody> held = new HashSet<>();

    LifelineConnections(ApplicationHealth application, Supervision supervision) {
        this.supervision = supervision;
        this.application = application;
    }

    void hold(Caller holder, HttpResponder responder) {
        if (held.size() >= MAX_HELD) {
            responder.error(429, "there are " + MAX_HELD + " lifelines already: close one");
            return;
        }
        Held listener = new Held();
        StreamingBody body = responder.stream("text/plain", listener);
        held.add(body);
        Runnable reportClosed = application.lifelineOpened(holder);
        Runnable supervisorEnded = supervision.lifelineOpened(holder.process());
        listener.onClose = () -> {
            held.remove(body);
            reportClosed.run();
            supervisorEnded.run();
        };
        body.write("held\n");
    }

    /** Sends a keep-alive on each writable lifeline. */
    void beat() {
        for (StreamingBody body : Set.copyOf(held)) {
            if (body.isWritable()) {
                body.write("beat\n");
            }
        }
    }

    private static final class Held implements StreamingBody.Listener {
        private Runnable onClose = () -> {};

        @Override
        public void writable() {
            // Nothing to catch up on: keep-alives are periodic.
        }

        @Override
        public void closed() {
            onClose.run();
        }
    }
}
