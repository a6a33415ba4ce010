package dev.fusebox.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.Recording;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReleasedPassFileTest {
    static List<Recording> recordings() throws IOException {
        return Recording.since("0.6.0");
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void passFileOfEachReleaseKeepsItsTime(Recording recording) {
        assertThat(new PassFile(Optional.of(recording.folder())).read())
                .contains(Instant.parse("2026-01-01T12:00:00.123Z"));
    }
}
