package dev.fusebox.world.cluster;

import dev.fusebox.proto.v1.Roster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The job of a group whose pods run {@code fusebox-run}: its commands, and the referee that watches them. */
public final class SimJob {
    public final JobReferee referee;

    /** A pod that is created before this time gets the application's image only then. */
    public double imageReadyAt;

    /** Draws how long commands take to end, and containers to start. */
    public RandomGenerator random;

    /** Whether a pod whose command is done succeeds at once, as under a success policy. */
    public boolean endsAlone;

    /** Whether the supervisors have {@code --on-join continue}. Only its effect on a leave is modelled. */
    public boolean continuesOnJoin;

    /** Its commands ignore SIGTERM, and all others end at once, so that no slow peer hides an overlap. */
    public Optional<SimPod> slowestPod = Optional.empty();

    /** Whether a label has wrapped the commands. The pods' containers restart, as under OnFailure. */
    public boolean labelled;

    /**
     * The built-in profile in the label of pods whose manifest states their ranks; empty if they need ranks from
     * Fusebox.
     */
    public Optional<String> statesRanksUnder = Optional.empty();

    /** Whether the commands need their ranks from Fusebox although their pods have that label. */
    public boolean ignoresStatedRanks;

    /** The pods whose commands survive SIGKILL. */
    public final Set<SimPod> unkillable = new HashSet<>();

    /** Whether the workload's controller ends the job when a supervisor hands over. */
    public boolean endsAtFailure;

    /** How long each command saves on SIGTERM, instead of a drawn time. */
    public OptionalDouble saveSeconds = OptionalDouble.empty();

    /** The option {@code --restarts}. */
    public int restarts = 5;

    /** Whether the annotation of a labelled job has {@code --restarts}. With 0 restarts it always has. */
    boolean statesRestarts;

    /** When a supervisor has last exited for its controller to act. */
    public double handedOverAt;

    /** The reports of the job's pace, if its agents send any. */
    Optional<PaceReports> pace = Optional.empty();

    final JobSettings settings;
    double agentWaitSeconds = 5;
    Consumer<SimCommand> onStart = command -> {};
    Consumer<CommandAlone> onStartAlone = command -> {};

    /** The longest detection timeout of the group, or more. */
    double timeoutSeconds = 5;

    /** The commands of which a process can still run an instruction. */
    final List<SimCommand> commands = new ArrayList<>();

    private final Map<SimPod, Map<Long, SimCommand>> everStarted = new HashMap<>();
    private final List<SupervisorTrace> traces = new ArrayList<>();
    private final World world;
    private final SimGroup group;

    /** Makes the group's pods run a job. None of them may exist yet. */
    public SimJob(World world, SimGroup group, JobSettings settings) {
        this.world = world;
        this.group = group;
        this.settings = settings;
        this.random = world.random;
        this.referee = new JobReferee(world, this);
        group.job = Optional.of(this);
        group.edit("'minMembers':%d,'elastic':true,'onLeave':'%s'"
                .formatted(settings.minMembers(), settings.burnsOnLeave() ? "Burn" : "Continue"));
        if (settings.quickDetection()) {
            // The defaults of the last two would count as unset.
            group.edit("""
                    'detection':{'heartbeatIntervalMilliseconds':null,'timeoutMilliseconds':null,
                     'suspicionTimeoutMilliseconds':249,'unresponsiveTimeoutMilliseconds':1999}
                    """);
        }
    }

    /** Returns whether the job runs in all pods, and the status says so. */
    public boolean goesOn() {
        return runsInAllPods()
                && group.isWhole()
                && group.status().path("epoch").asLong()
                        == unabandoned().getFirst().ranks.epoch();
    }

    /** Returns whether each pod, and no other, runs an undisturbed command in one epoch that has them all. */
    public boolean runsInAllPods() {
        List<SimPod> pods = group.pods();
        List<SimCommand> running = unabandoned();
        return pods.size() == group.replicas
                && running.size() == pods.size()
                && running.stream()
                        .allMatch(command -> command.isUndisturbed()
                                && pods.contains(command.pod)
                                && command.ranks.equals(running.getFirst().ranks)
                                && command.ranks.members().size() == pods.size());
    }

    /** An unattended job works again while its replaced pod is still frozen. The referee judges that one. */
    private List<SimCommand> unabandoned() {
        return commands.stream()
                .filter(command -> !(group.workload.isPresent() && command.isFrozen() && !command.pod.isLive()))
                .toList();
    }

    /** Lets the pod's command exit with an error, if it runs one. */
    public void failCommand(SimPod pod) {
        commands.stream().filter(command -> command.pod == pod).forEach(command -> command.exitAfter(0, 1));
    }

    /** Lets the pod's command exit with 0, if it runs one. */
    public void finishCommand(SimPod pod) {
        commands.stream().filter(command -> command.pod == pod).forEach(command -> command.exitAfter(0, 0));
    }

    /** Returns whether all ranks of that epoch have saved to the end, and have begun before any was done. */
    public boolean savedTogether(long epoch) {
        List<SimCommand> all =
                world.pods.stream().flatMap(pod -> command(pod, epoch).stream()).toList();
        return !all.isEmpty()
                && all.stream().allMatch(one -> all.stream().allMatch(other -> one.saveBeganAt < other.savedAt));
    }

    public double fenceSeconds() {
        return timeoutSeconds + settings.longestGraceSeconds();
    }

    /** Gives the group the timeouts of the profile {@code training}. */
    public void usePatientSettings() {
        timeoutSeconds = 60;
        group.edit("'detection':" + LabelledWorkload.settings("training").path("detection"));
    }

    /** Returns the traces of the supervisors, with an empty line between two. */
    public String traces() {
        return traces.stream().map(SupervisorTrace::toString).collect(Collectors.joining("\n"));
    }

    /** Returns the command that the pod has started in that epoch. */
    Optional<SimCommand> command(SimPod pod, long epoch) {
        return Optional.ofNullable(everStarted.getOrDefault(pod, Map.of()).get(epoch));
    }

    /** Returns the pods of these ranks whose commands have not finished. */
    List<SimPod> unfinished(Ranks ranks) {
        return world.pods.stream()
                .filter(pod -> ranks.members().contains(pod.name)
                        && command(pod, ranks.epoch())
                                .filter(SimCommand::hasFinished)
                                .isEmpty())
                .toList();
    }

    void handedOver() {
        handedOverAt = world.now();
        if (endsAtFailure) {
            group.replicas = 0;
            group.pods().forEach(SimPod::evict);
        }
    }

    void addTrace(SupervisorTrace trace) {
        traces.add(trace);
    }

    void started(SimCommand command) {
        referee.onStart(command);
        commands.add(command);
        everStarted.computeIfAbsent(command.pod, first -> new HashMap<>()).put(command.ranks.epoch(), command);
        onStart.accept(command);
    }

    void stopped(SimCommand command) {
        if (commands.remove(command) && settings.failsWithPeers() && !command.hasFinished()) {
            commands.stream()
                    .filter(other -> other.ranks.epoch() == command.ranks.epoch())
                    .forEach(other -> other.crashAfter(world.random.nextDouble(3), Crash.LOST_PEER));
        }
    }

    boolean needsRanks() {
        return statesRanksUnder.isEmpty() || ignoresStatedRanks;
    }

    /** Returns among how many pods the pod's command has got a rank when it stepped aside. */
    public static int ranksAside(SimPod pod) {
        return pod.asideMark.ranks().map(Roster::getMembersCount).orElse(0);
    }
}
