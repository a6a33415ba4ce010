package dev.fusebox.identity.authority;

import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority: a signing key and its self-signed certificate. */
public record CertificateAuthority(PrivateKey key, X509Certificate certificate) {
    /** Certificates are backdated by this much to allow for clock skew between hosts. */
    private static final Duration SKEW = Duration.ofMinutes(5);

    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Creates an authority with a new key. */
    public static CertificateAuthority create(String trustDomain, Instant now, Duration life) {
        KeyPair keys = Credential.newKeys();
        BigInteger serial = serial();
        // The serial number in the name distinguishes authorities with overlapping lifetimes.
        X500Principal name = new X500Principal("CN=Fusebox " + serial.toString(16));
        return new CertificateAuthority(
                keys.getPrivate(),
                sign(
                        new JcaX509v3CertificateBuilder(
                                name, serial, date(now.minus(SKEW)), date(now.plus(life)), name, keys.getPublic()),
                        SpiffeId.ofAuthority(trustDomain),
                        new BasicConstraints(0),
                        new KeyUsage(KeyUsage.keyCertSign),
                        keys.getPrivate()));
    }

    /**
     * Issues a certificate. Only the public key comes from the requester; the caller must have verified the identity.
     */
    public X509Certificate issue(SpiffeId to, PublicKey subject, Instant now, Duration life) {
        return sign(
                new JcaX509v3CertificateBuilder(
                        certificate.getSubjectX500Principal(),
                        serial(),
                        date(now.minus(SKEW)),
                        date(now.plus(life)),
                        new X500Principal(""),
                        subject),
                to,
                new BasicConstraints(false),
                new KeyUsage(KeyUsage.digitalSignature),
                key);
    }

    private static X509Certificate sign(
            JcaX509v3CertificateBuilder draft,
            SpiffeId name,
            BasicConstraints constraints,
            KeyUsage usage,
            PrivateKey signer) {
        try {
            draft.addExtension(Extension.basicConstraints, true, constraints);
            draft.addExtension(Extension.keyUsage, true, usage);
            draft.addExtension(
                    Extension.subjectAlternativeName,
                    true,
                    new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, name.toString())));
            if (!constraints.isCA()) {
                draft.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                }));
            }
            return new JcaX509CertificateConverter()
                    .getCertificate(draft.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer)));
        } catch (CertIOException | OperatorCreationException | GeneralSecurityException impossible) {
            throw new IllegalStateException("a certificate for " + name + " cannot be signed", impossible);
        }
    }

    private static BigInteger serial() {
        return new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE);
    }

    private static Date date(Instant at) {
        return Date.from(at);
    }
}
