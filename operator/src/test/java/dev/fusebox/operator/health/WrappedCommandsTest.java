package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.NewPodRules;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.job.recovery.Attempt;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.RunAdvice.Action;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WrappedCommandsTest extends SupervisedGroupFixture {
    /** The clock of the wait stands for this long. */
    private static final int FENCE_MILLISECONDS = 7_000;

    private boolean failsAlone;
    private boolean forbidsRetry;
    private NewPodRules newPod = NewPodRules.UNKNOWN;
    private Set<Integer> fatalCodes = Set.of(42);

    private void wrap(boolean needsRanks, int... numbers) {
        RunRules rules = new RunRules(
                Optional.empty(),
                3,
                WorkloadState.RUNNING,
                false,
                forbidsRetry,
                false,
                false,
                failsAlone,
                fatalCodes,
                false,
                newPod,
                Optional.empty());
        Optional<WrappedCommand> wrapped =
                Optional.of(new WrappedCommand("app", Optional.of(new RankReport(needsRanks, false)), true));
        for (int number : numbers) {
            change(
                    number,
                    pod -> pod.running(true)
                            .command(new CommandFact(true, true, false, 0, Optional.empty(), wrapped, rules, false)));
        }
    }

    private void labelledTraining() {
        training(3);
        wrap(true, 0, 1, 2);
        cluster.controller.nodes(node -> NodeState.READY);
    }

    private RunAdvice advice(int number) {
        return cluster.controller.advice().getOrDefault(uid(number), RunAdvice.getDefaultInstance());
    }

    private void fail(int number, int code, Symptom symptom) {
        fail(
                number,
                CommandFailure.newBuilder()
                        .setSymptom(symptom)
                        .setError(CommandError.newBuilder().setExitCode(code)));
    }

    private void fail(int number, CommandFailure.Builder failure) {
        GroupEpoch epoch = GroupEpoch.newBuilder()
                .setGroup(cluster.controller.spec().key())
                .setEpoch(1)
                .build();
        Cause cause = Cause.newBuilder()
                .setKind(Cause.Kind.SIGNAL)
                .setTrigger(Cause.Trigger.COMMAND_FAILED)
                .addSubjects(uid(number))
                .build();
        cluster.pods
                .keySet()
                .forEach(uid -> cluster.agentStates.report(
                        uid,
                        GroupReport.newBuilder()
                                .setGroupEpoch(epoch)
                                .setRevision(1)
                                .setFuse(FuseState.BURNT)
                                .setCause(cause)
                                .build()));
        cluster.controller.commandFailed(
                Objects.requireNonNull(cluster.pods.get(uid(number))),
                failure.setGroupEpoch(epoch).setBurntFuse(true).build(),
                cluster.nowNanos);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | back-off delays a new pod by 80 s; if
        true  | back-off delays a new pod by 80 s, or by up to 10 minutes
        """)
    void groupThatHasLostAPodNamesTheBackOffOfItsJob(boolean shared, String text) {
        newPod = new NewPodRules(Long.MAX_VALUE, Long.MAX_VALUE, false, NewPodRules.Placement.FREE, 80, shared);
        labelledTraining();
        losePod1();
        cluster.pods.remove(uid(1));
        assertThat(cluster.run(10_000).waitingFor()).contains(text).doesNotContain("minMembers");
    }

    @Test
    void groupThatHasNeverRunDoesNotBlameABackOff() {
        newPod = new NewPodRules(Long.MAX_VALUE, Long.MAX_VALUE, false, NewPodRules.Placement.FREE, 10, true);
        attached(4);
        wrap(true, 0, 1, 2);
        assertThat(cluster.run(100).waitingFor()).contains("compare minMembers");
    }

    @ParameterizedTest
    @CsvSource({"ACTIVE, true", "NOT_GRANTED, false", "NOT_ASKED, false"})
    void ranksBehindAScriptCountOnlyUnderTheProfileUnattended(Unattended state, boolean counts) {
        labelledTraining();
        TestingPolicy policy = new TestingPolicy(Mode.OBSERVE).unattended(state);
        cluster.controller.spec(
                new TestingSpec().minMembers(3).policy(policy.policy()).spec());
        cluster.run(100);
        assertThat(advice(0).getFailWithRank()).isEqualTo(counts);
    }

    @ParameterizedTest
    @CsvSource({"false, 600", "true, 0"})
    void supervisedJobHasNoLimitOnHangsIfItsWorkloadAllowsNoRetry(boolean forbids, int seconds) {
        forbidsRetry = forbids;
        labelledTraining();
        Detection limits = Detection.newBuilder().setHangBurnAfterSeconds(600).build();
        cluster.controller.spec(
                new TestingSpec().minMembers(3).detection(limits).spec());
        cluster.run(100);
        assertThat(cluster.controller.specInForce().detection().getHangBurnAfterSeconds())
                .isEqualTo(seconds);
    }

    @Test
    void operatorCountsFailuresOnlyWhileItCanHandTheJobOver() {
        training(3);
        wrap(true, 0, 1);
        cluster.run(100);
        assertThat(advice(0).getOperatorCounts()).isFalse();

        wrap(true, 2);
        cluster.run(100);
        assertThat(advice(0).getOperatorCounts()).isTrue();
    }

    @Test
    void commandServesOnlyInAGroupThatDecidesAboutReadiness() {
        labelledTraining();
        cluster.run(100);
        assertThat(advice(0).getServes()).isFalse();
        cluster.controller.spec(new TestingSpec().minMembers(3).groupReadiness().spec());
        cluster.run(100);
        assertThat(advice(0).getServes()).isTrue();
    }

    @Test
    void wrappedServerIsUnreadyAfterEveryBurn() {
        labelledTraining();
        cluster.controller.spec(
                new TestingSpec().minMembers(3).readinessByConnections().spec());
        cluster.attachAll().run(100);
        assertThat(cluster.pushes)
                .extracting(push -> push.message().getReadiness().getBasis())
                .contains(ReadinessRule.Basis.FUSE_AND_CONNECTIONS)
                .doesNotContain(ReadinessRule.Basis.CONNECTIONS);
    }

    @Test
    void fatalCodeEndsItsOwnPodFirstAndOnlyWhenAllHaveSaved() {
        labelledTraining();
        fail(1, 42, Symptom.RAISED);
        supervisors(WAITING, 1, 2);
        epochAfter(4_000, 0);
        assertThat(advice(1).getAction()).isEqualTo(Action.WAIT);

        supervisors(WAITING, 0);
        epochAfter(100);
        assertThat(advice(1).getExitCode()).isEqualTo(42);
        assertThat(advice(0).getAction()).isEqualTo(Action.WAIT);
        assertThat(epochAfter(30_000)).isEqualTo(1);
        assertThat(advice(0).getExitCode()).isEqualTo(125);
    }

    @Test
    void incidentNamesTheRuleOfAHandOver() {
        labelledTraining();
        fail(1, 42, Symptom.RAISED);
        supervisors(WAITING, 0, 1, 2);
        epochAfter(100);

        FailureGroupStatus status = StatusComposer.compose(cluster.state(), Optional.empty(), Instant.EPOCH);
        assertThat(status.incidents.getFirst().message)
                .endsWith("The recovery rule \"fatal exit code\" matched: hand the job over to its controller.");
    }

    @Test
    void fatalCodeOfAVictimEndsNothing() {
        labelledTraining();
        fail(0, 42, Symptom.LOST_PEER);
        fail(1, 1, Symptom.RAISED);
        supervisors(WAITING, 0, 1, 2);
        assertThat(epochAfter(3_000)).isEqualTo(2);
    }

    @Test
    void groupWithAHandWrittenCommandRestartsAfterAFatalCode() {
        training(3);
        wrap(true, 0, 1);
        fail(1, 42, Symptom.RAISED);
        supervisors(WAITING, 0, 1, 2);
        assertThat(epochAfter(3_000)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"true, EXIT", "false, WAIT"})
    void survivorsExitAfterTenMinutesOnlyIfTheUnreachableMembersNodeLives(boolean lives, Action action) {
        labelledTraining();
        cluster.controller.nodes(node -> lives ? NodeState.READY : NodeState.NOT_READY);
        losePod1();
        epochAfter(599_000);
        assertThat(advice(0).getAction()).isEqualTo(Action.WAIT);
        assertThat(cluster.state().remediation().stall()).isEmpty();
        epochAfter(2_000 + FENCE_MILLISECONDS);
        assertThat(advice(0).getAction()).isEqualTo(action);
        assertThat(cluster.state().remediation().stall()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"42, 42, 125", "125, 125, 1", "1, 127, 134", "1, 255, 125"})
    void survivorsExitWithACodeThatTheirControllerRetries(int firstFatal, int lastFatal, int code) {
        fatalCodes = IntStream.rangeClosed(firstFatal, lastFatal).boxed().collect(Collectors.toSet());
        labelledTraining();
        losePod1();
        epochAfter(599_000);
        epochAfter(2_000 + FENCE_MILLISECONDS);
        assertThat(advice(0).getExitCode()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({"true, WAIT", "false, STEP_ASIDE"})
    void noEpochGivesOutRanksBesideACommandThatHasSteppedAside(boolean needsRanks, Action action) {
        attached(2);
        wrap(needsRanks, 1, 2);
        change(0, pod -> pod.command(RUNS.steppedAside()));
        supervisors(WAITING, 1, 2);
        assertThat(epochAfter(20_000)).isZero();
        assertThat(advice(1).getAction()).isEqualTo(action);
        assertThat(cluster.state().remediation().stall().isPresent()).isEqualTo(needsRanks);
    }

    @ParameterizedTest
    @CsvSource({"CUDA out of memory, false", "CUDA error, true"})
    void withheldErrorLinesGiveTheSameHistory(String line, boolean accuses) {
        List<Attempts> histories = new ArrayList<>();
        for (CommandFailure.Builder failure : List.of(
                CommandFailure.newBuilder()
                        .setError(CommandError.newBuilder().addLines(line))
                        .setTraits(ErrorLines.traits(List.of(line))),
                CommandFailure.newBuilder().setTraits(ErrorLines.traits(List.of(line))))) {
            cluster = new VirtualCluster();
            labelledTraining();
            fail(1, failure.setSymptom(Symptom.RAISED));
            histories.add(cluster.run(100).attempts());
        }

        assertThat(histories.getLast()).isEqualTo(histories.getFirst());
        assertThat(histories.getLast().of(1).orElseThrow().attempt().suspect().isPresent())
                .isEqualTo(accuses);
    }

    @Test
    void runThatEndsInASuspensionIsRecordedAsWork() {
        labelledTraining();
        cluster.run(100);
        cluster.run(3_600_000);
        cluster.controller.workload(WorkloadState.SUSPENDED);
        new FailingEpoch(cluster)
                .after(List.of(
                        FailingEpoch.deleted(0), FailingEpoch.signals(0, "it was told to end, so all members save")));

        Attempt run = cluster.run(100).attempts().of(1).orElseThrow().attempt();
        assertThat(run.run().seconds()).isGreaterThanOrEqualTo(3_600);
        assertThat(run.isFailure()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, 1, 0", "false, 1, 1", "false, 700, 0"})
    void failureOfAJobThatHasStepsOrHasWorkedIsChargedToNoSupervisor(boolean hasStep, int seconds, int charged) {
        labelledTraining();
        cluster.run(1_000 * seconds);
        CommandError.Builder error = CommandError.newBuilder().setExitCode(1);
        fail(1, CommandFailure.newBuilder().setSymptom(Symptom.RAISED).setError(hasStep ? error.setStep(7) : error));
        supervisors(WAITING, 0, 1, 2);

        assertThat(epochAfter(3_000)).isEqualTo(2);
        assertThat(cluster.rosters(1).getLast().getBlame().getChargedCount()).isEqualTo(charged);
    }

    @ParameterizedTest
    @CsvSource({"true, STEP_ASIDE", "false, EXIT"})
    void shardGoesOnAloneOnlyByAStoredDecision(boolean stored, Action action) {
        failsAlone = true;
        training(3);
        wrap(false, 0, 1, 2);
        fail(1, 42, Symptom.RAISED);
        supervisors(WAITING, 0, 1, 2);
        epochAfter(1_000);
        cluster.controller.recovery().handOverStored(stored ? 1 : 0);
        epochAfter(30_000);

        assertThat(advice(0).getAction()).isEqualTo(action);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void finishedMemberLearnsWhetherAWatchedRankWorks(boolean noWatchedRank) {
        labelledTraining();
        supervisors(SupervisorReport.State.PAUSED, 0, 1);
        cluster.agentStates.supervisors(
                uid(2),
                SupervisorReports.newBuilder()
                        .addReports(SupervisorReport.newBuilder().setEpoch(1).setNoWatchedRank(noWatchedRank))
                        .build());
        cluster.run(100);

        assertThat(advice(0).getNoRankWorks()).isEqualTo(noWatchedRank);
    }

    @Test
    void exitOfAVictimInAHandOverDoesNotBecomeTheCause() {
        labelledTraining();
        fail(1, 42, Symptom.RAISED);
        supervisors(WAITING, 0, 1, 2);
        epochAfter(100);
        Attempts before = cluster.state().attempts();
        cluster.accuse(1, 0, 1);
        cluster.accuse(2, 0, 1);

        assertThat(cluster.run(100).attempts()).isEqualTo(before);
        assertThat(cluster.state().incidents().getFirst().subjects()).containsExactly(uid(1));
    }
}
