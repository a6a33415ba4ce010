package dev.fusebox.demo.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.net.HostAndPort;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.demo.network.Loopback;
import dev.fusebox.demo.network.Network;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.ingest.AgentAttachGate;
import dev.fusebox.operator.ingest.AgentGateway;
import dev.fusebox.operator.ingest.TransportCredentials;
import dev.fusebox.operator.kubernetes.GroupSync;
import dev.fusebox.operator.kubernetes.readers.NodeReader;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import dev.fusebox.operator.loop.HubLoop;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.v1.OperatorMessage;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The operator's own gateway, hub and status composer, with one FailureGroup in memory in place of an API server. It
 * learns of a failure from the agents alone, and repairs nothing. Thread-safe.
 */
final class LocalOperator {
    /** The operator's name in the {@link Network}. */
    static final String HOST = "operator";

    private final long startNanos = System.nanoTime();
    private final Network network;
    private final FailureGroup group = Manifests.group();
    private final HubLoop loop;
    private final AgentGateway gateway;
    private final GroupSync sync;

    LocalOperator(Network network) throws IOException {
        this.network = network;
        network.add(HOST);
        loop = new HubLoop(
                Grants.DEFAULT,
                () -> new Moment(System.nanoTime(), Instant.now(), true, startNanos),
                orders -> job -> Result.blocked(Reason.READ_NOT_FRESH),
                new HubLoop.Outputs(
                        this::push, question -> {}, key -> reconcile(), (spec, event) -> {}, (uid, reason) -> {}));
        gateway = new AgentGateway(
                Loopback.address(0),
                TransportCredentials.insecure(),
                loop,
                AgentAttachGate.OPEN,
                (uid, reason) -> {},
                uid -> {},
                List.of(),
                System::nanoTime);
        sync = new GroupSync(loop.hub(), loop::submit);
        loop.submit(new HubInput.RoleChanged(true));
        reconcile();
    }

    /** Returns the FailureGroup with its present status. In a cluster, details would wait up to 5 s for their write. */
    synchronized JsonNode group() {
        ObjectNode shown = Manifests.json(group);
        loop.hub()
                .latest(LocalGroup.KEY)
                .map(state -> StatusComposer.compose(state, Optional.ofNullable(group.getStatus()), Instant.now()))
                .ifPresent(status -> shown.set("status", Manifests.json(status)));
        return shown;
    }

    /** Adds the pod, and returns the address at which its agent reaches the operator. */
    String podCreated(PodIdentity pod) {
        loop.submit(new HubInput.NodeChanged(NodeReader.fact(Manifests.node(pod.node()))));
        loop.submit(new HubInput.PodChanged(PodReader.fact(Manifests.pod(pod))));
        return network.address(pod.uid(), HOST, gateway.port());
    }

    void podDeleted(PodIdentity pod) {
        loop.submit(new HubInput.PodDeleted(pod.uid()));
    }

    private synchronized void reconcile() {
        sync.sync(group, System.nanoTime(), Instant.now()).ifPresent(group::setStatus);
        sync.confirmEpoch(group);
    }

    /** Sends a message in which each peer's address is that of the receiver's relay to the peer. */
    private void push(AgentPush push) {
        OperatorMessage.Builder message = push.message().toBuilder();
        if (message.hasRoster()) {
            message.getRosterBuilder()
                    .getMembersBuilderList()
                    .forEach(peer -> peer.setAddress(relayed(push.uid(), peer.getId(), peer.getAddress())));
        } else if (message.hasCases()) {
            message.getCasesBuilder()
                    .getSubjectsBuilderList()
                    .forEach(peer -> peer.setAddress(relayed(push.uid(), peer.getMember(), peer.getAddress())));
        }
        gateway.push(push.uid(), message.build());
    }

    private String relayed(String from, String to, String address) {
        return from.equals(to)
                ? address
                : network.address(from, to, HostAndPort.fromString(address).getPort());
    }
}
