package dev.fusebox.agent.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.identity.Pem;
import dev.fusebox.identity.authority.CertificateAuthorities;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateEnrolmentTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final VirtualThread thread = new VirtualThread(Instant.parse("2026-01-01T12:00:00Z"));
    private final VirtualOperator operator = new VirtualOperator(thread);
    private final AtomicInteger changes = new AtomicInteger();

    @TempDir
    private Path folder;

    @TempDir
    private Path state;

    @BeforeEach
    void bringFiles() throws IOException {
        Files.writeString(folder.resolve("token"), "a token");
        Files.writeString(
                folder.resolve("authorities.pem"),
                Pem.encode(operator.authorities.certificates().get(0)));
    }

    /** Starts an agent. */
    private TlsCredentials start() {
        return start(Optional.of(state), 1);
    }

    private TlsCredentials start(Optional<Path> kept, int seed) {
        TlsCredentials credentials = new TlsCredentials(new MemberId("uid"), thread, refusal -> {});
        new CertificateEnrolment(
                        new IdentityFolder(folder),
                        kept,
                        credentials,
                        "operator:7443",
                        shown -> operator,
                        thread,
                        thread,
                        new SplittableRandom(seed))
                .start(changes::incrementAndGet);
        return credentials;
    }

    private static Duration left(TlsCredentials credentials) {
        return credentials.left().orElseThrow();
    }

    @Test
    void agentRenewsItsCertificateBeforeHalfItsLifetimeIsOver() {
        TlsCredentials credentials = start();
        for (int minute = 0; minute < 60 * 72; minute++) {
            thread.run(MINUTE);
            assertThat(left(credentials)).isGreaterThanOrEqualTo(VirtualOperator.LIFE.dividedBy(2));
        }
        assertThat(operator.tokens).hasSizeBetween(6, 8).containsOnly("a token");
        assertThat(changes).hasValue(1);
    }

    /** The kubelet replaces the token, and brings the published authorities up to a month late. */
    @Test
    @Tag("long")
    void agentStaysCertifiedForLongerThanItsFirstAuthorityLasts() throws IOException {
        TlsCredentials credentials = start();

        for (int day = 0; day < 400; day++) {
            Files.writeString(folder.resolve("token"), "token " + day);
            if (day % 30 == 0) {
                Files.writeString(
                        folder.resolve("authorities.pem"),
                        operator.authorities.certificates().stream()
                                .map(Pem::encode)
                                .collect(Collectors.joining()));
            }
            thread.run(Duration.ofDays(1));
            assertThat(operator.tokens.getLast()).isEqualTo("token " + day);
            assertThat(credentials.accepts(credentials.own().orElseThrow().certificate(), name -> true))
                    .as("day %d", day)
                    .isTrue();
        }

        assertThat(operator.tokens).hasSizeBetween(800, 900);
        assertThat(changes).hasValue(1);
    }

    @Test
    void renewedCertificateHasANewKey() {
        TlsCredentials credentials = start();
        thread.run(MINUTE);
        X509Certificate first = credentials.own().orElseThrow().certificate();
        thread.run(VirtualOperator.LIFE);
        assertThat(credentials.own().orElseThrow().certificate().getPublicKey()).isNotEqualTo(first.getPublicKey());
    }

    /** The outage starts at the worst moment: just before a renewal is due. */
    @Test
    void agentsCertificateStaysValidThroughATwelveHourOperatorOutage() {
        TlsCredentials credentials = start();
        thread.run(Duration.ofMinutes(60 * 10 + 45));
        operator.away = true;
        thread.run(Duration.ofHours(12));
        assertThat(left(credentials)).isPositive();
        assertThat(operator.tokens).as("tried about once a minute at the most").hasSizeBetween(300, 2_000);

        operator.away = false;
        thread.run(MINUTE);
        assertThat(left(credentials)).isGreaterThan(Duration.ofHours(23));
    }

    @Test
    void restartedAgentReusesItsSavedCertificateWithoutTheOperator() throws IOException {
        start();
        thread.run(SECOND);
        assertThat(Files.getPosixFilePermissions(state.resolve("identity")))
                .as("it holds the key")
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        operator.away = true;

        TlsCredentials again = start();
        thread.run(SECOND);

        assertThat(again.isCertified()).isTrue();
        assertThat(operator.tokens).hasSize(1);
    }

    @Test
    void agentsAcceptEachOthersExpiredCertificatesWhileNoneCanRenew() throws GeneralSecurityException {
        assertAcceptedWithoutRenewal(3);
    }

    @Test
    @Tag("long")
    void agentsAcceptEachOthersExpiredCertificatesWhileNoneCanRenewForAMonth() throws GeneralSecurityException {
        assertAcceptedWithoutRenewal(30);
    }

    /** Includes an agent that started later, with a certificate that outlasts the others, and a restarted agent. */
    private void assertAcceptedWithoutRenewal(int days) throws GeneralSecurityException {
        TlsCredentials first = start();
        thread.run(Duration.ofHours(10));
        TlsCredentials later = start(Optional.empty(), 2);
        thread.run(Duration.ofMinutes(45));
        operator.away = true;
        for (int hour = 0; hour < 24 * days; hour++) {
            assertThat(accept(first, later)).as("hour %d", hour).isTrue();
            thread.run(Duration.ofHours(1));
        }
        TlsCredentials restarted = start();
        thread.run(MINUTE);
        assertThat(left(restarted)).isNegative();
        assertThat(accept(restarted, later)).isTrue();

        operator.away = false;
        thread.run(MINUTE);
        assertThat(left(first)).isPositive();
        assertThat(accept(first, later)).isTrue();
    }

    @Test
    void agentThatCanRenewRefusesExpiredCertificates() throws GeneralSecurityException {
        TlsCredentials credentials = start();
        thread.run(MINUTE);
        X509Certificate old = credentials.own().orElseThrow().certificate();
        thread.run(VirtualOperator.LIFE);

        assertThat(credentials.accepts(old, name -> true)).isFalse();
    }

    private static boolean accept(TlsCredentials one, TlsCredentials other) throws GeneralSecurityException {
        return one.accepts(other.own().orElseThrow().certificate(), name -> true)
                && other.accepts(one.own().orElseThrow().certificate(), name -> true);
    }

    @Test
    void twentyAgentsAcceptEachOtherWhileTheCertificateAuthorityRotates() throws GeneralSecurityException {
        assertAcceptedDuringRotation(20);
    }

    @Test
    @Tag("long")
    void twoHundredAgentsAcceptEachOtherWhileTheCertificateAuthorityRotates() throws GeneralSecurityException {
        assertAcceptedDuringRotation(200);
    }

    /**
     * Each agent validates its neighbour's certificate as in a handshake, while authorities rotate and leaders change.
     */
    private void assertAcceptedDuringRotation(int count) throws GeneralSecurityException {
        thread.run(Duration.ofDays(181));
        List<TlsCredentials> agents = IntStream.range(0, count)
                .mapToObj(i -> start(Optional.empty(), i))
                .toList();
        Set<X509Certificate> signers = new HashSet<>();
        for (int quarter = 1; quarter <= 6 * 4; quarter++) {
            thread.run(Duration.ofHours(6));
            operator.changes();
            signers.add(operator.authorities.signer(thread.instant()).certificate());
            for (int i = 0; i < agents.size(); i++) {
                X509Certificate shown = agents.get(i).own().orElseThrow().certificate();
                assertThat(agents.get((i + 1) % agents.size()).accepts(shown, name -> true))
                        .as("%s, agent %d", thread.instant(), i)
                        .isTrue();
            }
        }
        assertThat(signers).hasSize(2);
    }

    /** Returns whether the agent would call the operator in plain text now. */
    private boolean callsInPlainText(TlsCredentials credentials) {
        return credentials.operator(new IdentityFolder(folder).isPlainText()) instanceof InsecureChannelCredentials;
    }

    /** The parameters are how long the ConfigMap is missing, and the agent's maximum delay after that. */
    @ParameterizedTest
    @CsvSource({"0, 150", "300, 150", "2000, 150", "10000, 800", "120000, 6000", "36000000, 6000"})
    void agentGetsACertificateSoonAfterTheAuthoritiesFileAppears(long missing, long late) throws IOException {
        Files.delete(folder.resolve("authorities.pem"));
        TlsCredentials credentials = start();
        thread.run(Duration.ofMillis(missing));
        assertThat(operator.tokens).isEmpty();
        assertThat(changes).as("calls no operator").hasValue(0);
        assertThat(callsInPlainText(credentials)).isFalse();

        bringFiles();
        thread.run(Duration.ofMillis(late));

        assertThat(credentials.isCertified()).isTrue();
        assertThat(changes).hasValue(1);
    }

    @Test
    void agentNeverFallsBackToPlainTextWhileTheOperatorIssuesNoCertificate() {
        operator.away = true;
        TlsCredentials credentials = start();
        thread.run(Duration.ofHours(1));

        assertThat(changes).hasValue(0);
        assertThat(callsInPlainText(credentials)).isFalse();
    }

    @Test
    void agentWithoutATokenConnectsAtOnceInPlainText() throws IOException {
        Files.delete(folder.resolve("token"));
        TlsCredentials credentials = start();
        thread.run(Duration.ZERO);

        assertThat(changes).hasValue(1);
        assertThat(callsInPlainText(credentials)).isTrue();
    }

    @Test
    void agentUsesPlainTextUntilTheInstallationStartsIssuingCertificates() throws IOException {
        Files.move(folder.resolve("authorities.pem"), folder.resolve("plain-text"));
        TlsCredentials credentials = start();
        thread.run(Duration.ofHours(12));
        assertThat(changes).hasValue(1);
        assertThat(callsInPlainText(credentials)).isTrue();
        assertThat(operator.tokens).isEmpty();

        Files.delete(folder.resolve("plain-text"));
        assertThat(callsInPlainText(credentials)).isFalse();
        thread.run(Duration.ofSeconds(6));
        assertThat(changes).as("the connection in plain text ends").hasValue(2);
        bringFiles();
        thread.run(SECOND);
        assertThat(changes).hasValue(3);
        assertThat(credentials.isCertified()).isTrue();
    }

    /** Members keep using their certificates, because their rosters require TLS. */
    @Test
    void agentCallsTheOperatorInPlainTextOnceTheInstallationStopsIssuingCertificates() throws IOException {
        TlsCredentials credentials = start();
        thread.run(SECOND);
        Files.createFile(folder.resolve("plain-text"));
        assertThat(callsInPlainText(credentials)).isTrue();
        thread.run(MINUTE.multipliedBy(5));

        assertThat(changes).as("the connection in TLS ends").hasValue(2);
        assertThat(credentials.isCertified()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {10, 600})
    void agentKeepsItsValidCertificateUntilTheRenewedOneBecomesValid(long minutesAhead) {
        TlsCredentials credentials = start();
        thread.run(SECOND);
        operator.ahead = Duration.ofMinutes(minutesAhead);
        for (int minute = 0; minute < 60 * 72; minute++) {
            thread.run(MINUTE);
            assertThat(credentials.own().orElseThrow().holds(thread.instant()))
                    .as("minute %d", minute)
                    .isTrue();
        }
        assertThat(operator.tokens).hasSizeBetween(3, 8);
    }

    @Test
    void agentDiscardsARenewedCertificateThatHasAlreadyExpired() {
        TlsCredentials credentials = start();
        thread.run(SECOND);
        operator.ahead = Duration.ofDays(-2);
        thread.run(Duration.ofHours(13));
        assertThat(left(credentials)).isBetween(Duration.ofHours(10), Duration.ofHours(11));

        operator.ahead = Duration.ZERO;
        thread.run(MINUTE);
        assertThat(left(credentials)).isGreaterThan(Duration.ofHours(23));
    }

    @Test
    void agentRenewsWithinAMinuteWhenTheCertificateAuthorityIsReplaced() throws IOException, GeneralSecurityException {
        TlsCredentials running = start();
        thread.run(SECOND);
        operator.authorities = CertificateAuthorities.first("cluster.local", thread.instant());
        bringFiles();
        TlsCredentials newPod = start(Optional.empty(), 2);
        thread.run(MINUTE);
        assertThat(accept(running, newPod)).isTrue();

        thread.run(Duration.ofHours(1));
        assertThat(operator.tokens).hasSize(3);
    }

    @Test
    void agentRetriesSlowlyWhileTheOperatorStillSignsWithTheOldAuthority() throws IOException {
        start();
        thread.run(SECOND);
        CertificateAuthorities other = CertificateAuthorities.first("cluster.local", thread.instant());
        Files.writeString(
                folder.resolve("authorities.pem"),
                Pem.encode(other.certificates().get(0)));
        thread.run(MINUTE.multipliedBy(10));

        assertThat(operator.tokens).hasSizeBetween(5, 11);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"})
    void emptyOrCorruptAuthoritiesFileCausesNoEarlyCertificateRenewal(String text) throws IOException {
        start();
        thread.run(SECOND);
        Files.writeString(folder.resolve("authorities.pem"), text);
        thread.run(Duration.ofHours(1));
        assertThat(operator.tokens).hasSize(1);

        bringFiles();
        thread.run(Duration.ofHours(12));
        assertThat(operator.tokens).hasSize(2);
    }
}
