package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import java.util.List;
import java.util.function.Supplier;

/** The path from one replica to the API server. Without a fault it takes no time, and draws no random number. */
final class ApiLink {
    static final int TIMEOUT_SECONDS = 5;

    /** Whether this replica alone cannot reach the API server. */
    boolean cutOff;

    private final World world;

    ApiLink(World world) {
        this.world = world;
    }

    boolean isOpen() {
        return world.api.isUp() && !cutOff;
    }

    /** Returns whether requests and watches get no answer, instead of an error. */
    boolean hangs() {
        return !isOpen() && world.api.outagesHang;
    }

    /** Returns whether a request may take time, so that its caller must be a {@link Coroutine}. */
    boolean mayBlock() {
        return hangs() || world.api.latencySeconds > 0;
    }

    /** Draws the time that a request takes. */
    double latencySeconds() {
        double most = world.api.latencySeconds;
        return most > 0 ? world.random.nextDouble(most / 2, most) : 0;
    }

    /** Draws whether the API server refuses a request because of overload. */
    boolean refuses() {
        return world.api.refusedShare > 0 && world.random.nextDouble() < world.api.refusedShare;
    }

    /** Sends a request, which may take effect although it times out. */
    Reply send(Coroutine caller, Supplier<Reply> request) {
        if (hangs()) {
            caller.sleep(TIMEOUT_SECONDS);
            return Reply.NONE;
        }
        double latency = latencySeconds();
        if (latency == 0) {
            return answer(request);
        }
        double total = Math.min(latency, TIMEOUT_SECONDS);
        double outward = world.random.nextDouble(total);
        caller.sleep(outward);
        Reply reply = answer(request);
        caller.sleep(total - outward);
        return latency < TIMEOUT_SECONDS ? reply : Reply.NONE;
    }

    /** Draws the time that a read for an agent's question takes, from {@link World#planned}. */
    long readNanos() {
        return World.nanos(world.planned.nextDouble(0.5, 1) * Math.max(0.02, world.api.latencySeconds));
    }

    /** Returns the answer to such a read, which arrives now. */
    Reply sendBesideRepairs(String method, String path, String type, String body) {
        boolean answered = isOpen() && world.planned.nextDouble() >= world.api.refusedShare;
        return answered ? world.api.send(method, path, type, body) : Reply.NONE;
    }

    /** Returns the answer to a request that arrives now. */
    Reply answer(Supplier<Reply> request) {
        if (!isOpen()) {
            return Reply.NONE;
        }
        return refuses() ? new Reply(world.pick(List.of(429, 503)), MissingNode.getInstance()) : request.get();
    }
}
