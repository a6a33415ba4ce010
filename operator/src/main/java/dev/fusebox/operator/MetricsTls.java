package dev.fusebox.operator;

import com.sun.net.httpserver.HttpsConfigurator;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SingleCertificateKeyManager;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthority;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * TLS for the metrics port, with a certificate that lives only in this process, as controller-runtime makes one by
 * default. It encrypts the scraper's token and the metrics, but no scraper can verify it. It needs neither the API
 * server nor the agents' authority, so it also works where the operator issues no certificates.
 */
final class MetricsTls {
    private static final String DOMAIN = "metrics";

    /** Longer than any process runs, so the certificate is never renewed. */
    private static final Duration LIFETIME = Duration.ofDays(3650);

    private MetricsTls() {}

    static HttpsConfigurator withNewCertificate(Instant now) {
        CertificateAuthority authority = CertificateAuthority.create(DOMAIN, now, LIFETIME);
        KeyPair keys = Credential.newKeys();
        X509Certificate certificate = authority.issue(SpiffeId.ofOperator(DOMAIN), keys.getPublic(), now, LIFETIME);
        KeyManager own = new SingleCertificateKeyManager(new Credential(keys.getPrivate(), certificate, List.of()));
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {own}, new TrustManager[0], null);
            return new HttpsConfigurator(context);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java cannot serve the metrics over TLS", missing);
        }
    }
}
