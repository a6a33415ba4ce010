package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.NodeAction;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.rules.Removal.Ground;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplaceRuleTest {
    private static final RemovalId MOVE = new RemovalId(RemovalId.Kind.MOVE, 2, "r", 1);

    private static Optional<Removal> lost(Ground ground, int round, Reason... obstacles) {
        return Optional.of(
                new Removal(ground, new RemovalId(RemovalId.Kind.REPLACE, 2, "r", round), List.of(obstacles)));
    }

    /** A lost pod on a tainted node, in a namespace that has only the rights for unattended jobs. */
    private static Situation situation(Consumer<Scene> change) {
        Scene scene = new Scene();
        scene.policy.replace().pod(PodAction.NONE).node(NodeAction.NONE);
        scene.unattended = Set.of("shop");
        scene.ordinaryRights = false;
        scene.tainted = true;
        scene.removal = lost(Ground.SILENT_NODE, 1);
        change.accept(scene);
        return scene.removal.isPresent() ? scene.replacement() : scene.situation();
    }

    private static String obstacle(Consumer<Scene> change) {
        return situation(change).blockedBy().map(Reason::text).orElse("");
    }

    private static Scene open(Scene scene) {
        scene.tainted = false;
        return scene;
    }

    private static Scene move(Scene scene) {
        scene.failed().removal = Optional.of(new Removal(Ground.REPEATED_FAILURE, MOVE, List.of()));
        return scene;
    }

    private static Scene badNode(Scene scene) {
        return open(move(scene)).node();
    }

    @Test
    void lostPodIsReplacedWithoutQuorumOrPatienceInAStormAndDuringMaintenance() {
        assertThat(obstacle(s -> {
                    s.inJobSet().probed(0, 0, 0).maintenance = true;
                    s.unhealthy = 8;
                    s.staleWithMembers = 9;
                    s.failedSeconds = 0;
                }))
                .isEmpty();
    }

    @Test
    void ownersWishesAndTheOperatorsDoubtsHold() {
        assertThat(obstacle(s -> s.policy.mode(Mode.OBSERVE))).isEqualTo("ModeObserve");
        assertThat(obstacle(s -> s.policy.paused("an upgrade"))).isEqualTo("Paused");
        assertThat(obstacle(s -> s.pod.labels(Map.of()))).isEqualTo("NoActionConfigured");
        assertThat(obstacle(s -> s.pod.excluded(true))).isEqualTo("PodExcluded");
        assertThat(obstacle(s -> s.nodeExcluded = true)).isEqualTo("NodeExcluded");
        assertThat(obstacle(s -> s.pod.owner(Owner.NONE))).isEqualTo("NobodyReplacesIt");
        assertThat(obstacle(s -> s.pod.owner(Owner.NONE).ending(true))).isEmpty();
        assertThat(obstacle(s -> s.leadingSeconds = 59)).isEqualTo("WarmingUp");
        assertThat(obstacle(s -> s.removal = lost(Ground.NO_ANSWER, 1, Reason.SHARED_CAUSE)))
                .isEqualTo("SharedCause");
    }

    @Test
    void leaderThatHearsTooFewAgentsIsCalledCutOffOnlyAfterItsWarmUp() {
        Consumer<Scene> unheard = s -> s.removal = lost(Ground.SILENT_NODE, 1, Reason.OPERATOR_MAY_BE_CUT_OFF);
        assertThat(obstacle(unheard.andThen(s -> s.leadingSeconds = 59))).isEqualTo("WarmingUp");
        assertThat(obstacle(unheard.andThen(s -> s.leadingSeconds = 60))).isEqualTo("OperatorMayBeCutOff");
    }

    @Test
    void plannedRemovalStopsWhenReplaceIsSwitchedOff() {
        Scene scene = new Scene();
        scene.removal = lost(Ground.NO_ANSWER, 1);
        assertThat(scene.replacement().blockedBy()).contains(Reason.NO_ACTION_CONFIGURED);
    }

    @Test
    void podOnASilentNodeStaysWhileItsReplacementCouldLandThere() {
        assertThat(obstacle(ReplaceRuleTest::open)).isEqualTo("NodeStillReady");
        assertThat(obstacle(s -> open(s).nodeReady = ConditionStatus.UNKNOWN)).isEmpty();
        assertThat(obstacle(s -> open(s).unschedulable = true)).isEmpty();
        assertThat(obstacle(s -> open(s).closure = NodeFact.Closure.POWERED_OFF))
                .isEmpty();
        assertThat(obstacle(s -> open(s).removal = lost(Ground.NO_ANSWER, 1))).isEmpty();
    }

    @Test
    void serversPodOnASilentNodeIsEvictedAtOnceAndOnlyItsForcedDeletionWaits() {
        Consumer<Scene> server = s -> {
            open(s).spec.type(GroupType.MODEL_REPLICA);
            s.pod.owner(new Owner("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "llm", "o"))
                    .command(CommandFact.PLAIN);
        };
        assertThat(obstacle(server)).isEmpty();
        assertThat(obstacle(server.andThen(s -> s.pod.ending(true)))).isEqualTo("NodeStillReady");
        assertThat(obstacle(server.andThen(s -> s.spec.type(GroupType.DISTRIBUTED_JOB))))
                .isEqualTo("NodeStillReady");
    }

    @Test
    void deletedNodeMustStillBeAbsent() {
        Consumer<Scene> deleted = s -> s.removal = lost(Ground.DELETED_NODE, 1);
        assertThat(obstacle(deleted)).isEqualTo("NodeUnknown");
        assertThat(obstacle(deleted.andThen(s -> s.nodeKnown = false))).isEmpty();
    }

    @Test
    void lostPodIsEvictedBeforeItIsForcedAndAMovedPodIsNeverForced() {
        assertThat(situation(s -> {}).action().name()).isEqualTo("Evict");
        assertThat(situation(s -> s.pod.ending(true)).action().name()).isEqualTo("ForceDelete");
        assertThat(situation(s -> move(s).pod.ending(true)).isForced()).isFalse();
        assertThat(obstacle(s -> move(s).pod.ending(true))).isEqualTo("PodEnding");
    }

    @ParameterizedTest
    @CsvSource({"2,60,''", "3,239,BackingOff", "3,240,''", "4,479,BackingOff", "99,3599,BackingOff", "99,3600,''"})
    void thirdReplacementOfARankBacksOffForUpToAnHour(int round, int secondsAgo, String reason) {
        assertThat(obstacle(
                        s -> s.acted("replace-2-r-" + (round - 1), secondsAgo).removal = lost(Ground.NO_ANSWER, round)))
                .isEqualTo(reason);
    }

    @Test
    void spentBudgetDelaysOnlyUntilItsWindowHasPassed() {
        for (int age : List.of(3_599, 3_600)) {
            assertThat(obstacle(s -> IntStream.range(10, 15).forEach(i -> s.acted("replace-" + i + "-r-1", age))))
                    .isEqualTo(age < 3_600 ? "BudgetDelays" : "");
        }
        assertThat(obstacle(s -> s.history = Optional.of(new RepairHistory("0", List.of(), true))))
                .isEmpty();
    }

    @Test
    void podsOfOneFailureAreOneRepairAndAReleaseIsNone() {
        assertThat(obstacle(s -> s.acted("replace-2-other-1", 1))).isEmpty();
        assertThat(obstacle(s -> s.acted("replace-1-other-1", 1))).isEqualTo("TooSoon");
        assertThat(obstacle(s -> IntStream.range(0, 9)
                        .forEach(i -> s.acted("replace-1-" + i + "-1", 60).acted("stay-" + i + "-r-1", 60))))
                .isEmpty();
    }

    @Test
    void taintOfABadNodeKeepsTheNamespacesTheControlPlanesGuardAndTheCap() {
        assertThat(obstacle(s -> badNode(s).heldAlive = 2)).isEmpty();
        assertThat(obstacle(s -> badNode(s).fitsQuota = false)).isEqualTo("NodePacing");
        assertThat(obstacle(s -> badNode(s).controlPlane = true)).isEqualTo("ControlPlaneNode");
        assertThat(obstacle(s -> badNode(s).unattended = Set.of())).isEqualTo("NodeActionsNotAllowed");
        assertThat(obstacle(s -> badNode(s).held())).isEqualTo("AlreadyCordoned");
        assertThat(obstacle(s -> badNode(s).tainted = true)).isEqualTo("AlreadyCordoned");
    }

    @Test
    void podMovesOnlyOffATaintedNode() {
        assertThat(obstacle(ReplaceRuleTest::move)).isEmpty();
        assertThat(obstacle(s -> open(move(s)))).isEqualTo("NodeStillReady");
    }

    @ParameterizedTest
    @CsvSource({"1,1", "2,2", "6,32", "70,32"})
    void markKeepsEvidenceAndTimeAndIsATaintsMarkForEarlierReleases(int round, int hours) {
        RemovalId id = new RemovalId(RemovalId.Kind.MOVE, 2, "r", round);
        BadNodeMark mark = situation(
                        s -> s.node().removal = Optional.of(new Removal(Ground.UNHEALTHY_DEVICE, id, List.of())))
                .badNodeMark()
                .orElseThrow();
        Scene stored = new Scene();
        stored.marker = mark.stored().text();
        assertThat(stored.marker).isEqualTo("shop/cart/move-2-r-" + round + ".UnhealthyDevice.1767225600.taint");
        assertThat(BadNodeMark.of(stored.nodeFact())).contains(mark);
        assertThat(mark.until()).isEqualTo(Scene.NOW.plusSeconds(3_600L * hours));
        assertThat(BadNodeMark.of(new Scene().held().nodeFact())).isEmpty();
    }

    @Test
    void rightsForUnattendedJobsServeNoOtherGroupOrAction() {
        assertThat(obstacle(s -> s.unattended = Set.of("other"))).isEqualTo("RightsMissing");
        Grants grants = new Grants(Set.of(), Set.of("shop"), false, false);
        GroupSpec replaces = situation(s -> {}).spec();
        GroupSpec ordinary = new Scene().situation().spec();
        assertThat(Stream.of(Action.Kind.values()).filter(kind -> grants.withholds(replaces, kind)))
                .containsExactly(Action.Kind.DELETE, Action.Kind.CORDON, Action.Kind.REMEDIATION_TEMPLATE);
        assertThat(Stream.of(Action.Kind.values()).filter(kind -> !grants.withholds(ordinary, kind)))
                .containsExactly(Action.Kind.NONE, Action.Kind.RESTART);
    }
}
