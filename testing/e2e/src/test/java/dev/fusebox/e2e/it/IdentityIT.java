package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.harness.observe.GroupState;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Switches a running group from plain text to TLS by a rolling update, so old and new agents watch each other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class IdentityIT {
    private static final int MEMBERS = 3;
    private static final Duration POLL = Duration.ofMillis(500);

    private final TestGroup group;

    IdentityIT(ClusterFixture fixture) {
        this.group = new TestGroup(fixture, "e2e-identity", MEMBERS, IdentityIT::inPlainText);
    }

    @Test
    void rollingUpdateFromPlainTextToTlsCausesNoSuspicion() {
        GroupState before = group.awaitIntact(MEMBERS);
        List<MemberPod> inPlainText = group.workload.pods();

        group.workload.apply(MEMBERS, TestGroup::patient);
        Poll.until("all pods replaced", TestGroup.TIMEOUT, POLL, () -> {
            List<MemberPod> now = group.workload.pods();
            return now.size() == MEMBERS && now.stream().noneMatch(inPlainText::contains);
        });

        group.awaitIntact(MEMBERS);
        group.assertUndisturbed(before);
        assertThat(group.workload.pods())
                .allSatisfy(pod -> assertThat(agentLog(pod)).contains("this agent has a certificate"));
    }

    private String agentLog(MemberPod pod) {
        return group.fixture
                .access()
                .client()
                .pods()
                .inNamespace(group.workload.namespace())
                .withName(pod.name())
                .inContainer("fusebox-agent")
                .getLog();
    }

    /** Starts the agents without TLS. */
    private static void inPlainText(HasMetadata item) {
        if (item instanceof Deployment deployment) {
            Container agent = deployment
                    .getSpec()
                    .getTemplate()
                    .getSpec()
                    .getInitContainers()
                    .getFirst();
            agent.setArgs(Stream.concat(agent.getArgs().stream(), Stream.of("--insecure"))
                    .toList());
        }
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
