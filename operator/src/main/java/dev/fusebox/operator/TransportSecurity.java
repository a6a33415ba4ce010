package dev.fusebox.operator;

import dev.fusebox.identity.CertificateRejection;
import dev.fusebox.operator.identity.CertificateIssuer;
import dev.fusebox.operator.identity.IdentityService;
import dev.fusebox.operator.identity.PublishingLoop;
import dev.fusebox.operator.ingest.TransportCredentials;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Sets up how agents connect: over TLS with certificates that this operator issues, or else in plain text. */
final class TransportSecurity implements AutoCloseable {
    private final ServerCredentials credentials;
    private final Optional<IdentityService> service;
    private final Optional<CertificateIssuer> issuer;
    private final Optional<PublishingLoop> notice;

    /**
     * Sets up plain text only.
     *
     * @param namespaces namespaces with agents that would otherwise wait for certificates
     */
    TransportSecurity(KubernetesClient client, Supplier<Map<String, Long>> namespaces, Clock wall) {
        this.credentials = TransportCredentials.insecure();
        this.service = Optional.empty();
        this.issuer = Optional.empty();
        this.notice = Optional.of(PublishingLoop.ofPlainTextNotice(client, namespaces, wall));
    }

    /**
     * Sets up TLS only, and the issuing of certificates.
     *
     * @param namespaces namespaces in which to publish the certificate authorities
     * @param refused counts refused agent certificates
     */
    TransportSecurity(
            String trustDomain,
            KubernetesClient client,
            String namespace,
            String instance,
            Supplier<Map<String, Long>> namespaces,
            Consumer<CertificateRejection> refused,
            LongSupplier clock,
            Clock wall) {
        CertificateIssuer issuing = new CertificateIssuer(client, namespace, instance, trustDomain, namespaces, wall);
        this.credentials = TransportCredentials.tls(issuing::own, wall, refused);
        this.service = Optional.of(new IdentityService(client, issuing, clock));
        this.issuer = Optional.of(issuing);
        this.notice = Optional.empty();
    }

    /** Returns a secret of all replicas; empty while this one issues no certificates. */
    Optional<byte[]> sharedSecret() {
        return issuer.flatMap(CertificateIssuer::sharedSecret);
    }

    ServerCredentials credentials() {
        return credentials;
    }

    /** Returns the transport on which to call another replica; empty while this one waits for its certificate. */
    Optional<ChannelCredentials> toReplica(Clock wall) {
        return issuer.isEmpty()
                ? Optional.of(InsecureChannelCredentials.create())
                : issuer.get().own().map(own -> TransportCredentials.toReplica(own, wall));
    }

    /**
     * Returns the additional gRPC services to serve on the agents' port: that for replicas, and that for certificates.
     */
    List<ServerServiceDefinition> services(ServerServiceDefinition forReplicas) {
        return Stream.concat(Stream.of(forReplicas), service.stream().map(IdentityService::definition))
                .toList();
    }

    @Override
    public void close() {
        service.ifPresent(IdentityService::close);
        issuer.ifPresent(CertificateIssuer::close);
        notice.ifPresent(PublishingLoop::close);
    }
}
