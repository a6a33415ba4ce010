package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.judgement.Action;
import dev.fusebox.operator.health.judgement.Decision;
import dev.fusebox.operator.health.review.Sighting;
import dev.fusebox.operator.remediation.Answer;
import dev.fusebox.operator.remediation.Bench;
import dev.fusebox.operator.remediation.ClusterApi;
import dev.fusebox.operator.remediation.Job;
import dev.fusebox.operator.remediation.Proposal;
import dev.fusebox.operator.remediation.Read;
import dev.fusebox.operator.remediation.Remediator;
import dev.fusebox.operator.remediation.Result;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.RemediationPolicy.NodeAction;
import dev.fusebox.proto.v1.OrderResult;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes and the ledger are changed only as they were seen; cordons and taints are taken back only where the marker is ours. */
class CordonTest {
    private static final String MARKER = "shop/cart/intent-1";
    private static final String TEMPLATE = "fence.example/v1/FenceTemplate/fence";

    private final ModelCluster cluster = new ModelCluster("{}", effect -> {});

    CordonTest() {
        cluster.node("n1");
        cluster.lead("a");
    }

    private ClusterApi api(String name) {
        return cluster.api(name, () -> ModelCluster.Weather.FINE, () -> {}, () -> Instant.EPOCH);
    }

    private Read<NodeFact> node() {
        return api("a").node("n1");
    }

    private Answer close(boolean taints, String uid, String version) {
        NodeAction kind = taints ? NodeAction.TAINT : NodeAction.CORDON;
        return api("a").act(new Action.OnNode(kind, "n1", uid, ""), version, MARKER);
    }

    /** What the leader of that name comes to. */
    private Result.Kind undo(String name) {
        Remediator remediator = new Remediator(
                api(name),
                (pod, id, leader, why) -> OrderResult.Outcome.OUTCOME_UNSPECIFIED,
                new Nobody(),
                () -> 1,
                () -> 0);
        return remediator
                .run(new Job.Undo(
                        "shop/cart", "n1", node().found().orElseThrow().uid(), MARKER, false))
                .kind();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeIsChangedOnlyAsItWasSeen(boolean taints) {
        String uid = node().found().orElseThrow().uid();
        String version = node().version();
        assertThat(close(taints, uid, "1")).isEqualTo(Answer.CONFLICT);
        assertThat(close(taints, "another", version)).isEqualTo(Answer.CONFLICT);
        assertThat(api("a").release("n1", uid, "1", false)).isEqualTo(Answer.CONFLICT);
        assertThat(node().found().orElseThrow().marker()).isEmpty();
        assertThat(close(taints, uid, version)).isEqualTo(Answer.DONE);
        assertThat(node().found().orElseThrow().marker()).isEqualTo(MARKER);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsOursIsTakenBackByAnyLaterLeaderAndNobodyElse(boolean taints) {
        close(taints, node().found().orElseThrow().uid(), node().version());
        cluster.lead("b");
        assertThat(undo("a")).isEqualTo(Result.Kind.DEPOSED);
        assertThat(undo("b")).isEqualTo(Result.Kind.DONE);
        assertThat(node().found().orElseThrow().marker()).isEmpty();
        assertThat(node().found().orElseThrow().unschedulable()).isFalse();
    }

    @Test
    void whatSomebodyElseTookOverStays() {
        close(false, node().found().orElseThrow().uid(), node().version());
        cluster.mark("n1", "shop/other/intent-7");
        assertThat(undo("a")).isEqualTo(Result.Kind.TARGET_GONE);
        assertThat(node().found().orElseThrow().unschedulable()).isTrue();
    }

    @Test
    void whoeverTakesANodeOverKeepsItsCordon() {
        close(false, node().found().orElseThrow().uid(), node().version());
        assertThat(api("a").release("n1", node().found().orElseThrow().uid(), node().version(), true))
                .isEqualTo(Answer.DONE);
        assertThat(node().found().orElseThrow().marker()).isEmpty();
        assertThat(node().found().orElseThrow().unschedulable()).isTrue();
    }

    private Answer release() {
        return api("a").release("n1", node().found().orElseThrow().uid(), node().version(), false);
    }

    private Answer remediate(String id) {
        Action.OnNode action = new Action.OnNode(
                NodeAction.REMEDIATION_TEMPLATE,
                "n1",
                node().found().orElseThrow().uid(),
                TEMPLATE);
        return api("a").act(action, node().version(), "shop/cart/" + id);
    }

    @Test
    void aRemediationEndsWhenItsNodeIsWellAndLeavesACordonAlone() {
        assertThat(remediate("i-1")).isEqualTo(Answer.DONE);
        assertThat(api("a").remediation(TEMPLATE, "n1").found()).contains("i-1");
        assertThat(remediate("i-2")).as("there is one").isEqualTo(Answer.CONFLICT);
        cluster.cordon("n1");
        assertThat(release()).isEqualTo(Answer.DONE);
        assertThat(api("a").remediation(TEMPLATE, "n1")).isEqualTo(new Read.Absent<>());
        assertThat(node().found().orElseThrow().marker()).isEmpty();
        assertThat(node().found().orElseThrow().unschedulable()).isTrue();
    }

    @Test
    void aRemediationBySomebodyElseStays() {
        cluster.fence("n1");
        assertThat(remediate("i-1")).isEqualTo(Answer.CONFLICT);
        assertThat(release()).isEqualTo(Answer.DONE);
        assertThat(api("a").remediation(TEMPLATE, "n1").found()).contains("");
    }

    @Test
    void theLedgerIsWrittenOnlyOverWhatWasRead() {
        ClusterApi api = api("a");
        assertThat(api.writeLedger("one", "")).isEqualTo(Answer.DONE);
        String version = api.ledger().version();
        assertThat(api.writeLedger("two", version)).isEqualTo(Answer.DONE);
        assertThat(api.writeLedger("three", version)).isEqualTo(Answer.CONFLICT);
        assertThat(api.writeLedger("four", "")).isEqualTo(Answer.CONFLICT);
        assertThat(api.ledger().found()).contains("two");
    }

    /** A stub that is never called. */
    private record Nobody() implements Bench {
        @Override
        public Optional<Decision> again(Proposal proposal, GroupSpec spec, Sighting seen) {
            return Optional.empty();
        }

        @Override
        public boolean ledgerRead(Optional<String> text) {
            return false;
        }

        @Override
        public Optional<String> pay(Proposal proposal) {
            return Optional.empty();
        }
    }
}
