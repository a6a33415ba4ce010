package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.Namespaces;
import dev.fusebox.harness.cluster.NoisyNeighbours;
import dev.fusebox.harness.command.Poll;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The sample deploy/samples/run.yaml: a command under fusebox-run, in an image without any part of Fusebox. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@SinceKubernetes(36)
class FuseboxRunIT {
    private static final String NAMESPACE = "fusebox-run";
    private static final int RANKS = 4;
    private static final Pattern STARTED = Pattern.compile("^epoch (\\d+): rank (\\d) of 4, ", Pattern.MULTILINE);
    private static final Duration POLL = Duration.ofMillis(250);

    /** Uses only the shell, because the image has little else. Repeats until the command's sleep has started. */
    private static final String KILL_SLEEP = """
            while :; do
              for p in /proc/[0-9]*; do
                read -r line <$p/cmdline
                case $line in sleep*) kill ${p#/proc/} && exit ;; esac
              done
            done
            """;

    private final ClusterAccess access;

    FuseboxRunIT(ClusterFixture fixture) throws IOException {
        this.access = fixture.access();
        NoisyNeighbours.load(fixture.root(), fixture.cluster());
        Namespaces.delete(access.client(), NAMESPACE);
        try (InputStream yaml = Files.newInputStream(fixture.root().resolve("deploy/samples/run.yaml"))) {
            for (HasMetadata item : access.client().load(yaml).items()) {
                if (item instanceof Job job) {
                    job.getSpec()
                            .getTemplate()
                            .getSpec()
                            .getContainers()
                            .getFirst()
                            .setImage(NoisyNeighbours.IMAGE);
                }
                access.client().resource(item).forceConflicts().serverSideApply();
            }
        }
    }

    @Test
    void allCommandsRestartInPlaceWithTheirRanksWhenOneFails() {
        Map<String, List<String>> first = awaitStarts(1);
        String victim = pods().getLast();

        access.kubectl("-n", NAMESPACE, "exec", victim, "-c", "rank", "--", "sh", "-c", KILL_SLEEP)
                .run(TestGroup.TIMEOUT);

        Map<String, List<String>> second = awaitStarts(2);
        assertThat(second.keySet()).isEqualTo(first.keySet());
        String epoch = second.getOrDefault(victim, List.of()).getLast().split(" ")[0];
        // Pods of an Indexed Job have their index as rank.
        assertThat(second.values().stream().map(List::getLast))
                .containsExactly(epoch + " 0", epoch + " 1", epoch + " 2", epoch + " 3");
    }

    /** Waits until each command has started this often, and returns epoch and rank of each start, by pod. */
    private Map<String, List<String>> awaitStarts(int count) {
        Map<String, List<String>> starts = new TreeMap<>();
        Poll.until("begun " + count + " times", TestGroup.TIMEOUT, POLL, () -> {
            starts.clear();
            pods().forEach(pod -> starts.put(pod, starts(pod)));
            return starts.size() == RANKS && starts.values().stream().allMatch(lines -> lines.size() >= count);
        });
        return starts;
    }

    private List<String> starts(String pod) {
        String log = access.kubectl("-n", NAMESPACE, "logs", pod, "-c", "rank")
                .end(TestGroup.TIMEOUT)
                .output();
        return STARTED.matcher(log).results().map(FuseboxRunIT::epochAndRank).toList();
    }

    private static String epochAndRank(MatchResult begun) {
        return begun.group(1) + " " + begun.group(2);
    }

    private List<String> pods() {
        return access.client().pods().inNamespace(NAMESPACE).withLabel("app", "ranks").list().getItems().stream()
                .map(Pod::getMetadata)
                .map(pod -> pod.getName())
                .sorted()
                .toList();
    }

    @AfterAll
    void remove() {
        Namespaces.discard(access.client(), NAMESPACE);
    }
}
