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

/** From plain text to certificates while the group runs: its pods are replaced one by one, and old and new ones watch each other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class IdentityIT {
    private static final int MEMBERS = 3;
    private static final Duration POLL = Duration.ofMillis(500);

    private final TestGroup group;

    IdentityIT(ClusterFixture ground) {
        this.group = new TestGroup(ground, "e2e-identity", MEMBERS, IdentityIT::inPlainText);
    }

    @Test
    void aGroupIsGivenCertificatesPodByPodAndNobodyIsSuspected() {
        GroupState before = group.awaitWhole(MEMBERS);
        List<MemberPod> inPlainText = group.workload.pods();

        group.workload.apply(MEMBERS, item -> {});
        Poll.until("all pods replaced", TestGroup.PATIENCE, POLL, () -> {
            List<MemberPod> now = group.workload.pods();
            return now.size() == MEMBERS && now.stream().noneMatch(inPlainText::contains);
        });

        group.awaitWhole(MEMBERS);
        group.assertUndisturbed(before);
        assertThat(group.workload.pods())
                .allSatisfy(pod -> assertThat(agentLog(pod)).contains("this agent has a certificate"));
    }

    private String agentLog(MemberPod pod) {
        return group.ground
                .site()
                .client()
                .pods()
                .inNamespace(group.workload.namespace())
                .withName(pod.name())
                .inContainer("fusebox-agent")
                .getLog();
    }

    /** As agents of the first release are called. */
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
