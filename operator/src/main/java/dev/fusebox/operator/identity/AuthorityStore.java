package dev.fusebox.operator.identity;

import dev.fusebox.identity.Pem;
import dev.fusebox.identity.authority.CertificateAuthorities;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the certificate authorities on the API server. A Secret in the operator's namespace holds them with their
 * keys, for all replicas. A ConfigMap in each namespace with groups holds them without keys, for agents that have no
 * certificate yet.
 */
final class AuthorityStore {
    static final String NAME = "fusebox-authorities";
    private static final String SECRET_KEY = "authorities.pem";
    private static final String MANAGER = "fusebox-identity";

    /** Clocks that are synchronised over the network differ by less than this. */
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofMinutes(5);

    private static final long REQUEST_SECONDS = 5;
    private static final Logger LOG = LoggerFactory.getLogger(AuthorityStore.class);

    private final KubernetesClient client;
    private final String namespace;
    private final String instance;

    /**
     * Creates a store.
     *
     * @param namespace of the operator
     * @param instance name of this replica
     */
    AuthorityStore(KubernetesClient client, String namespace, String instance) {
        this.client = client;
        this.namespace = namespace;
        this.instance = instance;
    }

    /**
     * Returns the current authorities, creating or renewing them if needed. If this replica's clock differs from the
     * API server's, nothing is changed, because that could take valid authorities away from all agents.
     *
     * @param now by this replica's clock
     */
    CertificateAuthorities at(String trustDomain, Instant now) throws GeneralSecurityException {
        Optional<Secret> stored = read();
        if (stored.isEmpty()) {
            Optional<String> wrong = clockDifference(now);
            if (wrong.isPresent()) {
                throw new GeneralSecurityException("cannot create a certificate authority: " + wrong.get());
            }
            create(CertificateAuthorities.first(trustDomain, now));
            stored = read();
        }
        Secret secret = stored.orElseThrow(() -> new GeneralSecurityException("the Secret " + NAME + " was deleted"));
        CertificateAuthorities found = CertificateAuthorities.ofPem(new String(
                Base64.getDecoder().decode(secret.getData().getOrDefault(SECRET_KEY, "")), StandardCharsets.UTF_8));
        CertificateAuthorities next = found.at(now);
        if (next.equals(found)) {
            return found;
        }
        Optional<String> wrong = clockDifference(now);
        if (wrong.isPresent()) {
            LOG.error("the authorities in the Secret {} stay as they are: {}", NAME, wrong.get());
            return found;
        }
        // If two replicas renew at once, the second gets a conflict and reads the first one's result next time.
        client.resource(new SecretBuilder(secret).withData(data(next)).build()).update();
        return next;
    }

    /** Returns an error message if this replica's clock differs too much from the API server's. */
    private Optional<String> clockDifference(Instant now) {
        HttpClient http = client.getHttpClient();
        String date;
        try {
            date = http.sendAsync(
                            http.newHttpRequestBuilder()
                                    .uri(client.getMasterUrl() + "version")
                                    .build(),
                            String.class)
                    .orTimeout(REQUEST_SECONDS, TimeUnit.SECONDS)
                    .join()
                    .header("Date");
        } catch (CompletionException away) {
            throw new KubernetesClientException("the API server's clock cannot be read", away);
        }
        return Optional.ofNullable(date)
                .map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from))
                .filter(there -> Duration.between(there, now).abs().compareTo(MAX_CLOCK_DIFFERENCE) > 0)
                .map(there -> "it is " + now + " by this replica's clock, and " + there
                        + " by the API server's. Set the clock of this replica's node");
    }

    /** Publishes the authorities' certificates to the agents in a namespace. */
    void publish(String inNamespace, CertificateAuthorities authorities) {
        ConfigMap map = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withNamespace(inNamespace)
                .endMetadata()
                .withData(Map.of(
                        SECRET_KEY,
                        authorities.certificates().stream().map(Pem::encode).collect(Collectors.joining())))
                .build();
        client.resource(map).fieldManager(MANAGER).forceConflicts().serverSideApply();
    }

    /** Notifies the agents in a namespace that this operator issues no certificates. */
    static void publishPlainText(KubernetesClient client, String inNamespace) {
        ConfigMap map = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withNamespace(inNamespace)
                .endMetadata()
                .withData(Map.of("plain-text", "This installation gives agents no certificates.\n"))
                .build();
        client.resource(map).fieldManager(MANAGER).forceConflicts().serverSideApply();
    }

    private Optional<Secret> read() {
        return Optional.ofNullable(
                client.secrets().inNamespace(namespace).withName(NAME).get());
    }

    /**
     * Creates the Secret by server-side apply, which needs a right to this name only. If two replicas race, the second
     * gets a conflict, because their field managers differ.
     */
    private void create(CertificateAuthorities first) {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withNamespace(namespace)
                .endMetadata()
                .withData(data(first))
                .build();
        try {
            client.resource(secret).fieldManager(MANAGER + "-" + instance).serverSideApply();
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw refused;
            }
        }
    }

    private static Map<String, String> data(CertificateAuthorities authorities) {
        return Map.of(
                SECRET_KEY, Base64.getEncoder().encodeToString(authorities.pem().getBytes(StandardCharsets.UTF_8)));
    }
}
