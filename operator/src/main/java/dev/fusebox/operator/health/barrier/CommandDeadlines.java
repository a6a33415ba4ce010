package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.LastAnswer;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Answers until when each pod's command may run, for the barrier, its messages and forced deletions. The argument is in
 * docs/develop/fence.md. A command counts from the beginning of its epoch, because the report of its start can be lost.
 * Not thread-safe; time is an argument.
 */
public final class CommandDeadlines {
    /** An agent repeats every second that a command outlives its epoch. */
    private static final long HEARD_NANOS = 3_000_000_000L;
    /** The kubelet learns of a deletion a little later than the operator, and counts the grace period from then. */
    private static final Duration KUBELET_DELAY = Duration.ofSeconds(2);
    /** The largest difference between the clocks of operator and API server that cuts no save short. */
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(1);
    /** Keeps a time in nanoseconds from overflowing. */
    private static final long MAX_GRACE_SECONDS = 365 * 86_400L;

    private static final long PAST = Long.MIN_VALUE;

    private final String group;
    private final AgentStates agentStates;
    private final Predicate<String> isNodeReady;
    private final Map<String, Command> commands = new HashMap<>();
    private final Map<String, OnDeadNode> onDeadNodes = new HashMap<>();
    private final ConfirmedContacts contacts;
    private Detection detection = Detection.getDefaultInstance();
    /** The hard lease that the spec asks for; 0 for none. */
    private int hardLeaseMilliseconds;
    /** The newest revision of the current epoch that a pod reports. */
    private long reportedRevision;

    private FenceTime fence = FenceTime.NONE;
    /** Whether any supervisor of the group has reported. */
    private boolean supervised;

    private boolean leading = true;
    /** The last evaluation at which this replica's claim was valid. */
    private long ledNanos = PAST;

    private long nowNanos;
    private Map<String, Long> suspectedSinceNanos = new HashMap<>();
    private Optional<Long> burntNanos = Optional.empty();

    /** When this leader took over an epoch, of which it may not know all pods; empty once it has begun one itself. */
    private Optional<Long> takeoverNanos;

    /** Whether this leader has restored the epoch's roster, which leaves out the pods that it does not know. */
    private boolean rosterRestored;

    private static final class Command {
        private final long epoch;

        /** The pod as it was last seen. */
        private PodFact pod;

        private boolean podIsGone;

        /** When the fence time began; empty while the pod is a member. */
        private Optional<Long> overNanos = Optional.empty();

        private long deletionDeadlineNanos = PAST;

        /** Whether the container ran when the epoch ended, or later. An earlier end may precede an unseen restart. */
        private boolean containerRan;

        /** The pods that were live when the epoch ended for this one. Only they count as its witnesses. */
        private Set<String> stayed = Set.of();

        Command(PodFact pod, long epoch) {
            this.pod = pod;
            this.epoch = epoch;
        }
    }

    /**
     * What the probes of a quorum show of a pod that they cannot reach.
     *
     * @param toldNanos the latest time at which it can have learnt of its deletion; empty if it cannot know
     */
    public record Silence(long confirmedNanos, Optional<Long> toldNanos) {}

    private record OnDeadNode(long leaseEndNanos, long saveEndNanos) {}

    CommandDeadlines(
            String group, long storedEpoch, AgentStates agentStates, Predicate<String> isNodeReady, long nowNanos) {
        this.group = group;
        this.agentStates = agentStates;
        this.isNodeReady = isNodeReady;
        this.contacts = new ConfirmedContacts(nowNanos);
        this.takeoverNanos = storedEpoch == 0 ? Optional.empty() : Optional.of(nowNanos);
    }

    /** Returns the monotonic time until which the pod's command may run. New evidence can move it either way. */
    public long mayRunUntilNanos(String uid) {
        long endNanos = graceEndNanos(uid);
        Command command = commands.get(uid);
        if (command == null) {
            return Math.max(endNanos, heardUntilNanos(uid));
        }
        Optional<Long> hardEnd = hardLeaseEndNanos(command);
        if (hardEnd.isPresent() && !leading && hardEnd.get() > ledNanos) {
            // Another leader may confirm the pod's contacts by now.
            endNanos = Math.max(endNanos, hardEnd.get());
        } else if (hardEnd.isPresent()) {
            // The kubelet's SIGTERM may lift every other deadline.
            boolean deleted = command.podIsGone || command.deletionDeadlineNanos != PAST;
            endNanos = deleted ? hardEnd.get() : Math.min(endNanos, hardEnd.get());
        }
        // The agent of a replaced pod may report for ever that SIGKILL has not ended its command.
        return command.podIsGone && hardLeaseMilliseconds > 0 ? endNanos : Math.max(endNanos, heardUntilNanos(uid));
    }

    /** Returns whether every leader's barrier outlasts the pod's command, even if the pod is deleted by force now. */
    public boolean coversForcedDeletion(String podUid) {
        Command command = commands.get(podUid);
        return nowNanos >= graceEndNanos(podUid)
                || (command != null && hardLeaseEndNanos(command).isPresent());
    }

    /** Returns when the command has been killed even without a hard lease. */
    private long graceEndNanos(String uid) {
        return Math.max(leaseEndNanos(uid), saveEndNanos(uid));
    }

    private Optional<Long> hardLeaseEndNanos(Command command) {
        return contacts.leaseEndNanos(command.pod.uid(), command.epoch, command.stayed, reportedRevision);
    }

    /**
     * Returns whether the leader may confirm the contact, and if so records it. A pod that was deleted by force is
     * confirmed only until its lease covers its grace, and only by a leader that waits for it.
     */
    public boolean confirm(String uid, boolean podExists, ContactRequest request, long atNanos) {
        Command command = commands.get(uid);
        boolean confirms = podExists
                || (command != null && atNanos + request.getHeldMilliseconds() * 1_000_000L < leaseEndNanos(uid));
        if (confirms) {
            contacts.onConfirmed(uid, request, command == null || command.overNanos.isEmpty(), atNanos);
        }
        return confirms;
    }

    public void onLastAnswer(String witness, LastAnswer last, long atNanos) {
        contacts.onLastAnswer(witness, last, atNanos);
    }

    /** Learns which rosters the pods may have. */
    public void onSent(Collection<AgentPush> pushes) {
        for (AgentPush push : pushes) {
            if (push.message().hasRoster()) {
                contacts.onRosterSent(push.uid(), push.message().getRoster().getRevision());
            }
        }
    }

    /** Sets whether this replica holds the leader's Lease at the next evaluation. */
    public void leading(boolean now) {
        leading = now;
    }

    public void spec(GroupSpec spec) {
        detection = spec.detection();
        hardLeaseMilliseconds = ConfirmedContacts.hardLeaseMilliseconds(spec, detection);
    }

    private long leaseEndNanos(String uid) {
        return Optional.ofNullable(commands.get(uid))
                .map(command ->
                        command.overNanos.map(over -> over + fence.nanos()).orElse(Long.MAX_VALUE))
                .or(() -> Optional.ofNullable(onDeadNodes.get(uid)).map(OnDeadNode::leaseEndNanos))
                .orElse(PAST);
    }

    /** A command whose pod knows of its deletion needs no lease, and may save until the kubelet kills it. */
    private long saveEndNanos(String uid) {
        return Optional.ofNullable(onDeadNodes.get(uid))
                .map(OnDeadNode::saveEndNanos)
                .or(() -> Optional.ofNullable(commands.get(uid)).map(command -> command.deletionDeadlineNanos))
                .orElse(PAST);
    }

    private long heardUntilNanos(String uid) {
        long overNanos =
                Optional.ofNullable(commands.get(uid)).flatMap(c -> c.overNanos).orElse(PAST);
        return agentStates
                .connection(uid)
                .filter(stream -> stream.attached() && stream.lastMessageNanos() >= overNanos)
                .filter(stream -> agentStates.supervisors(uid).isRunning(group))
                .map(stream -> stream.lastMessageNanos() + HEARD_NANOS)
                .orElse(PAST);
    }

    /** Returns the pods outside of the next epoch whose commands may run. Its members' agents hold it up themselves. */
    List<AwaitedPod> awaited(Set<String> next) {
        List<AwaitedPod> awaited = new ArrayList<>();
        commands.forEach((uid, command) -> {
            if (!next.contains(uid) && nowNanos < mayRunUntilNanos(uid)) {
                awaited.add(new AwaitedPod(command.pod.name(), whyItMayRun(uid, command)));
            }
        });
        if (takeoverNanos
                .filter(since -> nowNanos - since < takeoverFenceNanos())
                .isPresent()) {
            awaited.add(new AwaitedPod("any pod that only the operator's last leader knew", AwaitedPod.Reason.FENCED));
        }
        return awaited;
    }

    /** The last leader may have replaced a pod at once. If its owner has replaced all others, none reports a timeout. */
    private long takeoverFenceNanos() {
        int lease = Math.max(hardLeaseMilliseconds, contacts.longestHeldMilliseconds());
        if (lease == 0 || !supervised) {
            return fence.nanos();
        }
        long assumedNanos = FenceTime.of(detection, fence.graceNanos()).nanos();
        return Math.max(ConfirmedContacts.fenceNanos(lease), Math.max(fence.nanos(), assumedNanos));
    }

    private AwaitedPod.Reason whyItMayRun(String uid, Command command) {
        if (nowNanos >= heardUntilNanos(uid) && hardLeaseEndNanos(command).isPresent()) {
            return AwaitedPod.Reason.FENCED;
        }
        if (nowNanos < saveEndNanos(uid)) {
            return AwaitedPod.Reason.TERMINATING;
        }
        if (nowNanos < leaseEndNanos(uid)) {
            return nowNanos < heardUntilNanos(uid) ? AwaitedPod.Reason.ENDING : AwaitedPod.Reason.FENCED;
        }
        return AwaitedPod.Reason.SLOW_TO_END;
    }

    public boolean mayHaveStarted(String uid) {
        return commands.containsKey(uid);
    }

    /** Learns which commands run. There are no members if the epoch is over. */
    void update(Evaluation now, long epoch, Set<String> members) {
        nowNanos = now.nowNanos();
        ledNanos = leading ? nowNanos : ledNanos;
        reportedRevision = 0;
        now.byUid().keySet().forEach(uid -> readReports(uid, epoch));
        if (!members.isEmpty()) {
            restartTakeoverFence(nowNanos);
            rosterRestored = true;
        }
        now.pods().all().forEach(pod -> update(pod, epoch, members.contains(pod.uid()), now.wall()));
        recordWitnesses(now, members);
        commands.values()
                .removeIf(command -> !now.byUid().containsKey(command.pod.uid()) && hasEndedWithoutPod(command));
        contacts.retain(uid -> now.byUid().containsKey(uid) || commands.containsKey(uid));
        onDeadNodes.keySet().retainAll(now.byUid().keySet());
    }

    private void readReports(String uid, long epoch) {
        contacts.track(uid);
        agentStates.supervisors(uid).of(group).forEach(report -> {
            fence = fence.with(report);
            supervised = true;
        });
        agentStates
                .report(uid, group, epoch)
                .ifPresent(report -> reportedRevision = Math.max(reportedRevision, report.getRevision()));
    }

    private void recordWitnesses(Evaluation now, Set<String> members) {
        Set<String> live = Set.of();
        for (Command command : commands.values()) {
            if (command.stayed.isEmpty() && !members.contains(command.pod.uid())) {
                live = live.isEmpty() ? PodUids.uids(now.candidates()) : live;
                command.stayed = live;
            }
        }
    }

    private void update(PodFact pod, long epoch, boolean member, Instant wall) {
        String uid = pod.uid();
        Supervisor supervisor = agentStates.supervisors(uid).state(pod, group);
        Command command = commands.get(uid);
        boolean begins = member
                ? (command == null || command.overNanos.isPresent()) && mayStartCommand(supervisor, pod)
                : command == null && (isReportedRunning(supervisor, pod) || terminatesUnheard(pod));
        if (begins) {
            command = new Command(pod, epoch);
            commands.put(uid, command);
        }
        if (command == null) {
            return;
        }
        command.pod = pod;
        command.containerRan = pod.command().running() || (command.containerRan && !member);
        if (member) {
            return;
        }
        command.overNanos = command.overNanos.or(() -> Optional.of(nowNanos));
        if (hasEnded(pod, supervisor, command)) {
            commands.remove(uid);
        } else if (command.deletionDeadlineNanos == PAST
                && (terminatesUnheard(pod) || nowNanos < mayRunUntilNanos(uid))) {
            command.deletionDeadlineNanos =
                    pod.command().deletion().map(d -> deadlineNanos(d, wall)).orElse(PAST);
        }
    }

    /** Only supervisor and kubelet can prove an end. The phase proves none, because the pod collector sets it too. */
    private boolean hasEnded(PodFact pod, Supervisor supervisor, Command command) {
        boolean idle = supervisor == Supervisor.WAITING || supervisor == Supervisor.PAUSED;
        boolean staysDown = pod.finished() && pod.containers().mayFinish();
        return supervisor == Supervisor.ENDED
                || (supervisor == Supervisor.NONE && !terminatesUnheard(pod) && !mayBeReplacedUnheard(pod))
                || (idle && agentStates.burnt(pod.uid(), group, command.epoch))
                || (pod.command().terminated() && (command.containerRan || staysDown));
    }

    private boolean isReportedRunning(Supervisor supervisor, PodFact pod) {
        return supervisor == Supervisor.RUNNING && (pod.command().running() || nowNanos < heardUntilNanos(pod.uid()));
    }

    /** Returns whether the pod's command may save, although its agent has never reached this leader. */
    private boolean terminatesUnheard(PodFact pod) {
        return pod.command().deletion().isPresent() && runsUnheard(pod);
    }

    private boolean mayBeReplacedUnheard(PodFact pod) {
        return hardLeaseMilliseconds > 0 && runsUnheard(pod);
    }

    private boolean runsUnheard(PodFact pod) {
        return pod.command().supervised()
                && pod.command().running()
                && agentStates.connection(pod.uid()).isEmpty();
    }

    private boolean mayStartCommand(Supervisor supervisor, PodFact pod) {
        return switch (supervisor) {
            case RUNNING, PAUSED, WAITING -> true;
            case EXPECTED -> pod.command().running();
            case NONE -> mayBeReplacedUnheard(pod);
            case ENDED -> false;
        };
    }

    /** A node that is not ready is assumed to have missed the deletion, so only the fence time counts there. */
    private boolean hasEndedWithoutPod(Command command) {
        PodFact pod = command.pod;
        if (!command.podIsGone) {
            onPodGone(command);
        }
        if (!isNodeReady.test(pod.node()) || pod.command().terminated()) {
            command.deletionDeadlineNanos = PAST;
        }
        return agentStates.supervisors(pod.uid()).state(pod, group) == Supervisor.ENDED
                || nowNanos >= mayRunUntilNanos(pod.uid());
    }

    /**
     * A supervisor that hears of a deletion by force needs the fence time once more. One that does not hear of it takes
     * the kubelet's SIGTERM for an ordinary deletion, and lets its command save for the pod's grace period.
     */
    private void onPodGone(Command command) {
        String uid = command.pod.uid();
        command.podIsGone = true;
        command.deletionDeadlineNanos = saveEndNanos(uid);
        boolean restarts = nowNanos < command.deletionDeadlineNanos
                && hardLeaseEndNanos(command).isEmpty();
        if (restarts || command.overNanos.isEmpty()) {
            command.overNanos = Optional.of(nowNanos);
            suspectedSinceNanos.remove(uid);
        }
        if (command.deletionDeadlineNanos == PAST && nowNanos < leaseEndNanos(uid)) {
            long seconds = Math.clamp(command.pod.command().gracePeriodSeconds(), 0, MAX_GRACE_SECONDS);
            command.deletionDeadlineNanos =
                    nowNanos + KUBELET_DELAY.plusSeconds(seconds).toNanos();
        }
    }

    /** Counts on the operator's own clock. The deadline serves only a new leader, which did not see the deletion. */
    private long deadlineNanos(CommandFact.Deletion deletion, Instant wall) {
        long secondsLeft =
                Duration.between(wall.minus(CLOCK_ERROR), deletion.deadline()).toSeconds();
        long seconds = Math.clamp(secondsLeft, -KUBELET_DELAY.toSeconds(), graceSeconds(deletion));
        return nowNanos + KUBELET_DELAY.plusSeconds(seconds).toNanos();
    }

    private static long graceSeconds(CommandFact.Deletion deletion) {
        return Math.clamp(deletion.graceSeconds(), 0, MAX_GRACE_SECONDS);
    }

    /** Sets or clears the evidence that a pod which may be deleted by force is silent together with its node. */
    public void onDeadNode(PodFact pod, Optional<Silence> silence, Detection detection) {
        onDeadNodes.remove(pod.uid());
        silence.ifPresent(known -> {
            long periodNanos = 1_000_000_000L
                    * pod.command().deletion().map(d -> graceSeconds(d)).orElse(0L);
            // Without a report, the pod's grace period stands in for a supervisor's, or for the application's reaction.
            boolean reported =
                    agentStates.supervisors(pod.uid()).of(group).findAny().isPresent();
            FenceTime assumed = FenceTime.of(detection, reported ? fence.graceNanos() : periodNanos);
            long saveEndNanos =
                    known.toldNanos().map(told -> told + periodNanos).orElse(PAST);
            long leaseEndNanos = known.confirmedNanos() + Math.max(assumed.nanos(), fence.nanos());
            onDeadNodes.put(pod.uid(), new OnDeadNode(leaseEndNanos, saveEndNanos));
        });
    }

    /**
     * Moves the fence time of an unreachable member back to its first suspicion, but to at most half a timeout before
     * the burn: a silent member may have heard the burn, and then uses its whole grace.
     */
    public void suspected(List<Suspicion> suspicions, long atNanos) {
        Map<String, Long> before = suspectedSinceNanos;
        suspectedSinceNanos = new HashMap<>();
        for (Suspicion suspicion : suspicions) {
            long sinceNanos = before.getOrDefault(suspicion.uid(), atNanos);
            suspectedSinceNanos.put(suspicion.uid(), sinceNanos);
            Command command = commands.get(suspicion.uid());
            if (command != null && suspicion.verdict() == VerdictKind.UNREACHABLE && burntNanos.isPresent()) {
                long silentNanos = Math.max(sinceNanos, burntNanos.get() - fence.timeoutNanos() / 2);
                command.overNanos = command.overNanos.map(over -> Math.min(over, silentNanos));
            }
        }
    }

    public void burnt(long atNanos) {
        restartTakeoverFence(atNanos);
        burntNanos = Optional.of(atNanos);
    }

    /** Records that another leader's epoch is given up. Its members are unknown, and one may have started a command. */
    public void givenUpAtTakeover(long atNanos) {
        takeoverNanos = Optional.of(atNanos);
    }

    /** The lease of an unknown pod is renewed until the fuse burns, or the other members stop talking to it. */
    private void restartTakeoverFence(long atNanos) {
        takeoverNanos = takeoverNanos.map(since -> rosterRestored ? since : atNanos);
    }

    public void epochBegins() {
        takeoverNanos = Optional.empty();
        burntNanos = Optional.empty();
        suspectedSinceNanos.clear();
        fence = FenceTime.NONE;
    }
}
