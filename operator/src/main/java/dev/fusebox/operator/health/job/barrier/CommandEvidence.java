package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges whether a pod's command may have started and whether it has certainly ended. The operator must know both, so
 * that the next epoch does not run beside a process of the last one.
 *
 * <p>There are two sources: the kubelet's container status, and the reports that the pod's agent sends about the
 * supervisor. Keeps no state.
 *
 * @param group the FailureGroup's key, as namespace/name
 */
record CommandEvidence(String group, AgentStates agentStates) {
    /** How long a report that a command runs stays valid. An agent repeats it every second after the epoch's end. */
    private static final long RUNNING_REPORT_NANOS = 3_000_000_000L;

    Supervisor supervisor(PodFact pod) {
        return agentStates.supervisors(pod.uid()).state(pod, group);
    }

    /** Returns whether the pod's agent has reported a supervisor for this group. */
    boolean hasSupervisor(PodFact pod) {
        return reports(pod).findAny().isPresent();
    }

    Stream<SupervisorReport> reports(PodFact pod) {
        return agentStates.supervisors(pod.uid()).of(group);
    }

    /** Returns until when the pod's command counts as running because its agent has said so. */
    long reportedRunningUntilNanos(String uid, long notBeforeNanos) {
        return lastHeardNanos(uid, notBeforeNanos)
                .filter(_ -> agentStates.supervisors(uid).isRunning(group))
                .map(at -> at + RUNNING_REPORT_NANOS)
                .orElse(Command.PAST);
    }

    /** An agent that wakes from a stall first repeats what its supervisor said before, which may be long outdated. */
    boolean hasJustAttached(String uid, long nowNanos) {
        return agentStates
                .connection(uid)
                .filter(stream -> nowNanos - stream.sinceNanos() < RUNNING_REPORT_NANOS)
                .isPresent();
    }

    /** Returns the time of the connected agent's last message, unless that came before the given time. */
    private Optional<Long> lastHeardNanos(String uid, long notBeforeNanos) {
        return agentStates
                .connection(uid)
                .filter(AgentStates.Connection::attached)
                .map(AgentStates.Connection::lastMessageNanos)
                .filter(at -> at >= notBeforeNanos);
    }

    /**
     * Returns whether the supervisor reports that no command runs, the machine is off, or the fate is None, under which a
     * failure stops no other member and commands have no lease. Call this only once the command's epoch is over.
     */
    boolean needsNoWitness(Command command, FenceInput input) {
        Supervisor supervisor = supervisor(command.pod);
        boolean idle = supervisor != Supervisor.RUNNING
                && supervisor != Supervisor.EXPECTED
                && lastHeardNanos(command.uid(), command.fenceStartNanos.orElseThrow())
                        .isPresent();
        return idle
                || input.nodeOf(command.pod) == NodeState.OFF
                || input.spec().fate() == Fate.NONE;
    }

    /** Returns whether the pod's next container could step aside unseen: its members may all have agreed. */
    boolean mayRestartAside(Command command) {
        return command.pod.mayRestartAlone()
                && command.witnessedNanos.isEmpty()
                && !agentStates.isAttached(command.uid())
                && !agentStates.burnt(command.uid(), group, command.epoch);
    }

    /** Returns whether the pod's agent has never connected to this leader of the operator. */
    boolean hasNeverConnected(PodFact pod) {
        return agentStates.connection(pod.uid()).isEmpty();
    }

    /** Returns whether the kubelet has begun the pod. It can then finish the start although it is cut off. */
    static boolean kubeletHasBegun(PodFact pod) {
        return pod.running()
                || pod.command().running()
                || pod.containers().start().since().isPresent();
    }

    /** Returns whether a container with {@code fusebox-run} runs, although its agent has told this leader nothing. */
    boolean runsWithoutReports(PodFact pod) {
        return pod.command().supervised() && pod.command().running() && hasNeverConnected(pod);
    }

    /** Returns whether the pod, as a member of an epoch, runs a command or may start one before its next report. */
    boolean mayStartCommand(PodFact pod) {
        return switch (supervisor(pod)) {
            case RUNNING, PAUSED, WAITING -> true;
            case EXPECTED -> pod.command().running();
            case NONE, ENDED -> false;
        };
    }

    /**
     * Returns whether the pod's supervisors wait, and will start no command without the epoch's hard lease: a fixed
     * time after the pod's last contact at which they kill the command.
     */
    boolean waitsForHardLease(PodFact pod) {
        return supervisor(pod) == Supervisor.WAITING && agentStates.isAttached(pod.uid());
    }

    /**
     * Returns whether the supervisor or the kubelet has proved that the command ended. The pod's phase alone is no
     * proof, because Kubernetes' pod garbage collector also sets it while the container may run.
     *
     * <p>A supervisor that runs no command is proof only once its agent knows that the epoch is over, because it could
     * otherwise still start the command. A terminated container is proof only if the kubelet cannot have restarted it
     * unseen: it terminated after the epoch, or its pod has finished and does not restart it. It is no proof
     * if its next command could step aside. When the pod's agent has
     * connected and the pod turns out to have no supervisor that reports, there is no command to wait for.
     */
    boolean hasEnded(Command command) {
        PodFact pod = command.pod;
        Supervisor supervisor = supervisor(pod);
        boolean idle = supervisor == Supervisor.WAITING || supervisor == Supervisor.PAUSED;
        boolean staysDown = pod.finished() && pod.containers().mayFinish();
        return supervisor == Supervisor.ENDED
                || (supervisor == Supervisor.NONE && !hasNeverConnected(pod))
                || (idle && agentStates.burnt(pod.uid(), group, command.epoch))
                || (pod.command().terminated()
                        && (command.containerRan || staysDown)
                        && !(pod.live() && mayRestartAside(command)));
    }
}
