package dev.fusebox.agent.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.Recording;
import dev.fusebox.core.roster.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The certificate that the agent of each release got at noon, for a day, and saved with its key and authority. */
class ReleasedCertificateTest {
    static List<Recording> recordings() throws IOException {
        return Recording.since("0.1.0");
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void agentUsesTheSavedCertificateOfEachReleaseWithoutAskingTheOperator(Recording recording, @TempDir Path folder)
            throws IOException {
        Files.copy(recording.folder().resolve("identity"), folder.resolve("identity"));
        Files.writeString(folder.resolve("token"), "a token");
        VirtualThread thread = new VirtualThread(Instant.parse("2026-01-01T13:00:00Z"));
        VirtualOperator operator = new VirtualOperator(thread);
        TlsCredentials credentials = new TlsCredentials(new MemberId("uid"), thread, refusal -> {});

        new CertificateEnrolment(
                        new IdentityFolder(folder),
                        Optional.of(folder),
                        credentials,
                        "operator:7443",
                        shown -> operator,
                        thread,
                        thread,
                        new SplittableRandom(1))
                .start(() -> {});
        thread.run(Duration.ofHours(1));

        assertThat(credentials.left()).contains(Duration.ofHours(22));
        assertThat(credentials.accepts(credentials.own().orElseThrow().certificate(), name -> name.isAgentOf("uid")))
                .isTrue();
        assertThat(operator.tokens).isEmpty();
    }
}
