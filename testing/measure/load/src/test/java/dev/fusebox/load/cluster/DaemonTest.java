package dev.fusebox.load.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonTest {
    @Test
    void processThatHasExitedFailsTheRunWithItsStatusAndLog(@TempDir Path work) {
        List<String> words = List.of("sh", "-c", "echo the cause; echo a stack frame; exit 7");
        try (Daemon daemon = Daemon.start("replica", words, Map.of(), work.resolve("replica.log"), Optional.empty())) {
            await().atMost(Duration.ofMinutes(2)).until(() -> !daemon.runs());

            assertThatThrownBy(daemon::mustRun)
                    .hasMessage("replica ended with status 7. The end of replica.log:\nthe cause\na stack frame");
        }
    }
}
