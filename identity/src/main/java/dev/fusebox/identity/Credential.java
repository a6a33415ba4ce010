package dev.fusebox.identity;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A key and its certificate, with the authorities for validating the remote side.
 *
 * @param authorities the trusted authorities
 */
public record Credential(PrivateKey key, X509Certificate certificate, List<X509Certificate> authorities) {
    public Credential {
        authorities = List.copyOf(authorities);
    }

    /** Generates a P-256 key pair, the only kind that is accepted. */
    public static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java cannot make P-256 keys", missing);
        }
    }

    /** Returns the key, the certificate and the authorities as PEM, in this order. */
    public String pem() {
        StringBuilder text = new StringBuilder(Pem.encode(key)).append(Pem.encode(certificate));
        authorities.forEach(authority -> text.append(Pem.encode(authority)));
        return text.toString();
    }

    /** Parses the output of {@link #pem}. */
    public static Credential ofPem(String text) throws GeneralSecurityException {
        List<X509Certificate> certificates = Pem.certificates(text);
        if (certificates.size() < 2) {
            throw new GeneralSecurityException("a certificate and its authority are needed");
        }
        return new Credential(Pem.privateKey(text), certificates.get(0), certificates.subList(1, certificates.size()));
    }

    /** Returns the midpoint of the certificate's validity, when renewal is due. */
    public Instant halfLife() {
        return begin().plus(Duration.between(begin(), end()).dividedBy(2));
    }

    /** Returns the start of the certificate's validity. */
    public Instant begin() {
        return certificate.getNotBefore().toInstant();
    }

    /** Returns the end of the certificate's validity. */
    public Instant end() {
        return certificate.getNotAfter().toInstant();
    }

    /** Returns whether the certificate is valid at this time. */
    public boolean holds(Instant at) {
        return !at.isBefore(begin()) && !at.isAfter(end());
    }
}
