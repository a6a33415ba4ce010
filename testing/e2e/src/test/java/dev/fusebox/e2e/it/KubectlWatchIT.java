package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.cluster.FaultTime;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.trial.Trial;
import dev.fusebox.harness.trial.TrialSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The output of {@code kubectl get --watch} during a burn. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class KubectlWatchIT {
    private static final int MEMBERS = 3;

    private final TestGroup group;

    KubectlWatchIT(ClusterFixture fixture) {
        this.group = new TestGroup(fixture, "e2e-kubectl", MEMBERS);
    }

    @Test
    void kubectlWatchShowsEachFuseTransitionOfABurnOnce(@TempDir Path folder) throws IOException {
        List<String> transitions = transitions(watchOneBurn(folder));

        long epoch = Long.parseLong(transitions.getFirst().replace("Intact ", ""));
        assertThat(transitions)
                .containsExactly(
                        "Intact " + epoch, "Burnt " + epoch, "Forming " + (epoch + 1), "Intact " + (epoch + 1));
    }

    /**
     * Needs a machine on which the replacement starts within five seconds. After that time the operator writes a changed
     * detail, such as the reason for a missing member, and kubectl prints the same columns again.
     */
    @Test
    @Tag("long")
    @Tag("measurement")
    void kubectlWatchRepeatsNoLineDuringAQuickRecovery(@TempDir Path folder) throws IOException {
        assertThat(repeated(withoutAge(watchOneBurn(folder)))).isEmpty();
    }

    /** Kills a member, and returns kubectl's lines from before the fault until the next epoch is intact. */
    private List<String> watchOneBurn(Path folder) throws IOException {
        Trial trial = group.trial();
        TrialSetup setup = trial.prepare(FaultKind.KILL, MEMBERS, 0, "");
        long epoch = setup.epoch();
        Path output = folder.resolve("output");
        Process watching = group.fixture
                .access()
                .kubectl("-n", group.workload.namespace(), "get", "fgrp", SampleWorkload.NAME, "-w", "--no-headers")
                .start(output);
        try {
            // The first line shows that the watch has begun.
            awaitTransition(output, "Intact " + epoch);
            FaultTime injected = trial.inject(setup);
            trial.holdUntilBurnt(setup, injected);
            trial.restore(setup, injected, trial.collect(setup, injected, 1));
            awaitTransition(output, "Intact " + (epoch + 1));
        } finally {
            watching.destroyForcibly();
        }

        List<String> lines = completeLines(output);
        System.out.println(String.join("\n", lines));
        return lines;
    }

    /** Returns the fuse and the epoch of each line, without consecutive duplicates. */
    private static List<String> transitions(List<String> lines) {
        List<String> transitions = new ArrayList<>();
        for (String line : lines) {
            String[] words = line.split(" +");
            String transition = words[1] + " " + words[2];
            if (transitions.isEmpty() || !transitions.getLast().equals(transition)) {
                transitions.add(transition);
            }
        }
        return transitions;
    }

    /** Returns the lines that equal their predecessor. A later repetition is normal when a member is replaced. */
    private static List<String> repeated(List<String> lines) {
        return IntStream.range(1, lines.size())
                .filter(i -> lines.get(i).equals(lines.get(i - 1)))
                .mapToObj(lines::get)
                .toList();
    }

    private static List<String> withoutAge(List<String> lines) {
        return lines.stream()
                .map(line -> line.replaceAll(" +[0-9smhd]+ *$", ""))
                .toList();
    }

    private static void awaitTransition(Path output, String transition) {
        Awaitility.await("kubectl shows " + transition)
                .atMost(TestGroup.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(transitions(completeLines(output))).contains(transition));
    }

    /** Returns the group's rows, without a last one that is still being written. */
    private static List<String> completeLines(Path output) throws IOException {
        String text = Files.readString(output);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(SampleWorkload.NAME + " "))
                .toList();
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
