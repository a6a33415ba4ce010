package dev.fusebox.agent.operator;

import dev.fusebox.agent.count.Counts;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.agent.wire.OperatorCodec;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.OrderResult;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this agent attached to the operator: sends what changes, and all it knows at the start of each stream; follows a refusal
 * to the leader. On the loop's thread.
 */
public final class OperatorLink implements NoticeListener, OperatorStream.Callbacks {
    private static final long ATTACH_TIMEOUT_SECONDS = 5;
    private static final long IDLE_SECONDS = 10;
    private static final long APPLICATION_MILLISECONDS = 500;
    private static final Logger LOG = Logger.getLogger(OperatorLink.class.getName());

    private final EventLoop eventLoop;
    private final String operator;
    private final Function<String, ManagedChannel> connect;
    private final AgentInfo agent;
    private final Consumer<Input> inputs;
    private final PodCommands pod;
    private final LongSupplier clock;
    private final Counts counts;
    private final ReconnectBackoff reconnect;
    private final ReportBuilder reports = new ReportBuilder();
    private final ReportQueue queue;
    private @Nullable OperatorStream current;
    private Optional<OperatorCodec.Refused> refused = Optional.empty();
    private boolean outageLogged;
    private boolean begun;
    private ApplicationState reportedApplication = ApplicationState.APPLICATION_UNKNOWN;

    /**
     * A link that has not begun.
     *
     * @param operator host:port
     * @param connect opens a connection to a host:port
     * @param clock monotonic nanoseconds
     */
    public OperatorLink(
            EventLoop eventLoop,
            String operator,
            Function<String, ManagedChannel> connect,
            AgentInfo agent,
            Consumer<Input> inputs,
            PodCommands pod,
            LongSupplier clock,
            Counts counts,
            RandomGenerator random) {
        this.eventLoop = eventLoop;
        this.operator = operator;
        this.connect = connect;
        this.agent = agent;
        this.inputs = inputs;
        this.pod = pod;
        this.clock = clock;
        this.counts = counts;
        this.reconnect = new ReconnectBackoff(random);
        this.queue = new ReportQueue(() -> counts.count(dev.fusebox.core.member.Counter.DROPPED_QUEUE_FULL));
    }

    /** Tries for the first time, and then for ever. */
    public void start() {
        begun = true;
        attach(operator);
        eventLoop.scheduleAtFixedRate(this::idle, IDLE_SECONDS, IDLE_SECONDS, TimeUnit.SECONDS);
        eventLoop.scheduleAtFixedRate(
                this::applicationChanged, APPLICATION_MILLISECONDS, APPLICATION_MILLISECONDS, TimeUnit.MILLISECONDS);
    }

    /** Starts, or connects anew, for connections are secured in another way than before. */
    public void startOrReconnect() {
        if (!begun) {
            start();
            return;
        }
        OperatorStream stream = current;
        if (stream != null) {
            stream.cancel("connections are secured in another way now");
        }
    }

    /** Whether a stream stands. */
    public boolean attached() {
        OperatorStream stream = current;
        return stream != null && stream.isOpen();
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        if (notice instanceof Notice.FuseBurnt burnt) {
            reports.remember(burnt, nowNanos);
            // It may be on its way down with the epoch, and the next one must not begin with it.
            applicationChanged();
        }
        ReportBuilder.member(notice, agent::dialsInVain)
                .ifPresentOrElse(
                        report -> put(
                                new ReportQueue.Topic.OfMember(
                                        notice.groupEpoch(), new dev.fusebox.core.roster.MemberId(report.getSubject())),
                                ReportBuilder.message(report)),
                        () -> agent.views().stream()
                                .filter(view -> view.groupEpoch().equals(notice.groupEpoch()))
                                .forEach(this::put));
    }

    /** Says what became of an order. Where no stream stands it is lost, and the order comes again. */
    public void answer(OrderResult result) {
        put(
                new ReportQueue.Topic.OfOrder(result.getId()),
                AgentMessage.newBuilder().setOrderResult(result).build());
    }

    /** Says what probes of a case's subject find. */
    public void probed(CaseReport report) {
        put(
                new ReportQueue.Topic.OfCase(report.getSubject()),
                AgentMessage.newBuilder().setProbed(report).build());
    }

    /** Whether nothing waits to be sent that could be. */
    public boolean flushed() {
        OperatorStream stream = current;
        return stream == null || !stream.isOpen() || queue.isEmpty();
    }

    /** Passes a statement of this agent's own on. */
    public void report(Evidence evidence) {
        put(new ReportQueue.Topic.OfLink(evidence), ReportBuilder.message(evidence));
    }

    @Override
    public void attached(OperatorStream stream) {
        reconnect.attached();
        outageLogged = false;
        LOG.info("attached to the operator");
        stream.send(AgentMessage.newBuilder()
                .setHello(reports.hello(agent, clock.getAsLong()))
                .build());
        queue.clear();
        for (GroupView view : agent.views()) {
            view.members().forEach(member -> ReportBuilder.member(
                            view.groupEpoch(),
                            member,
                            agent.dialsInVain(member.member().id()))
                    .ifPresent(report -> queue.put(
                            new ReportQueue.Topic.OfMember(
                                    view.groupEpoch(), member.member().id()),
                            ReportBuilder.message(report))));
        }
        // A new leader has no evidence but what it hears now. Last, because what is put first goes first where it is
        // too much.
        agent.testimony().forEach(own -> queue.put(new ReportQueue.Topic.OfLink(own), ReportBuilder.message(own)));
    }

    @Override
    public void ready(OperatorStream stream) {
        while (stream == current && stream.isReady()) {
            Optional<AgentMessage> next = queue.poll();
            if (next.isEmpty()) {
                return;
            }
            stream.send(next.get());
        }
    }

    @Override
    public void onMessage(OperatorStream stream, OperatorMessage message) {
        if (stream != current) {
            return;
        }
        Optional<OperatorCodec.Command> command = OperatorCodec.decode(message);
        if (command.isEmpty()) {
            counts.count(DropReason.OPERATOR_MALFORMED);
            return;
        }
        switch (command.get()) {
            case OperatorCodec.RosterPushed pushed
            when isOneTooMany(pushed.roster()) ->
                LOG.warning(pushed.roster().groupEpoch().group() + " does without this pod: it is in "
                        + FuseTable.MAX_SHOWN + " groups, and that is the most");
            case OperatorCodec.RosterPushed pushed -> {
                // First what may be done to this pod: the roster itself may burn the epoch before.
                pod.rules(pushed.rules());
                inputs.accept(new Input.RosterReceived(pushed.roster()));
            }
            case OperatorCodec.MemberInput forMember -> {
                inputs.accept(forMember.input());
                if (forMember.input() instanceof Input.GroupRemoved removed) {
                    pod.removed(removed.group());
                }
            }
            case OperatorCodec.RestartOrdered ordered -> pod.order(ordered.order());
            case OperatorCodec.WatchCases watching -> pod.watch(watching.subjects());
            case OperatorCodec.Refused refusal -> {
                refused = Optional.of(refusal);
                stream.cancel("refused");
            }
        }
    }

    @Override
    public void onEnd(OperatorStream stream, Status why) {
        if (stream != current) {
            return;
        }
        current = null;
        queue.clear();
        if (refused.isPresent()) {
            OperatorCodec.Refused refusal = refused.get();
            refused = Optional.empty();
            boolean knowsLeader = !refusal.leaderAddress().isEmpty();
            attachAfter(
                    knowsLeader ? refusal.leaderAddress() : operator,
                    reconnect.nextMillisecondsAfter(refusal.retryAfterMilliseconds()));
            return;
        }
        if (!outageLogged) {
            outageLogged = true;
            LOG.warning("not attached to the operator " + operator + " (" + why.getCode() + " " + why.getDescription()
                    + "): detection goes on, it is tried again");
        }
        attachAfter(operator, reconnect.nextMilliseconds());
    }

    /** Members show each other so many epochs: one more would push another out, which reads as lost. */
    private boolean isOneTooMany(Roster roster) {
        List<String> groups = agent.groups();
        return groups.size() >= FuseTable.MAX_SHOWN
                && !groups.contains(roster.groupEpoch().group());
    }

    private void attachAfter(String target, long afterMilliseconds) {
        eventLoop.schedule(() -> attach(target), afterMilliseconds, TimeUnit.MILLISECONDS);
    }

    private void attach(String target) {
        OperatorStream stream = new OperatorStream(connect.apply(target), this);
        current = stream;
        stream.start();
        eventLoop.schedule(
                () -> {
                    if (!stream.isOpen()) {
                        stream.cancel("no answer for " + ATTACH_TIMEOUT_SECONDS + " s");
                    }
                },
                ATTACH_TIMEOUT_SECONDS,
                TimeUnit.SECONDS);
    }

    /** The operator waits for an application to be back before its pod joins the next epoch. */
    private void applicationChanged() {
        if (agent.application() != reportedApplication) {
            idle();
        }
    }

    private void idle() {
        reportedApplication = agent.application();
        put(
                new ReportQueue.Topic.Idle(),
                AgentMessage.newBuilder().setIdle(agent.idle()).build());
    }

    private void put(GroupView view) {
        put(
                new ReportQueue.Topic.OfGroup(view.groupEpoch()),
                ReportBuilder.message(reports.group(view, clock.getAsLong())));
    }

    private void put(ReportQueue.Topic topic, AgentMessage message) {
        OperatorStream stream = current;
        if (stream == null || !stream.isOpen()) {
            // The next stream begins with all that is known by then.
            return;
        }
        queue.put(topic, message);
        ready(stream);
    }
}
