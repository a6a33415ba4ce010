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

/** A command in an image that knows nothing of Fusebox, behind fusebox-run, as deploy/samples/run.yaml has it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@SinceKubernetes(36)
class FuseboxRunIT {
    private static final String NAMESPACE = "fusebox-run";
    private static final int RANKS = 4;
    private static final Pattern BEGUN = Pattern.compile("^epoch (\\d+): rank (\\d) of 4, ", Pattern.MULTILINE);
    private static final Duration POLL = Duration.ofMillis(250);

    /** For an image with a shell and hardly anything else. */
    private static final String KILL_SLEEP =
            "for p in /proc/[0-9]*; do read -r line <$p/cmdline; case $line in sleep*) kill ${p#/proc/} ;; esac; done";

    private final ClusterAccess site;

    FuseboxRunIT(ClusterFixture ground) throws IOException {
        this.site = ground.site();
        NoisyNeighbours.load(ground.root(), ground.cluster());
        Namespaces.delete(site.client(), NAMESPACE);
        try (InputStream yaml = Files.newInputStream(ground.root().resolve("deploy/samples/run.yaml"))) {
            for (HasMetadata item : site.client().load(yaml).items()) {
                if (item instanceof Job job) {
                    job.getSpec()
                            .getTemplate()
                            .getSpec()
                            .getContainers()
                            .getFirst()
                            .setImage(NoisyNeighbours.IMAGE);
                }
                site.client().resource(item).forceConflicts().serverSideApply();
            }
        }
    }

    @Test
    void whenOneFailsAllBeginAgainInPlaceWithTheirRanks() {
        Map<String, List<String>> first = awaitLives(1);
        String victim = pods().getLast();

        site.kubectl("-n", NAMESPACE, "exec", victim, "-c", "rank", "--", "sh", "-c", KILL_SLEEP)
                .run(Duration.ofSeconds(30));

        Map<String, List<String>> second = awaitLives(2);
        assertThat(second.keySet()).isEqualTo(first.keySet());
        String epoch = second.getOrDefault(victim, List.of()).getLast().split(" ")[0];
        // Pods of an Indexed Job have their index as rank.
        assertThat(second.values().stream().map(List::getLast))
                .containsExactly(epoch + " 0", epoch + " 1", epoch + " 2", epoch + " 3");
    }

    /** Waits until each command has begun so often, and all in one epoch; what each said, by pod. */
    private Map<String, List<String>> awaitLives(int count) {
        Map<String, List<String>> lives = new TreeMap<>();
        Poll.until("begun " + count + " times", TestGroup.PATIENCE, POLL, () -> {
            lives.clear();
            pods().forEach(pod -> lives.put(pod, lives(pod)));
            return lives.size() == RANKS && lives.values().stream().allMatch(said -> said.size() >= count);
        });
        return lives;
    }

    private List<String> lives(String pod) {
        String log = site.kubectl("-n", NAMESPACE, "logs", pod, "-c", "rank")
                .end(Duration.ofSeconds(30))
                .output();
        return BEGUN.matcher(log).results().map(FuseboxRunIT::life).toList();
    }

    private static String life(MatchResult begun) {
        return begun.group(1) + " " + begun.group(2);
    }

    private List<String> pods() {
        return site.client().pods().inNamespace(NAMESPACE).withLabel("app", "ranks").list().getItems().stream()
                .map(Pod::getMetadata)
                .map(pod -> pod.getName())
                .sorted()
                .toList();
    }

    @AfterAll
    void remove() {
        Namespaces.discard(site.client(), NAMESPACE);
    }
}
