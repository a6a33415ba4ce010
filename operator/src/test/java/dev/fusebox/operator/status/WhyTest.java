package dev.fusebox.operator.status;

import static dev.fusebox.operator.status.Groups.A;
import static dev.fusebox.operator.status.Groups.B;
import static dev.fusebox.operator.status.Groups.EARLY;
import static dev.fusebox.operator.status.Groups.LATE;
import static dev.fusebox.operator.status.Groups.allows;
import static dev.fusebox.operator.status.Groups.blocks;
import static dev.fusebox.operator.status.Groups.burnt;
import static dev.fusebox.operator.status.Groups.first;
import static dev.fusebox.operator.status.Groups.next;
import static dev.fusebox.operator.status.Groups.policy;
import static dev.fusebox.operator.status.Groups.state;
import static dev.fusebox.operator.status.Groups.view;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.api.v1alpha1.SuspectStatus;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Reason;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The answer to "why": what a status says of suspects, incidents and actions. */
class WhyTest {
    private static final RemediationView.Done DONE = new RemediationView.Done("a", 1, "Restart", "Obeyed", LATE, "");

    private static RemediationView done(RemediationView.Done... done) {
        return new RemediationView(
                policy(Mode.ENFORCE), List.of(), Set.of(), Stalls.NONE, List.of(), List.of(), List.of(done), false);
    }

    private static IncidentStatus incident(FailureGroupStatus status) {
        assertThat(status.incidents).hasSize(1);
        return status.incidents.get(0);
    }

    @Test
    void suspectInTheStatusShowsThePlannedRepairAndTheRuleThatBlocksIt() {
        SuspectStatus blocked = first(burnt(view(Mode.ENFORCE, blocks("a", "NoQuorum"))))
                .suspects
                .get(0);
        assertThat(blocked.action).isEqualTo("Restart");
        assertThat(blocked.blockedBy).isEqualTo("NoQuorum");
        assertThat(blocked.epoch).isEqualTo(1);
        SuspectStatus free =
                first(burnt(view(Mode.ENFORCE, allows("a")))).suspects.get(0);
        assertThat(free.blockedBy).isNull();
        SuspectStatus undecided = first(burnt(view(Mode.ENFORCE))).suspects.get(0);
        assertThat(undecided.action).isNull();
    }

    /** The next leader may continue the case with these votes only. */
    @Test
    void suspectInTheStatusListsOnlyVotersWhoseVotesCount() {
        Case open = voted(false, voter("b", 1, false), voter("muted", 0, false), voter("doubted", 1, true));
        assertThat(voters(open, view(Mode.ENFORCE))).singleElement().satisfies(v -> {
            assertThat(v.podUID).isEqualTo("b");
            assertThat(v.nodeName).isEqualTo("node-b");
            assertThat(v.zone).isEqualTo("zone-b");
        });
    }

    @Test
    void suspectInTheStatusListsNoVotersIfTheirVotesCannotJustifyARepair() {
        Case corroborated = voted(false, voter("b", 1, false));
        assertThat(voters(voted(true, voter("b", 1, false)), view(Mode.ENFORCE)))
                .isNull();

        assertThat(voters(corroborated, view(Mode.ENFORCE, blocks("a", "NoFreshProbes"))))
                .isNotEmpty();
        assertThat(voters(voted(false, voter("b", 0, false)), view(Mode.ENFORCE)))
                .isNull();
    }

    private static Vote voter(String uid, int weight, boolean suspected) {
        return new Vote(uid, "node-" + uid, "zone-" + uid, weight > 0 && !suspected);
    }

    private static Case voted(boolean uncorroborated, Vote... voters) {
        return new Case("a", "pod-a", "n1", "Unreachable", 3, 4, 9_000, 1, 0, EARLY, uncorroborated, List.of(voters));
    }

    private static @Nullable List<SuspectStatus.Voter> voters(Case open, RemediationView view) {
        return first(state(1, Fuse.BURNT, List.of(A, B), List.of(open), view))
                .suspects
                .get(0)
                .voters;
    }

    @Test
    void incidentMessageStatesTheCauseTheNotifiedMembersAndTheRepair() {
        assertThat(incident(first(burnt(view(Mode.ENFORCE, blocks("a", "NoQuorum"))))).message)
                .isEqualTo("The fuse burnt: Unreachable pod-a. 1 member was notified. No repair so far: "
                        + Reason.NO_QUORUM.message() + ".");
        assertThat(incident(first(burnt(done(DONE)))).message)
                .isEqualTo("The fuse burnt: Unreachable pod-a. 1 member was notified. Fusebox restarted the pod.");
        assertThat(incident(first(burnt(view(Mode.ENFORCE)))).message).endsWith(". Fusebox made no repair.");
    }

    @Test
    void earlierIncidentNoLongerNamesTheRuleThatBlockedItsRepair() {
        FailureGroupStatus blocked = first(burnt(view(Mode.ENFORCE, blocks("a", "NoQuorum"))));
        assertThat(next(Groups.burntIn(2), blocked).incidents.get(1).message).endsWith(". Fusebox made no repair.");
    }

    @Test
    void newLeaderKeepsTheNoteOfARepairThatItDoesNotKnow() {
        RemediationView.Done move = new RemediationView.Done("a", 1, "Evict", "Done", LATE, "Node n1 was closed.");
        FailureGroupStatus after = next(burnt(RemediationView.EMPTY), first(burnt(done(move))));
        assertThat(incident(after).message).endsWith(". Fusebox evicted the pod.\nNode n1 was closed.");
    }

    @Test
    void incidentKeepsANoteOfASecondMemberThatFailedBeforeTheNextEpoch() {
        List<Case> both = List.of(Groups.CASE, Groups.of("b"));
        FailureGroupStatus during = first(state(1, Fuse.BURNT, List.of(A, B), both, RemediationView.EMPTY));
        assertThat(incident(next(burnt(RemediationView.EMPTY), during)).message.lines())
                .endsWith("pod-b was declared failed too.")
                .hasSize(2);
    }

    @Test
    void repairThatTheAgentRefusedIsNotToldAsMade() {
        RemediationView.Done refused = new RemediationView.Done("a", 1, "Restart", "Disobeyed", LATE, "");
        assertThat(incident(first(burnt(done(refused)))).message)
                .endsWith(". Fusebox would have restarted the pod, but its agent refused.");
    }

    @Test
    void incidentKeepsACompletedRepairWhenARuleBlocksAFurtherOne() {
        FailureGroupStatus before = first(burnt(done(DONE)));
        FailureGroupStatus after = next(burnt(view(Mode.ENFORCE, blocks("a", "TooSoon"))), before);
        assertThat(incident(after).message).endsWith(". Fusebox restarted the pod.");
    }

    /** {@code kubectl describe} prints a line for each field; the conditions, problems and forecast come on top. */
    @Test
    void statusOfOneFailureFitsInFewerThan55LinesOfYaml() {
        Case lost = voted(
                false,
                Stream.of("b", "c", "d", "e", "f")
                        .map(uid -> voter(uid, 1, false))
                        .toArray(Vote[]::new));
        FailureGroupStatus status = first(state(1, Fuse.BURNT, List.of(A, B), List.of(lost), done(DONE)));
        status.conditions = List.of();
        status.problems = null;
        status.protection = null;
        assertThat(Serialization.asYaml(status).lines()).hasSizeLessThan(55);
    }

    @Test
    void incidentNamesWhatBlocksThePodRepairOrElseWhatBlocksTheNodeRepair() {
        assertThat(incident(first(burnt(view(
                                Mode.ENFORCE,
                                Groups.blocks("a", Action.Kind.CORDON, "OnlyItsOwnPod"),
                                blocks("a", "KubeletRestarts")))))
                        .message)
                .endsWith(". No repair so far: " + Reason.KUBELET_RESTARTS.message() + ".");
        assertThat(incident(first(burnt(view(
                                Mode.ENFORCE,
                                Groups.blocks("a", Action.Kind.CORDON, "LeaseFresh"),
                                Groups.blocks("a", Action.Kind.NONE, "NoActionConfigured")))))
                        .message)
                .endsWith(". No repair so far: " + Reason.LEASE_FRESH.message() + ".");
    }

    @Test
    void statusKeepsFiveIncidentsAndShortensAllButTheNewest() {
        FailureGroupStatus status = first(Groups.burntIn(1));
        for (long epoch = 2; epoch <= 9; epoch++) {
            status = next(Groups.burntIn(epoch), status);
        }
        assertThat(status.incidents).extracting(i -> i.id).containsExactly("9-1", "8-1", "7-1", "6-1", "5-1");
        assertThat(status.incidents.get(0).podUIDs).containsExactly("a");
        assertThat(status.incidents.get(1)).satisfies(earlier -> {
            assertThat(earlier.message)
                    .isEqualTo("The fuse burnt: Unreachable pod-a. 2 members were notified. Fusebox made no repair.");
            assertThat(earlier.podUIDs).containsExactly("a");
            assertThat(earlier.notifiedMembers).isEqualTo(2);
            assertThat(earlier.detectionMilliseconds).isNull();
        });
    }

    @Test
    void incidentStoredWithoutAMessageByAnOldReleaseGetsOne() {
        FailureGroupStatus stored = first(Groups.burntIn(1));
        stored.incidents.get(0).message = null;
        assertThat(next(Groups.burntIn(2), stored).incidents.get(1).message)
                .isEqualTo("The fuse burnt: Unreachable pod-a. 2 members were notified. Fusebox made no repair.");
    }

    @Test
    void completedRepairAppearsInTheIncidentAndInLastAction() {
        FailureGroupStatus status = first(burnt(done(DONE)));
        assertThat(incident(status).action).isEqualTo("Restart");
        assertThat(incident(status).result).isEqualTo("Obeyed");
        assertThat(status.lastAction.action).isEqualTo("Restart");
        assertThat(status.lastAction.podUID).isEqualTo("a");
        assertThat(status.lastAction.at).isEqualTo(LATE.toString());
    }

    @Test
    void incidentDoesNotShowARepairOfAnotherEpoch() {
        assertThat(incident(first(burnt(done(new RemediationView.Done("a", 9, "Evict", "Done", EARLY, ""))))).action)
                .isEqualTo("None");
    }

    /** The case closes when its pod is gone, and a new operator knows of no decision: the answer stays. */
    @Test
    void incidentKeepsItsRepairAfterTheCaseClosesOrTheOperatorRestarts() {
        FailureGroupStatus before = first(burnt(new RemediationView(
                policy(Mode.ENFORCE),
                List.of(allows("a")),
                Set.of(),
                Stalls.NONE,
                List.of(),
                List.of(),
                List.of(DONE),
                false)));
        GroupState later = state(1, Fuse.BURNT, List.of(A, B), List.of(), RemediationView.EMPTY);
        FailureGroupStatus after = next(later, before);
        assertThat(incident(after)).usingRecursiveComparison().isEqualTo(incident(before));
        assertThat(after.lastAction).usingRecursiveComparison().isEqualTo(before.lastAction);
    }

    @Test
    void composedStatusIsWrittenWithoutAStoredLeaderEpochOrIntent() {
        FailureGroupStatus stored = first(burnt(view(Mode.ENFORCE)));
        stored.unknownFields.putAll(Map.of("leaderEpoch", 4L, "intent", Map.of("id", "i-1")));
        FailureGroupStatus written = StatusComposer.summary(next(burnt(view(Mode.ENFORCE)), stored));
        assertThat(written.unknownFields).isEmpty();
        assertThat(InvalidSpec.status("wrong", 9, Optional.of(stored), LATE).unknownFields)
                .isEmpty();
        assertThat(StatusComposer.summary(stored)).usingRecursiveComparison().isEqualTo(written);
    }
}
