package dev.fusebox.operator.leader;

import dev.fusebox.operator.kubernetes.requests.ErrorText;
import dev.fusebox.operator.kubernetes.watches.DeniedPermissions;
import dev.fusebox.operator.kubernetes.watches.RbacPermission;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The Lease {@value #NAME} in the operator's namespace. Its wall-clock timestamps are for display only. */
final class KubernetesLease implements LeaseStore {
    static final String NAME = "fusebox-operator";
    static final String ADDRESS = "fusebox.dev/agents-address";
    static final String TOKEN = "fusebox.dev/takeover-token";
    private static final String RESOURCE = "leases.coordination.k8s.io";
    private static final String WITHOUT =
            "no replica leads; grant it, or run a single replica with --no-leader-election";

    private final KubernetesClient client;
    private final String namespace;
    private final DeniedPermissions rights;
    private final Clock wall;

    KubernetesLease(KubernetesClient client, String namespace, DeniedPermissions rights, Clock wall) {
        this.client = client;
        this.namespace = namespace;
        this.rights = rights;
        this.wall = wall;
    }

    @Override
    public Optional<LeaseRecord> read() throws Unavailable {
        return ask(
                "get",
                () -> Optional.ofNullable(client.leases()
                                .inNamespace(namespace)
                                .withName(NAME)
                                .get())
                        .map(KubernetesLease::claim));
    }

    @Override
    public Optional<LeaseRecord> write(LeaseRecord claim, Optional<String> over) throws Unavailable {
        Lease lease = lease(claim, over);
        return ask(over.isPresent() ? "update" : "create", () -> {
            try {
                return Optional.of(claim(
                        over.isPresent()
                                ? client.resource(lease).update()
                                : client.resource(lease).create()));
            } catch (KubernetesClientException fault) {
                boolean faster = fault.getCode() == HttpURLConnection.HTTP_CONFLICT
                        || fault.getCode() == HttpURLConnection.HTTP_NOT_FOUND && over.isPresent();
                if (faster) {
                    return Optional.empty();
                }
                throw fault;
            }
        });
    }

    private Optional<LeaseRecord> ask(String verb, Supplier<Optional<LeaseRecord>> request) throws Unavailable {
        RbacPermission right = new RbacPermission(verb, RESOURCE, namespace);
        try {
            Optional<LeaseRecord> answer = request.get();
            rights.granted(right);
            return answer;
        } catch (KubernetesClientException fault) {
            if (fault.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                rights.denied(right, WITHOUT);
            }
            throw new Unavailable(ErrorText.line(fault), fault);
        }
    }

    private Lease lease(LeaseRecord claim, Optional<String> over) {
        ZonedDateTime now = wall.instant().truncatedTo(ChronoUnit.MICROS).atZone(ZoneOffset.UTC);
        return new LeaseBuilder()
                .withMetadata(new ObjectMetaBuilder()
                        .withNamespace(namespace)
                        .withName(NAME)
                        .withResourceVersion(over.orElse(null))
                        .withAnnotations(Map.of(ADDRESS, claim.address(), TOKEN, claim.token()))
                        .build())
                .withNewSpec()
                .withHolderIdentity(claim.holder())
                .withLeaseDurationSeconds(LeaseElection.DURATION_SECONDS)
                .withLeaseTransitions((int) claim.term())
                .withRenewTime(now)
                .endSpec()
                .build();
    }

    private static LeaseRecord claim(Lease lease) {
        Optional<LeaseSpec> spec = Optional.ofNullable(lease.getSpec());
        Map<String, String> annotations =
                Optional.ofNullable(lease.getMetadata().getAnnotations()).orElse(Map.of());
        return new LeaseRecord(
                spec.map(LeaseSpec::getHolderIdentity).orElse(""),
                annotations.getOrDefault(ADDRESS, ""),
                annotations.getOrDefault(TOKEN, ""),
                spec.map(LeaseSpec::getLeaseTransitions).orElse(0),
                lease.getMetadata().getResourceVersion());
    }
}
