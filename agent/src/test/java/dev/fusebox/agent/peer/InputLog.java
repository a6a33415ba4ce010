package dev.fusebox.agent.peer;

import dev.fusebox.core.member.Input;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Fakes a member: records inputs, and lets a test wait for them in order. */
final class InputLog implements Consumer<Input> {
    private static final long HANG_SECONDS = 30;

    private final BlockingQueue<Input> inputs = new LinkedBlockingQueue<>();

    /** Closed on the loop's thread, so before the transport can do anything else. */
    volatile Optional<Closeable> closeOnInput = Optional.empty();

    @Override
    public void accept(Input input) {
        closeOnInput.ifPresent(InputLog::close);
        inputs.add(input);
    }

    private static void close(Closeable resource) {
        try {
            resource.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    Input next() throws InterruptedException {
        Input next = inputs.poll(HANG_SECONDS, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("no input in " + HANG_SECONDS + " s");
        }
        return next;
    }

    boolean isEmpty() {
        return inputs.isEmpty();
    }
}
