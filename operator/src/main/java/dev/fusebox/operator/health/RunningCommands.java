package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.PodFact;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The supervised commands of one group that may still run. A command counts from the beginning of its epoch, because
 * the report of its start can be lost, until there is proof of its end. Without proof it counts until its supervisor
 * must have killed it: for the fence time, or until the deletion deadline of a pod that terminates. Not thread-safe;
 * time is an argument.
 */
final class RunningCommands {
    /** An agent repeats every second that a command outlives its epoch. */
    private static final long HEARD_NANOS = 3_000_000_000L;
    /** The kubelet learns of a deletion a little later than the operator, and counts the grace period from then. */
    private static final Duration KUBELET_DELAY = Duration.ofSeconds(2);
    /** The largest difference between the clocks of operator and API server that cuts no save short. */
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(1);
    /** Keeps a time in nanoseconds from overflowing. */
    private static final long MAX_GRACE_SECONDS = 365 * 86_400L;

    private final AgentStates agentStates;
    private final Map<String, Command> byUid = new HashMap<>();

    private static final class Command {
        private final String podName;
        private final long epoch;
        /** Since when the command's epoch is over for its pod. */
        private Optional<Long> overNanos = Optional.empty();

        private Optional<Long> deletionDeadlineNanos = Optional.empty();
        /**
         * Whether the container ran when the epoch ended, or later. One that had terminated before may show the end of
         * an earlier command, and may have restarted since on a node that is cut off.
         */
        private boolean containerRan;

        private boolean silent;

        /** Whether the repair rules have found that the command's time is up on a dead node. */
        private boolean fenced;

        Command(String podName, long epoch) {
            this.podName = podName;
            this.epoch = epoch;
        }
    }

    /**
     * The group at one evaluation.
     *
     * @param members the members of the epoch; empty if the epoch is over
     */
    record Now(String group, long epoch, Set<String> members, long fenceNanos, long nanos, Instant wall) {}

    RunningCommands(AgentStates agentStates) {
        this.agentStates = agentStates;
    }

    void update(Map<String, PodFact> pods, Now now) {
        pods.values().forEach(pod -> update(pod, now));
        byUid.entrySet().removeIf(entry -> !pods.containsKey(entry.getKey()) && isGoneForLong(entry.getValue(), now));
    }

    boolean contains(String uid) {
        return byUid.containsKey(uid);
    }

    /** Records that the pod's fence time has passed on a dead node, so that its deletion starts no further one. */
    void fenced(String uid) {
        Optional.ofNullable(byUid.get(uid)).ifPresent(command -> command.fenced = true);
    }

    /** Records that the pod's agent has been silent since that time, so that its lease is that much older. */
    void silentSince(String uid, long nanos) {
        Command command = byUid.get(uid);
        if (command != null && !command.silent) {
            command.silent = true;
            command.overNanos = command.overNanos.map(over -> Math.min(over, nanos));
        }
    }

    /**
     * Returns the pods whose commands may run.
     *
     * @param next the members of the next epoch, whose agents acknowledge it only when their commands have ended
     */
    List<AwaitedPod> awaited(Set<String> next, Now now) {
        return byUid.entrySet().stream()
                .filter(entry -> !next.contains(entry.getKey()))
                .flatMap(entry -> reason(entry.getKey(), entry.getValue(), now).stream()
                        .map(reason -> new AwaitedPod(entry.getValue().podName, reason)))
                .toList();
    }

    private void update(PodFact pod, Now now) {
        Supervisor supervisor = agentStates.supervisors(pod.uid()).state(pod, now.group());
        boolean member = now.members().contains(pod.uid());
        Command command = byUid.get(pod.uid());
        boolean begins = member
                ? (command == null || command.overNanos.isPresent()) && mayStartCommand(supervisor, pod)
                : command == null && (isReportedRunning(supervisor, pod, now) || terminatesUnheard(pod));
        if (begins) {
            command = new Command(pod.name(), now.epoch());
            byUid.put(pod.uid(), command);
        }
        if (command == null) {
            return;
        }
        command.containerRan = pod.command().running() || (command.containerRan && !member);
        if (member) {
            return;
        }
        command.overNanos = command.overNanos.or(() -> Optional.of(now.nanos()));
        if (hasEnded(pod, supervisor, command, now)) {
            byUid.remove(pod.uid());
        } else if (command.deletionDeadlineNanos.isEmpty()
                && (terminatesUnheard(pod) || reason(pod.uid(), command, now).isPresent())) {
            command.deletionDeadlineNanos = pod.command().deletion().map(deletion -> deadlineNanos(deletion, now));
        }
    }

    private boolean isReportedRunning(Supervisor supervisor, PodFact pod, Now now) {
        return supervisor == Supervisor.RUNNING && (pod.command().running() || isHeard(pod.uid(), Long.MIN_VALUE, now));
    }

    /** Returns whether the pod's command may save, although its agent has never reached this leader. */
    private boolean terminatesUnheard(PodFact pod) {
        CommandFact command = pod.command();
        return command.deletion().isPresent()
                && command.supervised()
                && command.running()
                && agentStates.connection(pod.uid()).isEmpty();
    }

    private static boolean mayStartCommand(Supervisor supervisor, PodFact pod) {
        return switch (supervisor) {
            case RUNNING, PAUSED, WAITING -> true;
            case EXPECTED -> pod.command().running();
            case ENDED, NONE -> false;
        };
    }

    private boolean hasEnded(PodFact pod, Supervisor supervisor, Command command, Now now) {
        boolean idle = supervisor == Supervisor.WAITING || supervisor == Supervisor.PAUSED;
        return supervisor == Supervisor.ENDED
                || (supervisor == Supervisor.NONE && !terminatesUnheard(pod))
                || (idle && agentStates.burnt(pod.uid(), now.group(), command.epoch))
                || pod.finished()
                || (command.containerRan && pod.command().terminated());
    }

    /** A forced deletion ends the pod's grace period, and its supervisor then needs the fence time once more. */
    private boolean isGoneForLong(Command command, Now now) {
        boolean wasSaving =
                command.deletionDeadlineNanos.filter(at -> now.nanos() - at < 0).isPresent();
        if ((wasSaving && !command.fenced) || command.overNanos.isEmpty()) {
            command.overNanos = Optional.of(now.nanos());
        }
        command.deletionDeadlineNanos = Optional.empty();
        return !isWithinFenceTime(command, now);
    }

    private Optional<AwaitedPod.Reason> reason(String uid, Command command, Now now) {
        if (command.deletionDeadlineNanos.filter(at -> now.nanos() - at < 0).isPresent()) {
            return Optional.of(AwaitedPod.Reason.TERMINATING);
        }
        boolean heard = isHeard(uid, command.overNanos.orElse(now.nanos()), now)
                && agentStates.supervisors(uid).isRunning(now.group());
        if (isWithinFenceTime(command, now)) {
            return Optional.of(heard ? AwaitedPod.Reason.ENDING : AwaitedPod.Reason.FENCED);
        }
        return heard ? Optional.of(AwaitedPod.Reason.SLOW_TO_END) : Optional.empty();
    }

    private static boolean isWithinFenceTime(Command command, Now now) {
        return now.nanos() - command.overNanos.orElse(now.nanos()) < now.fenceNanos();
    }

    private boolean isHeard(String uid, long sinceNanos, Now now) {
        return agentStates
                .connection(uid)
                .filter(AgentStates.Connection::attached)
                .map(AgentStates.Connection::lastMessageNanos)
                .filter(last -> last >= sinceNanos && now.nanos() - last < HEARD_NANOS)
                .isPresent();
    }

    /** Counts on the operator's own clock. The deadline serves only a new leader, which did not see the deletion. */
    private static long deadlineNanos(CommandFact.Deletion deletion, Now now) {
        long graceSeconds = Math.clamp(deletion.graceSeconds(), 0, MAX_GRACE_SECONDS);
        long secondsLeft = Duration.between(now.wall(), deletion.deadline())
                .plus(CLOCK_ERROR)
                .toSeconds();
        return now.nanos()
                + KUBELET_DELAY
                        .plusSeconds(Math.clamp(secondsLeft, -KUBELET_DELAY.toSeconds(), graceSeconds))
                        .toNanos();
    }
}
