package dev.fusebox.operator;

import dev.fusebox.identity.Refusal;
import dev.fusebox.operator.identity.CertificateIssuer;
import dev.fusebox.operator.identity.IdentityService;
import dev.fusebox.operator.identity.PlainTextNotice;
import dev.fusebox.operator.ingest.TransportCredentials;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** How agents come in: with certificates that this operator gives them, in plain text, or either way. */
final class TransportSecurity implements AutoCloseable {
    private final ServerCredentials credentials;
    private final Optional<IdentityService> service;
    private final Optional<CertificateIssuer> issuer;
    private final Optional<PlainTextNotice> notice;

    /**
     * Plain text only.
     *
     * @param namespaces with agents that would wait for certificates
     */
    TransportSecurity(KubernetesClient client, Supplier<Map<String, Long>> namespaces) {
        this.credentials = TransportCredentials.insecure();
        this.service = Optional.empty();
        this.issuer = Optional.empty();
        this.notice = Optional.of(new PlainTextNotice(client, namespaces));
    }

    /**
     * Certificates.
     *
     * @param plain whether plain text is taken as well
     * @param namespaces whose agents are to know the authorities
     * @param refused counts certificates of agents
     */
    TransportSecurity(
            String trustDomain,
            boolean plain,
            KubernetesClient client,
            String namespace,
            String instance,
            Supplier<Map<String, Long>> namespaces,
            Consumer<Refusal> refused,
            LongSupplier clock,
            Clock wall) {
        CertificateIssuer issuing = new CertificateIssuer(client, namespace, instance, trustDomain, namespaces, wall);
        this.credentials = TransportCredentials.tls(issuing::own, plain, wall, refused);
        this.service = Optional.of(new IdentityService(client, issuing, clock));
        this.issuer = Optional.of(issuing);
        this.notice = Optional.empty();
    }

    ServerCredentials credentials() {
        return credentials;
    }

    /** What is served beside the agents' streams. */
    List<ServerServiceDefinition> services() {
        return service.stream().map(IdentityService::definition).toList();
    }

    @Override
    public void close() {
        service.ifPresent(IdentityService::close);
        issuer.ifPresent(CertificateIssuer::close);
        notice.ifPresent(PlainTextNotice::close);
    }
}
