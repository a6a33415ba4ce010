package dev.fusebox.operator.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RunOptions;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.forecast.setup.Surroundings;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A labelled JobSet of three pods on three nodes under the profile training, but for what a test says otherwise. */
final class TestingJob {
    static final Owner JOB_SET = new Owner("jobset.x-k8s.io/v1alpha2", "JobSet", "train", "o1");
    static final Owner DEPLOYMENT = new Owner("apps/v1", "Deployment", "train", "o1");
    static final RunOptions TORCHRUN = new RunOptions("train", true, true);

    final ClusterFacts facts = new ClusterFacts();
    final AgentStates agents = new AgentStates();
    final SupervisorOptions.Builder options =
            SupervisorOptions.newBuilder().setWatchRanks(true).setRestarts(true);
    boolean singleReplica;
    ProtectionTracker tracker = new ProtectionTracker();
    final List<PodFact> pods = new ArrayList<>();
    TestingSpec spec = new TestingSpec().minMembers(3).controllerRanks();
    final Detection.Builder detection = Detection.newBuilder()
            .setHeartbeatIntervalMilliseconds(200)
            .setSuspicionTimeoutMilliseconds(10_000)
            .setUnresponsiveTimeoutMilliseconds(60_000);
    TestingPolicy policy = new TestingPolicy(Mode.OBSERVE);
    Grants grants = new Grants(Set.of(), Set.of("shop"), false, false);
    Set<Action.Kind> forbidden = Set.of();
    List<WorkloadGap> gaps = List.of();
    List<Reason> against = List.of();
    Optional<List<DisruptionBudget>> budgets = Optional.of(List.of());
    Fuse fuse = Fuse.INTACT;

    TestingJob() {
        for (String uid : List.of("a", "b", "c")) {
            facts.node(node("node-" + uid, false, false));
            pods.add(new TestingPod(uid)
                    .labels(Map.of("app", "cart"))
                    .on("node-" + uid)
                    .owner(JOB_SET)
                    .containers(new PodFact.Containers(false, OptionalInt.empty(), 0, "", true))
                    .command(wrapped(TORCHRUN))
                    .fact());
        }
    }

    /** Lets the agents, of which none has connected so far, and all probes report. */
    TestingJob running() {
        pods.forEach(pod -> attach(pod.uid(), "0.7.0"));
        tracker.progressReported(
                ProgressReport.newBuilder().setRanksWatched(true).build());
        return this;
    }

    TestingJob withoutSight() {
        tracker = new ProtectionTracker();
        return this;
    }

    void allReport(SupervisorOptions.Builder stated) {
        pods.forEach(pod -> report(pod.uid(), stated));
    }

    void report(String uid, SupervisorOptions.Builder stated) {
        agents.supervisors(
                uid,
                SupervisorReports.newBuilder()
                        .addReports(SupervisorReport.newBuilder().setOptions(stated))
                        .build());
    }

    static CommandFact wrapped(RunOptions options) {
        WrappedCommand command =
                new WrappedCommand(options.container(), Optional.of(new RankReport(true, false)), options.restarts());
        return new CommandFact(
                true, true, false, 30, Optional.empty(), Optional.of(command), RunRules.NONE, false, false, options);
    }

    static NodeFact node(String name, boolean controlPlane, boolean excluded) {
        return new NodeFact(
                name,
                name,
                "",
                ConditionStatus.TRUE,
                controlPlane,
                excluded,
                false,
                false,
                false,
                "",
                NodeStanding.NONE,
                Set.of(),
                NodeFact.Closure.NONE);
    }

    TestingJob unattended() {
        detection.setUnresponsiveTimeoutMilliseconds(30_000).setHangBurnWhenLifelessAfterSeconds(120);
        policy.mode(Mode.ENFORCE)
                .replace()
                .pod(RemediationPolicy.PodAction.NONE)
                .node(RemediationPolicy.NodeAction.TAINT)
                .unattended(Unattended.ACTIVE);
        return this;
    }

    /** Leaves every right to RBAC, and allows that action on pods. */
    TestingJob repairing(RemediationPolicy.PodAction action) {
        grants = Grants.DEFAULT;
        policy.mode(Mode.ENFORCE).pod(action);
        return this;
    }

    TestingJob allPods(UnaryOperator<TestingPod> change) {
        pods.replaceAll(pod -> change.apply(TestingPod.like(pod)).fact());
        return this;
    }

    TestingJob lastPod(UnaryOperator<TestingPod> change) {
        pods.add(change.apply(TestingPod.like(pods.removeLast())).fact());
        return this;
    }

    void attach(String uid, String version) {
        agents.attached(
                AgentHello.newBuilder().setMember(uid).setAgentVersion(version).build(), 0);
    }

    /** Where an agent has connected, a wrapped command's supervisor reports too, at first without its options. */
    private void reportSupervisors() {
        SupervisorReports bare = SupervisorReports.newBuilder()
                .addReports(SupervisorReport.getDefaultInstance())
                .build();
        pods.stream()
                .filter(pod -> pod.command().supervised() && agents.isAttached(pod.uid()))
                .filter(pod -> agents.supervisors(pod.uid()).reports().isEmpty())
                .forEach(pod -> agents.supervisors(pod.uid(), bare));
    }

    Protection protection() {
        reportSupervisors();
        GroupSpec stored =
                spec.detection(detection.build()).policy(policy.policy()).spec();
        GroupSpec group = stored.forType(Optional.of(
                GroupType.of(stored, pods, pod -> agents.supervisors(pod.uid()).supervise(pod, stored.key()))));
        List<String> uids = pods.stream().map(PodFact::uid).toList();
        RemediationView view = new RemediationView(
                group.remediation(), List.of(), Set.of(), Stalls.NONE, List.of(), against, List.of(), false);
        GroupState state = new GroupState(
                group.key(),
                1,
                1,
                fuse,
                singleReplica ? 1 : group.minMembers(),
                List.copyOf(pods),
                uids,
                uids,
                uids.size(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                "",
                view,
                List.of(),
                List.of(),
                TimeLost.NONE,
                ProgressReport.getDefaultInstance(),
                Protection.UNKNOWN,
                Optional.empty(),
                Attempts.EMPTY,
                Availability.FULL,
                group.type(),
                List.of(),
                Pace.UNKNOWN);
        return tracker.update(group, state, new Surroundings(facts, agents, grants, forbidden, gaps, budgets));
    }

    /** Also checks that each text fits into a line of the plugin's output. */
    List<Forecast> forecasts() {
        List<Forecast> all = protection().forecasts();
        assertThat(all).allSatisfy(forecast -> {
            assertThat(forecast.follows()).hasSizeBetween(1, 84);
            assertThat(forecast.improve()).hasSizeLessThanOrEqualTo(80);
        });
        return all;
    }

    Forecast forecast(Fault fault) {
        return forecasts().stream()
                .filter(forecast -> forecast.fault() == fault)
                .findFirst()
                .orElseThrow();
    }

    Outcome outcome(Fault fault) {
        return forecast(fault).outcome();
    }

    List<Outcome> outcomes() {
        return forecasts().stream().map(Forecast::outcome).toList();
    }
}
