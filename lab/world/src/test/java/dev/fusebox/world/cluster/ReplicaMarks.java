package dev.fusebox.world.cluster;

import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.MarkRequests;
import dev.fusebox.operator.repair.MarkTask;
import dev.fusebox.operator.worker.MarkWorker;
import dev.fusebox.operator.worker.Ports;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs a replica's tasks on the marks of pods, each on a thread of its own. Requests and connections take time. */
final class ReplicaMarks {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private static final double ONE_WAY_SECONDS = 0.003;

    private final World world;
    private final Replica replica;
    private final List<Coroutine> threads = new ArrayList<>();

    ReplicaMarks(World world, Replica replica) {
        this.world = world;
        this.replica = replica;
    }

    void start(MarkTask task) {
        Coroutine thread = new Coroutine(replica.process);
        MarkWorker worker = new MarkWorker(
                new MarkRequests(requests(thread), JSON),
                targets -> answering(thread, targets),
                replica.node.map(node -> node.name).orElse("node-of-" + replica.name),
                replica::now);
        threads.add(thread);
        thread.start(() -> {
            thread.sleep(0);
            replica.submit(new HubInput.MarkEnded(task, worker.run(task)));
            threads.remove(thread);
        });
    }

    void end() {
        List.copyOf(threads).forEach(Coroutine::resume);
    }

    private ApiRequests requests(Coroutine thread) {
        return (method, path, type, body) -> {
            thread.sleep(ONE_WAY_SECONDS);
            ApiRequests.Reply reply = replica.link.send(thread, () -> world.api.send(method, path, type, body));
            thread.sleep(ONE_WAY_SECONDS);
            return reply;
        };
    }

    /** The wait ends before a lost connection request would be repeated. */
    private Set<Ports.Target> answering(Coroutine thread, Set<Ports.Target> targets) {
        Set<Ports.Target> answered = targets.stream()
                .filter(target -> world.operators.getsAnswer.test(replica, target))
                .collect(Collectors.toSet());
        thread.sleep(answered.equals(targets) ? 2 * ONE_WAY_SECONDS : Ports.WAIT.toMillis() / 1_000.0);
        return answered;
    }
}
