package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.AgentStates;
import dev.fusebox.operator.health.Case;
import dev.fusebox.operator.health.ClusterFacts;
import dev.fusebox.operator.health.Fuse;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.HealthEvent;
import dev.fusebox.operator.health.RemediationView;
import dev.fusebox.operator.health.judgement.Action;
import dev.fusebox.operator.health.judgement.Target;
import dev.fusebox.operator.health.review.CaseFile;
import dev.fusebox.operator.health.review.Docket;
import dev.fusebox.operator.health.review.Review;
import dev.fusebox.operator.remediation.Job;
import dev.fusebox.operator.remediation.Proposal;
import dev.fusebox.operator.remediation.Result;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.roster.RemediationPolicy.NodeAction;
import dev.fusebox.operator.roster.RemediationPolicy.PodAction;
import dev.fusebox.operator.roster.TestingPod;
import dev.fusebox.operator.roster.TestingPolicy;
import dev.fusebox.operator.roster.TestingSpec;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What people are told of actions. */
class RemediesTest {
    private static final GroupSpec SPEC = new TestingSpec().spec();
    private static final Result DONE = new Result(Result.Kind.DONE, "");
    private static final Case OPEN =
            new Case("a", "cart-a", "n1", "Unreachable", 2, 4, 9_000, 1, 0, Instant.EPOCH, false, List.of());

    private final List<HealthEvent> told = new ArrayList<>();
    private long nowNanos;
    private final CaseFile file = new CaseFile();
    private final ClusterFacts facts = new ClusterFacts();
    private final GroupState state = new GroupState(
            SPEC.key(),
            1,
            1,
            Fuse.INTACT,
            2,
            List.of(),
            List.of(),
            List.of(),
            0,
            List.of(),
            List.of(),
            Map.of(),
            List.of(),
            List.of(OPEN),
            List.of(),
            "",
            RemediationView.EMPTY,
            List.of(),
            ProgressReport.getDefaultInstance());
    private final Remedies remedies = new Remedies(
            facts,
            new AgentStates(),
            () -> new Review.Post(true, 0, 0),
            () -> nowNanos,
            (group, happening) -> told.add(happening));

    RemediesTest() {
        remedies.ledgerRead(Optional.of(""));
        look();
    }

    private void look() {
        look(SPEC);
    }

    private void look(GroupSpec spec) {
        remedies.look(List.of(new Docket(spec, state, file)));
        told.clear();
    }

    private static Proposal proposal(Action action) {
        return new Proposal(SPEC, "i-1", "a", action, "cart-a", "n1", false);
    }

    private void ends(Job job, Result result) {
        remedies.finished(job, result, Instant.EPOCH);
    }

    @ParameterizedTest
    @EnumSource(value = NodeAction.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aNodeIsToldAsCordonedWhereItIs(NodeAction kind) {
        Proposal proposal = proposal(new Action.OnNode(kind, "n1", "uid-n1", ""));
        assertThat(remedies.pay(proposal)).isPresent();
        ends(proposal, DONE);
        assertThat(told)
                .hasAtLeastOneElementOfType(HealthEvent.ActionPlanned.class)
                .hasAtLeastOneElementOfType(HealthEvent.ActionTaken.class);
        assertThat(told.stream().anyMatch(HealthEvent.NodeCordoned.class::isInstance))
                .isEqualTo(kind != NodeAction.REMEDIATION_TEMPLATE);
        assertThat(file.done()).hasSize(1);
    }

    @Test
    void anActionWhoseAnswerWasLostIsPlannedOnceAndDoneOnce() {
        Proposal proposal = proposal(new Action.OnPod(PodAction.EVICT, "shop", "cart-a", "a", "n1"));
        remedies.pay(proposal);
        ends(proposal, new Result(Result.Kind.OPEN, "no answer came"));
        remedies.pay(proposal);
        ends(proposal, DONE);
        assertThat(told).hasSize(2);
    }

    @Test
    void whatALookFoundAgainstItIsNoNewsOfAnAction() {
        Proposal proposal = proposal(new Action.OnPod(PodAction.EVICT, "shop", "cart-a", "a", "n1"));
        ends(proposal, new Result(Result.Kind.PDB_BLOCKED, ""));
        assertThat(told).isEmpty();
        assertThat(file.refused()).containsExactly("a");
    }

    @Test
    void whatIsPaidForAGroupIsNotPaidForAnotherOfItsName() {
        Proposal before = new Proposal(
                new TestingSpec().uid("uid-of-another").spec(),
                "i-1",
                "a",
                new Action.OnPod(PodAction.EVICT, "shop", "cart-a", "a", "n1"),
                "cart-a",
                "n1",
                false);
        assertThat(remedies.pay(before)).isEmpty();
    }

    @Test
    void theEndOfACordonIsToldOfThatVeryNode() {
        ends(new Job.Undo(SPEC.key(), "n1", "uid-n1", "marker", false), DONE);
        assertThat(told)
                .containsExactly(new HealthEvent.NodeUncordoned("n1", "uid-n1", "it has been well for long enough"));
    }

    @Test
    void whoeverElseEvictsTakesTheNodeOver() {
        facts.node(new NodeFact(
                "n1", "uid-n1", "", ConditionStatus.FALSE, false, false, false, true, SPEC.key() + "/i-1"));
        file.attempt(Target.POD, "a", () -> "i-2", 0);
        remedies.evicted(new TestingPod("a").evicted().fact());
        look();
        assertThat(remedies.next(() -> "")).as("our own doing").isEmpty();

        remedies.evicted(new TestingPod("b").evicted().fact());
        look();
        Job.Undo undo = (Job.Undo) remedies.next(() -> "").orElseThrow();
        assertThat(undo.takenOver()).isTrue();
        ends(undo, DONE);
        assertThat(told).singleElement().isInstanceOf(HealthEvent.NodeCordoned.class);
    }

    @Test
    void aGroupThatMayNotActOnNodesIsToldWhoCanAllowIt() {
        GroupSpec wantsCordons = new TestingSpec()
                .policy(new TestingPolicy(Mode.ENFORCE).node(NodeAction.CORDON).policy())
                .spec();
        Docket docket = new Docket(wantsCordons, state, file);
        remedies.restraints().nodeActionsOnlyFor(Set.of("shop", "bank"));
        assertThat(remedies.view(docket, List.of()).stall()).isEmpty();
        remedies.restraints().nodeActionsOnlyFor(Set.of("bank"));
        assertThat(remedies.view(docket, List.of()).stall().orElseThrow().message())
                .startsWith("nodeAction is Cordon, but groups of namespace shop may not act on nodes");
    }

    @Test
    void theLedgerIsReadForWhoeverMayActAndNotTooOften() {
        remedies.newTerm();
        look();
        assertThat(remedies.next(() -> "")).as("mode Observe").isEmpty();
        look(new TestingSpec().policy(new TestingPolicy(Mode.ENFORCE).policy()).spec());
        assertThat(remedies.next(() -> "")).contains(new Job.ReadLedger());
        ends(new Job.ReadLedger(), new Result(Result.Kind.OPEN, ""));
        assertThat(remedies.next(() -> "")).isEmpty();
        nowNanos += 5_000_000_000L;
        assertThat(remedies.next(() -> "")).contains(new Job.ReadLedger());
        remedies.ledgerRead(Optional.of(""));
        ends(new Job.ReadLedger(), DONE);
        assertThat(remedies.next(() -> "")).isEmpty();
    }
}
