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

/** What happens to nodes: people work on them, and they lose their power. */
record NodeDisruptions(ClusterAccess site, EmbeddedCluster cluster, EventLog diary, SoakGroup trainer, SoakGroup store) {
    private static final Duration KUBECTL = Duration.ofMinutes(4);
    /** Half of a Lease, and a minute more where the leader has just changed. */
    private static final Duration CORDONED = Duration.ofSeconds(120);
    /** Longer than a node must be well before the operator undoes its own cordon. */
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

    /** A person empties it, works on it, and gives it back. */
    private String drained(String node) {
        long fromNanos = System.nanoTime();
        diary.nodeTaken(node);
        GroupState after = trainer.change(() -> store.change(
                () -> kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=200s")));
        String whole = PodDisruptions.whole(after, fromNanos);
        Pause.sleep(WORK);
        diary.nodeGiven(node);
        kubectl("uncordon", node);
        // Or nothing would run there until the next rolling update.
        PodDisruptions.roll(trainer, "deployment");
        return whole;
    }

    /** As in a cloud: the machine is gone, its Node object is deleted, and another machine comes under its name. */
    private String replaced(Supplier<Runnable> meanwhile) {
        long epoch = trainer.newest().epoch();
        String node = nodeToLose();
        long fromNanos = System.nanoTime();
        String cordoned = lose(node);
        Runnable afterwards = meanwhile.get();
        site.client().nodes().withName(node).delete();
        String whole = PodDisruptions.whole(trainer.awaitWhole(epoch + 1), fromNanos);
        cluster.heal();
        diary.nodeBack(node);
        afterwards.run();
        store.awaitWhole(1);
        return node + " " + cordoned + ", " + whole;
    }

    private Runnable withoutGroup() {
        store.deleteGroup();
        return store::renew;
    }

    private Runnable withoutNamespace() {
        String name = store.namespace();
        site.client().namespaces().withName(name).delete();
        diary.groupGone(name);
        return () -> {
            SoakGroup.await(
                    "deleted: namespace " + name,
                    SoakGroup.PATIENCE,
                    () -> site.client().namespaces().withName(name).get() == null);
            store.renew();
        };
    }

    /** Power comes back, but a person drains the node, which is cordoned already: the operator is not to give it back. */
    private String takenOver() {
        String node = nodeToLose();
        String cordoned = lose(node);
        cluster.heal();
        diary.nodeBack(node);
        return node + " " + cordoned + ", drained, " + drained(node);
    }

    /** Power comes back, and one pod is evicted because of the cordon: the operator is to give the node back. */
    private String descheduled() {
        String node = nodeToLose();
        String cordoned = lose(node);
        cluster.heal();
        diary.nodeBack(node);
        trainer.pods().stream().filter(pod -> pod.node().equals(node)).limit(1).forEach(pod -> site.client()
                .pods()
                .inNamespace(trainer.namespace())
                .withName(pod.name())
                .evict());
        SoakGroup.await(
                "given back: " + node,
                Duration.ofMinutes(10),
                () -> !Boolean.TRUE.equals(node(node).orElseThrow().getSpec().getUnschedulable()));
        trainer.awaitWhole(1);
        return node + " " + cordoned + ", given back";
    }

    /** Cuts its power, and waits for the operator; tells what it did. */
    private String lose(String node) {
        diary.nodeLost(node);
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

    /** One with members of both groups, if there is any, and never the leader's own: that is another measurement. */
    private String nodeToLose() {
        // A quorum needs members on all three nodes, and an earlier loss may have left one empty.
        if (trainer.pods().stream().map(MemberPod::node).distinct().count() < 3) {
            PodDisruptions.roll(trainer, "deployment");
        }
        String leader = site.operatorNode();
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
        return Optional.ofNullable(site.client().nodes().withName(name).get());
    }

    private void kubectl(String... words) {
        site.kubectl(words).run(KUBECTL);
    }
}
