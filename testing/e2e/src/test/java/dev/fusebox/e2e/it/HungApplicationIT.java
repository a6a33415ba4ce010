package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.observe.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** An application hangs inside beside a live agent: its own word is enough to restart its pod, in place, and no other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.REPAIRS)
@SinceKubernetes(36)
class HungApplicationIT {
    private static final int MEMBERS = 6;

    private final TestGroup group;
    private final Remediation remedy;

    HungApplicationIT(ClusterFixture ground) {
        this.group = new TestGroup(
                ground, "e2e-restart", MEMBERS, Remediation.saysThatItGetsOn().andThen(Remediation.spec(spec -> {
                    spec.put("remediation", Remediation.enforce("Restart", "None"));
                    spec.put("detection", Map.of("application", Map.of("progress", Map.of())));
                })));
        this.remedy = new Remediation(group);
    }

    @Test
    void aHungApplicationsPodAloneIsRestartedInPlaceAndTheGroupFormsAnew() {
        GroupState whole = group.awaitWhole(MEMBERS);
        remedy.awaitWarm();
        List<MemberPod> pods = group.workload.pods();
        MemberPod hung = pods.get(2);

        long began = System.nanoTime();
        remedy.hang(hung);

        Remediation.await("restarted in place", Duration.ofSeconds(60), () -> assertThat(remedy.restarts())
                .containsEntry(hung.name(), 1));
        System.out.println("hang: restarted in place after " + (System.nanoTime() - began) / 1_000_000 + " ms");
        GroupState again = group.watch.await(
                "whole again", state -> state.isWhole(MEMBERS) && state.epoch() > whole.epoch(), TestGroup.PATIENCE);
        System.out.println("hang: whole again in epoch " + again.epoch() + " after "
                + (System.nanoTime() - began) / 1_000_000 + " ms");
        assertThat(again.epoch()).isEqualTo(whole.epoch() + 1);
        assertThat(group.workload.pods()).containsExactlyInAnyOrderElementsOf(pods);
        remedy.restarts().forEach((pod, restarts) -> assertThat(restarts).isEqualTo(pod.equals(hung.name()) ? 1 : 0));
        assertThat(again.incidents()).first().satisfies(incident -> assertThat(incident.cause())
                .contains("ApplicationFailed", hung.name()));
        remedy.awaitEvents("FuseBurnt", "ActionPlanned", "ActionTaken", "GroupReformed");
        remedy.events().all().forEach(e -> System.out.println("hang: " + e.reason() + ": " + e.note()));
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
