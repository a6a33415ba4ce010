package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.observe.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A member that recovers while its eviction is pending is left alone. A member that stays away is evicted. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class RecoveredMemberIT {
    private static final int MEMBERS = 4;
    private static final Duration OBSERVATION = Duration.ofSeconds(60);

    private final TestGroup group;
    private final Remediation remediation;

    RecoveredMemberIT(ClusterFixture fixture) {
        this.group = new TestGroup(fixture, "e2e-recovered", MEMBERS, Remediation.spec(spec -> {
            Map<String, Object> settings = Remediation.enforce("Evict", "None");
            settings.put("actOnPeersOnly", true);
            spec.put("remediation", settings);
        }));
        this.remediation = new Remediation(group);
    }

    @Test
    void cutOffMemberIsEvictedOnlyIfItDoesNotRecoverInTime() {
        GroupState intact = group.awaitIntact(MEMBERS);
        remediation.awaitWarmUp();
        List<MemberPod> pods = group.workload.pods();
        MemberPod back = pods.getFirst();
        MemberPod gone = pods.getLast();
        try {
            cut(back);
            remediation.awaitBlockedBy("PeersNotStable");
            group.fixture.cluster().heal();
            GroupState again = group.watch.await(
                    "intact again",
                    state -> state.isIntact(MEMBERS) && state.epoch() > intact.epoch(),
                    TestGroup.TIMEOUT);
            remediation.assertNothingIsDoneFor(OBSERVATION);
            assertThat(group.workload.pods()).containsExactlyInAnyOrderElementsOf(pods);

            cut(gone);
            Remediation.await(
                    "evicted",
                    TestGroup.TIMEOUT,
                    () -> assertThat(remediation.isDeleted(gone)).isTrue());
            assertThat(again.epoch()).isEqualTo(intact.epoch() + 1);
            assertThat(remediation.isDeleted(back)).isFalse();
        } finally {
            group.fixture.cluster().heal();
            remediation.events().all().forEach(e -> System.out.println("recovered: " + e.reason() + ": " + e.note()));
        }
    }

    private void cut(MemberPod pod) {
        group.fixture.cluster().cut(new Target.Pod(group.workload.namespace(), pod.name()));
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
