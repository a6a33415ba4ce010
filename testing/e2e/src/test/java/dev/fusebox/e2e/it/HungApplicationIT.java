package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.observe.GroupState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** An application hangs next to a live agent. The agent's report is enough to restart that pod in place. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.REPAIRS)
@SinceKubernetes(36)
class HungApplicationIT {
    private static final int MEMBERS = 6;

    private final TestGroup group;
    private final Remediation remediation;

    HungApplicationIT(ClusterFixture fixture) {
        Map<String, Object> settings = Remediation.enforce("Restart", "None");
        settings.put("patienceSeconds", 5);
        Consumer<HasMetadata> restart = Remediation.spec(spec -> spec.put("remediation", settings));
        Consumer<HasMetadata> hanging = restart.andThen(SampleWorkload::allowHang);
        this.group = new TestGroup(fixture, "e2e-restart", MEMBERS, hanging.andThen(TestGroup::patient));
        this.remediation = new Remediation(group);
    }

    @Test
    void onlyThePodOfAHungApplicationIsRestartedInPlaceAndTheGroupReforms() {
        GroupState intact = group.awaitIntact(MEMBERS);
        remediation.awaitWarmUp();
        List<MemberPod> pods = group.workload.pods();
        MemberPod hung = pods.get(2);

        long began = System.nanoTime();
        group.workload.hang(hung);

        Remediation.await(
                "restarted in place",
                TestGroup.TIMEOUT,
                () -> assertThat(remediation.restarts()).containsEntry(hung.name(), 1));
        System.out.println("hang: restarted in place after " + (System.nanoTime() - began) / 1_000_000 + " ms");
        GroupState again = group.watch.await(
                "intact again", state -> state.isIntact(MEMBERS) && state.epoch() > intact.epoch(), TestGroup.TIMEOUT);
        System.out.println("hang: intact again in epoch " + again.epoch() + " after "
                + (System.nanoTime() - began) / 1_000_000 + " ms");
        assertThat(again.epoch()).isEqualTo(intact.epoch() + 1);
        assertThat(group.workload.pods()).containsExactlyInAnyOrderElementsOf(pods);
        remediation
                .restarts()
                .forEach((pod, restarts) -> assertThat(restarts).isEqualTo(pod.equals(hung.name()) ? 1 : 0));
        assertThat(again.incidents())
                .first()
                .satisfies(incident -> assertThat(incident.cause()).contains("ApplicationFailed", hung.name()));
        remediation.awaitEvents("FuseBurnt", "ActionPlanned", "ActionTaken", "GroupReformed");
        remediation.events().all().forEach(e -> System.out.println("hang: " + e.reason() + ": " + e.note()));
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
