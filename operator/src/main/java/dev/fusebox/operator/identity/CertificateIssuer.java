package dev.fusebox.operator.identity;

import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthorities;
import dev.fusebox.operator.kubernetes.ErrorText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs certificates, including this replica's own, and publishes the authorities in every namespace with groups or
 * agents. Deleted or expiring objects are replaced periodically. Thread-safe; callers never block.
 */
public final class CertificateIssuer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateIssuer.class);

    /** Agents renew at half this time, so their certificates outlast an operator outage of the other half. */
    private static final Duration LIFETIME = Duration.ofHours(24);

    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(10);
    /** Short, because the agent of a new pod waits for the authorities. */
    private static final long SYNC_MILLISECONDS = 250;

    private static final long RETRY_MILLISECONDS = 2_000;

    private final AuthorityStore store;
    private final String trustDomain;
    private final NamespaceWriter writer;
    private final Clock wall;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("identity").daemon().factory());
    private volatile Optional<CertificateAuthorities> authorities = Optional.empty();
    private volatile Optional<Credential> own = Optional.empty();
    private Instant refreshedAt = Instant.EPOCH;
    private String lastError = "";

    /**
     * Starts the background thread.
     *
     * @param namespace of the operator
     * @param instance name of this replica
     * @param namespaces namespaces with groups or agents, each with a number that grows with every new agent; empty on
     *     a follower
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
        this.writer = new NamespaceWriter(
                namespaces, namespaceOfAgents -> store.publish(namespaceOfAgents, authorities.orElseThrow()));
        this.wall = wall;
        thread.execute(this::sync);
    }

    /** Returns this replica's own credential; empty until the API server has been reached. */
    public Optional<Credential> own() {
        return own;
    }

    /** Issues a certificate for the pod's agent; empty until the API server has been reached. */
    Optional<X509Certificate> issue(SpiffeId.Pod to, PublicKey key) {
        Instant now = wall.instant();
        return authorities.map(a -> a.signer(now).issue(SpiffeId.of(a.trustDomain(), to), key, now, LIFETIME));
    }

    private void sync() {
        try {
            Instant now = wall.instant();
            // The wall clock jumps back when a clock that was ahead is corrected.
            if (now.isBefore(refreshedAt) || !now.isBefore(refreshedAt.plus(REFRESH_INTERVAL))) {
                refresh(now);
                writer.forget();
                refreshedAt = now;
            }
            writer.run();
            lastError = "";
        } catch (KubernetesClientException | GeneralSecurityException fault) {
            String line = ErrorText.line(fault);
            if (!line.equals(lastError)) {
                lastError = line;
                LOG.warn("new agents wait for certificates, trying again: {}", line);
            }
        }
        thread.schedule(
                this::sync, lastError.isEmpty() ? SYNC_MILLISECONDS : RETRY_MILLISECONDS, TimeUnit.MILLISECONDS);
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
        thread.shutdownNow();
    }
}
