package dev.fusebox.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.identity.authority.CertificateAuthority;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;

class CertificateCheckTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);
    private static final SpiffeId.Pod POD = new SpiffeId.Pod("team", "default", "uid-1");
    private static final SpiffeId AGENT = SpiffeId.of("cluster.local", POD);

    private final CertificateAuthority ours = CertificateAuthority.create("cluster.local", NOW, DAY.multipliedBy(365));
    private final KeyPair keys = Credential.newKeys();
    private final X509Certificate good = ours.issue(AGENT, keys.getPublic(), NOW, DAY);

    private Optional<CertificateRejection> refusal(X509Certificate certificate) {
        return refusal(certificate, NOW);
    }

    private Optional<CertificateRejection> refusal(X509Certificate certificate, Instant now) {
        return new CertificateCheck(
                        List.of(ours.certificate()), name -> name.pod().isPresent(), () -> now, refused -> {})
                .refusal(certificate);
    }

    @Test
    void agentCertificateFromTheTrustedAuthorityIsAccepted() {
        assertThat(refusal(good)).isEmpty();
        assertThat(SpiffeId.of(good)).contains(AGENT);
        assertThat(AGENT.pod()).contains(POD);
    }

    @Test
    void certificateFromAForeignAuthorityWithTheSameNameIsRejected() {
        CertificateAuthority foreign = CertificateAuthority.create("cluster.local", NOW, DAY);

        assertThat(refusal(foreign.issue(AGENT, keys.getPublic(), NOW, DAY)))
                .contains(CertificateRejection.FOREIGN_AUTHORITY);
    }

    @Test
    void certificateSignedWithAnAgentsOwnKeyIsRejected() {
        CertificateAuthority pretender = new CertificateAuthority(keys.getPrivate(), ours.certificate());
        KeyPair others = Credential.newKeys();

        assertThat(refusal(pretender.issue(AGENT, others.getPublic(), NOW, DAY)))
                .contains(CertificateRejection.FOREIGN_AUTHORITY);
    }

    @Test
    void certificateIsRejectedBeforeAndAfterItsValidityPeriod() {
        assertThat(refusal(good, NOW.minus(Duration.ofMinutes(4)))).isEmpty();
        assertThat(refusal(good, NOW.minus(DAY))).contains(CertificateRejection.NOT_YET_VALID);
        assertThat(refusal(good, NOW.plus(DAY).plusSeconds(1))).contains(CertificateRejection.EXPIRED);
    }

    @Test
    void expiredCertificateOfAnExemptIdentityIsAcceptedWhileItsAuthorityIsValid() {
        assertThat(expiredToo(NOW.plus(DAY.multipliedBy(30)))).isEmpty();
        assertThat(expiredToo(NOW.minus(DAY))).contains(CertificateRejection.NOT_YET_VALID);
        assertThat(expiredToo(NOW.plus(DAY.multipliedBy(366)))).contains(CertificateRejection.FOREIGN_AUTHORITY);
    }

    private Optional<CertificateRejection> expiredToo(Instant now) {
        return new CertificateCheck(
                        List.of(ours.certificate()), name -> true, () -> now, AGENT::equals, (why, certificate) -> {})
                .refusal(good);
    }

    @Test
    void certificateIsRejectedOnceItsAuthorityHasExpired() {
        CertificateAuthority ending = CertificateAuthority.create("cluster.local", NOW, Duration.ofHours(1));
        CertificateCheck check = new CertificateCheck(
                List.of(ending.certificate()), name -> true, () -> NOW.plusSeconds(3_601), r -> {});

        assertThat(check.refusal(ending.issue(AGENT, keys.getPublic(), NOW, DAY)))
                .isPresent();
    }

    @Test
    void authorityCertificateIsRejectedAsThePeerCertificateOfAConnection() {
        assertThat(refusal(ours.certificate())).contains(CertificateRejection.IS_AN_AUTHORITY);
    }

    @Test
    void operatorAndAgentCertificatesAreRejectedWhereTheOtherRoleIsExpected() {
        X509Certificate operator = ours.issue(SpiffeId.ofOperator("cluster.local"), keys.getPublic(), NOW, DAY);
        CertificateCheck ofOperator =
                new CertificateCheck(List.of(ours.certificate()), SpiffeId::isOperator, () -> NOW, r -> {});

        assertThat(refusal(operator)).contains(CertificateRejection.SOMEBODY_ELSE);
        assertThat(ofOperator.refusal(operator)).isEmpty();
        assertThat(ofOperator.refusal(good)).contains(CertificateRejection.SOMEBODY_ELSE);
    }

    @Test
    void certificateForAnotherTrustDomainThanItsAuthoritysIsRejected() {
        assertThat(refusal(ours.issue(SpiffeId.of("elsewhere", POD), keys.getPublic(), NOW, DAY)))
                .contains(CertificateRejection.OTHER_TRUST_DOMAIN);
    }

    @Test
    void certificateWithAnRsaOrP384KeyIsRejected() throws Exception {
        KeyPairGenerator larger = KeyPairGenerator.getInstance("EC");
        larger.initialize(new ECGenParameterSpec("secp384r1"));
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(2_048);

        assertThat(refusal(ours.issue(AGENT, larger.generateKeyPair().getPublic(), NOW, DAY)))
                .contains(CertificateRejection.WEAK_KEY);
        assertThat(refusal(ours.issue(AGENT, rsa.generateKeyPair().getPublic(), NOW, DAY)))
                .contains(CertificateRejection.WEAK_KEY);
    }

    @Test
    void certificateIsRejectedUnlessItsOnlyAlternativeNameIsOneUri() throws Exception {
        GeneralName uri = new GeneralName(GeneralName.uniformResourceIdentifier, AGENT.toString());
        GeneralName dns = new GeneralName(GeneralName.dNSName, "pod.team");

        assertThat(refusal(named(uri))).isEmpty();
        assertThat(refusal(named(uri, uri))).contains(CertificateRejection.NOT_ONE_NAME);
        assertThat(refusal(named(uri, dns))).contains(CertificateRejection.NOT_ONE_NAME);
        assertThat(refusal(named(dns))).contains(CertificateRejection.NOT_ONE_NAME);
    }

    /** Returns a certificate signed by the trusted authority, with names that the authority never issues. */
    private X509Certificate named(GeneralName... names) throws Exception {
        return new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                ours.certificate().getSubjectX500Principal(),
                                BigInteger.TWO,
                                Date.from(NOW),
                                Date.from(NOW.plus(DAY)),
                                new X500Principal(""),
                                keys.getPublic())
                        .addExtension(Extension.subjectAlternativeName, true, new GeneralNames(names))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(ours.key())));
    }
}
