package dev.fusebox.operator.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord.What;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.job.recovery.Actions;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the records from the planner through the worker to the API server, and back through the watch. */
class NodeRecordsTest {
    private static final Grants GRANTS = new Grants(Set.of(), Set.of("shop", "ml"), false, false);
    private static final Duration REST = Duration.ofSeconds(5);
    private static final String GROUP = "shop/cart";
    private static final String BAD_MARK = GROUP + "/move-2-r-1.RepeatedFailure.1767225600.taint";

    private final TestingNodes nodes = new TestingNodes();
    private final NodeRecords records = new NodeRecords();
    private Grants grants = GRANTS;
    private Map<String, Instant> withdrawals = Map.of();
    private Map<String, NodeRecords.Wish> suspected = Map.of();

    private List<Task.WriteRecord> review() {
        return records.review(nodes.view(grants), grants, withdrawals, suspected);
    }

    /** Does the writes that are due after the rest between two reviews, and checks that they leave no further one. */
    private void write() {
        nodes.pass(REST);
        nodes.watch();
        review().forEach(task -> assertThat(nodes.run(task)).isEqualTo(Result.DONE));
        nodes.watch();
        assertThat(review()).isEmpty();
    }

    private NodeRecords.Event happens(String node, What what, String group) {
        NodeRecords.Event event = new NodeRecords.Event(node, nodes.now().wall(), what, group);
        records.add(event);
        write();
        return event;
    }

    private RepairPlanner planner() {
        return new RepairPlanner(nodes.facts, new AgentStates(), grants, (spec, event) -> {});
    }

    /** Closes n0 as a bad node, and returns a planner that has stored its record. */
    private RepairPlanner afterClosing() {
        nodes.annotate("n0", NodeFact.MARKER, BAD_MARK);
        nodes.setTaints("n0", List.of(Map.of("key", NodeFact.TAINT, "value", "true", "effect", "NoSchedule")));
        RepairPlanner planner = planner();
        nodes.settle(planner);
        return planner;
    }

    private void assertHasNoTrace(String node) {
        assertThat(nodes.stored(node).at("/metadata/annotations")).isEmpty();
        assertThat(nodes.stored(node).at("/spec/taints")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CRASH, 1, false", "LEFT, 14, true", "SLOW, 100, true"})
    void recordAndTaintAreRemovedWhenTheRecordExpires(What what, int days, boolean avoided) {
        happens("n0", what, GROUP);
        nodes.pass(Duration.ofDays(days).minus(REST.multipliedBy(3)));
        write();
        assertThat(nodes.recordOf("n0")).containsExactly(what);
        assertThat(nodes.avoided().contains("n0")).isEqualTo(avoided);

        write();
        assertHasNoTrace("n0");
    }

    @Test
    void nodeIsNoLongerAvoidedAfterWorkABootOrACordon() {
        happens("n0", What.LEFT, GROUP);
        happens("n0", What.WORKED, "ml/train");
        happens("n1", What.LEFT, GROUP);
        nodes.setStatus("n1", "True", "second");
        happens("n2", What.LEFT, GROUP);
        nodes.patch("n2", Map.of("spec", Map.of("unschedulable", true)));
        write();

        assertThat(nodes.avoided()).isEmpty();
    }

    @Test
    void slowNodeIsAvoidedUntilItsLinksAreSoundOrItBootsWhateverWorksThere() {
        List.of("n0", "n1").forEach(node -> happens(node, What.SLOW, GROUP));
        happens("n0", What.WORKED, "ml/train");
        assertThat(nodes.avoided()).containsExactly("n0", "n1");

        happens("n0", What.SOUND_LINKS, "ml/train");
        nodes.setStatus("n1", "True", "second");
        write();
        assertThat(nodes.avoided()).isEmpty();
    }

    @Test
    void nodeThatAPodIsToLeaveIsAvoidedWithoutARecordAndOnlyMeanwhile() {
        suspected = Map.of("n0", new NodeRecords.Wish(GROUP, false));
        write();
        assertThat(nodes.avoided()).containsExactly("n0");
        assertThat(nodes.recordOf("n0")).isEmpty();

        suspected = Map.of();
        write();
        assertHasNoTrace("n0");
    }

    @Test
    void suspectedNodeTakesTheQuotaFromABadOneOnlyIfItSlowsItsJob() {
        List.of("n0", "n1").forEach(node -> happens(node, What.LEFT, GROUP));
        suspected = Map.of("n2", new NodeRecords.Wish(GROUP, false));
        write();
        assertThat(nodes.avoided()).containsExactly("n0", "n1");

        suspected = Map.of("n2", new NodeRecords.Wish(GROUP, true));
        write();
        assertThat(nodes.avoided()).containsExactly("n1", "n2");
    }

    @Test
    void quotaOfAvoidedNodesGoesToThoseLeftLastAndKeepsRoomForAnotherNamespace() {
        happens("n7", What.LEFT, "ml/train");
        List.of("n0", "n1", "n2", "n3").forEach(node -> happens(node, What.LEFT, GROUP));
        assertThat(nodes.avoided()).containsExactly("n2", "n3", "n7");

        happens("n3", What.WORKED, GROUP);
        assertThat(nodes.avoided()).containsExactly("n1", "n2", "n7");
    }

    @Test
    void taintIsTakenFromOneNodeBeforeAnotherGetsIt() {
        List.of("n1", "n2").forEach(node -> happens(node, What.LEFT, GROUP));
        records.add(new NodeRecords.Event("n0", nodes.now().wall(), What.LEFT, GROUP));

        assertThat(review()).extracting(task -> task.node().name()).containsExactly("n1", "n0");
    }

    @Test
    void switchEndsTheTaintAndKeepsTheRecord() {
        happens("n0", What.LEFT, GROUP);
        grants = new Grants(Set.of(), Set.of("shop"), false, false, false);
        happens("n1", What.LEFT, GROUP);

        assertThat(nodes.avoided()).isEmpty();
        assertThat(nodes.recordOf("n0")).containsExactly(What.LEFT);
    }

    @Test
    void switchAlsoEndsTheTaintOfANamespaceThatHasLostItsGrant() {
        happens("n0", What.LEFT, GROUP);
        grants = new Grants(Set.of(), Set.of("ml"), false, false, false);
        write();

        assertThat(nodes.avoided()).isEmpty();
    }

    @Test
    void removingTheSoftTaintClearsTheNodeAlthoughTheJobTellsOfItAgain() {
        NodeRecords.Event event = happens("n0", What.LEFT, GROUP);
        nodes.setTaints("n0", List.of());
        records.add(event);
        write();

        assertHasNoTrace("n0");
    }

    @Test
    void removedRecordStaysAwayAlthoughTheJobTellsOfItAgain() {
        NodeRecords.Event event = happens("n0", What.CRASH, GROUP);
        nodes.patch("n0", Map.of("metadata", Map.of("annotations", Collections.singletonMap(NodeFact.RECORD, null))));
        records.add(event);
        write();

        assertHasNoTrace("n0");
    }

    @Test
    void recordThatIsRemovedBeforeTheNextReviewStaysAway() {
        records.add(new NodeRecords.Event("n0", nodes.now().wall(), What.CRASH, GROUP));
        Task.WriteRecord task = review().getFirst();
        records.ended(task, nodes.run(task), nodes.now());
        assertThat(nodes.stored("n0").at("/metadata/annotations")).isNotEmpty();
        nodes.patch("n0", Map.of("metadata", Map.of("annotations", Collections.singletonMap(NodeFact.RECORD, null))));
        write();

        assertHasNoTrace("n0");
    }

    @Test
    void withdrawalRemovesOnlyTheEntriesOfThatGroupAndEndsTheAvoidance() {
        happens("n0", What.HANG, "ml/train");
        Instant since = happens("n0", What.CRASH, GROUP).at();
        happens("n0", What.LEFT, GROUP);
        withdrawals = Map.of(GROUP, since);
        write();

        assertThat(nodes.recordOf("n0")).containsExactly(What.HANG);
        assertThat(nodes.avoided()).isEmpty();
    }

    @Test
    void nodeThatHasOptedOutOrIsGoneGetsNoRecord() {
        nodes.annotate("n0", NodeFact.EXCLUDE, "true");
        happens("n0", What.LEFT, GROUP);
        happens("gone", What.LEFT, GROUP);

        assertThat(nodes.recordOf("n0")).isEmpty();
    }

    @Test
    void failedWriteIsRepeatedAfterABackOff() {
        records.add(new NodeRecords.Event("n0", nodes.now().wall(), What.CRASH, GROUP));
        records.ended(review().getFirst(), Result.blocked(Reason.READ_NOT_FRESH), nodes.now());
        assertThat(review()).isEmpty();

        nodes.pass(Duration.ofSeconds(1));
        assertThat(review()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "shop, ENFORCE, false, true",
        "ml,   ENFORCE, false, false",
        "shop, DRY_RUN, false, false",
        "shop, OBSERVE, false, false",
        "shop, ENFORCE, true,  false"
    })
    void onlyAnEnforcingGroupWithAGrantAndNoPauseWritesARecord(
            String granted, Mode mode, boolean paused, boolean written) {
        grants = new Grants(Set.of(), Set.of(granted), true, true);
        TestingPolicy policy = new TestingPolicy(mode).replace();
        RepairPlanner planner = planner();

        planner.note(
                new TestingSpec()
                        .policy((paused ? policy.paused("an upgrade") : policy).policy())
                        .spec(),
                List.of(new Actions.NodeNote("n0", nodes.now().wall(), What.CRASH)));
        nodes.settle(planner);

        assertThat(nodes.recordOf("n0")).hasSize(written ? 1 : 0);
    }

    @Test
    void releasedMarkOfAnEarlierReleaseBecomesARecord() {
        nodes.annotate("n0", NodeFact.WAS_BAD, BAD_MARK);
        write();

        assertThat(nodes.stored("n0").at("/metadata/annotations").has(NodeFact.WAS_BAD))
                .isFalse();
        assertThat(nodes.avoided()).containsExactly("n0");
    }

    @Test
    void closedNodeIsAvoidedAfterItsHour() {
        RepairPlanner planner = afterClosing();
        assertThat(nodes.node("n0").tainted()).isTrue();

        nodes.pass(Duration.ofHours(1));
        nodes.settle(planner);
        assertThat(nodes.node("n0").tainted()).isFalse();
        assertThat(nodes.avoided()).containsExactly("n0");
        assertThat(planner.heldNodes()).isZero();
    }

    @Test
    void taintsAndRecordsStillEndAfterTheLastGrantIsRevoked() {
        happens("n1", What.LEFT, GROUP);
        afterClosing();
        grants = new Grants(Set.of(), Set.of(), true, false);
        RepairPlanner planner = planner();
        nodes.settle(planner);

        nodes.pass(Duration.ofHours(1));
        nodes.settle(planner);
        assertThat(nodes.stored("n0").at("/spec/taints")).isEmpty();

        nodes.pass(Duration.ofDays(14));
        nodes.settle(planner);
        List.of("n0", "n1").forEach(this::assertHasNoTrace);
    }

    @Test
    void closedNodeIsReopenedAndNotAvoidedAfterABoot() {
        RepairPlanner planner = afterClosing();
        nodes.setStatus("n0", "True", "second");
        nodes.settle(planner);

        assertThat(nodes.stored("n0").at("/spec/taints")).isEmpty();
    }

    @Test
    void removingTheTaintOfAClosedNodeClearsIt() {
        RepairPlanner planner = afterClosing();
        nodes.setTaints("n0", List.of());
        nodes.settle(planner);

        assertHasNoTrace("n0");
    }

    @Test
    void newLeaderDoesNotRepeatARelapseThatItSawAsAFollower() {
        RepairPlanner leader = afterClosing();
        RepairPlanner follower = planner();
        reviewAsFollower(follower);
        nodes.setStatus("n0", "False", "first");
        nodes.pass(Duration.ofSeconds(1));
        nodes.settle(leader);
        nodes.pass(Duration.ofSeconds(1));
        reviewAsFollower(follower);

        nodes.settle(follower);

        assertThat(nodes.node("n0").record().recoveries()).isEqualTo(1);
    }

    private void reviewAsFollower(RepairPlanner planner) {
        Moment now = nodes.now();
        assertThat(planner.review(Map.of(), false, new Moment(now.nanos(), now.wall(), false, 0)))
                .isEmpty();
    }
}
