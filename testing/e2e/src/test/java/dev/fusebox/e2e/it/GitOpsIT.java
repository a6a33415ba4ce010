package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.Namespaces;
import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.harness.observe.GroupEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Groups that helm and kubectl apply manage. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.DURING_WARM_UP)
class GitOpsIT {
    private static final String NAMESPACE = "e2e-gitops";
    private static final String TIMEOUT_OPTION = "--timeout=200s";
    private static final Duration BUILD = Duration.ofMinutes(30);

    private final ClusterAccess access;
    private final Path sample;

    GitOpsIT(ClusterFixture fixture) {
        access = fixture.access();
        sample = fixture.root().resolve("deploy/samples/failuregroup.yaml");
        Namespaces.delete(access.client(), NAMESPACE);
        run("kubectl", "create", "namespace", NAMESPACE);
    }

    private Command command(String... words) {
        return new Command(
                Stream.of(Stream.of("env"), Stream.of(words), Stream.of("--namespace=" + NAMESPACE))
                        .flatMap(part -> part)
                        .toList(),
                access.environment());
    }

    private String run(String... words) {
        return command(words).run(TestGroup.TIMEOUT);
    }

    @Test
    void groupWithoutPodsPassesHelmWaitButIsNotReadyForKubectlWait(@TempDir Path chart) throws IOException {
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: night, version: 1.0.0}");
        Files.writeString(
                Files.createDirectory(chart.resolve("templates")).resolve("group.yaml"),
                Files.readString(sample).replace("trainer", "night"));
        run("helm", "install", "night", chart.toString());
        run("kubectl", "wait", "fgrp/night", "--for=condition=MembersInjected=Unknown", TIMEOUT_OPTION);

        assertThat(run("helm", "upgrade", "night", chart.toString(), "--wait", TIMEOUT_OPTION))
                .contains("deployed");
        assertThat(command("kubectl", "wait", "fgrp/night", "--for=condition=Ready", "--timeout=1s")
                        .end(TestGroup.TIMEOUT)
                        .succeeded())
                .isFalse();
    }

    @Test
    void pauseSurvivesKubectlApplyAndItsExplicitRemovalEmitsAnEvent(@TempDir Path folder) throws IOException {
        String build = access.root().resolve("plugin/build").toString();
        String plugin = new Command(List.of(build), Map.of()).run(BUILD).strip();
        run("kubectl", "apply", "--filename=" + sample);
        run("kubectl", "wait", "fgrp/trainer", "--for=condition=MembersInjected=Unknown", TIMEOUT_OPTION);
        run(plugin, "pause", "trainer", "--reason=resumed");
        run(plugin, "resume", "--all");
        run(plugin, "pause", "trainer", "--reason=incident");

        run("kubectl", "apply", "--filename=" + sample);
        run("kubectl", "apply", "--server-side", "--force-conflicts", "--field-manager=gitops", "--filename=" + sample);
        assertThat(run("kubectl", "get", "fgrp/trainer", "--output=jsonpath={.spec.remediation.pauseRequests}"))
                .contains("incident");

        Path listed =
                Files.writeString(folder.resolve("group.yaml"), Files.readString(sample) + "    pauseRequests: []\n");
        run("kubectl", "apply", "--filename=" + listed);
        GroupEvents events = new GroupEvents(access.client(), NAMESPACE, "trainer");
        Poll.until("a warning", TestGroup.TIMEOUT, Duration.ofMillis(200), () -> events.count("PauseRemoved") > 0);
        assertThat(events.all())
                .filteredOn(event -> event.reason().equals("PauseRemoved"))
                .allMatch(event -> event.note().endsWith("incident"));
    }

    @AfterAll
    void remove() {
        Namespaces.discard(access.client(), NAMESPACE);
    }
}
