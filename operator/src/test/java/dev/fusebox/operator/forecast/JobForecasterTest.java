package dev.fusebox.operator.forecast;

import static dev.fusebox.operator.health.model.Protection.Fault.BAD_NODE;
import static dev.fusebox.operator.health.model.Protection.Fault.CRASH;
import static dev.fusebox.operator.health.model.Protection.Fault.DRAIN;
import static dev.fusebox.operator.health.model.Protection.Fault.FROZEN_POD;
import static dev.fusebox.operator.health.model.Protection.Fault.HANG;
import static dev.fusebox.operator.health.model.Protection.Fault.LOST_NODE;
import static dev.fusebox.operator.health.model.Protection.Outcome.MOVE;
import static dev.fusebox.operator.health.model.Protection.Outcome.NOTIFY;
import static dev.fusebox.operator.health.model.Protection.Outcome.REPLACE;
import static dev.fusebox.operator.health.model.Protection.Outcome.REPORT;
import static dev.fusebox.operator.health.model.Protection.Outcome.RESTART;
import static dev.fusebox.operator.health.model.Protection.Outcome.UNKNOWN;
import static dev.fusebox.operator.health.model.Protection.Outcome.UNNOTICED;
import static dev.fusebox.operator.health.model.Protection.Outcome.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.forecast.setup.Suggestions;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.ApplicationCheck;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Lists of outcomes are in the order crash, hang, frozen pod, lost node, bad node, drain. */
class JobForecasterTest {
    private final TestingJob job = new TestingJob().running();

    @Test
    void trainingRestartsAfterACrashAndWaitsForASilentPod() {
        assertThat(job.outcomes()).containsExactly(RESTART, REPORT, WAIT, WAIT, UNNOTICED, REPLACE);
        assertThat(job.forecasts())
                .extracting(Forecast::noticed)
                .containsExactly("at once", "after 2 s", "after 60 s", "after 10 s", "never", "at once");
        assertThat(job.forecast(LOST_NODE).follows()).contains("until a person");
        assertThat(job.forecast(LOST_NODE).improve()).contains("fusebox.dev/group: unattended");
    }

    @Test
    void unattendedRecoversFromEveryFault() {
        assertThat(job.unattended().outcomes()).containsExactly(RESTART, RESTART, REPLACE, REPLACE, MOVE, REPLACE);
        assertThat(job.forecast(HANG).noticed()).isEqualTo("after 120 s");
        assertThat(job.forecast(FROZEN_POD).noticed()).isEqualTo("after 30 s");
    }

    @Test
    void servingNoticesQuicklyAndIsNotToldToUseUnattended() {
        job.detection.setSuspicionTimeoutMilliseconds(250).setUnresponsiveTimeoutMilliseconds(2_000);
        job.spec.groupReadiness();
        job.allPods(pod -> pod.containers(PodFact.Containers.RUNNING));

        assertThat(job.outcomes()).containsExactly(RESTART, REPORT, WAIT, WAIT, UNNOTICED, REPLACE);
        assertThat(job.forecast(LOST_NODE).noticed()).isEqualTo("within 1 s");
        assertThat(job.forecast(LOST_NODE).improve()).contains("replace: true");
        assertThat(job.forecast(HANG).improve()).isEqualTo(Suggestions.UNWRAP_SERVER);
    }

    @Test
    void withheldProfileNamesTheGrant() {
        job.policy.unattended(Unattended.NOT_GRANTED);
        assertThat(job.outcome(LOST_NODE)).isEqualTo(WAIT);
        assertThat(job.forecast(LOST_NODE).improve()).contains("unattended.namespaces");
    }

    @Test
    void withoutFuseboxRunMembersAreOnlyNotifiedEvenUnderUnattended() {
        job.unattended().withoutSight().allPods(pod -> pod.command(CommandFact.PLAIN));
        assertThat(job.outcomes()).containsExactly(NOTIFY, REPORT, NOTIFY, NOTIFY, UNNOTICED, NOTIFY);
        assertThat(job.forecast(CRASH).improve()).contains("fusebox.dev/run");
    }

    @Test
    void commandsThatHaveSteppedAsideAreNotRestarted() {
        job.pods.replaceAll(pod -> pod.with(pod.command().steppedAside()));
        assertThat(job.outcome(CRASH)).isEqualTo(NOTIFY);
    }

    @Test
    void onePodWithoutTheWrapperDefeatsTheRestart() {
        job.lastPod(pod -> pod.command(CommandFact.PLAIN));
        assertThat(job.outcome(CRASH)).isEqualTo(NOTIFY);
    }

    @Test
    void fuseboxRunInAScriptCountsOnceAnAgentReportsIt() {
        job.withoutSight().allPods(pod -> pod.command(CommandFact.PLAIN)).attach("a", "0.7.0");
        job.agents.supervisors(
                "a",
                SupervisorReports.newBuilder()
                        .addReports(SupervisorReport.getDefaultInstance())
                        .build());
        assertThat(job.unattended().outcomes()).startsWith(RESTART, UNKNOWN);

        job.tracker.progressReported(
                ProgressReport.newBuilder().setRanksWatched(true).build());
        assertThat(job.outcome(HANG)).isEqualTo(RESTART);
    }

    @Test
    void podsWithoutAgentsNoticeNothing() {
        assertThat(job.allPods(pod -> pod.injected(false)).outcomes()).containsOnly(UNNOTICED);
    }

    @Test
    void crashBesideTheWrappedContainerIsOnlyReported() {
        job.unattended()
                .pods
                .replaceAll(pod -> pod.withDiagnosis(PodDiagnosis.Kind.DEVICES_NOT_WRAPPED, Optional.of("why")));
        assertThat(job.outcome(CRASH)).isEqualTo(REPORT);
        assertThat(job.outcome(BAD_NODE)).isEqualTo(UNNOTICED);
    }

    @Test
    void commandWithoutRestartsIsLeftToItsController() {
        job.allReport(job.options.setRestarts(false));
        assertThat(job.outcome(CRASH)).isEqualTo(NOTIFY);
    }

    @Test
    void drainRecommendsSavingFirstUntilTheCommandsDo() {
        job.allReport(job.options);
        assertThat(job.forecast(DRAIN).improve()).contains("--save-within");
        job.allReport(job.options.setSaveWithinMilliseconds(20_000));
        assertThat(job.forecast(DRAIN).improve()).isEmpty();
    }

    @Test
    void pauseStopsReplacementsAndRestartsAfterAHangButNotAfterACrash() {
        job.unattended().policy.paused("upgrade");
        assertThat(job.outcomes()).containsExactly(RESTART, REPORT, WAIT, WAIT, UNNOTICED, REPLACE);
        assertThat(List.of(job.forecast(HANG), job.forecast(LOST_NODE)))
                .extracting(Forecast::improve)
                .containsOnly(Suggestions.RESUME);
    }

    @Test
    void dryRunReplacesNothing() {
        job.unattended().policy.mode(Mode.DRY_RUN);
        assertThat(job.outcomes()).containsExactly(RESTART, RESTART, WAIT, WAIT, UNNOTICED, REPLACE);
        assertThat(job.forecast(LOST_NODE).improve()).contains("Enforce");
    }

    @Test
    void replacementNeedsTheGrantAndEachRight() {
        job.unattended().forbidden = Set.of(Action.Kind.FORCE_DELETE);
        assertThat(job.outcomes()).containsSubsequence(WAIT, WAIT, MOVE);

        job.forbidden = Set.of(Action.Kind.TAINT);
        assertThat(job.outcomes()).containsSubsequence(REPLACE, REPLACE, UNNOTICED);

        job.forbidden = Set.of();
        job.grants = new Grants(Set.of(), Set.of("other"), false, false);
        assertThat(job.outcomes()).containsSubsequence(WAIT, WAIT, UNNOTICED);
    }

    @Test
    void onePodOrNodeThatOptsOutDecidesTheForecast() {
        job.unattended().facts.node(TestingJob.node("node-b", false, true));
        assertThat(job.forecast(LOST_NODE).improve()).contains("from the nodes");

        job.facts.node(TestingJob.node("node-b", false, false));
        job.lastPod(pod -> pod.excluded(true));
        assertThat(job.outcome(LOST_NODE)).isEqualTo(WAIT);
        assertThat(job.forecast(LOST_NODE).improve()).contains("from the pods");
    }

    @Test
    void podWithoutAControllerGetsNoSuccessor() {
        job.unattended().lastPod(pod -> pod.owner(Owner.NONE));
        assertThat(job.outcomes()).containsExactly(RESTART, RESTART, WAIT, WAIT, UNNOTICED, WAIT);
    }

    @Test
    void lossOfTheOnlyNodeIsNotRepaired() {
        job.unattended().allPods(pod -> pod.on("node-a"));
        assertThat(job.outcome(FROZEN_POD)).isEqualTo(REPLACE);
        assertThat(job.outcome(LOST_NODE)).isEqualTo(WAIT);
    }

    @Test
    void workloadThatAllowsNoEvictionEndsAtAReplacement() {
        job.unattended().gaps = List.of(new WorkloadGap(WorkloadGap.Kind.ENDS_AT_FIRST_REPLACEMENT, "Why."));
        assertThat(job.outcomes()).containsExactly(RESTART, RESTART, WAIT, WAIT, WAIT, WAIT);

        job.gaps = List.of(new WorkloadGap(WorkloadGap.Kind.ENDS_AT_LATER_REPLACEMENT, "Why."));
        assertThat(job.outcome(LOST_NODE)).isEqualTo(REPLACE);
    }

    @Test
    void podThatCannotLeaveItsNodeIsNotMoved() {
        job.unattended().gaps = List.of(new WorkloadGap(WorkloadGap.Kind.PINNED_TO_NODE, "Why."));
        assertThat(job.outcomes()).containsSubsequence(REPLACE, WAIT, WAIT);

        job.gaps = List.of(new WorkloadGap(WorkloadGap.Kind.TOLERATES_TAINT, "Why."));
        assertThat(job.outcome(BAD_NODE)).isEqualTo(UNKNOWN);
    }

    @Test
    void lifelessLimitNeedsWatchedRanksButAFixedLimitDoesNot() {
        job.unattended().withoutSight().allReport(job.options.setWatchRanks(false));
        assertThat(job.outcome(HANG)).isEqualTo(REPORT);

        job.detection.setHangBurnAfterSeconds(600);
        assertThat(job.outcome(HANG)).isEqualTo(UNKNOWN);
        job.tracker.progressReported(ProgressReport.newBuilder()
                .setState(ProgressReport.State.PROGRESSING)
                .build());
        assertThat(job.outcome(HANG)).isEqualTo(RESTART);
        assertThat(job.forecast(HANG).noticed()).isEqualTo("after 600 s");
    }

    @Test
    void applicationCheckEndsAHangOnceItHasPassedInAllPods() {
        job.spec.application(Optional.of(ApplicationCheck.newBuilder()
                .setPeriodMilliseconds(1_000)
                .setFailureThreshold(3)
                .build()));
        for (PodFact pod : job.pods) {
            assertThat(job.outcome(HANG)).isEqualTo(UNKNOWN);
            job.agents.supervisors(
                    pod.uid(),
                    SupervisorReports.newBuilder()
                            .addReports(SupervisorReport.getDefaultInstance())
                            .setChecksPassed(true)
                            .build());
        }
        assertThat(job.outcome(HANG)).isEqualTo(RESTART);
        assertThat(job.forecast(HANG).noticed()).isEqualTo("after 3 s");
    }

    @Test
    void elasticJobGoesOnWithoutASilentPodUnlessItsNodeTakesTooMany() {
        job.spec.minMembers(2);
        assertThat(job.outcomes()).startsWith(RESTART, REPORT, RESTART, RESTART);

        job.lastPod(pod -> pod.on("node-a"));
        assertThat(job.outcomes()).startsWith(RESTART, REPORT, RESTART, WAIT);
    }

    @Test
    void manualReformWaitsAfterEveryBurn() {
        job.unattended().spec.manual("");
        assertThat(job.outcomes()).containsExactly(WAIT, WAIT, WAIT, WAIT, UNNOTICED, WAIT);
    }

    @Test
    void fateNoneOnlyReports() {
        job.unattended().spec.fate(Fate.NONE);
        assertThat(job.outcomes()).containsExactly(REPORT, REPORT, REPORT, REPORT, UNNOTICED, REPORT);
    }

    @Test
    void fateRestartsTheSurvivorsOnlyWhereTheRulesAllowIt() {
        job.repairing(PodAction.NONE).allPods(pod -> pod.command(CommandFact.PLAIN));
        job.spec.fate(Fate.RESTART_CONTAINERS);
        assertThat(job.outcome(CRASH)).as("a JobSet restarts its own pods").isEqualTo(NOTIFY);

        job.allPods(pod -> pod.owner(TestingJob.DEPLOYMENT));
        assertThat(job.outcome(CRASH)).isEqualTo(RESTART);

        job.spec.fate(Fate.RESTART_PODS);
        assertThat(job.outcome(CRASH)).isEqualTo(REPLACE);

        job.against = List.of(Reason.BUDGET_EXHAUSTED);
        assertThat(job.outcome(CRASH)).isEqualTo(NOTIFY);
    }

    @Test
    void evictionOfAFrozenPodNeedsActOnPeersOnlyAndTwoOtherNodes() {
        job.repairing(PodAction.EVICT).allPods(pod -> pod.owner(TestingJob.DEPLOYMENT));
        assertThat(job.outcomes()).startsWith(RESTART, REPORT, WAIT, REPLACE);

        job.policy.actOnPeersOnly(true);
        assertThat(job.outcome(FROZEN_POD)).isEqualTo(REPLACE);

        job.lastPod(pod -> pod.on("node-a"));
        assertThat(job.outcomes()).startsWith(RESTART, REPORT, WAIT, REPLACE);
    }

    @Test
    void evictionAloneDoesNotClearALostNodeForAJobSetAndMayNotForAJob() {
        assertThat(job.repairing(PodAction.EVICT).outcome(LOST_NODE)).isEqualTo(WAIT);

        job.allPods(pod -> pod.owner(new Owner("batch/v1", "Job", "train", "o1")));
        assertThat(job.outcome(LOST_NODE)).isEqualTo(UNKNOWN);

        job.allPods(pod -> pod.owner(TestingJob.JOB_SET)).policy.forceDelete(true);
        assertThat(job.outcome(LOST_NODE)).isEqualTo(REPLACE);
    }

    @Test
    void nodeConditionsMoveAPodOnlyInANamespaceThatMayActOnLiveNodes() {
        job.repairing(PodAction.EVICT).allPods(pod -> pod.owner(TestingJob.DEPLOYMENT));
        job.policy.nodeCondition("GpuXidError=True").node(RemediationPolicy.NodeAction.CORDON);
        assertThat(job.outcome(BAD_NODE)).isEqualTo(REPLACE);

        job.grants = new Grants(Set.of("shop"), Set.of(), true, true);
        assertThat(job.outcome(BAD_NODE)).isEqualTo(MOVE);
    }

    @Test
    void restartForAHangIsNotPromisedFromABlindReportUntilAllRanksAreWatched() {
        TestingJob watched = new TestingJob().running().unattended();
        watched.tracker.progressReported(ProgressReport.newBuilder()
                .setHindrance(ProgressReport.Hindrance.BLIND)
                .build());
        watched.tracker.progressReported(ProgressReport.getDefaultInstance());
        assertThat(watched.outcome(HANG)).isEqualTo(REPORT);

        watched.tracker.progressReported(
                ProgressReport.newBuilder().setRanksWatched(true).build());
        assertThat(watched.outcome(HANG)).isEqualTo(RESTART);
    }
}
