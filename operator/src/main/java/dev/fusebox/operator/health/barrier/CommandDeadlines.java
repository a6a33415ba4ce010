package dev.fusebox.operator.health.barrier;

import static dev.fusebox.operator.health.barrier.Command.PAST;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.LastAnswer;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@link Fence} of one group. It changes only with a {@link FenceInput}, and with the agents' two messages about
 * contacts. The argument is in docs/develop/fence.md. A command counts from the beginning of its epoch, because the
 * report of its start can be lost. Not thread-safe; time is an argument.
 */
public final class CommandDeadlines implements Fence {
    /** An agent repeats every second that a command outlives its epoch. */
    private static final long HEARD_NANOS = 3_000_000_000L;

    private static final long FOR_EVER = Long.MAX_VALUE;

    private final String group;
    private final AgentStates agentStates;
    private final Map<String, Command> commands = new HashMap<>();
    private final ConfirmedContacts contacts;
    private final Succession succession;
    private final CommandEvidence evidence;
    private WorkingWitnesses witnesses;
    private Detection detection = Detection.getDefaultInstance();
    /** The hard lease that the spec asks for; 0 for none. */
    private int hardLeaseMilliseconds;
    /** The newest revision of the current epoch that a pod reports. */
    private long reportedRevision;

    private FenceTime fence = FenceTime.NONE;
    /** Whether any supervisor of the group has reported, to this leader or the last. */
    private boolean supervised;

    private boolean leading = true;
    /** The last evaluation at which this replica's claim was valid. */
    private long ledNanos = PAST;

    private long nowNanos;
    private Map<String, Long> suspectedSinceNanos = new HashMap<>();
    private Optional<Long> burntNanos = Optional.empty();

    public CommandDeadlines(String group, Optional<StoredFence> stored, AgentStates agentStates, long nowNanos) {
        this.group = group;
        this.agentStates = agentStates;
        this.contacts = new ConfirmedContacts(nowNanos);
        this.succession = new Succession(stored, nowNanos);
        this.witnesses = new WorkingWitnesses(group, 0, agentStates);
        this.evidence = new CommandEvidence(group, agentStates);
        this.supervised = stored.isPresent();
    }

    // ---- answers ----

    @Override
    public long mayRunUntilNanos(String uid) {
        Command command = commands.get(uid);
        if (command == null) {
            return heardUntilNanos(uid);
        }
        return command.leftToKubernetes || isWitnessed(command) ? endNanos(command) : FOR_EVER;
    }

    /** Returns when the command has been killed, provided that its fuse burns. */
    private long endNanos(Command command) {
        long endNanos = graceEndNanos(command);
        Optional<Long> hardEnd = hardLeaseEndNanos(command);
        if (hardEnd.isPresent() && !leading && hardEnd.get() > ledNanos) {
            // Another leader may confirm the pod's contacts by now.
            endNanos = Math.max(endNanos, hardEnd.get());
        } else if (hardEnd.isPresent()) {
            // The kubelet's SIGTERM may lift every other deadline.
            endNanos = command.podIsGone || command.pod.ending() ? hardEnd.get() : Math.min(endNanos, hardEnd.get());
        }
        // The agent of a replaced pod may report for ever that SIGKILL has not ended its command.
        return command.podIsGone && hardLeaseMilliseconds > 0
                ? endNanos
                : Math.max(endNanos, heardUntilNanos(command.uid()));
    }

    @Override
    public boolean mayHaveStarted(String uid) {
        return commands.containsKey(uid);
    }

    @Override
    public boolean hasWitness(String uid) {
        Command command = commands.get(uid);
        return command == null || (command.overNanos.isEmpty() ? witnesses.anyIsPresent() : isWitnessed(command));
    }

    @Override
    public boolean coversForcedDeletion(String uid) {
        Command command = commands.get(uid);
        return command == null
                || nowNanos >= graceEndNanos(command)
                || hardLeaseEndNanos(command).isPresent();
    }

    @Override
    public long onDeadNodeUntilNanos(PodFact pod, Silence silence) {
        long periodNanos = Command.graceNanos(
                pod.command().deletion().map(CommandFact.Deletion::graceSeconds).orElse(0L));
        long saveEndNanos = silence.toldNanos().map(told -> told + periodNanos).orElse(PAST);
        Command command = commands.get(pod.uid());
        if (command != null) {
            return hardLeaseEndNanos(command).isPresent()
                    ? endNanos(command)
                    : Math.max(endNanos(command), saveEndNanos);
        }
        // Without a report, the pod's grace period stands in for a supervisor's, or for the application's reaction.
        FenceTime assumed = FenceTime.of(detection, evidence.hasSupervisor(pod) ? fence.graceNanos() : periodNanos);
        long leaseEndNanos = silence.confirmedNanos() + Math.max(assumed.nanos(), fenceNanos());
        return Math.max(Math.max(leaseEndNanos, saveEndNanos), heardUntilNanos(pod.uid()));
    }

    /** Returns what the next leader needs. An epoch may begin without a write, so it names the waiting pods too. */
    public Optional<StoredFence> toStore(GroupPods pods) {
        if (!supervised) {
            return Optional.empty();
        }
        List<Command> open = commands.values().stream()
                .filter(command -> command.overNanos.isEmpty() || nowNanos < mayRunUntilNanos(command.uid()))
                .toList();
        return succession.toStore(
                Stream.concat(
                                open.stream().map(command -> command.pod),
                                pods.candidates().stream().filter(evidence::hasSupervisor))
                        .toList(),
                Math.max(
                        fenceNanos(),
                        FenceTime.of(detection, fence.graceNanos()).nanos()),
                open.stream()
                        .mapToInt(command -> command.heldMilliseconds)
                        .reduce((one, other) -> one == other ? one : 0)
                        .orElse(hardLeaseMilliseconds),
                awaitsUnseenPod());
    }

    /** Returns the pods outside of the next epoch whose commands may run. Its members' agents hold it up themselves. */
    List<AwaitedPod> awaited(Set<String> next) {
        List<AwaitedPod> awaited = new ArrayList<>();
        commands.forEach((uid, command) -> {
            if (!next.contains(uid) && nowNanos < mayRunUntilNanos(uid)) {
                awaited.add(new AwaitedPod(command.pod.name(), whyItMayRun(command)));
            }
        });
        if (awaitsUnseenPod()) {
            awaited.add(new AwaitedPod("any pod that only the operator's last leader knew", AwaitedPod.Reason.FENCED));
        }
        return awaited;
    }

    /** The last leader may have replaced a pod at once. If its owner has replaced all others, none reports a timeout. */
    private boolean awaitsUnseenPod() {
        int lease = Math.max(hardLeaseMilliseconds, contacts.longestHeldMilliseconds());
        long assumedNanos = lease == 0 || !supervised
                ? 0
                : Math.max(
                        ConfirmedContacts.afterWitnessNanos(lease),
                        FenceTime.of(detection, fence.graceNanos()).nanos());
        return succession.awaitsUnseenPod(Math.max(assumedNanos, fenceNanos()), hardLeaseMilliseconds > 0, nowNanos);
    }

    private AwaitedPod.Reason whyItMayRun(Command command) {
        boolean heard = nowNanos < heardUntilNanos(command.uid());
        if (!heard && hardLeaseEndNanos(command).isPresent()) {
            return AwaitedPod.Reason.FENCED;
        }
        if (nowNanos < command.saveEndNanos) {
            return AwaitedPod.Reason.TERMINATING;
        }
        if (nowNanos < leaseEndNanos(command)) {
            return heard ? AwaitedPod.Reason.ENDING : AwaitedPod.Reason.FENCED;
        }
        return heard ? AwaitedPod.Reason.SLOW_TO_END : AwaitedPod.Reason.UNWITNESSED;
    }

    private boolean isWitnessed(Command command) {
        return command.witnessedNanos.isPresent() || hardLeaseEndNanos(command).isPresent();
    }

    /** Returns when the command has been killed even without a hard lease. */
    private long graceEndNanos(Command command) {
        return Math.max(leaseEndNanos(command), command.saveEndNanos);
    }

    private long leaseEndNanos(Command command) {
        long earliestNanos =
                command.witnessedNanos.map(at -> at - fence.timeoutNanos() / 2).orElse(PAST);
        return command.overNanos
                .map(over -> Math.max(over, earliestNanos) + fenceNanos())
                .orElse(FOR_EVER);
    }

    private long fenceNanos() {
        return Math.max(fence.nanos(), succession.fenceNanos());
    }

    /** A majority's last answers give the earlier time. A single witness gives one too. */
    private Optional<Long> hardLeaseEndNanos(Command command) {
        if (command.overNanos.isEmpty()) {
            return Optional.empty();
        }
        return contacts.leaseEndNanos(command.uid(), command.epoch, command.stayed, reportedRevision)
                .or(() -> command.witnessedNanos
                        .filter(at -> command.heldMilliseconds > 0)
                        .map(at -> contacts.endAfterWitnessNanos(command.uid(), command.heldMilliseconds, at)));
    }

    private long heardUntilNanos(String uid) {
        return lastHeardNanos(uid)
                .filter(at -> agentStates.supervisors(uid).isRunning(group))
                .map(at -> at + HEARD_NANOS)
                .orElse(PAST);
    }

    /** Returns the time of the attached agent's last message, unless that came before the end of its epoch. */
    private Optional<Long> lastHeardNanos(String uid) {
        long overNanos =
                Optional.ofNullable(commands.get(uid)).flatMap(c -> c.overNanos).orElse(PAST);
        return agentStates
                .connection(uid)
                .filter(AgentStates.Connection::attached)
                .map(AgentStates.Connection::lastMessageNanos)
                .filter(at -> at >= overNanos);
    }

    // ---- input ----

    /**
     * Returns whether the leader may confirm the contact, and if so records it. A pod that was deleted by force is
     * confirmed only until its lease covers its grace, and only by a leader that waits for it.
     */
    public boolean confirm(String uid, boolean podExists, ContactRequest request, long atNanos) {
        Command command = commands.get(uid);
        boolean confirms = podExists
                || (command != null && atNanos + request.getHeldMilliseconds() * 1_000_000L < leaseEndNanos(command));
        if (confirms) {
            contacts.onConfirmed(uid, request, command == null || command.overNanos.isEmpty(), atNanos);
        }
        return confirms;
    }

    public void onLastAnswer(String witness, LastAnswer last, long atNanos) {
        contacts.onLastAnswer(witness, last, atNanos);
    }

    /** Learns which commands run, and what is known of their ends. */
    public void update(FenceInput input) {
        Evaluation now = input.now();
        nowNanos = now.nowNanos();
        leading = input.leading();
        ledNanos = leading ? nowNanos : ledNanos;
        detection = input.spec().detection();
        hardLeaseMilliseconds = ConfirmedContacts.hardLeaseMilliseconds(input.spec(), detection);
        followEpoch(input);
        reportedRevision = 0;
        now.byUid().keySet().forEach(uid -> readReports(uid, input.epoch().number()));
        now.pods().all().forEach(pod -> track(pod, input));
        if (!commands.isEmpty()) {
            List<Command> gone = commands.values().stream()
                    .filter(command -> !now.byUid().containsKey(command.uid()))
                    .toList();
            gone.forEach(command -> onPodGone(command, input));
            findWitnesses(input);
            countFromSuspicions(input.epoch().suspicions().get());
            gone.stream().filter(this::hasEndedWithoutPod).map(Command::uid).forEach(commands::remove);
        }
        contacts.retain(uid -> now.byUid().containsKey(uid) || commands.containsKey(uid));
    }

    private void followEpoch(FenceInput input) {
        for (AgentPush push : input.sent()) {
            if (push.message().hasRoster()) {
                Roster roster = push.message().getRoster();
                contacts.onRosterSent(push.uid(), roster.getRevision(), roster.getHardLeaseMilliseconds() > 0);
            }
        }
        if (witnesses.epoch() != input.epoch().number()) {
            witnesses = new WorkingWitnesses(group, input.epoch().number(), agentStates);
            burntNanos = Optional.empty();
            suspectedSinceNanos.clear();
            fence = input.epoch().inherited() ? fence : FenceTime.NONE;
        }
        if (input.epoch().life().fuse() == Fuse.BURNT && burntNanos.isEmpty()) {
            burntNanos = Optional.of(nowNanos);
        }
        succession.update(input);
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

    private void track(PodFact pod, FenceInput input) {
        String uid = pod.uid();
        FenceInput.Epoch epoch = input.epoch();

        Command command = commands.get(uid);
        boolean member = epoch.members().contains(uid) || epoch.lacksRoster();
        boolean inherited = evidence.isUnheard(pod) && succession.mayHaveStarted(pod);
        boolean begins = member || inherited
                ? (command == null || command.overNanos.isPresent() || command.epoch != epoch.number())
                        && (inherited || evidence.mayStartCommand(pod))
                : command == null && (isReportedRunning(pod) || (pod.ending() && evidence.runsUnheard(pod)));
        if (begins) {
            command = new Command(pod, epoch.number());
            command.heldMilliseconds = epoch.hardLeaseMilliseconds() == 0 ? 0 : succession.heldMilliseconds(uid);
            commands.put(uid, command);
        }
        if (command == null) {
            return;
        }
        command.pod = pod;
        command.containerRan = pod.command().running() || (command.containerRan && !member);
        if (member && (epoch.hardLeaseMilliseconds() == 0 || evidence.waitsForItsLease(pod))) {
            command.heldMilliseconds = epoch.hardLeaseMilliseconds();
        }
        if (!member) {
            command.overNanos = command.overNanos.or(() -> Optional.of(nowNanos));
        }
        if (!member && evidence.hasEnded(command)) {
            commands.remove(uid);
        } else {
            followDeletion(command, input);
        }
    }

    /** A pod learns of its deletion only from its kubelet or from the operator. */
    private void followDeletion(Command command, FenceInput input) {
        PodFact pod = command.pod;
        pod.command()
                .deletion()
                .filter(deletion -> command.saveEndNanos == PAST
                        && (agentStates.isAttached(pod.uid())
                                || !input.nodeOf(pod).isSilent()))
                .filter(deletion -> evidence.runsUnheard(pod) || nowNanos < mayRunUntilNanos(pod.uid()))
                .ifPresent(deletion -> command.beginSave(deletion, input.now()));
    }

    private void findWitnesses(FenceInput input) {
        witnesses.update(input);
        List<Command> over = commands.values().stream()
                .filter(command -> command.overNanos.isPresent())
                .toList();
        if (over.isEmpty()) {
            return;
        }
        GroupPods pods = input.now().pods();
        Set<String> stayed = PodUids.uids(pods.all().stream()
                .filter(input.spec()::selects)
                .filter(input.epoch().mayBeExcused().negate())
                .toList());
        boolean hasNewPod = pods.candidates().stream()
                .anyMatch(pod -> agentStates.isAttached(pod.uid()) && !witnesses.knows(pod.uid()));
        for (Command command : over) {
            PodFact pod = command.pod;
            command.stayed = command.stayed.isEmpty() ? stayed : command.stayed;
            if (command.heldMilliseconds == 0 && input.epoch().hardLeaseMilliseconds() > 0) {
                command.heldMilliseconds = contacts.heldMilliseconds(pod.uid(), command.epoch);
            }
            command.witnessedNanos = command.witnessedNanos.or(() -> witnessedNanos(command, input));
            command.leftToKubernetes |= !pod.live() && hasNewPod;
        }
    }

    /** No witness is needed for a machine that is off, for a supervisor that is idle, or without a lease. */
    private Optional<Long> witnessedNanos(Command command, FenceInput input) {
        String uid = command.uid();
        Supervisor supervisor = evidence.supervisor(command.pod);
        boolean idle = supervisor != Supervisor.RUNNING
                && supervisor != Supervisor.EXPECTED
                && lastHeardNanos(uid).isPresent();
        if (idle || input.nodeOf(command.pod) == NodeState.OFF || input.spec().fate() == Fate.NONE) {
            return command.overNanos;
        }
        return Optional.of(nowNanos)
                .filter(now -> agentStates.burnt(uid, group, command.epoch) || witnesses.haveTurnedFrom(command));
    }

    private boolean isReportedRunning(PodFact pod) {
        return evidence.supervisor(pod) == Supervisor.RUNNING
                && (pod.command().running() || nowNanos < heardUntilNanos(pod.uid()));
    }

    private boolean hasEndedWithoutPod(Command command) {
        return evidence.supervisor(command.pod) == Supervisor.ENDED || nowNanos >= endNanos(command);
    }

    /**
     * A supervisor that hears of a deletion by force needs the fence time once more. One that does not hear of it takes
     * the kubelet's SIGTERM for an ordinary deletion, and lets its command save for the pod's grace period. A node that
     * is not ready is assumed to have missed the deletion, so only the fence time counts there.
     */
    private void onPodGone(Command command, FenceInput input) {
        if (!command.podIsGone) {
            command.podIsGone = true;
            command.leftToKubernetes = true;
            if (command.overNanos.isEmpty()
                    || (nowNanos < command.saveEndNanos
                            && hardLeaseEndNanos(command).isEmpty())) {
                command.overNanos = Optional.of(nowNanos);
                suspectedSinceNanos.remove(command.uid());
            }
        }
        if (input.nodeOf(command.pod) != NodeState.READY
                || command.pod.command().terminated()) {
            command.saveEndNanos = PAST;
        } else if (command.saveEndNanos == PAST && nowNanos < leaseEndNanos(command)) {
            command.saveEndNanos =
                    nowNanos + Command.untilKillNanos(command.pod.command().gracePeriodSeconds());
        }
    }

    /**
     * Moves the fence time of an unreachable member back to its first suspicion, but to at most half a timeout before
     * the burn: a silent member may have heard the burn, and then uses its whole grace.
     */
    private void countFromSuspicions(List<Suspicion> suspicions) {
        Map<String, Long> before = suspectedSinceNanos;
        suspectedSinceNanos = new HashMap<>();
        for (Suspicion suspicion : suspicions) {
            long sinceNanos = before.getOrDefault(suspicion.uid(), nowNanos);
            suspectedSinceNanos.put(suspicion.uid(), sinceNanos);
            Command command = commands.get(suspicion.uid());
            if (command != null && suspicion.verdict() == VerdictKind.UNREACHABLE && burntNanos.isPresent()) {
                long silentNanos = Math.max(sinceNanos, burntNanos.get() - fence.timeoutNanos() / 2);
                command.overNanos = command.overNanos.map(over -> Math.min(over, silentNanos));
            }
        }
    }
}
