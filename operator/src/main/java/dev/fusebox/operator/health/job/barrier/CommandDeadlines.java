package dev.fusebox.operator.health.job.barrier;

import static dev.fusebox.operator.health.job.barrier.Command.PAST;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.LastAnswer;
import dev.fusebox.proto.v1.Roster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Works out until when each pod of a group may still run its command, so that the next epoch never runs beside the last
 * one. The supervisor lets the command run only while the pod's agent hears the other members, which renews the
 * command's lease. Once the epoch ends or the pod is cut off, the command is killed within the fence time: a detection
 * timeout plus the grace from SIGTERM to SIGKILL.
 *
 * <p>A command is tracked from the beginning of its epoch, because the report of its start can be lost, until its
 * kubelet or supervisor reports its end. Without that report the operator needs a witness, because pods that are cut
 * off together go on working. A witness is a member that has ended the epoch or dropped the pod, which the pod must
 * notice. The command may then run until the latest of three times: the end of its lease; the end of the grace period
 * in which a deleted pod may save; and shortly after its agent last reported it as running.
 *
 * <p>A group that replaces lost pods also has a hard lease, which replaces the first two times: the command is killed a
 * fixed time after its peers or the operator last answered the pod (confirmed a contact), whatever its grace. The
 * argument is in docs/develop/fence.md. Not thread-safe; time is an argument.
 */
public final class CommandDeadlines implements Fence {
    private static final long FOR_EVER = Long.MAX_VALUE;

    private final String group;
    private final AgentStates agentStates;
    private final Map<String, Command> commands = new HashMap<>();
    private final ConfirmedContacts contacts;
    private final Succession succession;
    private final CommandEvidence evidence;
    private final EndedWitnesses endedWitnesses;
    private WorkingWitnesses witnesses;
    private Detection detection = Detection.getDefaultInstance();
    /** The hard lease that the spec asks for; 0 for none. */
    private int hardLeaseMilliseconds;
    /** The newest revision of the current epoch's roster that a pod reports. */
    private long reportedRevision;

    /** The longest fence time that the supervisors of this epoch have reported. */
    private FenceTime fenceTime = FenceTime.NONE;
    /** Whether any supervisor of the group has reported, to this leader or the last. */
    private boolean supervised;

    private boolean leading = true;
    /** The time of the last evaluation at which this replica held the leader's Lease. */
    private long lastLeadingNanos = PAST;

    private long nowNanos;
    private FirstSuspicions firstSuspicions = new FirstSuspicions();

    public CommandDeadlines(String group, Optional<StoredFence> stored, AgentStates agentStates, long nowNanos) {
        this.group = group;
        this.agentStates = agentStates;
        this.contacts = new ConfirmedContacts(nowNanos);
        this.succession = new Succession(stored, nowNanos);
        this.witnesses = new WorkingWitnesses(group, 0, agentStates);
        this.evidence = new CommandEvidence(group, agentStates);
        this.endedWitnesses = new EndedWitnesses(stored, evidence);
        this.supervised = stored.isPresent();
    }

    @Override
    public long mayRunUntilNanos(String uid) {
        Command command = commands.get(uid);
        if (command == null) {
            return reportedRunningUntilNanos(uid);
        }
        // When Kubernetes has given the pod up, the job waits for no witness, at the risk of an overlap.
        return command.leftToKubernetes || isWitnessed(command) ? endNanos(command) : FOR_EVER;
    }

    /** Returns when the command has been killed, provided that its pod ends the epoch or loses contact. */
    private long endNanos(Command command) {
        long endNanos = graceEndNanos(command);
        Optional<Long> hardEnd = hardLeaseEndNanos(command);
        if (hardEnd.isPresent() && !leading && hardEnd.get() > lastLeadingNanos) {
            // When this replica no longer leads, the hard lease cannot shorten the wait, because another leader may be
            // confirming the pod's contacts by now.
            endNanos = Math.max(endNanos, hardEnd.get());
        } else if (hardEnd.isPresent()) {
            // When the pod is deleted, only the hard lease counts, because after the kubelet's SIGTERM the supervisor
            // may let the command save beyond the fence time.
            endNanos = command.podIsGone || command.pod.ending() ? hardEnd.get() : Math.min(endNanos, hardEnd.get());
        }
        // When the pod is gone in a group that replaces pods, its reports are ignored, because its agent may report for
        // ever that SIGKILL has not ended the command.
        return command.podIsGone && hardLeaseMilliseconds > 0
                ? endNanos
                : Math.max(endNanos, reportedRunningUntilNanos(command.uid()));
    }

    @Override
    public boolean mayHaveStarted(String uid) {
        return commands.containsKey(uid);
    }

    @Override
    public boolean mayStartAlone(PodFact pod) {
        return CommandEvidence.kubeletHasBegun(pod) && isNeverHeard(pod);
    }

    @Override
    public boolean mayRunAside(PodFact pod) {
        return mayStartAlone(pod) || (commands.get(pod.uid()) instanceof Command command && command.mayRunAside);
    }

    /** Returns whether the pod may start without an operator, and no leader is known to have heard it. */
    private boolean isNeverHeard(PodFact pod) {
        return pod.command().wrapped().filter(WrappedCommand::startsAlone).isPresent()
                && evidence.hasNeverConnected(pod)
                && !succession.wasHeard(pod.uid());
    }

    @Override
    public boolean hasWitness(String uid) {
        Command command = commands.get(uid);
        return command == null || (command.fenceStartNanos.isEmpty() ? witnesses.anyIsPresent() : isWitnessed(command));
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
        if (mayStartAlone(pod)) {
            return FOR_EVER;
        }
        long periodNanos = Command.graceNanos(
                pod.command().deletion().map(CommandFact.Deletion::graceSeconds).orElse(0L));
        long saveEndNanos = silence.toldNanos().map(told -> told + periodNanos).orElse(PAST);
        Command command = commands.get(pod.uid());
        if (command != null) {
            return hardLeaseEndNanos(command).isPresent()
                    ? endNanos(command)
                    : Math.max(endNanos(command), saveEndNanos);
        }
        // When no supervisor has reported, the pod's grace period stands in for a supervisor's grace, or for the time
        // that the application needs to react.
        FenceTime assumed = FenceTime.of(detection, evidence.hasSupervisor(pod) ? fenceTime.graceNanos() : periodNanos);
        long leaseEndNanos = silence.confirmedNanos() + Math.max(assumed.nanos(), fenceNanos());
        return Math.max(Math.max(leaseEndNanos, saveEndNanos), reportedRunningUntilNanos(pod.uid()));
    }

    /** Returns what the operator's next leader needs to know of the commands that may still run. */
    public Optional<StoredFence> toStore(GroupPods pods) {
        if (!supervised) {
            return Optional.empty();
        }
        List<Command> open = commands.values().stream()
                .filter(command -> command.fenceStartNanos.isEmpty() || nowNanos < mayRunUntilNanos(command.uid()))
                .toList();
        // The next leader takes each stored pod for one that was heard, and an incomplete list would end its wait
        // early.
        if (open.stream()
                .anyMatch(command -> !command.podIsGone && (command.mayRunAside || isNeverHeard(command.pod)))) {
            return Optional.empty();
        }
        // Pods whose supervisors only wait are stored too, because the next epoch may begin without a status write. The
        // record has one hard lease for all pods, so it gets none (0) when their commands hold different ones.
        return succession.toStore(
                Stream.concat(
                                open.stream().map(command -> command.pod),
                                pods.candidates().stream().filter(evidence::hasSupervisor))
                        .toList(),
                Math.max(
                        fenceNanos(),
                        FenceTime.of(detection, fenceTime.graceNanos()).nanos()),
                open.stream()
                        .mapToInt(command -> command.heldMilliseconds)
                        .reduce((one, other) -> one == other ? one : 0)
                        .orElse(hardLeaseMilliseconds),
                awaitsUnseenPod(),
                open.isEmpty() ? List.of() : endedWitnesses.nodes());
    }

    /** Returns the pods whose commands may still run, except the members of the next epoch. */
    List<AwaitedPod> awaited(Set<String> next) {
        List<AwaitedPod> awaited = new ArrayList<>();
        commands.forEach((uid, command) -> {
            // A member needs no deadline: its agent accepts a new epoch only once the old command has ended.
            if (!next.contains(uid) && nowNanos < mayRunUntilNanos(uid)) {
                awaited.add(new AwaitedPod(command.pod.name(), whyItMayRun(command)));
            }
        });
        if (awaitsUnseenPod()) {
            awaited.add(new AwaitedPod("any pod of an earlier leader or a deleted group", AwaitedPod.Reason.FENCED));
        }
        return awaited;
    }

    /** Returns whether a pod that only the last leader knew may still run its command. */
    private boolean awaitsUnseenPod() {
        // Under a hard lease, the last leader may have deleted a running pod by force. When all other pods were
        // replaced since, no supervisor reports a fence time, so the time is also computed from the spec.
        int lease = Math.max(hardLeaseMilliseconds, contacts.longestHeldMilliseconds());
        long assumedNanos = lease == 0 || !supervised
                ? 0
                : Math.max(
                        ConfirmedContacts.afterWitnessNanos(lease),
                        FenceTime.of(detection, fenceTime.graceNanos()).nanos());
        return succession.awaitsUnseenPod(Math.max(assumedNanos, fenceNanos()), hardLeaseMilliseconds > 0, nowNanos);
    }

    private AwaitedPod.Reason whyItMayRun(Command command) {
        boolean heard = nowNanos < reportedRunningUntilNanos(command.uid());
        if (!heard && hardLeaseEndNanos(command).isPresent()) {
            return AwaitedPod.Reason.FENCED;
        }
        if (nowNanos < command.saveEndNanos) {
            return AwaitedPod.Reason.TERMINATING;
        }
        if (nowNanos < leaseEndNanos(command) || (heard && evidence.hasJustAttached(command.uid(), nowNanos))) {
            return heard ? AwaitedPod.Reason.ENDING : AwaitedPod.Reason.FENCED;
        }
        return heard ? AwaitedPod.Reason.SLOW_TO_END : AwaitedPod.Reason.UNWITNESSED;
    }

    private boolean isWitnessed(Command command) {
        return command.anyWitnessNanos().isPresent()
                || hardLeaseEndNanos(command).isPresent();
    }

    /** Returns when the command has been killed even without a hard lease. */
    private long graceEndNanos(Command command) {
        return Math.max(leaseEndNanos(command), command.saveEndNanos);
    }

    /** Returns when the supervisor has killed the command because the command's lease was not renewed. */
    private long leaseEndNanos(Command command) {
        // When the witness came late, the fence time counts from half a detection timeout before the witness at the
        // earliest, because the pod may have been working until then.
        long earliestNanos = command.anyWitnessNanos()
                .map(at -> at - fenceTime.timeoutNanos() / 2)
                .orElse(PAST);
        return command.fenceStartNanos
                .map(over -> Math.max(over, earliestNanos) + fenceNanos())
                .orElse(FOR_EVER);
    }

    private long fenceNanos() {
        return Math.max(fenceTime.nanos(), succession.fenceNanos());
    }

    /** Returns when the hard lease has killed the command; empty while in the epoch, or if that time is unknown. */
    private Optional<Long> hardLeaseEndNanos(Command command) {
        if (command.fenceStartNanos.isEmpty()) {
            return Optional.empty();
        }
        return contacts.leaseEndNanos(command.uid(), command.epoch, command.possibleWitnesses, reportedRevision)
                .or(() -> command.witnessedNanos
                        .filter(at -> command.heldMilliseconds > 0)
                        .map(at -> contacts.endAfterWitnessNanos(command.uid(), command.heldMilliseconds, at)));
    }

    /** Returns until when the command counts as running because its agent has said so. */
    private long reportedRunningUntilNanos(String uid) {
        return evidence.reportedRunningUntilNanos(
                uid,
                Optional.ofNullable(commands.get(uid))
                        .flatMap(command -> command.fenceStartNanos)
                        .orElse(PAST));
    }

    /**
     * Returns whether the operator may confirm the pod's contact, which renews its hard lease, and if so records it.
     * When the pod was deleted by force, only a leader that still waits for its command confirms, and only until the
     * hard lease covers the command's grace. Otherwise the command could outlast that wait.
     */
    public boolean confirm(String uid, boolean podExists, ContactRequest request, long atNanos) {
        Command command = commands.get(uid);
        boolean confirms = podExists
                || (command != null && atNanos + request.getHeldMilliseconds() * 1_000_000L < leaseEndNanos(command));
        if (confirms) {
            contacts.onConfirmed(uid, request, command == null || command.fenceStartNanos.isEmpty(), atNanos);
        }
        return confirms;
    }

    /** Records a member's report that it has confirmed a pod's contact for the last time. */
    public void onLastAnswer(String witness, LastAnswer last, long atNanos) {
        contacts.onLastAnswer(witness, last, atNanos);
    }

    /** Learns which commands run, and what is known of their ends. */
    public void update(FenceInput input) {
        Evaluation now = input.now();
        nowNanos = now.nowNanos();
        leading = input.leading();
        lastLeadingNanos = leading ? nowNanos : lastLeadingNanos;
        detection = input.spec().detection();
        hardLeaseMilliseconds = ConfirmedContacts.hardLeaseMilliseconds(input.spec(), detection);
        followEpoch(input);
        reportedRevision = 0;
        now.byUid().keySet().forEach(uid -> readReports(uid, input.epoch().number()));
        if (reportedRevision > 0) {
            succession.onMemberHeard(nowNanos);
        }
        now.pods().all().forEach(pod -> track(pod, input));
        if (!commands.isEmpty()) {
            List<Command> gone = commands.values().stream()
                    .filter(command -> !now.byUid().containsKey(command.uid()))
                    .toList();
            gone.forEach(command -> onPodGone(command, input));
            findWitnesses(input);
            firstSuspicions.apply(input.epoch().suspicions().get(), commands, fenceTime, nowNanos);
            gone.stream().filter(this::hasEndedWithoutPod).map(Command::uid).forEach(commands::remove);
        }
        contacts.retain(uid -> now.byUid().containsKey(uid) || commands.containsKey(uid));
    }

    private void followEpoch(FenceInput input) {
        for (AgentPush push : input.sent()) {
            if (push.message().hasRoster()) {
                Roster roster = push.message().getRoster();
                contacts.onRosterSent(push.uid(), roster.getRevision(), roster.getHardLeaseMilliseconds() > 0);
                fenceTime = input.epoch().inherited() ? fenceTime.with(roster) : fenceTime;
            }
        }
        if (witnesses.epoch() != input.epoch().number()) {
            witnesses = new WorkingWitnesses(group, input.epoch().number(), agentStates);
            firstSuspicions = new FirstSuspicions();
            fenceTime = input.epoch().inherited() ? fenceTime : FenceTime.NONE;
        }
        if (input.epoch().life().fuse() == Fuse.BURNT) {
            firstSuspicions.onBurnt(nowNanos);
        }
        succession.update(input);
    }

    private void readReports(String uid, long epoch) {
        contacts.track(uid);
        agentStates.supervisors(uid).of(group).forEach(report -> {
            fenceTime = fenceTime.with(report);
            supervised = true;
        });
        agentStates
                .report(uid, group, epoch)
                .ifPresent(report -> reportedRevision = Math.max(reportedRevision, report.getRevision()));
    }

    /** Begins, updates or drops the entry for the pod's command. */
    private void track(PodFact pod, FenceInput input) {
        String uid = pod.uid();
        FenceInput.Epoch epoch = input.epoch();

        Command command = commands.get(uid);
        boolean member = epoch.members().contains(uid) || epoch.lacksRoster();
        boolean inherited = evidence.hasNeverConnected(pod) && succession.mayHaveStarted(pod);
        // A member gets an entry as soon as it could start a command, and a new one without a deadline when it returns
        // to the epoch. A pod outside the epoch gets one only on a sign that a command runs.
        boolean begins = member || inherited
                ? (command == null || command.fenceStartNanos.isPresent() || command.epoch != epoch.number())
                        && (inherited || evidence.mayStartCommand(pod))
                : command == null && (isReportedRunning(pod) || (pod.ending() && evidence.runsWithoutReports(pod)));
        if (begins) {
            command = new Command(pod, epoch.number());
            command.heldMilliseconds = epoch.hardLeaseMilliseconds() == 0 ? 0 : succession.heldMilliseconds(uid);
            commands.put(uid, command);
        }
        if (command == null) {
            return;
        }
        command.pod = pod;
        // While the pod is a member, the flag is reset, because its kubelet may restart a container that has ended.
        command.containerRan = pod.command().running() || (command.containerRan && !member);
        // A member can lose its hard lease at any time, but is sure to gain one only if its command has yet to start.
        if (member && (epoch.hardLeaseMilliseconds() == 0 || evidence.waitsForHardLease(pod))) {
            command.heldMilliseconds = epoch.hardLeaseMilliseconds();
        }
        if (!member) {
            command.fenceStartNanos = command.fenceStartNanos.or(() -> Optional.of(nowNanos));
        }
        if (!member && evidence.hasEnded(command)) {
            commands.remove(uid);
        } else {
            followDeletion(command, input);
        }
    }

    /** Gives a terminating pod its grace period to save, if its agent or its kubelet can learn of the deletion. */
    private void followDeletion(Command command, FenceInput input) {
        PodFact pod = command.pod;
        pod.command()
                .deletion()
                .filter(deletion -> command.saveEndNanos == PAST
                        && (agentStates.isAttached(pod.uid())
                                || !input.nodeOf(pod).isSilent()))
                .filter(deletion -> evidence.runsWithoutReports(pod) || nowNanos < mayRunUntilNanos(pod.uid()))
                .ifPresent(deletion -> command.beginSave(deletion, input.now()));
    }

    /** Records, for each command whose epoch is over, whether its pod is now certain to end it. */
    private void findWitnesses(FenceInput input) {
        witnesses.update(input);
        endedWitnesses.update(input, witnesses::isWitness);
        List<Command> over = commands.values().stream()
                .filter(command -> command.fenceStartNanos.isPresent())
                .toList();
        if (over.isEmpty()) {
            return;
        }
        GroupPods pods = input.now().pods();
        Set<String> possibleWitnesses = PodUids.uids(pods.all().stream()
                .filter(input.spec()::selects)
                .filter(input.epoch().mayBeExcused().negate())
                .toList());
        boolean hasNewPod = pods.candidates().stream()
                .anyMatch(pod -> agentStates.isAttached(pod.uid()) && !witnesses.knows(pod.uid()));
        for (Command command : over) {
            PodFact pod = command.pod;
            command.possibleWitnesses =
                    command.possibleWitnesses.isEmpty() ? possibleWitnesses : command.possibleWitnesses;
            if (command.heldMilliseconds == 0 && input.epoch().hardLeaseMilliseconds() > 0) {
                command.heldMilliseconds = contacts.heldMilliseconds(pod.uid(), command.epoch);
            }
            command.witnessedNanos = command.witnessedNanos.or(() -> witnessedNanos(command, input));
            if (command.anyWitnessNanos().isEmpty()) {
                command.witnessEndedNanos = endedWitnesses.endNanos(command, input, succession::isStored);
            }
            command.mayRunAside = evidence.mayRestartAside(command)
                    && (command.mayRunAside
                            || (pod.live() && pod.containers().restarts() > 0 && input.nodeOf(pod) == NodeState.READY));
            command.leftToKubernetes |= !pod.live() && hasNewPod;
        }
    }

    /** Returns since when the pod is certain to end its command; empty while that is open. */
    private Optional<Long> witnessedNanos(Command command, FenceInput input) {
        if (evidence.needsNoWitness(command, input)) {
            return command.fenceStartNanos;
        }
        return Optional.of(nowNanos)
                .filter(now ->
                        agentStates.burnt(command.uid(), group, command.epoch) || witnesses.anyHasExcluded(command));
    }

    private boolean isReportedRunning(PodFact pod) {
        return evidence.supervisor(pod) == Supervisor.RUNNING
                && (pod.command().running() || nowNanos < reportedRunningUntilNanos(pod.uid()));
    }

    private boolean hasEndedWithoutPod(Command command) {
        return evidence.supervisor(command.pod) == Supervisor.ENDED || nowNanos >= endNanos(command);
    }

    /** Sets the deadlines of a command whose pod object has disappeared, as in a deletion by force. */
    private void onPodGone(Command command, FenceInput input) {
        if (!command.podIsGone) {
            command.podIsGone = true;
            command.leftToKubernetes = true;
            // When the supervisor hears of the forced deletion, it ends the command, which can take the whole fence
            // time from now.
            if (command.fenceStartNanos.isEmpty()
                    || (nowNanos < command.saveEndNanos
                            && hardLeaseEndNanos(command).isEmpty())) {
                command.fenceStartNanos = Optional.of(nowNanos);
                firstSuspicions.forget(command.uid());
            }
        }
        // When the supervisor gets only the kubelet's SIGTERM, it lets its command save for the pod's grace period. A
        // kubelet whose node is not ready is assumed to have missed the deletion.
        if (input.nodeOf(command.pod) != NodeState.READY
                || command.pod.command().terminated()) {
            command.saveEndNanos = PAST;
        } else if (command.saveEndNanos == PAST && nowNanos < leaseEndNanos(command)) {
            command.saveEndNanos =
                    nowNanos + Command.untilKillNanos(command.pod.command().gracePeriodSeconds());
        }
    }
}
