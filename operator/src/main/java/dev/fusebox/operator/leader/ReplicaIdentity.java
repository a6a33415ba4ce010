package dev.fusebox.operator.leader;

import dev.fusebox.operator.kubernetes.watches.DeniedPermissions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * The identity and address of this replica.
 *
 * @param identity the pod's name, or outside a pod a name unique to the process. The kubelet never runs a pod twice, so
 *     a restarted container may reclaim its Lease at once
 * @param namespace of the operator
 * @param address host:port at which the replica accepts agents
 */
public record ReplicaIdentity(String identity, String namespace, String address) {
    /** Reads {@code POD_NAME}, {@code POD_NAMESPACE} and {@code POD_IP}, which the downward API sets. */
    public static ReplicaIdentity of(Map<String, String> environment, int agentsPort) {
        String host = environment.getOrDefault("POD_IP", ownAddress());
        return new ReplicaIdentity(
                Optional.ofNullable(environment.get("POD_NAME"))
                        .orElseGet(() -> environment.getOrDefault("HOSTNAME", "fusebox-operator") + "_"
                                + UUID.randomUUID().toString().substring(0, 8)),
                environment.getOrDefault("POD_NAMESPACE", "fusebox-system"),
                (host.contains(":") ? "[" + host + "]" : host) + ":" + agentsPort);
    }

    /** Creates this replica's candidate without starting it. */
    public LeaderCandidate candidate(
            KubernetesClient client,
            DeniedPermissions rights,
            TakeoverSender sender,
            Leadership leadership,
            LeadershipListener listener,
            LongSupplier clock,
            Clock wall) {
        return new LeaderCandidate(
                new KubernetesLease(client, namespace, rights, wall),
                identity,
                address,
                sender,
                leadership,
                listener,
                clock);
    }

    private static String ownAddress() {
        try {
            return InetAddress.getLocalHost().getHostAddress();
        } catch (UnknownHostException unnamed) {
            return InetAddress.getLoopbackAddress().getHostAddress();
        }
    }
}
