package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.facts.RunOptions;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.Scheduling;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.input.ReportedSupervisors;
import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** A pod of a story, with its agent and supervisor. The pod {@code a2} is the second one of the rank {@code a}. */
final class StoryPod {
    static final long GRACE_SECONDS = 30;

    final String name;
    String node;
    boolean running;
    boolean succeeded;
    boolean injected = true;
    boolean supervised = true;
    boolean wrapped = true;
    boolean aside;
    boolean asideUntilRestart;
    boolean excluded;
    boolean unhealthyDevice;
    boolean agentCrashes;
    boolean failed;
    Set<String> tolerations = Set.of();
    Optional<Instant> createdAt = Optional.empty();
    Optional<Instant> refusedAt = Optional.empty();
    boolean refusalMayPass;
    Optional<Duration> untilReady = Optional.empty();
    int restarts;
    OptionalLong probeSeconds = OptionalLong.empty();
    Optional<CommandFact.Deletion> deletion = Optional.empty();

    boolean connected;
    boolean attached;
    boolean reportsLate;
    boolean oldAgent;
    boolean saves;
    boolean releasedSupervisor;
    boolean heldOut;
    boolean answersPeers = true;
    long agentEpoch;
    Optional<Long> lastHeardNanos = Optional.empty();

    /** Empty until the supervisor has reported. */
    Optional<SupervisorReport.State> supervisor = Optional.empty();

    long ranInEpoch;
    boolean unkillable;
    long mayRunUntilNanos;

    StoryPod(String name, String node) {
        this.name = name;
        this.node = node;
    }

    /** Starts the containers. The agent connects, and the supervisor waits for an epoch. */
    void start() {
        running = true;
        connected = true;
        attached = true;
        supervisor = Optional.of(SupervisorReport.State.WAITING);
    }

    void restartContainer() {
        restarts++;
        ranInEpoch = 0;
    }

    PodFact fact(StoryWorkload workload) {
        Optional<RankReport> report = Optional.of(
                        new RankReport(workload.needsRanks, workload.hasBuiltInProfile && !workload.needsRanks))
                .filter(_ -> connected);
        Optional<WrappedCommand> command = Optional.of(new WrappedCommand(
                        "app",
                        report,
                        true,
                        probeSeconds,
                        Optional.empty(),
                        workload.hasBuiltInProfile,
                        WrappedCommand.ComesBack.NEVER))
                .filter(_ -> wrapped && supervised && !aside);
        OptionalInt comingBack = agentCrashes ? OptionalInt.of(1) : OptionalInt.empty();
        ContainerStart start =
                new ContainerStart(ContainerStart.Stage.STARTED, Optional.empty(), 0, false, true, false, untilReady);
        return new TestingPod(name)
                .named(name)
                .on(node)
                .labels(Map.of(
                        "app",
                        "cart",
                        "batch.kubernetes.io/job-completion-index",
                        workload.numbersPods ? name.substring(0, 1) : "",
                        ServerWatch.WORKER_INDEX,
                        String.valueOf(name.charAt(0) - 'a')))
                .owner(new Owner(workload.apiVersion, workload.kind, "job", "job"))
                .injected(injected)
                .excluded(excluded)
                .running(running)
                .finished(succeeded || failed)
                .scheduling(new Scheduling(
                        tolerations, workload.followsPeers, List.of(), Map.of(), createdAt, refusedAt, refusalMayPass))
                .ending(deletion.isPresent())
                .containers(new PodFact.Containers(
                        false, comingBack, restarts, failed ? "Failed" : "", true, unhealthyDevice, start))
                .command(new CommandFact(
                        supervised && !aside,
                        running,
                        false,
                        GRACE_SECONDS,
                        deletion,
                        command,
                        // The operator withdraws the rules of a terminating pod, on which those of a server depend.
                        deletion.isPresent() && !supervised ? RunRules.NONE : workload.rules(),
                        aside,
                        asideUntilRestart,
                        RunOptions.NONE))
                .fact()
                .withDiagnosis(
                        PodDiagnosis.Kind.UNSCHEDULABLE, Optional.of("no room").filter(_ -> node.isEmpty()));
    }

    ReportedSupervisors reports(int userLimit) {
        List<SupervisorReport> reports = supervisor.filter(_ -> supervised && !aside).stream()
                .map(state -> SupervisorReport.newBuilder()
                        .setState(state)
                        .setEpoch(ranInEpoch)
                        .setFailureLimit(userLimit)
                        .setOptions(
                                releasedSupervisor
                                        ? SupervisorOptions.newBuilder()
                                        : SupervisorOptions.newBuilder()
                                                .setNeedsRank(true)
                                                .setSaveWithinMilliseconds(saves ? 90_000 : 0))
                        .build())
                .toList();
        return new ReportedSupervisors(
                true, true, reports, false, false, false, Optional.empty(), SupervisorReports.Miss.MISS_UNSPECIFIED);
    }
}
