package dev.fusebox.operator.identity;

import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthorities;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Signs certificates, including this replica's own, and publishes the authorities in every namespace that needs
 * them. Deleted or expiring objects are replaced periodically. Thread-safe; callers never block.
 */
public final class CertificateIssuer implements AutoCloseable {
    /** Agents renew at half this time, so their certificates outlast an operator outage of the other half. */
    private static final Duration LIFETIME = Duration.ofHours(24);

    private final AuthorityStore store;
    private final String trustDomain;
    private final Clock wall;
    private final PublishingLoop loop;
    private volatile Optional<CertificateAuthorities> authorities = Optional.empty();
    private volatile Optional<Credential> own = Optional.empty();

    /**
     * Starts the background thread.
     *
     * @param namespace of the operator
     * @param instance name of this replica
     * @param namespaces the namespaces that need the authorities, each with a number whose change causes a new write
     */
    public CertificateIssuer(
            KubernetesClient client,
            String namespace,
            String instance,
            String trustDomain,
            Supplier<Map<String, Long>> namespaces,
            Clock wall) {
        this.store = new AuthorityStore(client, namespace, instance);
        this.trustDomain = trustDomain;
        this.wall = wall;
        NamespaceWriter writer = new NamespaceWriter(
                namespaces, namespaceOfAgents -> store.publish(namespaceOfAgents, authorities.orElseThrow()));
        this.loop =
                new PublishingLoop(this::refresh, writer, "new agents wait for certificates, trying again: {}", wall);
    }

    /** Returns this replica's own credential; empty until the API server has been reached. */
    public Optional<Credential> own() {
        return own;
    }

    /** Returns a secret of all replicas, which changes twice a year; empty until the API server has been reached. */
    public Optional<byte[]> sharedSecret() {
        return authorities.map(all -> all.signer(wall.instant()).key().getEncoded());
    }

    /** Issues a certificate for the pod's agent; empty until the API server has been reached. */
    Optional<X509Certificate> issue(SpiffeId.Pod to, PublicKey key) {
        Instant now = wall.instant();
        return authorities.map(a -> a.signer(now).issue(SpiffeId.of(a.trustDomain(), to), key, now, LIFETIME));
    }

    private void refresh(Instant now) throws GeneralSecurityException {
        CertificateAuthorities found = store.at(trustDomain, now);
        boolean isNew = !authorities.equals(Optional.of(found));
        authorities = Optional.of(found);
        if (isNew
                || own.filter(credential -> credential.holds(now) && now.isBefore(credential.halfLife()))
                        .isEmpty()) {
            KeyPair keys = Credential.newKeys();
            SpiffeId self = SpiffeId.ofOperator(found.trustDomain());
            own = Optional.of(new Credential(
                    keys.getPrivate(),
                    found.signer(now).issue(self, keys.getPublic(), now, LIFETIME),
                    found.certificates()));
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
