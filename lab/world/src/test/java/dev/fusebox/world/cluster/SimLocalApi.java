package dev.fusebox.world.cluster;

import dev.fusebox.agent.PodLifecycle;
import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.agent.supervisor.SupervisorAnswer;
import dev.fusebox.agent.supervisor.SupervisorState;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The routes of an agent's {@code LocalApi} that {@code fusebox-run} calls, without HTTP, for a pod in one group. A
 * route that keeps its connection open returns the action to run when it closes.
 */
final class SimLocalApi implements NoticeListener {
    /** An epoch for {@link #watch} that only a forced deletion of the pod ends. */
    static final long UNTIL_POD_DELETED = Long.MAX_VALUE;

    private final Consumer<AgentMessage> operator;
    private final String self;
    private final SimProcess process;
    private final ProtocolLoop loop;
    private final PodLifecycle lifecycle;
    private final List<Consumer<Notice>> subscribers = new ArrayList<>();
    private Optional<RemovalReason> removal = Optional.empty();

    /** An intact epoch, and whether this member joined it after it had begun. */
    record Intact(Ranks ranks, boolean joinedLate) {}

    /** Why an epoch is over for this member. */
    enum EpochEnd {
        BURNT,
        ISOLATED,
        PLANNED,
        BY_LEAVE,
        UNEXPLAINED,
        REMOVED,
        DELETED_BY_FORCE;

        boolean isRemoval() {
            return this == REMOVED || this == DELETED_BY_FORCE;
        }

        boolean mayBePlanned() {
            return this == PLANNED || this == BY_LEAVE || this == UNEXPLAINED;
        }
    }

    SimLocalApi(
            AgentPod pod,
            Consumer<AgentMessage> operator,
            SimProcess process,
            ProtocolLoop loop,
            PodLifecycle lifecycle) {
        this.operator = operator;
        this.self = pod.uid();
        this.process = process;
        this.loop = loop;
        this.lifecycle = lifecycle;
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        if (notice instanceof Notice.RemovedFromGroup removed
                && !removed.reason().planned()) {
            removal = Optional.of(removed.reason());
        } else if (notice instanceof Notice.RosterAcknowledged) {
            removal = Optional.empty();
        }
        List.copyOf(subscribers).forEach(subscriber -> subscriber.accept(notice));
    }

    ApplicationHealth application() {
        return lifecycle.application();
    }

    RunAdvice advice() {
        return lifecycle.supervision().advice();
    }

    void reportFailure(long epoch, CommandFailure.Builder failure, boolean burntFuse) {
        view().ifPresent(view -> operator.accept(AgentMessage.newBuilder()
                .setIdle(IdleSummary.newBuilder()
                        .setApplication(lifecycle.applicationState())
                        .setFailure(failure.setGroupEpoch(dev.fusebox.proto.v1.GroupEpoch.newBuilder()
                                        .setGroup(view.groupEpoch().group())
                                        .setEpoch(epoch))
                                .setBurntFuse(burntFuse)))
                .build()));
    }

    boolean stepAside(Caller caller) {
        return lifecycle.supervision().stepAside(caller.process());
    }

    /** Returns the limit that has run out, if a hang has burnt that epoch. */
    OptionalInt hungSeconds(long epoch) {
        return causeOf(epoch).filter(cause -> cause.trigger() == Trigger.HANG).stream()
                .mapToInt(cause ->
                        cause.lifeless().map(BurnCause.Lifeless::limitSeconds).orElse(0))
                .findFirst();
    }

    boolean hasGroup() {
        return !loop.rosters().isEmpty();
    }

    boolean knowsOfForcedDeletion() {
        return removal.equals(Optional.of(RemovalReason.POD_DELETED));
    }

    Runnable holdLifeline(Caller caller) {
        Runnable reportClosed = application().lifelineOpened(caller);
        Runnable supervisorEnded = lifecycle.supervision().lifelineOpened(caller.process());
        return () -> {
            reportClosed.run();
            supervisorEnded.run();
        };
    }

    SupervisorAnswer report(Caller caller, SupervisorState state) {
        lifecycle.supervision().report(caller.process(), state);
        return lifecycle.supervision().answer(state);
    }

    Runnable holdLease(Caller caller, SupervisorState state, Consumer<SupervisorAnswer> send) {
        lifecycle.supervision().report(caller.process(), state);
        Supplier<SupervisorAnswer> answers = lifecycle.supervision().renewals(state);
        var renewals = new Runnable() {
            Runnable cancel = () -> {};

            @Override
            public void run() {
                SupervisorAnswer answer = answers.get();
                send.accept(answer);
                cancel = process.after(Nanos.ofMillis(answer.periodMilliseconds()), this);
            }
        };
        renewals.run();
        return () -> renewals.cancel.run();
    }

    /** Answers when the group is intact in that epoch or a later one, and with nothing after that time. */
    Runnable await(long epoch, double seconds, Consumer<Optional<Intact>> send) {
        application().awaitsGroup();
        Runnable check = () -> view().filter(view -> view.groupEpoch().epoch() >= epoch)
                .filter(view -> view.fuse() == FuseState.INTACT)
                .ifPresent(view -> send.accept(Optional.of(intact(view))));
        check.run();
        process.after(World.nanos(seconds), () -> send.accept(Optional.empty()));
        return subscribe(notice -> {
            if (notice instanceof Notice.FuseIntact) {
                check.run();
            }
        });
    }

    private Intact intact(GroupView view) {
        List<RosterMember> members =
                view.members().stream().map(GroupView.MemberView::member).toList();
        boolean late = members.stream().anyMatch(member -> member.id().value().equals(self) && !member.isFounder());
        List<String> names = members.stream()
                .filter(member -> late || member.isFounder())
                .map(member -> member.id().value())
                .sorted()
                .toList();
        return new Intact(new Ranks(view.groupEpoch().epoch(), names), late);
    }

    /** Sends the end of that epoch, from the snapshot or from an event. Its first message may be empty. */
    Runnable watch(long epoch, Consumer<Optional<EpochEnd>> receiver) {
        Consumer<Optional<EpochEnd>> send = end ->
                receiver.accept(end.filter(why -> epoch != UNTIL_POD_DELETED || why == EpochEnd.DELETED_BY_FORCE));
        send.accept(removal.map(SimLocalApi::endBy)
                .or(() -> view().filter(view -> isOver(epoch, view.groupEpoch().epoch(), view.fuse()))
                        .map(view -> endOf(epoch))));
        return subscribe(notice -> {
            long current = notice.groupEpoch().epoch();
            if (notice instanceof Notice.RemovedFromGroup removed
                    && !removed.reason().planned()) {
                send.accept(Optional.of(endBy(removed.reason())));
            } else if ((notice instanceof Notice.FuseBurnt && isOver(epoch, current, FuseState.BURNT))
                    || (notice instanceof Notice.FuseIntact && isOver(epoch, current, FuseState.INTACT))) {
                send.accept(Optional.of(endOf(epoch)));
            }
        });
    }

    private EpochEnd endOf(long epoch) {
        return causeOf(epoch).map(SimLocalApi::endOf).orElse(EpochEnd.BURNT);
    }

    private static EpochEnd endOf(BurnCause cause) {
        return switch (cause.kind()) {
            case TOMBSTONE -> EpochEnd.UNEXPLAINED;
            case VERDICT ->
                switch (cause.verdict().orElseThrow()) {
                    case LEFT -> EpochEnd.BY_LEAVE;
                    case ISOLATED -> EpochEnd.ISOLATED;
                    default -> EpochEnd.BURNT;
                };
            default ->
                switch (cause.trigger()) {
                    case JOINED, DEPARTS, OTHER_DEPARTS -> EpochEnd.PLANNED;
                    default -> EpochEnd.BURNT;
                };
        };
    }

    private Optional<BurnCause> causeOf(long epoch) {
        return view().filter(view -> view.groupEpoch().epoch() == epoch).flatMap(GroupView::cause);
    }

    /** Sends true when the roster drops a member that has left, which {@code rendezvous/departures.go} polls for. */
    Runnable watchDepartures(long epoch, Consumer<Boolean> send) {
        Set<MemberId> left = new HashSet<>();
        send.accept(false);
        return subscribe(notice -> {
            if (notice instanceof Notice.MemberLeft leave && notice.groupEpoch().epoch() == epoch) {
                left.add(leave.subject());
            }
            if (left.removeIf(id -> loop.rosters().stream().noneMatch(roster -> roster.contains(id)))) {
                send.accept(!application().leaving());
            }
        });
    }

    private static boolean isOver(long epoch, long current, FuseState fuse) {
        return current > epoch || (current == epoch && fuse == FuseState.BURNT);
    }

    private static EpochEnd endBy(RemovalReason reason) {
        return reason == RemovalReason.POD_DELETED ? EpochEnd.DELETED_BY_FORCE : EpochEnd.REMOVED;
    }

    /** Burns the fuse of that epoch. Returns false if it had burnt for another reason. */
    boolean burn(long epoch, Trigger trigger) {
        view().filter(view -> view.groupEpoch().epoch() == epoch && view.fuse() == FuseState.INTACT)
                .ifPresent(view ->
                        loop.accept(new Input.Signalled(view.groupEpoch().group(), trigger, trigger.name())));
        return causeOf(epoch)
                .map(cause ->
                        cause.trigger() == trigger && cause.origin().value().equals(self))
                .orElse(true);
    }

    private Optional<GroupView> view() {
        return loop.views().stream().findFirst();
    }

    private Runnable subscribe(Consumer<Notice> subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }
}
