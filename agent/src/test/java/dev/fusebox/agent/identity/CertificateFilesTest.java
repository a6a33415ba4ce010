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
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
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
    void changedCertificateFileIsReloadedAndACorruptOneIsIgnored() throws IOException {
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
    void certificateFileOfAnotherMemberOrWithAWrongKeyIsRefused() throws IOException {
        write(Duration.ofDays(1));
        assertThatThrownBy(new CertificateFiles(folder, TlsCredentials.insecure(new MemberId("b")))::load)
                .hasMessageEndingWith("must end with /pod/b");

        Files.writeString(
                folder.resolve("tls.key"), Pem.encode(Credential.newKeys().getPrivate()));
        assertThatThrownBy(new CertificateFiles(folder, credentials)::load)
                .hasMessageEndingWith("tls.key is not the key of tls.crt");
    }

    @Test
    void certificateFileNearItsExpiryIsLoggedOnce() throws IOException {
        write(Duration.ofSeconds(10));
        assertThat(loggedInTwoRuns(CertificateFiles.class, new CertificateFiles(folder, credentials)::reloadIfChanged))
                .singleElement()
                .asString()
                .contains("valid only until");
    }

    @Test
    void notYetValidPeerCertificateIsLoggedOnceWithItsStartAndTheLocalTime() throws IOException {
        write(Duration.ofDays(1));
        new CertificateFiles(folder, credentials).load();
        Credential peer = credentials.own().orElseThrow();
        Instant behind = CLOCK.instant().minusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
        var check = new TlsCredentials(new MemberId("b"), () -> behind, refusal -> {})
                .check(peer.authorities(), name -> true);
        Runnable handshake = () -> assertThatThrownBy(
                        () -> check.checkClientTrusted(new X509Certificate[] {peer.certificate()}, "EC"))
                .hasMessage("not_yet_valid");

        assertThat(loggedInTwoRuns(TlsCredentials.class, handshake))
                .singleElement()
                .asString()
                .contains("valid from " + peer.begin(), "clock shows " + behind);
    }

    private static List<String> loggedInTwoRuns(Class<?> source, Runnable action) {
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger(source.getName());
        logger.setFilter(line -> lines.add(line.getMessage()));
        try {
            action.run();
            action.run();
        } finally {
            logger.setFilter(null);
        }
        return lines;
    }

    @Test
    void missingTlsKeyFileIsNamedInTheError() {
        assertThatThrownBy(new CertificateFiles(folder, credentials)::load)
                .hasMessage("--tls: " + folder.resolve("tls.key") + " cannot be read");
    }
}
