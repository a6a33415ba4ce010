package dev.fusebox.harness.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLogsTest {
    private static final MemberPod POD = new MemberPod("a", "uid", "node1");

    private final Path nodes;
    private final NodeLogs logs;

    NodeLogsTest(@TempDir Path nodes) {
        this.nodes = nodes;
        this.logs = new NodeLogs(nodes, "ns");
    }

    @Test
    void noticesOfAllStartsOfAContainerAreReadInOrder() throws IOException {
        write("1.log", "2026-01-01T00:00:09.5Z stdout F told fuse-intact 9 g 4\n2026-01-01T00:0");
        write("0.log", "2026-01-01T00:00:01.5Z stdout F told fuse-burnt 1 g 3\n");

        assertThat(logs.read(POD).notices()).extracting(LoggedNotice::epoch).containsExactly(3L, 4L);
    }

    @Test
    void containerCountsAsRestartedOnlyWhenANewLogBeginsAfterTheGivenTime() throws IOException {
        Instant time = Instant.parse("2026-01-01T00:00:05Z");
        assertThat(logs.startedAfter(POD, time)).isFalse();

        write("0.log", "2026-01-01T00:00:01Z stdout F first\n2026-01-01T00:00:07Z stdout F later\n");
        write("1.log", "");
        assertThat(logs.startedAfter(POD, time)).isFalse();

        write("1.log", "2026-01-01T00:00:09Z stdout F first\n");
        assertThat(logs.startedAfter(POD, time)).isTrue();
    }

    private void write(String file, String text) throws IOException {
        Path folder = Files.createDirectories(nodes.resolve("node1/pod-logs/ns_a_uid/app"));
        Files.writeString(folder.resolve(file), text);
    }
}
