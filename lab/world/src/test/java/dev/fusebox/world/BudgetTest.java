package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimGroup;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The budget stands in the group's status, and is taken over from the ledger of earlier releases. */
class BudgetTest extends Scenario {

    private static final String LEDGER = "/api/v1/namespaces/fusebox-system/configmaps/fusebox-ledger";

    private void storeLedger(String key, boolean stalled, int writtenSecondsAgo) {
        String text = """
                {"version":1,"groups":[{"key":"%s","stalled":%s,"agesNanos":[1000000000]}],
                 "lineages":[{"key":"ReplicaSet/owner-job","stalled":true,"agesNanos":[1000000000]}],
                 "cluster":{"key":"","stalled":false,"agesNanos":[1000000000]},"paid":["i-0"]}
                """.formatted(key, stalled);
        Map<String, ?> metadata = Map.of(
                "managedFields",
                List.of(Map.of(
                        "time", world.wall().minusSeconds(writtenSecondsAgo).toString())));
        world.api.store(
                LEDGER, Serialization.asJson(Map.of("metadata", metadata, "data", Map.of("ledger.json", text))));
    }

    private void setResume(SimGroup group, String json) {
        world.api.merge(group.path, "{'metadata':{'annotations':{'fusebox.dev/resume':" + json + "}}}");
    }

    @Test
    void exhaustedRepairBudgetOutlastsLeaderChangeAndWindowUntilResumed() {
        SimGroup group = start(EVICT + ",'maxActions':1,'windowSeconds':30");
        group.pod(0).setUnhealthy(true);
        expectAfter(45, "evicted m0");
        assertThat(group.reason("RemediationAllowed")).isEqualTo("BudgetExhausted");
        assertThat(group.reason("Stalled")).isEqualTo("NotStalled");
        leader().crash();
        group.pod(0).setUnhealthy(true);
        expectAfter(150, "evicted m0");
        assertThat(group.reason("Stalled")).isEqualTo("BudgetExhausted");
        setResume(group, "'1'");
        expectAfter(10, "evicted m0", "evicted m1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"job-1", "job-1@0"})
    void usedUpBudgetInAnOlderReleasesLedgerIsImportedOnlyOnce(String key) {
        storeLedger(key, true, 0);
        SimGroup group = start(EVICT);
        assertThat(group.reason("RemediationAllowed")).isEqualTo("BudgetExhausted");
        setResume(group, "'1'");
        world.run(5);
        setResume(group, "null");
        leader().crash();
        group.pod(0).setUnhealthy(true);
        expectAfter(100, "evicted m0");
    }

    @Test
    void repairsInTheLegacyLedgerExpireCountingFromItsLastWrite() {
        storeLedger("job-1@0", false, 3_400);
        start(EVICT + ",'maxActions':1").pod(0).setUnhealthy(true);
        expectAfter(120);
        expectAfter(20, "evicted m0");
    }

    @Test
    void corruptRepairLedgerBlocksRepairsUntilItIsDeleted() {
        world.api.store(LEDGER, "{'metadata':{},'data':{'ledger.json':'{'}}");
        SimGroup group = start(EVICT);
        assertThat(group.reason("RemediationAllowed")).isEqualTo("LedgerUnknown");
        group.pod(0).setUnhealthy(true);
        expectAfter(60);
        world.api.remove(LEDGER);
        expectAfter(40, "evicted m0");
    }

    @Test
    void podReplacementsOfOneBurnCountAsOneRepairAndASpentBudgetLetsTheGroupReform() {
        SimGroup group = start("'maxActions':1");
        group.edit("'fate':'RestartPods'");
        group.pod(0).crash();
        world.run(40);
        assertThat(world.referee.actions()).as(world::timeline).hasSize(5);
        assertThat(group.status().at("/repairs/actions")).hasSize(1);
        group.pod(1).crash();
        world.run(30);
        assertThat(world.referee.actions()).as(world::timeline).hasSize(5);
        assertThat(group.isWhole()).as(world::timeline).isTrue();
    }
}
