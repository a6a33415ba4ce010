package dev.fusebox.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The other tests of recordings fail if a listed release lacks a file. This one fails if the list lacks a release. */
class RecordingTest {
    @Test
    void lastReleaseIsRecordedAndItsMessagesAreTheTestedOnes() throws IOException {
        List<String> built = Recording.releasesIn(Path.of("../testing/compat/releases.tsv"));

        assertThat(Recording.all())
                .extracting(Recording::release)
                .as("see testing/stored/README.md")
                .containsAll(built);
        assertThat(Recording.MESSAGES.getParent()).hasFileName(built.getLast());
    }
}
