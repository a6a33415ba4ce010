package dev.fusebox.operator.status;

import static dev.fusebox.operator.status.Groups.A;
import static dev.fusebox.operator.status.Groups.B;
import static dev.fusebox.operator.status.Groups.CASE;
import static dev.fusebox.operator.status.Groups.EARLY;
import static dev.fusebox.operator.status.Groups.LATE;
import static dev.fusebox.operator.status.Groups.condition;
import static dev.fusebox.operator.status.Groups.first;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.RemediationView;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusTest {
    private static final PodFact BARE = Groups.pod("bare", false);

    private static GroupState state(long epoch, Fuse fuse, List<PodFact> pods, List<Case> open) {
        return Groups.state(epoch, fuse, pods, open, RemediationView.EMPTY);
    }

    @Test
    void firstStatusHasAllConditionsEachWithACamelCaseReason() {
        FailureGroupStatus status = first(state(0, Fuse.NONE, List.of(), List.of()));
        assertThat(status.conditions)
                .extracting(Condition::getType)
                .containsExactly(
                        "Ready",
                        "Reconciling",
                        "Stalled",
                        "MembersInjected",
                        "FuseIntact",
                        "LinksHealthy",
                        "RemediationAllowed",
                        "StormActive",
                        "ApplicationProgressing");
        assertThat(status.conditions)
                .allSatisfy(c -> assertThat(c.getReason()).matches("[A-Z][A-Za-z]+"))
                .allSatisfy(c -> assertThat(c.getObservedGeneration()).isEqualTo(4));
        assertThat(status.observedGeneration).isEqualTo(4);
    }

    @Test
    void readyIsFalseWithNoPodsSelectedWhenTheSelectorMatchesNothing() {
        Condition ready = condition(first(state(0, Fuse.NONE, List.of(), List.of())), "Ready");
        assertThat(ready.getStatus()).isEqualTo("False");
        assertThat(ready.getReason()).isEqualTo("NoPodsSelected");
        assertThat(ready.getMessage()).contains("selector");
    }

    @Test
    void groupThatStaysEmptyDropsItsReadyConditionUntilPodsAppear() {
        GroupState empty = state(1, Fuse.NONE, List.of(), List.of());
        Optional<FailureGroupStatus> emptied = Optional.of(first(empty));
        assertThat(StatusComposer.compose(empty, emptied, Groups.EARLY.plusSeconds(9)).conditions)
                .hasSize(9);

        FailureGroupStatus settled = StatusComposer.compose(empty, emptied, Groups.EARLY.plusSeconds(10));
        assertThat(settled.conditions).extracting(Condition::getType).hasSize(8).doesNotContain("Ready");
        assertThat(Groups.next(empty, settled).conditions).isEqualTo(settled.conditions);
        assertThat(EmptyGroup.readyEndsAt(settled.conditions)).isEmpty();
        assertThat(condition(Groups.next(state(1, Fuse.NONE, List.of(A), List.of()), settled), "Ready")
                        .getStatus())
                .isEqualTo("False");
    }

    @Test
    void conditionMetricsOfAnEmptyGroupHaveNoValueThatFiresAnAlert() {
        assertThat(StatusComposer.conditions(state(1, Fuse.NONE, List.of(), List.of())))
                .containsEntry("Ready", -1)
                .containsEntry("FuseIntact", -1)
                .containsEntry("Stalled", 0);
    }

    @Test
    void eachPodDiagnosisAppearsInTheMessageOfItsCondition() {
        Map.of(
                        Kind.NO_AGENT,
                        "MembersInjected",
                        Kind.LOWER_QOS_CLASS,
                        "MembersInjected",
                        Kind.LIVENESS_PROBE,
                        "MembersInjected",
                        Kind.UNSCHEDULABLE,
                        "Ready",
                        Kind.WRONG_CLOCK,
                        "Ready",
                        Kind.COUNTED_RESTARTS,
                        "RemediationAllowed")
                .forEach((kind, type) -> {
                    List<PodFact> pods = List.of(
                            A.withDiagnosis(kind, Optional.of("why")), B.withDiagnosis(kind, Optional.of("why")));
                    GroupState state = Groups.state(0, Fuse.NONE, pods, List.of(), Groups.view(Mode.ENFORCE));
                    assertThat(condition(first(state), type).getMessage()).matches(".*\\. pod-a, pod-b: why\\.?");
                });
    }

    @Test
    void membersInjectedIsFalseAndNamesThePodsWithoutAnAgent() {
        Condition injected = condition(first(state(1, Fuse.INTACT, List.of(A, B, BARE), List.of())), "MembersInjected");
        assertThat(injected.getStatus()).isEqualTo("False");
        assertThat(injected.getReason()).isEqualTo("AgentMissing");
        assertThat(injected.getMessage()).contains("pod-bare").doesNotContain("pod-a");
    }

    @Test
    void membersInjectedIsFalseAndNamesThePodsWhoseAgentsCannotGetACertificate() {
        List<PodFact> pods = List.of(A, B.withDiagnosis(Kind.NO_CERTIFICATE, Optional.of("why")));
        Condition injected = condition(first(state(1, Fuse.INTACT, pods, List.of())), "MembersInjected");
        assertThat(injected.getStatus()).isEqualTo("False");
        assertThat(injected.getMessage()).isEqualTo("Some agents cannot reach the operator. pod-b: why.");
    }

    @Test
    void remediationAllowedIsFalseInObserveMode() {
        Condition allowed = condition(first(state(1, Fuse.INTACT, List.of(A, B), List.of())), "RemediationAllowed");
        assertThat(allowed.getStatus()).isEqualTo("False");
        assertThat(allowed.getReason()).isEqualTo("ModeObserve");
    }

    @Test
    void conditionKeepsItsTransitionTimeWhileItsStatusIsUnchanged() {
        FailureGroupStatus intact = first(state(1, Fuse.INTACT, List.of(A, B), List.of()));
        FailureGroupStatus burnt =
                StatusComposer.compose(state(1, Fuse.BURNT, List.of(A, B), List.of()), Optional.of(intact), LATE);
        assertThat(condition(burnt, "FuseIntact").getStatus()).isEqualTo("False");
        assertThat(condition(burnt, "FuseIntact").getLastTransitionTime()).isEqualTo(LATE.toString());
        assertThat(condition(burnt, "StormActive").getLastTransitionTime()).isEqualTo(EARLY.toString());
    }

    @Test
    void sameGroupStateYieldsTheSameStatusAtALaterTime() {
        GroupState state = state(1, Fuse.BURNT, List.of(A, B), List.of(CASE));
        FailureGroupStatus before = first(state);
        assertThat(StatusComposer.compose(state, Optional.of(before), LATE))
                .usingRecursiveComparison()
                .isEqualTo(before);
        assertThat(EventComposer.between(Optional.of(before), before)).isEmpty();
    }

    @Test
    void statusCountsAFailedMemberAsSuspectedAndNotAsHealthy() {
        FailureGroupStatus status = first(state(2, Fuse.INTACT, List.of(A, B), List.of(CASE)));
        assertThat(status.members.selected).isEqualTo(2);
        assertThat(status.members.suspected).isEqualTo(1);
        assertThat(status.members.healthy).isEqualTo(1);
        assertThat(status.suspects).singleElement().satisfies(s -> {
            assertThat(s.podName).isEqualTo("pod-a");
            assertThat(s.verdict).isEqualTo("Unreachable");
            assertThat(s.votes).isEqualTo(3);
        });
    }

    @Test
    void readyMessageNamesEachAbsentMemberWithTheReason() {
        FailureGroupStatus status =
                first(state(2, Fuse.INTACT, List.of(A, B, Groups.pod("c", true), BARE), List.of(CASE)));
        assertThat(condition(status, "Ready").getMessage())
                .isEqualTo("2 of 4 members watch each other. Unreachable on n1: pod-a. Without an agent: pod-bare.");
    }

    @Test
    void readyMessageOfAnIntactGroupSaysWhyAPodHasNotJoined() {
        PodFact late = Groups.pod("c", true).withDiagnosis(Kind.NOT_PRESENT, Optional.of("it is not scheduled"));
        GroupState state = Groups.withPod(late, state(2, Fuse.INTACT, List.of(A, B), List.of()));

        assertThat(condition(first(state), "Ready").getMessage())
                .isEqualTo("2 of 3 members watch each other. pod-c: it is not scheduled.");
    }

    /** The default of minMembers is 2, also for a training job of six. */
    @ParameterizedTest
    @CsvSource({"2,6,True", "2,5,False", "4,6,True", "4,4,True", "4,3,False", "6,6,True", "6,5,False", "7,6,False"})
    void groupIsReadyWithAllItsPodsOrWithAnExplicitMinMembers(int minMembers, int healthy, String ready) {
        List<PodFact> pods = Stream.of("a", "b", "c", "d", "e", "f")
                .map(uid -> Groups.pod(uid, true))
                .toList();
        List<Case> failed =
                pods.stream().skip(healthy).map(p -> Groups.of(p.uid())).toList();
        FailureGroupStatus status = first(Groups.wanting(minMembers, state(1, Fuse.INTACT, pods, failed)));
        assertThat(condition(status, "Ready").getStatus()).isEqualTo(ready);
        assertThat(condition(status, "Ready").getReason())
                .isEqualTo(ready.equals("True") ? "GroupIntact" : "MembersMissing");
        assertThat(condition(status, "Reconciling").getStatus()).isNotEqualTo(ready);
        assertThat(condition(status, "FuseIntact").getStatus()).isEqualTo("True");
    }

    @Test
    void incidentInTheStatusHasCauseNotifiedCountAndDetectionTime() {
        FailureGroupStatus status = first(state(1, Fuse.BURNT, List.of(A, B), List.of()));
        assertThat(status.incidents).singleElement().satisfies(i -> {
            assertThat(i.id).isEqualTo("1-1");
            assertThat(i.cause).isEqualTo("Unreachable pod-a");
            assertThat(i.notifiedMembers).isEqualTo(1);
            assertThat(i.detectionMilliseconds).isEqualTo(430);
        });
    }

    @Test
    void fuseBurnAndGroupReformEmitOneKubernetesEventEach() {
        FailureGroupStatus intact = first(state(1, Fuse.INTACT, List.of(A, B), List.of()));
        FailureGroupStatus burnt = first(state(1, Fuse.BURNT, List.of(A, B), List.of()));
        FailureGroupStatus forming = first(state(2, Fuse.FORMING, List.of(A, B), List.of()));
        FailureGroupStatus reformed = first(state(2, Fuse.INTACT, List.of(A, B), List.of()));
        assertThat(reasons(intact, burnt)).containsExactly("FuseBurnt");
        assertThat(reasons(burnt, forming)).isEmpty();
        assertThat(reasons(forming, reformed)).containsExactly("GroupReformed");
    }

    @Test
    void eventOfAReformedGroupSaysThatItCountsOnlyHealthyMembers() {
        FailureGroupStatus forming = first(state(2, Fuse.FORMING, List.of(A, B), List.of()));
        FailureGroupStatus reformed = first(state(2, Fuse.INTACT, List.of(A, B), List.of()));
        reformed.members.healthy = 1;
        assertThat(EventComposer.between(Optional.of(forming), reformed))
                .extracting(GroupEvent::message)
                .containsExactly("The group is intact again, with 1 healthy member.");
    }

    @Test
    void burnThatIsOverBeforeTheStatusIsWrittenStillEmitsItsEvents() {
        FailureGroupStatus before = first(state(1, Fuse.INTACT, List.of(A, B), List.of()));
        GroupState again = Groups.after(Groups.burntIn(1), state(2, Fuse.INTACT, List.of(A, B), List.of()));
        FailureGroupStatus after = Groups.next(again, before);
        assertThat(reasons(before, after)).containsExactly("FuseBurnt", "GroupReformed");
        assertThat(reasons(after, Groups.next(again, after))).isEmpty();
    }

    @Test
    void firstEpochBecomingIntactEmitsNoReformEvent() {
        FailureGroupStatus forming = first(state(1, Fuse.FORMING, List.of(A, B), List.of()));
        FailureGroupStatus intact = first(state(1, Fuse.INTACT, List.of(A, B), List.of()));
        assertThat(reasons(forming, intact)).isEmpty();
    }

    @Test
    void memberSuspicionFailureRecoveryAndLeaveMapToKubernetesEvents() {
        assertThat(EventComposer.of(new HealthEvent.Suspected("p")).reason()).isEqualTo("MemberSuspected");
        assertThat(EventComposer.of(new HealthEvent.Failed(CASE)))
                .isEqualTo(
                        new GroupEvent(
                                true,
                                "MemberUnreachable",
                                "Member pod-a on node n1 was declared failed (Unreachable, 3 of 4 votes). Check the pod and its node."));
        assertThat(EventComposer.of(new HealthEvent.Recovered(CASE)).warning()).isFalse();
        assertThat(EventComposer.of(new HealthEvent.Left("p")).reason()).isEqualTo("MemberLeft");
    }

    @Test
    void invalidSpecSetsStalledAndKeepsTheRestOfTheStatus() {
        FailureGroupStatus before = first(state(3, Fuse.INTACT, List.of(A, B), List.of()));
        FailureGroupStatus status =
                InvalidSpec.status("spec.minMembers must be 2 to 1000", 9, Optional.of(before), LATE);
        assertThat(status.epoch).isEqualTo(3);
        assertThat(status.observedGeneration).isEqualTo(9);
        assertThat(condition(status, "Stalled").getStatus()).isEqualTo("True");
        assertThat(condition(status, "Stalled").getMessage()).contains("minMembers");
        assertThat(status.conditions).hasSize(9);
    }

    private static List<String> reasons(FailureGroupStatus before, FailureGroupStatus after) {
        return EventComposer.between(Optional.of(before), after).stream()
                .map(GroupEvent::reason)
                .toList();
    }
}
