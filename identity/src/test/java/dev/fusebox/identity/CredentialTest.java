package dev.fusebox.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.fusebox.identity.authority.CertificateAuthority;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CredentialTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);

    private static Credential credential() {
        CertificateAuthority authority = CertificateAuthority.create("cluster.local", NOW, DAY.multipliedBy(2));
        CertificateAuthority next = CertificateAuthority.create("cluster.local", NOW, DAY.multipliedBy(2));
        KeyPair keys = Credential.newKeys();
        return new Credential(
                keys.getPrivate(),
                authority.issue(SpiffeId.ofOperator("cluster.local"), keys.getPublic(), NOW, DAY),
                List.of(authority.certificate(), next.certificate()));
    }

    @Test
    void credentialIsUnchangedByARoundTripThroughPem() throws GeneralSecurityException {
        Credential credential = credential();

        assertThat(Credential.ofPem(credential.pem())).isEqualTo(credential);
    }

    @Test
    void truncatedOrEmptyPemIsRejectedAsACredential() {
        String text = credential().pem();

        assertThatThrownBy(() -> Credential.ofPem(text.substring(0, text.length() / 2)))
                .isInstanceOf(GeneralSecurityException.class);
        assertThatThrownBy(() -> Credential.ofPem("")).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void credentialIsDueForRenewalHalfwayThroughItsLifetime() {
        Credential credential = credential();

        assertThat(credential.halfLife()).isBetween(NOW.plus(Duration.ofHours(11)), NOW.plus(Duration.ofHours(12)));
    }

    /** Any text is a credential or refused in the one way that callers expect. */
    @FuzzTest
    void fuzzedPemTextIsParsedAsACredentialOrRejectedWithASecurityException(byte[] bytes) {
        String text = new String(bytes, java.nio.charset.StandardCharsets.ISO_8859_1);
        try {
            assertThat(Credential.ofPem(text).authorities()).isNotEmpty();
        } catch (GeneralSecurityException refused) {
            assertThat(refused).hasMessageMatching("(?s).+");
        }
        SpiffeId.parse(text).ifPresent(id -> assertThat(id).hasToString(text));
    }
}
