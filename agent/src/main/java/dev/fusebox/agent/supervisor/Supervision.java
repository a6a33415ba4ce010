package dev.fusebox.agent.supervisor;

import com.google.common.net.InetAddresses;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.agent.wire.FieldsForLastRelease;
import dev.fusebox.agent.wire.SupervisorPort;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.EpochStatus;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.member.RollCallResult;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReport.OnJoin;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the commands of two epochs apart in this pod. The member acknowledges a new epoch only when each supervisor of
 * the group waits for it, and no epoch is intact without that acknowledgement. This holds whatever sends the roster:
 * an operator or a file. On the loop's thread.
 */
public final class Supervision implements NoticeListener {
    /** Twice the groups that an agent can be in, because a group is remembered after its removal. */
    private static final int MAX_GROUPS = 128;

    private final Environment environment;
    private final Supervisors supervisors;
    private final HardLeases hardLeases;
    private final SequencedMap<String, Group> groups = new LinkedHashMap<>();
    private final KeptAdvice advice;
    private final OperatorContact contact;
    private final UntoldBurn untold;

    /** The supervisor that has stepped aside during this agent's life; empty for none. */
    private String asideProcess = "";

    /** What the rest of the agent provides. */
    public interface Environment {
        MemberId self();

        DelayScheduler scheduler();

        /** Passes an input to the member. */
        void accept(Input input);

        List<EpochStatus> epochs();

        long nowNanos();

        /** See {@link dev.fusebox.core.member.Member#contactNanos}. */
        long peerContactNanos(GroupEpoch epoch);

        /** See {@link dev.fusebox.core.member.Member#rollCall}. */
        RollCallResult rollCall(GroupEpoch epoch);

        void askOperator(List<ContactRequest> requests);

        /** Returns whether the pod's own preStop hook has run. */
        boolean isTerminating();

        boolean isAttached();

        /** Returns whether the latest report of {@code --watch-ranks} names a process. */
        boolean hasWatchedRank();

        AsideMark asideMark();

        /** Called when that supervisor replaces itself with its command. */
        void steppedAside(String process);

        /** Called when a command that had stepped aside has a supervisor again. */
        void supervisedAgain();

        /** Called when {@link #reports} may have changed. */
        void supervisorsChanged();
    }

    /** What the member does not know about a group. */
    private static final class Group {
        private Optional<Roster> heldBack = Optional.empty();
        private BarrierStatus barrier = BarrierStatus.getDefaultInstance();
        private long endedEpoch;
        /**
         * The epoch in which a founder's command may start; 0 for none. A founder's rank is its place among the
         * founders, so it may be taken once they have changed. In an epoch from before this agent's restart, the
         * command may have run already.
         */
        private long epochOpenToFounders;

        private int longestGraceMilliseconds;
        private boolean removed;
    }

    public Supervision(Environment environment) {
        this.environment = environment;
        this.supervisors = new Supervisors(
                (nanos, action) -> environment.scheduler().after(nanos, action), this::supervisorsChanged);
        this.hardLeases = new HardLeases(environment, supervisors);
        this.untold = new UntoldBurn(environment, supervisors, this::couldRestartAlone);
        this.contact = new OperatorContact(environment::asideMark, environment::nowNanos, untold);
        this.advice = new KeptAdvice(contact);
    }

    private boolean couldRestartAlone() {
        return advice.couldRestartAlone();
    }

    public MemberId self() {
        return environment.self();
    }

    public OperatorContact contact() {
        return contact;
    }

    public HardLeases hardLeases() {
        return hardLeases;
    }

    /** Passes an input from the operator or a roster file to the member. A roster may have to wait. */
    public void deliver(Input input) {
        if (input instanceof Input.RosterReceived received) {
            deliver(received.roster());
            return;
        }
        if (input instanceof Input.GroupRemoved removed) {
            group(removed.group()).heldBack = Optional.empty();
            depart(name -> name.equals(removed.group())
                    && removed.reason() == RemovalReason.NOT_SELECTED
                    && supervisors.all().stream()
                            .anyMatch(one -> one.isOf(name) && one.runsIn().isPresent()));
        }
        environment.accept(input);
    }

    private void deliver(Roster roster) {
        GroupEpoch next = roster.groupEpoch();
        if (isHeldUp(roster)) {
            group(next.group()).heldBack = Optional.of(roster);
            endEpoch(next.group(), next.epoch() - 1, "epoch " + next.epoch() + " has begun");
            return;
        }
        group(next.group()).heldBack = Optional.empty();
        compareFounders(roster);
        environment.accept(
                new Input.RosterReceived(roster, needingAllRanks(next).anyMatch(one -> one.epoch() == next.epoch())));
    }

    /** Ends each epoch that needs this pod's rank. The pod is about to leave, and its work is not done. */
    public void depart() {
        depart(name -> true);
    }

    private void depart(Predicate<String> fromGroup) {
        for (EpochStatus status : environment.epochs()) {
            Roster roster = status.roster();
            boolean founder = founders(roster).contains(environment.self());
            // Under onLeave Burn, the leave itself is the cause.
            if (fromGroup.test(roster.groupEpoch().group())
                    && status.fuse() == FuseState.INTACT
                    && !roster.burnOnLeave()
                    && needingAllRanks(roster.groupEpoch()).anyMatch(one -> founder || one.epoch() == status.epoch())) {
                environment.accept(
                        new Input.Signalled(roster.groupEpoch().group(), Trigger.DEPARTS, BurnCause.DEPARTURE));
            }
        }
    }

    private Stream<SupervisorState> needingAllRanks(GroupEpoch epoch) {
        return supervisors.all().stream()
                .filter(one -> one.isOf(epoch.group())
                        && one.onJoin() == OnJoin.BURN
                        && !environment.asideMark().isSet());
    }

    /** Records the longest {@code --grace} of a group's members, which came with its roster. */
    public void longestGrace(String group, int milliseconds) {
        group(group).longestGraceMilliseconds = milliseconds;
    }

    /** Handles the operator's word that the group waits for its next epoch. This agent may have missed the burn. */
    public void barrier(BarrierStatus status) {
        group(status.getGroup()).barrier = status;
        endEpoch(status.getGroup(), status.getEndedEpoch(), "the operator prepares the next epoch");
    }

    /** Keeps the operator's advice, also while the operator is away. */
    public void advise(RunAdvice latest) {
        advice.advise(latest);
    }

    /** Returns the advice for a command that a label wraps. */
    public RunAdvice advice() {
        if (environment.asideMark().isSet()) {
            RunAdvice.Builder again = RunAdvice.newBuilder();
            environment.asideMark().ranks().ifPresent(again::setRanks);
            return again.setAction(RunAdvice.Action.STEP_ASIDE)
                    .setUntilRestart(environment.asideMark().lastsUntilRestart())
                    .setReason("It did so at an earlier start of this container.")
                    .build();
        }
        RunAdvice kept = environment.asideMark().isKnownToOperator()
                ? advice.forKnownPod(untold.allAgree())
                : advice.withoutOperatorAt(environment.nowNanos());
        return kept.getOperatorCounts() && !operatorSeesFailures()
                ? kept.toBuilder().clearOperatorCounts().build()
                : kept;
    }

    /**
     * While the agent is detached, no failure reaches the operator. Under fate None, a failed command starts again in
     * the same epoch, without the operator. In both cases the supervisor has to count, or the job might never end.
     */
    private boolean operatorSeesFailures() {
        return environment.isAttached()
                && environment.epochs().stream()
                        .noneMatch(status -> status.roster().fate() == Fate.NONE);
    }

    /** Records that the supervisor replaces itself with its command. Returns false if that is not advised any more. */
    public boolean stepAside(String process) {
        RunAdvice current = advice();
        if (current.getAction() != RunAdvice.Action.STEP_ASIDE) {
            return false;
        }
        if (current.hasRanks()) {
            environment.asideMark().keepRanks(current.getRanks());
        }
        if (current.getUntilRestart()) {
            environment.asideMark().setUntilRestart(true);
        } else {
            environment.asideMark().set();
        }
        asideProcess = process;
        environment.steppedAside(process);
        environment.supervisorsChanged();
        return true;
    }

    /** Records what a supervisor says about itself. */
    public void report(String process, SupervisorState state) {
        if (environment.asideMark().lastsUntilRestart() && contact.isAccepted() && !process.equals(asideProcess)) {
            superviseAgain();
        }
        boolean starts = supervisors.isWaiting(process) && state.state() == SupervisorReport.State.RUNNING;
        supervisors.reported(process, state);
        advice.reported(state, environment.nowNanos());
        if (starts && groupOf(state).epochOpenToFounders != state.epoch()) {
            epochOf(state).filter(now -> now.epoch() == state.epoch()).ifPresent(this::burnIfFounder);
        }
    }

    /**
     * A new supervisor shows that the container has restarted, and so that the command has ended. The advice to step
     * aside is dropped, or the supervisor would follow it again. An epoch in which the pod was only watched ends,
     * because the supervisor would start its command in it without the barrier.
     */
    private void superviseAgain() {
        environment.asideMark().setUntilRestart(false);
        advice.advise(RunAdvice.getDefaultInstance());
        environment
                .epochs()
                .forEach(status -> environment.accept(new Input.Signalled(
                        status.roster().groupEpoch().group(),
                        Trigger.MEMBERS_CHANGED,
                        "a command that had stepped aside has ended")));
        environment.supervisedAgain();
    }

    /** Returns the source of all answers to a request that has just arrived. */
    public Supplier<SupervisorAnswer> renewals(SupervisorState state) {
        long requestNanos = environment.nowNanos();
        return () -> answer(state, requestNanos);
    }

    /** Returns what a supervisor in that state needs to know now. */
    public SupervisorAnswer answer(SupervisorState state) {
        return answer(state, environment.nowNanos());
    }

    private SupervisorAnswer answer(SupervisorState state, long requestNanos) {
        Optional<EpochStatus> current = epochOf(state);
        Group group = groupOf(state);
        long timeout = current.map(Supervision::renewalMilliseconds).orElse(group.removed ? 0L : -1L);
        boolean toldByEvent = current.filter(now -> now.epoch() != state.epoch() || now.fuse() == FuseState.BURNT)
                .isPresent();
        return new SupervisorAnswer(
                current.filter(now -> now.epoch() == state.epoch() && now.fuse() == FuseState.INTACT && !now.inDoubt())
                                .isPresent()
                        && !hardLeases.holdsUpStart(state, requestNanos),
                !toldByEvent && group.endedEpoch >= Math.max(1, state.epoch()),
                timeout,
                timeout > 0 ? Nanos.toMillis(current.orElseThrow().silenceNanos()) : 0,
                environment.isTerminating(),
                current.flatMap(now -> supervisorAddress(now.roster())).orElse(""),
                environment.isAttached() ? group.barrier : BarrierStatus.getDefaultInstance(),
                hardLeases.of(state, requestNanos));
    }

    /** Records a supervisor's lifeline, and returns the action to run when it closes. */
    public Runnable lifelineOpened(String process) {
        return supervisors.lifelineOpened(process);
    }

    /** Returns the supervisors' states, for the operator. */
    public SupervisorReports reports() {
        if (environment.asideMark().isSet()) {
            return FieldsForLastRelease.steppedAside()
                    .setSteppedAside(true)
                    .setAsideUntilRestart(environment.asideMark().lastsUntilRestart())
                    .build();
        }
        SupervisorReports.Builder reports = SupervisorReports.newBuilder();
        for (SupervisorState one : supervisors.all()) {
            long timeout = epochOf(one).map(Supervision::timeoutMilliseconds).orElse(0L);
            long grace = Math.max(one.graceMilliseconds(), groupOf(one).longestGraceMilliseconds);
            SupervisorReport.Builder report = FieldsForLastRelease.supervisorReport()
                    .setGroup(one.group())
                    .setState(one.state())
                    .setGraceMilliseconds(one.graceMilliseconds())
                    .setNoWatchedRank(one.state() == SupervisorReport.State.RUNNING && !environment.hasWatchedRank())
                    .setOnJoin(one.onJoin())
                    .setEpoch(one.epoch())
                    .setFailureLimit(one.failureLimit())
                    .setFenceMilliseconds((int) (timeout + grace));
            one.options().ifPresent(report::setOptions);
            reports.addReports(report);
        }
        return reports.build();
    }

    /** Returns whether a command still runs although its epoch is over. */
    public boolean isEndingCommand() {
        return supervisors.all().stream()
                .filter(one -> one.state() == SupervisorReport.State.RUNNING)
                .anyMatch(one -> epochOf(one)
                        .filter(now -> now.epoch() == one.epoch() && now.fuse() != FuseState.BURNT)
                        .isEmpty());
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        if (notice instanceof Notice.FuseBurnt) {
            untold.callSoon();
        } else if (notice instanceof Notice.RemovedFromGroup) {
            Group group = group(notice.groupEpoch().group());
            group.removed = true;
            group.barrier = BarrierStatus.getDefaultInstance();
        } else if (notice instanceof Notice.RosterAcknowledged) {
            Group group = group(notice.groupEpoch().group());
            group.removed = false;
            group.barrier = BarrierStatus.getDefaultInstance();
            // A group that was created again may count from 1.
            group.endedEpoch = notice.groupEpoch().epoch() - 1;
        }
    }

    private void supervisorsChanged() {
        hardLeases.supervisorsChanged();
        environment.supervisorsChanged();
        List<Roster> held =
                groups.values().stream().flatMap(g -> g.heldBack.stream()).toList();
        held.stream().filter(roster -> !isHeldUp(roster)).forEach(this::deliver);
    }

    /** A founder's pod may end, and a new leader of the operator names all members as founders. */
    private void compareFounders(Roster next) {
        GroupEpoch nextEpoch = next.groupEpoch();
        Optional<Roster> known = environment.epochs().stream()
                .map(EpochStatus::roster)
                .filter(roster -> roster.groupEpoch().group().equals(nextEpoch.group()))
                .filter(roster -> roster.groupEpoch().epoch() >= nextEpoch.epoch())
                .findFirst();
        if (known.isEmpty()) {
            group(nextEpoch.group()).epochOpenToFounders = nextEpoch.epoch();
        } else if (known.get().groupEpoch().equals(nextEpoch)
                && !founders(known.get()).equals(founders(next))) {
            group(nextEpoch.group()).epochOpenToFounders = 0;
        }
    }

    /** For a member that has joined, its supervisor decides by {@code --on-join}. Under fate None no epoch follows. */
    private void burnIfFounder(EpochStatus status) {
        if (status.roster().fate() != Fate.NONE && founders(status.roster()).contains(environment.self())) {
            environment.accept(new Input.Signalled(
                    status.roster().groupEpoch().group(),
                    Trigger.MEMBERS_CHANGED,
                    "the members changed, or the agent restarted, before a command had started"));
        }
    }

    private static Set<MemberId> founders(Roster roster) {
        return roster.members().stream()
                .filter(RosterMember::isFounder)
                .map(RosterMember::id)
                .collect(Collectors.toSet());
    }

    private boolean isHeldUp(Roster roster) {
        GroupEpoch next = roster.groupEpoch();
        return supervisors.all().stream().anyMatch(one -> one.isOf(next.group()) && one.holdsUp(next.epoch()));
    }

    private void endEpoch(String name, long epoch, String reason) {
        group(name).endedEpoch = epoch;
        environment.accept(new Input.EpochEnded(name, epoch, reason));
    }

    /** After a stall or a restart, the agent cannot tell how long it has been cut off, and so renews nothing. */
    private static long renewalMilliseconds(EpochStatus status) {
        long timeout = timeoutMilliseconds(status);
        return timeout > 0 && status.inDoubt() ? -1 : timeout;
    }

    /** Under fate None, a command outlives its agent. */
    private static long timeoutMilliseconds(EpochStatus status) {
        return status.roster().fate() == Fate.NONE ? 0 : Nanos.toMillis(status.longestTimeoutNanos());
    }

    private Optional<String> supervisorAddress(Roster roster) {
        return roster.member(environment.self())
                .flatMap(self -> SupervisorPort.of(roster, self))
                .map(port -> InetAddresses.toUriString(port.getAddress()) + ":" + port.getPort());
    }

    private Optional<EpochStatus> epochOf(SupervisorState supervisor) {
        return environment.epochs().stream()
                .filter(status -> supervisor.isOf(status.roster().groupEpoch().group()))
                .findFirst();
    }

    private Group groupOf(SupervisorState supervisor) {
        return groups.keySet().stream()
                .filter(supervisor::isOf)
                .findFirst()
                .map(this::group)
                .orElseGet(Group::new);
    }

    private Group group(String name) {
        if (groups.size() >= MAX_GROUPS && !groups.containsKey(name)) {
            groups.pollFirstEntry();
        }
        return groups.computeIfAbsent(name, unknown -> new Group());
    }
}
