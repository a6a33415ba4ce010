package dev.fusebox.harness.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.audit.History.Span;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** From second 100 to 200, node1 is lost, an administrator has cordoned node2, and namespace b has no group. */
class ActionCheckerTest {
    private static final History HISTORY = new History(span("node1"), span("node2"), span("b"));

    static Stream<Arguments> actions() {
        return Stream.of(
                Arguments.of("pod of a lost node is evicted", pod(150, "a", "node1"), List.of()),
                Arguments.of("eviction is in flight when the node returns", pod(201, "a", "node1"), List.of()),
                Arguments.of(
                        "pod is evicted after its node returned",
                        pod(203, "a", "node1"),
                        List.of(ActionRule.PODS_OF_LOST_NODES_ONLY)),
                Arguments.of(
                        "pod is evicted before its node is lost",
                        pod(99, "a", "node1"),
                        List.of(ActionRule.PODS_OF_LOST_NODES_ONLY)),
                Arguments.of(
                        "pod of a drained node is evicted",
                        pod(150, "a", "node2"),
                        List.of(ActionRule.PODS_OF_LOST_NODES_ONLY)),
                Arguments.of(
                        "pod of a deleted group is evicted",
                        pod(150, "b", "node1"),
                        List.of(ActionRule.NOT_FOR_A_GROUP_THAT_IS_GONE)),
                Arguments.of("eviction is in flight when the group is deleted", pod(101, "b", "node1"), List.of()),
                Arguments.of("a lost node is cordoned", node(150, "node1", true, false), List.of()),
                Arguments.of(
                        "healthy node is cordoned",
                        node(150, "node3", true, false),
                        List.of(ActionRule.LOST_NODES_ONLY)),
                Arguments.of("node is released after it returned", node(250, "node1", false, true), List.of()),
                Arguments.of(
                        "node is released while it is lost",
                        node(150, "node1", false, true),
                        List.of(ActionRule.NOT_BEFORE_IT_IS_BACK)),
                Arguments.of(
                        "administrator's cordon is removed",
                        node(150, "node2", false, true),
                        List.of(ActionRule.KEEPS_ADMINISTRATORS_CORDON)),
                Arguments.of(
                        "only the taint is removed from a drained node", node(150, "node2", false, false), List.of()),
                Arguments.of(
                        "Secret is created",
                        new OperatorAction.Other(at(150), "create secrets x"),
                        List.of(ActionRule.PODS_AND_NODES_ONLY)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("actions")
    void checkerReportsExactlyTheRulesThatAnActionBreaks(String name, OperatorAction action, List<ActionRule> broken) {
        assertThat(new ActionChecker().check(List.of(action), HISTORY, name))
                .extracting(Violation::text)
                .containsExactlyElementsOf(broken.stream()
                        .map(rule -> action.at() + " " + action.text() + ": " + rule.description())
                        .toList());
    }

    @Test
    void repeatingAnActionOnTheSameObjectIsAViolation() {
        ActionChecker checker = new ActionChecker();
        List<OperatorAction> once = List.of(node(110, "node1", true, false), pod(120, "a", "node1"));

        assertThat(checker.check(once, HISTORY, "")).isEmpty();

        assertThat(checker.check(List.of(pod(130, "a", "node1")), HISTORY, "")).hasSize(1);
        assertThat(checker.check(List.of(node(140, "node1", true, false)), HISTORY, ""))
                .hasSize(1);
        assertThat(checker.check(List.of(node(230, "node1", false, true)), HISTORY, ""))
                .isEmpty();
    }

    @Test
    void restartedPodMayBeRepairedAgainOnlyAfterANewFailure() {
        History twice = new History(
                List.of(new Span("uid of x", at(10), at(50)), new Span("node1", at(100), at(200))),
                List.of(),
                List.of());

        assertThat(new ActionChecker().check(List.of(restart(20), pod(150, "a", "node1")), twice, ""))
                .isEmpty();
        assertThat(new ActionChecker().check(List.of(restart(20), restart(30)), twice, ""))
                .hasSize(1);
        assertThat(new ActionChecker().check(List.of(restart(110), pod(150, "a", "node1")), twice, ""))
                .hasSize(1);
        assertThat(new ActionChecker().check(List.of(pod(20, "a", "node1"), pod(150, "a", "node1")), twice, ""))
                .hasSize(1);
    }

    private static OperatorAction restart(long second) {
        return new OperatorAction.ToPod(at(second), OperatorAction.Kind.RESTARTED, "a", "x", "uid of x", "node1");
    }

    private static OperatorAction pod(long second, String namespace, String node) {
        return new OperatorAction.ToPod(at(second), OperatorAction.Kind.EVICTED, namespace, "x", "uid of x", node);
    }

    private static OperatorAction node(long second, String name, boolean held, boolean schedulable) {
        return new OperatorAction.ToNode(at(second), held, schedulable, name, "uid of " + name);
    }

    private static List<Span> span(String name) {
        return List.of(new Span(name, at(100), at(200)));
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }
}
