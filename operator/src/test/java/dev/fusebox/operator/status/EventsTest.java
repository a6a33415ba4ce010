package dev.fusebox.operator.status;

import static dev.fusebox.operator.status.Groups.A;
import static dev.fusebox.operator.status.Groups.B;
import static dev.fusebox.operator.status.Groups.blocks;
import static dev.fusebox.operator.status.Groups.burnt;
import static dev.fusebox.operator.status.Groups.first;
import static dev.fusebox.operator.status.Groups.next;
import static dev.fusebox.operator.status.Groups.policy;
import static dev.fusebox.operator.status.Groups.restart;
import static dev.fusebox.operator.status.Groups.stalled;
import static dev.fusebox.operator.status.Groups.state;
import static dev.fusebox.operator.status.Groups.view;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.RemediationView.Stall.Kind;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EventsTest {
    private static final FailureGroupStatus CALM =
            first(state(1, Fuse.INTACT, List.of(A, B), List.of(), view(Mode.ENFORCE)));

    private static final GroupEvent.Target POD = new GroupEvent.Target("Pod", "pod-a", "a");

    private static FailureGroupStatus with(RemediationView view) {
        return next(state(1, Fuse.INTACT, List.of(A, B), List.of(), view), CALM);
    }

    private static RemediationView storm() {
        return new RemediationView(
                policy(Mode.ENFORCE),
                List.of(),
                Set.of(),
                Stalls.NONE,
                List.of(Reason.STORM_ACTIVE),
                List.of(),
                List.of(),
                false);
    }

    private static List<String> between(FailureGroupStatus before, FailureGroupStatus after) {
        return EventComposer.between(Optional.of(before), after).stream()
                .map(GroupEvent::reason)
                .toList();
    }

    @Test
    void stormEmitsAnEventWhenItBeginsButNotWhenItEnds() {
        FailureGroupStatus storm = with(storm());
        assertThat(between(CALM, storm)).containsExactly("StormStarted");
        assertThat(between(storm, CALM)).isEmpty();
    }

    @Test
    void exhaustedBudgetEmitsAnEventButADisruptionBudgetStallDoesNot() {
        FailureGroupStatus spent = with(new RemediationView(
                Groups.policy(Mode.ENFORCE),
                List.of(),
                Set.of(),
                Stalls.NONE,
                List.of(),
                List.of(Reason.BUDGET_EXHAUSTED),
                List.of(),
                false));
        assertThat(between(CALM, spent)).containsExactly("BudgetExhausted");
        assertThat(between(CALM, with(stalled(Kind.PDB_BLOCKED, "none may go"))))
                .isEmpty();
    }

    /** What NodeHealthCheck's documentation promises of its events: one for each transition, however often one looks. */
    @Test
    void repeatedStatusUpdatesEmitOneEventPerTransition() {
        List<String> told = new ArrayList<>();
        FailureGroupStatus standing = CALM;
        for (int look = 0; look < 1_000; look++) {
            FailureGroupStatus seen = next(burnt(storm()), standing);
            told.addAll(between(standing, seen));
            standing = seen;
        }
        assertThat(told).containsExactly("FuseBurnt", "StormStarted");
    }

    @Test
    void podRepairEventsNameThePodAndItsNode() {
        assertThat(EventComposer.of(new HealthEvent.ActionPlanned(restart("a"), "Unreachable by 3 of 4")))
                .isEqualTo(new GroupEvent(
                        false,
                        "ActionPlanned",
                        "Restart of pod pod-a on node n1 is planned: Unreachable by 3 of 4.",
                        Optional.of(POD)));
        assertThat(EventComposer.of(new HealthEvent.ActionTaken(restart("a"), "Obeyed", "")))
                .isEqualTo(new GroupEvent(
                        false, "ActionTaken", "Restart of pod pod-a on node n1 has ended (Obeyed).", Optional.of(POD)));
        assertThat(EventComposer.of(new HealthEvent.ActionSkipped(restart("a"), "NoQuorum", "2 of 3 nodes")))
                .isEqualTo(new GroupEvent(
                        false,
                        "ActionSkipped",
                        "Restart of pod pod-a on node n1 is blocked (NoQuorum): 2 of 3 nodes."));
        assertThat(EventComposer.of(new HealthEvent.DryRun(restart("a"))))
                .isEqualTo(new GroupEvent(
                        false,
                        "DryRunAction",
                        "Restart of pod pod-a on node n1 would be carried out in mode Enforce."));
    }

    @Test
    void kubernetesEventsOfANodeRepairNameAndTargetTheNode() {
        Action cordon = new Action(Action.Kind.CORDON, "n1", "node-uid", "n1");
        assertThat(EventComposer.of(new HealthEvent.ActionTaken(cordon, "Done", ""))
                        .message())
                .isEqualTo("Cordon of node n1 has ended (Done).");
        GroupEvent cordoned = EventComposer.of(new HealthEvent.NodeCordoned("n1", "node-uid", "Lease stale"));
        assertThat(cordoned)
                .isEqualTo(new GroupEvent(
                        true,
                        "NodeCordoned",
                        "Node n1 is closed to new pods: Lease stale.",
                        Optional.of(new GroupEvent.Target("Node", "n1", "node-uid"))));
        GroupEvent undone = EventComposer.of(new HealthEvent.NodeUncordoned("n1", "node-uid", "well for 30 s"));
        assertThat(undone.reason()).isEqualTo("NodeUncordoned");
        assertThat(undone.warning()).isFalse();
        assertThat(undone.target()).contains(new GroupEvent.Target("Node", "n1", "node-uid"));
    }

    @Test
    void quarantineEventNamesThePodAndTheReason() {
        assertThat(EventComposer.of(new HealthEvent.ReporterQuarantined("pod-a", "contradicted 3 times in an hour")))
                .isEqualTo(new GroupEvent(
                        true,
                        "ReporterQuarantined",
                        "The operator has disconnected pod pod-a: contradicted 3 times in an hour."));
    }

    @Test
    void statusChangeForABlockedRepairEmitsNoEventOfItsOwn() {
        assertThat(between(first(burnt(view(Mode.ENFORCE))), first(burnt(view(Mode.ENFORCE, blocks("a", "NoQuorum"))))))
                .isEmpty();
    }
}
