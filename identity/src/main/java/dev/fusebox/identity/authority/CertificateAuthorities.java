package dev.fusebox.identity.authority;

import dev.fusebox.identity.Pem;
import dev.fusebox.identity.SpiffeId;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The trusted certificate authorities, oldest first. A new authority is added halfway through the lifetime of the
 * newest one, and starts signing only once all agents know it. An old authority is trusted until it expires.
 */
public record CertificateAuthorities(List<CertificateAuthority> all) {
    static final Duration LIFE = Duration.ofDays(365);

    /** Within this time every agent has renewed its certificate, and so has received the new authority. */
    static final Duration UNTIL_KNOWN = Duration.ofDays(2);

    public CertificateAuthorities {
        if (all.isEmpty()) {
            throw new IllegalArgumentException("there is no authority");
        }
        all = List.copyOf(all);
    }

    /** Creates the first authority of an installation. */
    public static CertificateAuthorities first(String trustDomain, Instant now) {
        return new CertificateAuthorities(List.of(CertificateAuthority.create(trustDomain, now, LIFE)));
    }

    /** Returns the authorities after any rotation that is due; this instance if nothing changes. */
    public CertificateAuthorities at(Instant now) {
        List<CertificateAuthority> next = new ArrayList<>(all);
        next.removeIf(authority -> !now.isBefore(end(authority)));
        if (next.isEmpty() || !now.isBefore(end(next.get(next.size() - 1)).minus(LIFE.dividedBy(2)))) {
            next.add(CertificateAuthority.create(trustDomain(), now, LIFE));
        }
        return next.equals(all) ? this : new CertificateAuthorities(next);
    }

    /** Returns the authority to sign with: the newest one that all agents know. */
    public CertificateAuthority signer(Instant now) {
        return all.reversed().stream()
                .filter(authority -> !now.isBefore(
                        authority.certificate().getNotBefore().toInstant().plus(UNTIL_KNOWN)))
                .findFirst()
                .orElse(all.get(0));
    }

    /** Returns the trust bundle. */
    public List<X509Certificate> certificates() {
        return all.stream().map(CertificateAuthority::certificate).toList();
    }

    public String trustDomain() {
        return SpiffeId.of(all.get(0).certificate()).orElseThrow().trustDomain();
    }

    /** Returns all authorities as PEM, including their private keys. */
    public String pem() {
        StringBuilder text = new StringBuilder();
        all.forEach(a -> text.append(Pem.encode(a.certificate())).append(Pem.encode(a.key())));
        return text.toString();
    }

    /** Parses the output of {@link #pem}. */
    public static CertificateAuthorities ofPem(String text) throws GeneralSecurityException {
        List<CertificateAuthority> found = new ArrayList<>();
        for (String block : text.split("(?=-----BEGIN CERTIFICATE-----)", -1)) {
            for (X509Certificate certificate : Pem.certificates(block)) {
                found.add(new CertificateAuthority(Pem.privateKey(block), certificate));
            }
        }
        if (found.isEmpty()) {
            throw new GeneralSecurityException("there is no authority in it");
        }
        return new CertificateAuthorities(found);
    }

    private static Instant end(CertificateAuthority authority) {
        return authority.certificate().getNotAfter().toInstant();
    }
}
