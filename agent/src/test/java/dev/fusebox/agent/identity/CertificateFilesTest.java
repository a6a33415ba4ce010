package dev.fusebox.agent.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.Pem;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateFilesTest {
    private static final InstantSource CLOCK = InstantSource.system();

    private final CertificateAuthority authority =
            CertificateAuthority.create("home", CLOCK.instant(), Duration.ofDays(9));
    private final TlsCredentials credentials = new TlsCredentials(new MemberId("a"), CLOCK, refusal -> {});

    @TempDir
    private Path folder;

    private void write(Duration life) throws IOException {
        KeyPair keys = Credential.newKeys();
        SpiffeId name = SpiffeId.of("home", new SpiffeId.Pod("n", "s", "a"));
        Files.writeString(folder.resolve("tls.key"), Pem.encode(keys.getPrivate()));
        Files.writeString(
                folder.resolve("tls.crt"), Pem.encode(authority.issue(name, keys.getPublic(), CLOCK.instant(), life)));
        Files.writeString(folder.resolve("ca.crt"), Pem.encode(authority.certificate()));
    }

    @Test
    void aNewOneIsTakenAndABrokenOneChangesNothing() throws IOException {
        write(Duration.ofDays(1));
        CertificateFiles files = new CertificateFiles(folder, credentials);
        files.load();
        write(Duration.ofDays(2));
        files.reloadIfChanged();
        assertThat(credentials.left().orElseThrow()).isGreaterThan(Duration.ofDays(1));

        Files.writeString(folder.resolve("tls.crt"), "not yet");
        files.reloadIfChanged();

        assertThat(credentials.left().orElseThrow()).isGreaterThan(Duration.ofDays(1));
    }

    @Test
    void whatIsMissingIsNamed() {
        assertThatThrownBy(new CertificateFiles(folder, credentials)::load)
                .hasMessage("--tls: " + folder.resolve("tls.key") + " cannot be read");
    }
}
