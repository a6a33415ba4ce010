package dev.fusebox.agent.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLoadTest {
    @TempDir
    Path proc;

    @ParameterizedTest
    @CsvSource({"24.50 9.00 3.00 30/900 4711, 12.25", "0.40 9.00 3.00 1/900 4711, 1", "nothing, 1"})
    void slowdownIsTheLoadOfEachProcessorAndAtLeastOne(String loadavg, double slowdown) throws IOException {
        Files.writeString(proc.resolve("stat"), "cpu  2 0\ncpu0 1 0\ncpu1 1 0\nintr 7\n");
        Files.writeString(proc.resolve("loadavg"), loadavg + "\n");

        assertThat(new NodeLoad(proc).slowdown()).isEqualTo(slowdown);
    }

    @Test
    void nodeWithoutFiguresCountsAsQuiet() {
        assertThat(new NodeLoad(proc).slowdown()).isEqualTo(1);
    }
}
