package dev.fusebox.identity;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Validates the remote certificate, for clients and servers alike. The certificate must carry the expected SPIFFE ID;
 * addresses and host names are ignored. Thread-safe.
 */
public final class CertificateCheck extends X509ExtendedTrustManager {
    private static final int P256_BITS = 256;

    private final List<X509Certificate> authorities;
    private final Predicate<SpiffeId> wanted;
    private final InstantSource clock;
    private final Predicate<SpiffeId> allowExpired;
    private final BiConsumer<CertificateRejection, X509Certificate> refused;

    /**
     * Creates a check against these authorities.
     *
     * @param wanted the identities to accept
     * @param refused called for each certificate that is rejected in a handshake
     */
    public CertificateCheck(
            List<X509Certificate> authorities,
            Predicate<SpiffeId> wanted,
            InstantSource clock,
            Consumer<CertificateRejection> refused) {
        this(authorities, wanted, clock, name -> false, (why, certificate) -> refused.accept(why));
    }

    /**
     * Creates a check that can accept expired certificates.
     *
     * @param allowExpired whether to accept an expired certificate with this identity, evaluated at each check; the
     *     authority must not have expired
     */
    public CertificateCheck(
            List<X509Certificate> authorities,
            Predicate<SpiffeId> wanted,
            InstantSource clock,
            Predicate<SpiffeId> allowExpired,
            BiConsumer<CertificateRejection, X509Certificate> refused) {
        this.authorities = List.copyOf(authorities);
        this.wanted = wanted;
        this.clock = clock;
        this.allowExpired = allowExpired;
        this.refused = refused;
    }

    /** Returns why the certificate is rejected; empty if it is accepted. */
    public Optional<CertificateRejection> refusal(X509Certificate leaf) {
        if (leaf.getBasicConstraints() >= 0) {
            return Optional.of(CertificateRejection.IS_AN_AUTHORITY);
        }
        if (!(leaf.getPublicKey() instanceof ECPublicKey key)
                || key.getParams().getCurve().getField().getFieldSize() != P256_BITS) {
            return Optional.of(CertificateRejection.WEAK_KEY);
        }
        Optional<SpiffeId> name = SpiffeId.of(leaf);
        if (name.isEmpty()) {
            return Optional.of(CertificateRejection.NOT_ONE_NAME);
        }
        try {
            X509Certificate signer = signer(leaf, name.get(), clock.instant());
            if (!SpiffeId.of(signer)
                    .equals(Optional.of(SpiffeId.ofAuthority(name.get().trustDomain())))) {
                return Optional.of(CertificateRejection.OTHER_TRUST_DOMAIN);
            }
        } catch (CertPathValidatorException invalid) {
            return Optional.of(
                    invalid.getReason() == BasicReason.EXPIRED
                            ? CertificateRejection.EXPIRED
                            : invalid.getReason() == BasicReason.NOT_YET_VALID
                                    ? CertificateRejection.NOT_YET_VALID
                                    : CertificateRejection.FOREIGN_AUTHORITY);
        } catch (GeneralSecurityException unusable) {
            return Optional.of(CertificateRejection.FOREIGN_AUTHORITY);
        }
        return wanted.test(name.get()) ? Optional.empty() : Optional.of(CertificateRejection.SOMEBODY_ELSE);
    }

    /**
     * Returns the authority that signed the leaf. Intermediates are not allowed, so a leaf cannot issue certificates.
     */
    private X509Certificate signer(X509Certificate leaf, SpiffeId name, Instant now) throws GeneralSecurityException {
        Set<TrustAnchor> anchors = authorities.stream()
                .filter(authority -> !now.isAfter(authority.getNotAfter().toInstant()))
                .map(authority -> new TrustAnchor(authority, null))
                .collect(Collectors.toSet());
        PKIXParameters parameters = new PKIXParameters(anchors);
        parameters.setRevocationEnabled(false);
        boolean overdue = now.isAfter(leaf.getNotAfter().toInstant()) && allowExpired.test(name);
        parameters.setDate(overdue ? leaf.getNotAfter() : Date.from(now));
        PKIXCertPathValidatorResult result = (PKIXCertPathValidatorResult) CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(leaf)), parameters);
        return result.getTrustAnchor().getTrustedCert();
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        Optional<CertificateRejection> refusal = refusal(chain[0]);
        if (refusal.isPresent()) {
            refused.accept(refusal.get(), chain[0]);
            throw new CertificateException(refusal.get().text());
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain);
    }

    /** Returns no issuers: the remote side has only one certificate to choose from. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
