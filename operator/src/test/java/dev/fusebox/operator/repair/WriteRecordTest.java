package dev.fusebox.operator.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.kubernetes.requests.Answer;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A write of a record changes only what belongs to Fusebox, and only on the node as it was seen. */
class WriteRecordTest {
    private static final Optional<String> AVOIDED = Optional.of("shop/cart");
    private static final NodeRecord RECORD =
            new NodeRecord("first", List.of()).with(TestingNodes.START, NodeRecord.What.LEFT, "shop/cart");

    private final TestingNodes nodes = new TestingNodes();

    private void write(Optional<String> avoidedFor) {
        assertThat(nodes.run(new Task.WriteRecord(nodes.node("n0"), RECORD, avoidedFor)))
                .isEqualTo(Result.DONE);
    }

    private void close(Action.Kind kind) {
        Action action = new Action(kind, "n0", nodes.node("n0").uid(), "n0");
        NodeMark mark = new NodeMark("shop/cart", "1", kind == Action.Kind.TAINT, "");
        assertThat(nodes.api.act(action, nodes.api.node("n0").version(), mark)).isEqualTo(Answer.DONE);
    }

    private List<String> taints() {
        return nodes.stored("n0")
                .at("/spec/taints")
                .valueStream()
                .map(taint ->
                        taint.path("key").asText() + ":" + taint.path("effect").asText())
                .toList();
    }

    private String mark() {
        return nodes.stored("n0")
                .at("/metadata/annotations")
                .path(NodeFact.MARKER)
                .asText();
    }

    @Test
    void softTaintComesAndGoesWithItsMarkBesideTheTaintsOfOtherTools() {
        nodes.setTaints("n0", List.of(Map.of("key", "gpu", "effect", "NoSchedule")));
        write(AVOIDED);
        assertThat(taints()).containsExactly("gpu:NoSchedule", "fusebox.dev/unreachable:PreferNoSchedule");
        assertThat(mark()).isEqualTo("shop/cart/avoid.taint");

        write(Optional.empty());
        assertThat(taints()).containsExactly("gpu:NoSchedule");
        assertThat(mark()).isEmpty();
        assertThat(nodes.node("n0").record()).isEqualTo(RECORD);
    }

    @Test
    void closingReplacesTheSoftTaintAndALaterWriteKeepsTheNodeClosed() {
        write(AVOIDED);
        close(Action.Kind.TAINT);
        write(Optional.empty());

        assertThat(taints()).containsExactly("fusebox.dev/unreachable:NoSchedule");
        assertThat(mark()).isEqualTo("shop/cart/1.taint");
    }

    @Test
    void cordonedNodeLosesTheSoftTaintAndKeepsTheCordonsMark() {
        write(AVOIDED);
        close(Action.Kind.CORDON);
        write(Optional.empty());

        assertThat(taints()).isEmpty();
        assertThat(mark()).isEqualTo("shop/cart/1");
    }

    @Test
    void nodeThatWasClosedAfterThePlanIsNotWritten() {
        NodeFact planned = nodes.node("n0");
        String version = nodes.api.node("n0").version();
        close(Action.Kind.TAINT);

        assertThat(nodes.run(new Task.WriteRecord(planned, RECORD, AVOIDED)))
                .isEqualTo(Result.blocked(Reason.READ_NOT_FRESH));
        assertThat(nodes.api.writeRecord(planned, version, RECORD, AVOIDED)).isEqualTo(Answer.CONFLICT);
        assertThat(taints()).containsExactly("fusebox.dev/unreachable:NoSchedule");
    }
}
