package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.UnreadyMark;
import dev.fusebox.operator.rules.Evidence.Probes;
import dev.fusebox.operator.rules.MarkSituation.Peers;
import dev.fusebox.operator.rules.MarkSituation.Witness;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each test begins with a pod whose node has just died. Its Lease is still fresh, and every rule allows the mark. */
class MarkSituationTest {
    private static final Owner OF_AN_OPERATOR = new Owner("postgresql.example/v1", "Cluster", "pg", "u");

    private final Scene scene = new Scene();
    private Witness witness = Witness.SILENT;
    private Peers peers = new Peers(8, 5, 8);
    private boolean checkFails;
    private boolean fitsCap = true;
    private boolean awaitsUpdate;

    MarkSituationTest() {
        scene.lease = Lease.FRESH;
        scene.spec.type(GroupType.CLUSTERED_SERVICE);
    }

    private MarkSituation situation() {
        RepairSituation facts = scene.situation();
        return new MarkSituation(
                facts.spec(),
                facts.pod(),
                facts.node(),
                facts.evidence(),
                checkFails,
                witness,
                peers,
                fitsCap,
                awaitsUpdate,
                facts.cluster().grants());
    }

    private Optional<Reason> obstacle() {
        return situation().blockedBy();
    }

    @Test
    void markWaitsForNoPatienceBudgetWarmUpOrStorm() {
        scene.failedSeconds = 0;
        scene.policy.maxActions(0);
        scene.leadingSeconds = 0;
        scene.calmSeconds = 0;

        assertThat(obstacle()).isEmpty();
    }

    @Test
    void markObeysGrantsOptOutsPausesAndTheMode() {
        scene.ordinaryRights = false;
        assertThat(obstacle()).contains(Reason.RIGHTS_MISSING);
        scene.nodeExcluded = true;
        assertThat(obstacle()).contains(Reason.NODE_EXCLUDED);
        scene.nodeKnown = false;
        assertThat(obstacle()).contains(Reason.NODE_UNKNOWN);
        scene.pod.ending(true);
        assertThat(obstacle()).contains(Reason.POD_ENDING);
        scene.pod.excluded(true);
        assertThat(obstacle()).contains(Reason.POD_EXCLUDED);
        scene.policy.pod(PodAction.NONE);
        assertThat(obstacle()).contains(Reason.NO_ACTION_CONFIGURED);
        scene.policy.paused("audit");
        assertThat(obstacle()).contains(Reason.PAUSED);
        scene.policy.mode(Mode.OBSERVE);
        assertThat(obstacle()).contains(Reason.MODE_OBSERVE);
    }

    @Test
    void podOfAnotherOperatorIsMarkedOnlyUnderMarkUnready() {
        scene.pod.owner(OF_AN_OPERATOR);
        assertThat(obstacle()).contains(Reason.NO_ACTION_CONFIGURED);

        scene.policy.pod(PodAction.MARK_UNREADY);
        assertThat(obstacle()).isEmpty();
    }

    @Test
    void markUnreadyCallsForNoFurtherRepair() {
        scene.stuck().policy.pod(PodAction.MARK_UNREADY);
        scene.lease = Lease.EXPIRED;

        assertThat(scene.situation().action().kind()).isEqualTo(Action.Kind.NONE);
    }

    @Test
    void replaceMarksThePodOfAReplicaButNeverThatOfAJob() {
        scene.policy.pod(PodAction.NONE).replace();
        scene.spec.type(GroupType.MODEL_REPLICA);
        assertThat(obstacle()).isEmpty();

        scene.spec.type(GroupType.DISTRIBUTED_JOB);
        assertThat(obstacle()).contains(Reason.NO_ACTION_CONFIGURED);
    }

    @Test
    void podOfAJobInAServicesGroupIsNotMarked() {
        scene.policy.pod(PodAction.MARK_UNREADY);
        scene.pod.owner(new Owner("batch/v1", "Job", "backup", "u"));

        assertThat(obstacle()).contains(Reason.NO_ACTION_CONFIGURED);
    }

    @Test
    void podThatAnswersTheOperatorOrAPeerIsNotSilent() {
        witness = Witness.ANSWERED;
        assertThat(obstacle()).contains(Reason.ANSWERED_SINCE);

        witness = Witness.SILENT;
        scene.probes = new Probes(5, 4, 0, false, true);
        assertThat(obstacle()).contains(Reason.ANSWERED_SINCE);
    }

    @Test
    void silenceNeedsTheQuorumTwoZonesAndTheOperatorsOwnQuestion() {
        for (Probes weak : List.of(
                new Probes(5, 3, 0, false, false),
                new Probes(5, 5, 0, true, false),
                new Probes(1, 1, 0, false, false))) {
            scene.probes = weak;
            assertThat(obstacle()).contains(Reason.NO_FRESH_PROBES);
        }
        scene.probes = new Probes(5, 4, 0, false, false);
        witness = Witness.NOT_ASKED;
        assertThat(obstacle()).contains(Reason.NO_FRESH_PROBES);
    }

    @Test
    void inconclusiveWitnessWaitsForAStaleLease() {
        witness = Witness.INCONCLUSIVE;
        assertThat(obstacle()).contains(Reason.NO_SECOND_WITNESS);

        scene.lease = Lease.HALF_EXPIRED;
        assertThat(obstacle()).isEmpty();
    }

    @Test
    void podThatItsDaemonSetHasYetToUpdateIsMarkedOnlyForItsCheck() {
        awaitsUpdate = true;
        assertThat(obstacle()).contains(Reason.ROLLOUT_WOULD_DELETE);

        checkFails = true;
        assertThat(obstacle()).isEmpty();
    }

    @Test
    void halfOfTheMembersMarkNoPod() {
        peers = new Peers(8, 4, 8);
        checkFails = true;

        assertThat(obstacle()).contains(Reason.TOO_FEW_AGENTS);
    }

    @Test
    void onePeerAndTheOperatorSufficeOnTwoNodes() {
        peers = new Peers(3, 1, 2);
        scene.probes = new Probes(1, 0, 0, false, false);
        assertThat(obstacle()).contains(Reason.NO_FRESH_PROBES);

        scene.probes = new Probes(1, 1, 0, false, false);
        assertThat(obstacle()).isEmpty();
    }

    @Test
    void capCountsOnlyOnLiveNodes() {
        fitsCap = false;
        assertThat(obstacle()).contains(Reason.TOO_MANY_MARKS);

        scene.lease = Lease.HALF_EXPIRED;
        assertThat(obstacle()).isEmpty();
    }

    @Test
    void reportOfAFailedCheckEndsOnlyAMarkForSilence() {
        checkFails = true;
        scene.pod.marked(new UnreadyMark(UnreadyMark.Cause.SILENT, Scene.NOW));
        assertThat(situation().hasRecovered()).isTrue();

        scene.pod.marked(new UnreadyMark(UnreadyMark.Cause.CHECK_FAILED, Scene.NOW));
        assertThat(situation().hasRecovered()).isFalse();
    }

    @Test
    void answerEndsAMarkForSilenceButNotOneForAFailedCheck() {
        witness = Witness.ANSWERED;
        scene.pod.marked(new UnreadyMark(UnreadyMark.Cause.SILENT, Scene.NOW));
        assertThat(situation().hasRecovered()).isTrue();

        scene.pod.marked(new UnreadyMark(UnreadyMark.Cause.CHECK_FAILED, Scene.NOW));
        assertThat(situation().hasRecovered()).isFalse();
        scene.selfReport = Evidence.SelfReport.RECOVERED;
        assertThat(situation().hasRecovered()).isTrue();
    }
}
