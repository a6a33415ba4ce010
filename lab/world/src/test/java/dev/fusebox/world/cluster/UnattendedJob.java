package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.operator.rules.Grants;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A job with the labels {@code fusebox.dev/run} and {@code fusebox.dev/group: unattended}, and its program's faults. */
public final class UnattendedJob {
    /** What the chart grants with {@code unattended.namespaces={job}} alone. */
    public static final Grants GRANTS = new Grants(Set.of(), Set.of("job"), false, false);

    /** A program that crashes does so within this time after its start. */
    public static final int CRASH_SECONDS = 8;

    public final SimGroup group;
    public final SimJob job;
    public final IndexedWorkload workload;
    public final ReplacementReferee referee;
    private final World world;
    private final Map<Predicate<SimPod>, Crash> defects = new LinkedHashMap<>();

    /**
     * What the owner of the job chooses.
     *
     * @param minMembers below {@code pods} for an elastic job
     * @param graceSeconds the pods' grace period, which the label also passes as {@code --grace}
     * @param fastHeartbeats whether heartbeats have the profile's rate, instead of one per second
     */
    public record Shape(
            SimOwner owner,
            int pods,
            int podsPerNode,
            int minMembers,
            int graceSeconds,
            boolean failsWithPeers,
            boolean fastHeartbeats) {
        /** Returns a job of fixed size, with one pod on each node. */
        public static Shape of(SimOwner owner, int pods) {
            return new Shape(owner, pods, 1, pods, 30, false, false);
        }
    }

    /** Adds the job to the world, in the namespace "job". */
    public UnattendedJob(World world, Shape shape) {
        this(world, shape, "unattended", FailurePolicy.unlimited(shape.owner()));
    }

    /** Adds such a job with another built-in profile, or a limit on its retries. */
    public UnattendedJob(World world, Shape shape, String profileName, FailurePolicy policy) {
        this(world, shape, profileName, policy, 0);
    }

    /** Adds such a job with {@code --save-within}. */
    public UnattendedJob(World world, Shape shape, String profileName, FailurePolicy policy, int saveWithinSeconds) {
        this(world, "job", shape, profileName, policy, saveWithinSeconds);
    }

    /** Adds such a job in that namespace. */
    public UnattendedJob(
            World world, String name, Shape shape, String profileName, FailurePolicy policy, int saveWithinSeconds) {
        this.world = world;
        world.log(shape.toString());
        JsonNode profile = LabelledWorkload.settings(profileName);
        group = world.addGroup(name, shape.pods(), "'podAction':'None'");
        group.owner = shape.owner();
        job = new SimJob(
                world,
                group,
                new JobSettings(
                        shape.minMembers(),
                        shape.graceSeconds(),
                        shape.graceSeconds(),
                        false,
                        shape.failsWithPeers(),
                        shape.fastHeartbeats(),
                        saveWithinSeconds,
                        shape.owner().finishes() || saveWithinSeconds > 0));
        job.labelled = true;
        job.restarts = 3;
        job.agentWaitSeconds = 300;
        job.timeoutSeconds = 30;
        job.onStart = command -> crashIfDefective(command, world.random.nextDouble(2, CRASH_SECONDS));
        group.edit("'detection':%s,'remediation':%s"
                .formatted(
                        profile.path("detection"),
                        profile.path("remediation").has("mode") ? profile.path("remediation") : "{'mode':'Observe'}"));
        workload = new IndexedWorkload(world, group, shape.podsPerNode(), policy);
        referee = new ReplacementReferee(world, group, job);
        world.referee.replacements = Optional.of(referee);
    }

    /** Gives the job a FailureGroupProfile that extends {@code unattended}, and states what a restart loses. */
    public void stateUnsavedWork(int seconds) {
        JsonNode spec = LabelledWorkload.settingsUnderOwnProfile(
                "'extends':'unattended','remediation':{'unsavedWorkSeconds':" + seconds + "}");
        group.edit("'remediation':" + spec.path("remediation"));
    }

    /** Lets the commands run that program. */
    public void run(Program program) {
        job.onStart = program::started;
        job.onStartAlone = program::started;
        program.onHang = pod -> referee.onCrash(pod, Crash.EXCEPTION);
        program.onStuck = job.unkillable::add;
    }

    /** Lets the commands of those pods crash now, and soon after each start. Returns what ends that. */
    public Runnable alwaysCrash(Predicate<SimPod> where, Crash how) {
        defects.put(where, how);
        job.commands.forEach(command -> crashIfDefective(command, 0));
        return () -> defects.remove(where);
    }

    private void crashIfDefective(SimCommand command, double seconds) {
        defects.forEach((where, how) -> {
            if (where.test(command.pod)) {
                command.crashAfter(seconds, how);
            }
        });
    }

    /** Lets the pod's command crash once, if it runs one. */
    public void crash(SimPod pod, Crash how) {
        job.commands.stream().filter(command -> command.pod == pod).forEach(command -> command.crashAfter(0, how));
    }

    /** Lets the pod's program ask for a restart of the job. */
    public void requestBurn(SimPod pod) {
        pod.agent()
                .ifPresent(agent -> agent.process.after(
                        0, () -> agent.localApi.burn(job.referee.latestEpoch(), Trigger.REQUESTED)));
    }

    /** Returns whether all ranks run in one epoch, in pods without a fault. The status must say so, if it can. */
    public boolean works() {
        return (job.goesOn() || (job.runsInAllPods() && isUnheard()))
                && group.pods().stream()
                        .allMatch(pod -> pod.reaches(group.pod(0))
                                && pod.agentRuns()
                                && defects.keySet().stream().noneMatch(where -> where.test(pod)));
    }

    /** Returns whether all ranks work, or all that have not finished. */
    public boolean getsOn() {
        return works()
                || job.commands.stream()
                        .filter(command -> command.ranks.epoch() == job.referee.latestEpoch())
                        .findFirst()
                        .filter(first -> {
                            List<SimPod> rest = job.unfinished(first.ranks);
                            return rest.size() < first.ranks.members().size()
                                    && rest.stream()
                                            .allMatch(pod -> pod.reaches(first.pod)
                                                    && job.command(pod, first.ranks.epoch())
                                                            .filter(SimCommand::isUndisturbed)
                                                            .isPresent());
                        })
                        .isPresent();
    }

    /** Returns what about the world frees the job from working again. */
    public Optional<String> beyondRecovery() {
        List<SimPod> present =
                world.pods.stream().filter(pod -> !pod.isReplaceable()).toList();
        if (workload.lacksRoom() && world.nodes.stream().noneMatch(this::isSoundButHeld)) {
            return Optional.of("no node has room");
        }

        if (runningCommands() >= job.settings.minMembers()
                && present.stream().anyMatch(pod -> pod.operatorBlocked && pod.isReachable())) {
            return Optional.of("it runs, but an agent has lost the operator");
        }
        if (job.referee.wentSilentAsAWhole()) {
            return Optional.of("the job went silent as a whole");
        }
        return Optional.of("no agent reaches the operator")
                .filter(why -> present.stream().noneMatch(SimPod::reachesOperator));
    }

    /** Returns whether Fusebox keeps the job off a node on which it would work. */
    private boolean isSoundButHeld(SimNode node) {
        return node.isHeld()
                && node.reachesApi()
                && world.pods.stream()
                        .filter(pod -> pod.node == node)
                        .allMatch(pod ->
                                pod.isReplaceable() && defects.keySet().stream().noneMatch(where -> where.test(pod)));
    }

    private boolean isUnheard() {
        return world.pods.stream().noneMatch(SimPod::reachesOperator);
    }

    /** Returns the number of commands that run and have got no signal. */
    public long runningCommands() {
        return job.commands.stream().filter(SimCommand::isUndisturbed).count();
    }

    /** Returns what all referees have found. */
    public List<String> violations() {
        return Stream.concat(job.referee.violations().stream(), world.referee.violations().stream())
                .toList();
    }
}
