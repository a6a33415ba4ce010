package dev.fusebox.identity.authority;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.identity.CertificateCheck;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateAuthoritiesTest {
    private static final Instant BEGIN = Instant.parse("2026-01-01T12:00:00Z");
    private static final SpiffeId AGENT = SpiffeId.of("cluster.local", new SpiffeId.Pod("team", "default", "uid-1"));
    private static final Duration DAY = Duration.ofDays(1);

    @Test
    void certificateAuthoritiesAreUnchangedByARoundTripThroughPem() throws GeneralSecurityException {
        CertificateAuthorities two =
                CertificateAuthorities.first("cluster.local", BEGIN).at(BEGIN.plus(DAY.multipliedBy(200)));

        assertThat(two.all()).hasSize(2);
        assertThat(CertificateAuthorities.ofPem(two.pem())).isEqualTo(two);
    }

    @Test
    void certificateAuthorityIsNotRotatedBeforeHalfOfItsLifetime() {
        CertificateAuthorities first = CertificateAuthorities.first("cluster.local", BEGIN);

        assertThat(first.at(BEGIN.plus(DAY.multipliedBy(180)))).isSameAs(first);
    }

    /**
     * Simulates three years, day by day. Agents renew twice a day and receive the authorities with each certificate,
     * one agent up to a day late. Every certificate in use is accepted by all other agents.
     */
    @Test
    void noAgentCertificateIsRejectedDuringThreeYearsOfAuthorityRotation() {
        PublicKey key = Credential.newKeys().getPublic();
        CertificateAuthorities now = CertificateAuthorities.first("cluster.local", BEGIN);
        CertificateAuthorities dayBefore = now;
        X509Certificate shown = now.signer(BEGIN).issue(AGENT, key, BEGIN, DAY);
        int changes = 0;
        for (int day = 1; day < 3 * 365; day++) {
            Instant today = BEGIN.plus(DAY.multipliedBy(day)).minusSeconds(60);
            CertificateAuthorities next = now.at(today);
            changes += next == now ? 0 : 1;
            X509Certificate fresh = next.signer(today).issue(AGENT, key, today, DAY);
            assertThat(refuses(dayBefore, fresh, today))
                    .as("the late one, day " + day)
                    .isFalse();
            assertThat(refuses(next, shown, today))
                    .as("the renewed one, day " + day)
                    .isFalse();
            dayBefore = now;
            now = next;
            shown = fresh;
        }
        assertThat(changes).isGreaterThan(4);
        assertThat(now.all()).hasSizeLessThanOrEqualTo(3);
    }

    private static boolean refuses(CertificateAuthorities believed, X509Certificate shown, Instant now) {
        return new CertificateCheck(believed.certificates(), name -> true, () -> now, r -> {})
                .refusal(shown)
                .isPresent();
    }

    @Test
    void newCertificateAuthorityStartsSigningOnlyAfterADistributionDelay() {
        Instant half = BEGIN.plus(DAY.multipliedBy(183));
        CertificateAuthorities two =
                CertificateAuthorities.first("cluster.local", BEGIN).at(half);
        List<CertificateAuthority> all = two.all();

        assertThat(two.signer(half)).isEqualTo(all.get(0));
        assertThat(two.signer(half.plus(DAY.multipliedBy(3)))).isEqualTo(all.get(1));
    }
}
