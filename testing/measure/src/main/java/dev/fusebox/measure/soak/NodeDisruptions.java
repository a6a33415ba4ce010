package dev.fusebox.measure.soak;

import dev.fusebox.harness.audit.OperatorMarks;
import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.GroupState;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Disruptions of nodes: drains and power losses. */
record NodeDisruptions(
        ClusterAccess access, EmbeddedCluster cluster, EventLog eventLog, SoakGroup trainer, SoakGroup store) {
    private static final Duration KUBECTL = Duration.ofMinutes(4);
    /** Half of a Lease, plus a minute in case the leader has just changed. */
    private static final Duration CORDONED = Duration.ofSeconds(120);
    /** Longer than a node must be healthy before the operator removes its own cordon. */
    private static final Duration WORK = Duration.ofSeconds(45);

    Disruption drain() {
        return new Disruption("node drained", this::drained);
    }

    List<Disruption> losses() {
        return List.of(
                new Disruption("node lost and replaced, group deleted", () -> replaced(this::withoutGroup)),
                new Disruption("node lost, then drained by a person", this::takenOver),
                new Disruption("node lost, then a descheduler evicts a pod", this::descheduled),
                new Disruption("node lost and replaced, namespace deleted", () -> replaced(this::withoutNamespace)));
    }

    private String drained() {
        String node = trainer.pods().getFirst().node();
        return node + ", " + drained(node);
    }

    /** Drains the node as an administrator, waits, and uncordons it. */
    private String drained(String node) {
        long fromNanos = System.nanoTime();
        eventLog.nodeCordoned(node);
        GroupState after = trainer.change(() -> store.change(
                () -> kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=200s")));
        String intact = PodDisruptions.intact(after, fromNanos);
        Pause.sleep(WORK);
        eventLog.nodeUncordoned(node);
        kubectl("uncordon", node);
        // The node would otherwise stay empty until the next rolling update.
        PodDisruptions.roll(trainer, "deployment");
        return intact;
    }

    /** As in a cloud: the machine is lost, its Node object is deleted, and a new machine registers under its name. */
    private String replaced(Supplier<Runnable> meanwhile) {
        long epoch = trainer.newest().epoch();
        String node = nodeToLose();
        long fromNanos = System.nanoTime();
        String cordoned = lose(node);
        Runnable afterwards = meanwhile.get();
        access.client().nodes().withName(node).delete();
        String intact = PodDisruptions.intact(trainer.awaitIntact(epoch + 1), fromNanos);
        cluster.heal();
        eventLog.nodeBack(node);
        afterwards.run();
        store.awaitIntact(1);
        return node + " " + cordoned + ", " + intact;
    }

    private Runnable withoutGroup() {
        store.deleteGroup();
        return store::renew;
    }

    private Runnable withoutNamespace() {
        String name = store.namespace();
        access.client().namespaces().withName(name).delete();
        eventLog.groupDeleted(name);
        return () -> {
            SoakGroup.await(
                    "deleted: namespace " + name,
                    SoakGroup.TIMEOUT,
                    () -> access.client().namespaces().withName(name).get() == null);
            store.renew();
        };
    }

    /** Power returns, but an administrator drains the cordoned node. The operator must not uncordon it. */
    private String takenOver() {
        String node = nodeToLose();
        String cordoned = lose(node);
        cluster.heal();
        eventLog.nodeBack(node);
        return node + " " + cordoned + ", drained, " + drained(node);
    }

    /** Power returns, and a descheduler evicts one pod because of the cordon. The operator must uncordon the node. */
    private String descheduled() {
        String node = nodeToLose();
        String cordoned = lose(node);
        cluster.heal();
        eventLog.nodeBack(node);
        trainer.pods().stream()
                .filter(pod -> pod.node().equals(node))
                .limit(1)
                .forEach(pod -> access.client()
                        .pods()
                        .inNamespace(trainer.namespace())
                        .withName(pod.name())
                        .evict());
        SoakGroup.await(
                "given back: " + node,
                Duration.ofMinutes(10),
                () -> !Boolean.TRUE.equals(node(node).orElseThrow().getSpec().getUnschedulable()));
        trainer.awaitIntact(1);
        return node + " " + cordoned + ", given back";
    }

    /** Cuts the node's power, waits for the cordon, and returns its delay as text. */
    private String lose(String node) {
        eventLog.nodeLost(node);
        long fromNanos = System.nanoTime();
        cluster.kill(new Target.Node(node));
        try {
            SoakGroup.await("cordoned", CORDONED, () -> !marks(node).isEmpty());
            return String.format(Locale.ROOT, "cordoned after %.1f s", PodDisruptions.seconds(fromNanos));
        } catch (CommandFailure late) {
            throw new CommandFailure(
                    node + " is not cordoned: "
                            + trainer.newest().condition("RemediationAllowed").message(),
                    late);
        }
    }

    /** Prefers a node with members of both groups. Never picks the leader's node, which another measurement covers. */
    private String nodeToLose() {
        // A quorum needs members on all three nodes, and an earlier loss may have left one empty.
        if (trainer.pods().stream().map(MemberPod::node).distinct().count() < 3) {
            PodDisruptions.roll(trainer, "deployment");
        }
        String leader = access.operatorNode();
        List<String> stores = store.pods().stream().map(MemberPod::node).toList();
        List<String> nodes = trainer.pods().stream()
                .map(MemberPod::node)
                .filter(node -> !node.equals(leader))
                .distinct()
                .toList();
        return nodes.stream()
                .filter(stores::contains)
                .findFirst()
                .or(() -> nodes.stream().findFirst())
                .orElseThrow(() -> new CommandFailure("all members run on the leader's node"));
    }

    private List<String> marks(String node) {
        return node(node)
                .map(n -> OperatorMarks.on(Serialization.jsonMapper().valueToTree(n)))
                .orElse(List.of());
    }

    private Optional<Node> node(String name) {
        return Optional.ofNullable(access.client().nodes().withName(name).get());
    }

    private void kubectl(String... words) {
        access.kubectl(words).run(KUBECTL);
    }
}
