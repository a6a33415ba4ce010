package dev.fusebox.load.cluster;

import dev.fusebox.identity.CertificateCheck;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthorities;
import dev.fusebox.load.agents.Member;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ChannelCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettySslContextChannelCredentials;
import java.io.UncheckedIOException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import javax.net.ssl.SSLException;

/** A certificate authority that the swarm shares with its operators, so that agents need no tokens. */
public final class Certificates {
    static final String TRUST_DOMAIN = "cluster.local";

    private final CertificateAuthorities authorities = CertificateAuthorities.first(TRUST_DOMAIN, Instant.now());
    private final KeyPair keys = Credential.newKeys();

    /** Stores a new authority where the operators look for it. Call before they start. */
    public Certificates(KubernetesClient client) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(Operators.NAMESPACE)
                        .withName("fusebox-authorities")
                        .endMetadata()
                        .addToStringData("authorities.pem", authorities.pem())
                        .build())
                .create();
    }

    /** Returns TLS credentials with a certificate of the member's pod. */
    public ChannelCredentials of(Member member) {
        Instant now = Instant.now();
        SpiffeId name = SpiffeId.of(TRUST_DOMAIN, new SpiffeId.Pod(member.namespace(), "default", member.uid()));
        try {
            return NettySslContextChannelCredentials.create(GrpcSslContexts.forClient()
                    .keyManager(
                            keys.getPrivate(),
                            authorities.signer(now).issue(name, keys.getPublic(), now, Duration.ofDays(1)))
                    .trustManager(new CertificateCheck(
                            authorities.certificates(), SpiffeId::isOperator, InstantSource.system(), refused -> {}))
                    .build());
        } catch (SSLException unusable) {
            throw new UncheckedIOException("the certificate of " + member.name() + " cannot be used", unusable);
        }
    }
}
