package dev.fusebox.operator.connection;

import java.net.http.HttpTimeoutException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pings the WebSocket of a watch at each tick, so that a quiet cluster differs from a dead connection. After a timeout
 * of silence it fails the WebSocket, and fabric8 resumes the watch from its last resource version, without a list.
 */
final class PingingListener implements WebSocket.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(PingingListener.class);

    private final WebSocket.Listener watch;
    private final String path;
    private final SilenceTimer timer;
    private final Runnable onSilence;

    PingingListener(WebSocket.Listener watch, String path, WatchMonitor watches, Runnable onSilence) {
        this.watch = watch;
        this.path = path;
        this.timer = new SilenceTimer(watches, path);
        this.onSilence = onSilence;
    }

    @Override
    public void onOpen(WebSocket socket) {
        watch.onOpen(socket);
        timer.start(silentTicks -> tick(socket, silentTicks));
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
        timer.heard();
        return watch.onText(socket, data, last);
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
        timer.heard();
        return watch.onBinary(socket, data, last);
    }

    @Override
    public @Nullable CompletionStage<?> onPong(WebSocket socket, ByteBuffer message) {
        timer.heard();
        return watch.onPong(socket, message);
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
        timer.stop();
        return watch.onClose(socket, code, reason);
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
        timer.stop();
        watch.onError(socket, error);
    }

    // A ping that cannot be sent gets no pong, so its result adds nothing.
    @SuppressWarnings("FutureReturnValueIgnored")
    private void tick(WebSocket socket, int silentTicks) {
        if (silentTicks < SilenceTimer.TICKS_PER_TIMEOUT) {
            socket.sendPing(ByteBuffer.allocate(0));
            return;
        }
        LOG.warn("watch of {}: the API server does not answer pings, so the watch resumes on a new connection", path);
        socket.abort();
        onSilence.run();
        onError(socket, new HttpTimeoutException("no answer to pings"));
    }
}
