package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.KubernetesApi;
import dev.fusebox.operator.repair.Orders;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.operator.worker.RepairWorker;
import dev.fusebox.proto.v1.OrderResult;
import java.util.HashMap;
import java.util.Map;

/** Runs a replica's jobs. Each request and order takes time, and may meet a {@link RequestFault}. */
final class ReplicaWorker implements ApiRequests, Orders {
    private static final double ONE_WAY_SECONDS = 0.002;
    private static final int AWAY_SECONDS = 120;

    private final World world;
    private final Replica replica;
    private final Coroutine thread;
    private final RepairWorker worker;
    private final Map<String, OrderResult.Outcome> answers = new HashMap<>();

    ReplicaWorker(World world, Replica replica) {
        this.world = world;
        this.replica = replica;
        thread = new Coroutine(replica.process);
        KubernetesApi api = new KubernetesApi(
                this, "fusebox-system", replica.name, () -> replica.election.holdsLease(), world::wall);
        worker = new RepairWorker(api, this, replica::now);
    }

    void start(Task task) {
        world.referee.condition.taskBegins(task, replica.hub);
        thread.start(() -> {
            thread.sleep(0);
            Result result = worker.run(task);
            world.referee.condition.taskEnded(task, replica.hub, result);
            replica.submit(new HubInput.TaskEnded(task, result));
        });
    }

    void end() {
        thread.resume();
    }

    void onAnswer(OrderResult result) {
        answers.put(result.getId(), result.getOutcome());
    }

    /** Returns whether the caller is a job. */
    boolean isRunning() {
        return thread.isRunning();
    }

    @Override
    public Reply send(String method, String path, String type, String body) {
        RequestFault fault = begin(method + " " + path);
        Reply reply = switch (fault) {
            case REQUEST_LOST -> Reply.NONE;
            case SERVER_ERROR -> new Reply(500, MissingNode.getInstance());
            case THROTTLED -> new Reply(429, MissingNode.getInstance());
            default ->
                replica.link.send(
                        thread, () -> world.referee.byOperator(path, () -> world.api.send(method, path, type, body)));
        };
        if (fault == RequestFault.STALE_READ && method.equals("GET") && reply.good()) {
            reply = new Reply(200, world.api.model.earlier(path).deepCopy());
        }
        return finish(fault) ? reply : Reply.NONE;
    }

    @Override
    public OrderResult.Outcome restart(String podUid, String id, String reason) {
        answers.clear();
        RequestFault fault = begin("ORDER " + podUid);
        if (fault != RequestFault.REQUEST_LOST) {
            replica.send(Orders.message(podUid, id, reason));
        }
        boolean answered = finish(fault);
        if (!answers.containsKey(id)) {
            thread.sleep(WAIT_SECONDS);
        }
        return answered
                ? answers.getOrDefault(id, OrderResult.Outcome.OUTCOME_UNSPECIFIED)
                : OrderResult.Outcome.OUTCOME_UNSPECIFIED;
    }

    private RequestFault begin(String request) {
        world.operators.requests.add(request);
        RequestFault fault = world.operators.requestFaults.get();
        if (fault != RequestFault.NONE) {
            world.log(fault + ": " + request);
        }
        switch (fault) {
            case CRASH_BEFORE -> replica.crash();
            case LOST_BEFORE -> replica.lose(AWAY_SECONDS);
            case PAUSE_BEFORE -> replica.pause(AWAY_SECONDS);
            default -> {}
        }
        thread.sleep(ONE_WAY_SECONDS);
        return fault;
    }

    /** Returns whether the reply arrives. */
    private boolean finish(RequestFault fault) {
        switch (fault) {
            case CRASH_AFTER -> replica.crash();
            case LOST_AFTER -> replica.lose(AWAY_SECONDS);
            case PAUSE_AFTER -> replica.pause(AWAY_SECONDS);
            default -> {}
        }
        boolean lost = fault == RequestFault.REQUEST_LOST || fault == RequestFault.REPLY_LOST;
        thread.sleep(lost ? ApiLink.TIMEOUT_SECONDS : 2 * ONE_WAY_SECONDS);
        return !lost;
    }
}
