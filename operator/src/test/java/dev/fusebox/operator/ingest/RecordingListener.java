package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Keeps what the gateway passes on, one line each, in order. */
final class RecordingListener implements AgentListener {
    private static final long HANG_SECONDS = 50;

    volatile boolean full;
    volatile AgentMessage last = AgentMessage.getDefaultInstance();

    private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(100_000);

    @Override
    public boolean attached(AgentHello hello) {
        lines.add("attached " + hello.getMember() + (hello.getPeerTls() ? " with TLS" : "")
                + (hello.getPeerAddress().isEmpty() ? "" : " at " + hello.getPeerAddress()));
        return true;
    }

    @Override
    public boolean onMessage(String uid, AgentMessage message) {
        if (full) {
            return false;
        }
        last = message;
        lines.add(uid + " " + message.getBodyCase());
        return true;
    }

    @Override
    public void detached(String uid) {
        lines.add("detached " + uid);
    }

    void quarantined(String uid) {
        lines.add("quarantined " + uid);
    }

    void drops(String uid, DropReason why) {
        lines.add("dropped " + why);
    }

    String next() throws InterruptedException {
        String line = lines.poll(HANG_SECONDS, TimeUnit.SECONDS);
        if (line == null) {
            throw new AssertionError("nothing came");
        }
        return line;
    }

    int waiting() {
        return lines.size();
    }

    @Override
    public void refusedAtLimit(String uid, int limit) {
        lines.add("refused " + uid + " at " + limit);
    }
}
