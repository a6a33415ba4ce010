package dev.fusebox.operator.loop;

import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.repair.Orders;
import dev.fusebox.proto.v1.OrderResult;
import dev.fusebox.proto.v1.OrderResult.Outcome;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Orders that wait for their agents' word. Thread-safe. */
final class PendingOrders implements Orders {

    /** By agent and order. */
    private final Map<String, CompletableFuture<Outcome>> pending = new ConcurrentHashMap<>();

    private final Consumer<AgentPush> sender;

    PendingOrders(Consumer<AgentPush> sender) {
        this.sender = sender;
    }

    @Override
    public Outcome restart(String podUid, String id, String reason) {
        CompletableFuture<Outcome> reply = new CompletableFuture<>();
        pending.put(podUid + "/" + id, reply);
        sender.accept(Orders.message(podUid, id, reason));
        reply.completeOnTimeout(Outcome.OUTCOME_UNSPECIFIED, WAIT_SECONDS, TimeUnit.SECONDS)
                .join();
        pending.remove(podUid + "/" + id);
        return reply.join();
    }

    /** An agent's word about an order; only that of the agent that was told counts. */
    void result(String uid, OrderResult result) {
        Optional.ofNullable(pending.get(uid + "/" + result.getId()))
                .ifPresent(reply -> reply.complete(result.getOutcome()));
    }
}
