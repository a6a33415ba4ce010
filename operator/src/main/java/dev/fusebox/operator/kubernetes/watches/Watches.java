package dev.fusebox.operator.kubernetes.watches;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.readers.NodeReader;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import dev.fusebox.operator.loop.HubLoop;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.javaoperatorsdk.operator.api.config.informer.InformerConfiguration;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSourceStartPriority;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The watches that feed the hub with pods, nodes and node Leases. */
public record Watches(
        KubernetesClient client,
        DeniedPermissions rights,
        HubLoop loop,
        PodListener podListener,
        boolean issuesCertificates,
        Clock wall) {
    private static final String LEASES = "kube-node-lease";

    /** The kubelet's default Lease duration. */
    private static final int DEFAULT_DURATION_SECONDS = 40;

    /**
     * Returns one event source per watch.
     *
     * @param namespaces the namespaces in which to watch pods, in the SDK's notation
     */
    public List<EventSource<?, FailureGroup>> sources(Set<String> namespaces) {
        ResilientEventSource<Node> nodes = nodes();
        // Nodes are loaded first, so that pods have their zones from the start.
        nodes.setEventSourcePriority(EventSourceStartPriority.RESOURCE_STATE_LOADER);
        List<EventSource<?, FailureGroup>> all = new ArrayList<>(List.of(nodes, leases()));
        if (InformerConfiguration.allNamespacesWatched(namespaces)) {
            all.add(pods(client.pods().inAnyNamespace(), ""));
        } else {
            namespaces.forEach(n -> all.add(pods(client.pods().inNamespace(n), n)));
        }
        return all;
    }

    private ResilientEventSource<Pod> pods(Informable<Pod> pods, String namespace) {
        return new ResilientEventSource<>(
                Pod.class,
                pods,
                Pod::new,
                namespace,
                "groups have no members",
                rights,
                this::podChanged,
                this::podDeleted,
                connected -> {});
    }

    private void podChanged(Pod pod) {
        PodFact read = PodReader.fact(pod);
        PodFact fact = issuesCertificates ? PodReader.demandingCertificate(read) : read;
        loop.submit(new HubInput.PodChanged(fact));
        podListener.changed(pod, fact);
    }

    private void podDeleted(Pod pod) {
        loop.submit(new HubInput.PodDeleted(pod.getMetadata().getUid()));
        podListener.deleted(pod.getMetadata().getNamespace(), pod.getMetadata().getUid());
    }

    private ResilientEventSource<Node> nodes() {
        return new ResilientEventSource<>(
                Node.class,
                client.nodes(),
                Node::new,
                "",
                "zones and the state of nodes are unknown, and repairs are blocked",
                rights,
                node -> loop.submit(new HubInput.NodeChanged(NodeReader.fact(node))),
                node -> loop.submit(new HubInput.NodeDeleted(node.getMetadata().getName())),
                connected -> {});
    }

    /** Watches the node Leases: a second heartbeat, independent of the pod network. */
    private ResilientEventSource<Lease> leases() {
        NodeClocks clocks = new NodeClocks();
        return new ResilientEventSource<>(
                Lease.class,
                client.leases().inNamespace(LEASES),
                Lease::new,
                LEASES,
                "node Leases cannot confirm a failure, and repairs are blocked",
                rights,
                lease -> renewed(lease, clocks),
                lease -> {
                    clocks.forget(lease.getMetadata().getName());
                    loop.submit(new HubInput.LeaseDeleted(lease.getMetadata().getName()));
                },
                connected -> loop.submit(new HubInput.LeaseWatch(connected, loop.nowNanos())));
    }

    private void renewed(Lease lease, NodeClocks clocks) {
        String node = lease.getMetadata().getName();
        Optional<LeaseSpec> spec = Optional.ofNullable(lease.getSpec());
        String at = spec.map(s -> Objects.toString(s.getRenewTime(), "")).orElse("");
        int seconds = spec.map(LeaseSpec::getLeaseDurationSeconds).orElse(DEFAULT_DURATION_SECONDS);
        spec.map(LeaseSpec::getRenewTime)
                .ifPresent(time -> loop.submit(
                        new HubInput.NodeClock(node, clocks.onLease(node, time.toInstant(), wall.instant()))));
        loop.submit(new HubInput.LeaseSeen(node, at, TimeUnit.SECONDS.toNanos(Math.max(1, seconds)), loop.nowNanos()));
    }
}
