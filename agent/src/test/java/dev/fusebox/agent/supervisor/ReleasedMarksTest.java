package dev.fusebox.agent.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The empty files by which the agent of each release remembers that its command has stepped aside. */
class ReleasedMarksTest {
    static List<Recording> withMarkForLife() throws IOException {
        return Recording.since("0.4.0");
    }

    static List<Recording> withMarkUntilRestart() throws IOException {
        return Recording.since("0.6.0");
    }

    @ParameterizedTest
    @MethodSource("withMarkForLife")
    void commandThatSteppedAsideUnderEachReleaseStaysAside(Recording recording) {
        assertThat(new AsideMark(Optional.of(recording.folder())))
                .returns(true, AsideMark::isSet)
                .returns(false, AsideMark::lastsUntilRestart)
                .returns(recording.isSince("0.6.0"), AsideMark::isKnownToOperator);
    }

    /** The mark for the pod's life would hide this one, so it is read alone. */
    @ParameterizedTest
    @MethodSource("withMarkUntilRestart")
    void markUntilTheNextRestartKeepsItsMeaning(Recording recording, @TempDir Path folder) throws IOException {
        String name = "stepped-aside-until-restart";
        Files.copy(recording.folder().resolve(name), folder.resolve(name));

        assertThat(new AsideMark(Optional.of(folder)))
                .returns(true, AsideMark::isSet)
                .returns(true, AsideMark::lastsUntilRestart);
    }
}
