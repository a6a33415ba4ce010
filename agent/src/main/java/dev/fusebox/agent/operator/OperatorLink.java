package dev.fusebox.agent.operator;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.wire.CallFailure;
import dev.fusebox.agent.wire.ContactCodec;
import dev.fusebox.agent.wire.OperatorCodec;
import dev.fusebox.agent.wire.PodCodec;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.ExitQuestion;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.OrderResult;
import dev.fusebox.proto.v1.SupervisorReports;
import io.grpc.ManagedChannel;
import io.grpc.Status;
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
 * Keeps this agent attached to the operator. Sends the full state at the start of each stream, and changes after that.
 * Follows a refusal's redirect to the leader. On the loop's thread.
 */
public final class OperatorLink implements NoticeListener, OperatorStream.Callbacks {
    private static final long ATTACH_TIMEOUT_SECONDS = 5;
    private static final long IDLE_SECONDS = 10;
    private static final long RETRY_SECONDS = 60;
    private static final long APPLICATION_MILLISECONDS = 500;
    private static final Logger LOG = Logger.getLogger(OperatorLink.class.getName());

    private final DelayScheduler scheduler;
    private final String operator;
    private final Function<String, ManagedChannel> connect;
    private final AgentInfo agent;
    private final Consumer<Input> inputs;
    private final OperatorCommandListener pod;
    private final LongSupplier clock;
    private final AgentCounters counts;
    private final ReconnectBackoff reconnect;
    private final ReportBuilder reports = new ReportBuilder();
    private final MemberReportFilter memberReports;
    private final ReportQueue queue;
    private StreamRosters rosters = new StreamRosters();
    private AckDeadline acks;
    private final ProgressReporter progress = new ProgressReporter();
    private final StepReporter steps = new StepReporter();
    private final LastAnswerReporter lastAnswers = new LastAnswerReporter();
    private @Nullable OperatorStream current;
    private Optional<OperatorCodec.Refused> refused = Optional.empty();
    private long attemptNanos;
    private String attemptTarget = "";
    private final AttachmentLog attachment = new AttachmentLog(LOG);
    private boolean begun;
    private boolean answersExits;
    private ApplicationState reportedApplication = ApplicationState.APPLICATION_UNKNOWN;
    private SupervisorReports reportedSupervisors = SupervisorReports.getDefaultInstance();

    /**
     * Creates a link that has not started.
     *
     * @param operator host:port
     * @param connect opens a connection to a host:port
     * @param clock monotonic nanoseconds
     */
    public OperatorLink(
            DelayScheduler scheduler,
            String operator,
            Function<String, ManagedChannel> connect,
            AgentInfo agent,
            Consumer<Input> inputs,
            OperatorCommandListener pod,
            LongSupplier clock,
            AgentCounters counts,
            RandomGenerator random) {
        this.scheduler = scheduler;
        this.operator = operator;
        this.connect = connect;
        this.agent = agent;
        this.inputs = inputs;
        this.pod = pod;
        this.clock = clock;
        this.counts = counts;
        this.acks = new AckDeadline(scheduler);
        this.reconnect = new ReconnectBackoff(random);
        this.memberReports = new MemberReportFilter(agent);
        this.queue = new ReportQueue(() -> counts.count(dev.fusebox.core.member.MetricCounter.DROPPED_QUEUE_FULL));
    }

    /** Connects, and keeps reconnecting from then on. */
    public void start() {
        begun = true;
        attach(operator);
        scheduler.every(TimeUnit.SECONDS.toNanos(RETRY_SECONDS), this::retryRefusedGroups);
        scheduler.every(TimeUnit.SECONDS.toNanos(IDLE_SECONDS), this::idleWithPace);
        scheduler.every(TimeUnit.MILLISECONDS.toNanos(APPLICATION_MILLISECONDS), this::reportChanges);
        scheduler.every(TimeUnit.SECONDS.toNanos(1), this::repeatEndingCommand);
    }

    /** Starts the link, or reconnects after a switch between plain text and TLS. */
    public void startOrReconnect() {
        if (!begun) {
            start();
            return;
        }
        OperatorStream stream = current;
        if (stream != null) {
            stream.cancel("this agent switches between plain text and TLS");
        }
    }

    /** Returns whether a stream to the operator is open. */
    public boolean attached() {
        OperatorStream stream = current;
        return stream != null && stream.isOpen();
    }

    /** Returns why this agent is not attached; empty if it is, or if no attempt has failed yet. */
    public String problem() {
        return attachment.problem();
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        if (notice instanceof Notice.FuseBurnt burnt) {
            reports.remember(
                    burnt, agent.steps().last(burnt.groupEpoch()), agent.tookPart(burnt.groupEpoch()), nowNanos);
            // The application may be going down with the epoch, and the next epoch must not start with it.
            reportChanges();
        }
        ReportBuilder.member(notice, agent::cannotConnect)
                .ifPresentOrElse(report -> put(notice.groupEpoch(), report), () -> groupChanged(notice.groupEpoch()));
    }

    /** Reports the state of a group again. */
    public void groupChanged(GroupEpoch changed) {
        List<GroupView> views = agent.views();
        memberReports.retain(views);
        views.stream().filter(view -> view.groupEpoch().equals(changed)).forEach(this::put);
    }

    /**
     * Reports the result of an order. Without an open stream the result is lost, and the operator repeats the order.
     */
    public void answer(OrderResult result) {
        put(
                new ReportQueue.Topic.OfOrder(result.getId()),
                AgentMessage.newBuilder().setOrderResult(result).build());
    }

    /** Reports the result of probing a case's subject. */
    public void probed(CaseReport report) {
        put(
                new ReportQueue.Topic.OfCase(report.getSubject()),
                AgentMessage.newBuilder().setProbed(report).build());
    }

    /** Asks whether the pod is being deleted. Returns false without a stream to an operator that offers answers. */
    public boolean askAboutExit(long number) {
        if (answersExits) {
            put(
                    new ReportQueue.Topic.Exit(),
                    AgentMessage.newBuilder()
                            .setExitQuestion(ExitQuestion.newBuilder().setNumber(number))
                            .build());
        }
        return answersExits;
    }

    /** Asks the leader to confirm contacts. */
    public void askForContact(List<ContactRequest> requests) {
        IdleSummary.Builder summary = summary().addAllContactRequests(requests);
        put(
                new ReportQueue.Topic.Contact(),
                AgentMessage.newBuilder().setIdle(summary).build());
    }

    /** Returns true if the queue is empty or no stream is open. */
    public boolean flushed() {
        OperatorStream stream = current;
        return stream == null || !stream.isOpen() || queue.isEmpty();
    }

    /** Reports this member's own evidence. */
    public void report(Evidence evidence) {
        put(new ReportQueue.Topic.OfLink(evidence), ReportBuilder.message(evidence));
    }

    /** Reports that the command has failed. Without an open stream the report is lost. */
    public void report(CommandFailure failure) {
        put(
                new ReportQueue.Topic.Failure(),
                AgentMessage.newBuilder().setIdle(summary().setFailure(failure)).build());
    }

    @Override
    public void attached(OperatorStream stream) {
        pod.attaching();
        reconnect.attached();
        progress.reset();
        lastAnswers.reset();
        stream.send(AgentMessage.newBuilder()
                .setHello(reports.hello(agent, clock.getAsLong()).toBuilder().setSupervisors(agent.supervisors()))
                .build());
        queue.clear();
        for (GroupView view : agent.views()) {
            view.members()
                    .forEach(member -> ReportBuilder.member(
                                    view.groupEpoch(),
                                    member,
                                    agent.cannotConnect(member.member().id()))
                            .filter(report -> memberReports.admit(view.groupEpoch(), report))
                            .ifPresent(report -> queue.put(
                                    new ReportQueue.Topic.OfMember(
                                            view.groupEpoch(), member.member().id()),
                                    ReportBuilder.message(report))));
        }
        // A new leader has only the evidence that it gets now. Queued last: on overflow the oldest entries are dropped.
        agent.ownStatements().forEach(own -> queue.put(new ReportQueue.Topic.OfLink(own), ReportBuilder.message(own)));
    }

    @Override
    public void ready(OperatorStream stream) {
        while (stream == current && stream.isReady()) {
            Optional<AgentMessage> next = queue.poll();
            if (next.isEmpty()) {
                return;
            }
            if (next.get().getGroup().getFuse() == FuseState.BURNT) {
                acks.expect(() ->
                        stream.cancel("the operator did not acknowledge a burn within " + AckDeadline.SECONDS + " s"));
            } else if (next.get().getIdle().getContactRequestsCount() > 0) {
                acks.expect(() -> stream.cancel("the operator did not answer for " + AckDeadline.SECONDS + " s"));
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
        if (!message.hasRefusal() && refused.isEmpty()) {
            attachment.accepted();
            pod.accepted();
        }
        switch (command.get()) {
            case OperatorCodec.RosterPushed pushed -> apply(pushed.roster(), pushed.rules(), message.getRoster());
            case OperatorCodec.RosterChanged changed ->
                apply(stream, changed, message.getRosterDiff().getChanged());
            case OperatorCodec.MemberInput forMember -> {
                inputs.accept(forMember.input());
                if (forMember.input() instanceof Input.GroupRemoved removed) {
                    rosters.remove(removed.group());
                    pod.removed(removed.group());
                }
            }
            case OperatorCodec.FactsReported reported -> reported.facts().forEach(inputs);
            case OperatorCodec.RestartOrdered ordered -> pod.order(ordered.order());
            case OperatorCodec.AtBarrier waiting -> pod.barrier(waiting.status());
            case OperatorCodec.Advised advised -> pod.advise(advised.advice());
            case OperatorCodec.ReadinessSet set -> pod.readinessRule(set.rule());
            case OperatorCodec.WatchCases watching -> pod.watch(watching.subjects());
            case OperatorCodec.Acknowledged acknowledged -> {
                acks.acknowledged();
                if (acknowledged.asksForSummary()) {
                    idle();
                }
            }
            case OperatorCodec.ContactConfirmed one -> pod.contactConfirmed(one.groupEpoch(), one.sentNanos());
            case OperatorCodec.ExitAnswersOffered offer -> {
                answersExits = true;
                pod.podMayFinish(offer.podMayFinish());
            }
            case OperatorCodec.ExitAnswered answer -> pod.exitAnswered(answer.number(), answer.planned());
            case OperatorCodec.Refused refusal -> {
                refused = Optional.of(refusal);
                pod.refused();
                stream.cancel("refused");
            }
        }
    }

    private void apply(OperatorStream stream, OperatorCodec.RosterChanged changed, dev.fusebox.proto.v1.Roster wire) {
        String group = changed.diff().changed().groupEpoch().group();
        Optional<Roster> roster = rosters.complete(changed.diff());
        if (roster.isPresent()) {
            apply(roster.get(), changed.rules(), wire);
        } else if (!rosters.isRefused(group)) {
            counts.count(DropReason.OPERATOR_MALFORMED);
            stream.cancel("the operator sent a change that does not fit the roster of " + group
                    + "; a new stream brings the whole roster");
        }
    }

    private void apply(Roster roster, PodRules rules, dev.fusebox.proto.v1.Roster wire) {
        Optional<String> excess = AgentLimits.exceededBy(roster, agent.rosters());
        if (excess.isPresent()) {
            refuse(roster.groupEpoch().group(), excess.get());
            return;
        }
        if (rosters.accept(roster)) {
            idle();
        }
        reports.remember(roster.groupEpoch(), wire.getDetection());
        if (wire.hasFirstError()) {
            pod.firstError(roster.groupEpoch().group(), wire.getFirstError());
        }
        if (wire.hasBlame()) {
            pod.blame(roster.groupEpoch().group(), wire.getBlame());
        }
        pod.longestGrace(roster.groupEpoch().group(), PodCodec.longestGraceMilliseconds(wire));
        pod.hardLease(roster, ContactCodec.hardLeaseMilliseconds(wire));
        // Apply the pod rules first: the roster itself may burn the previous epoch.
        pod.rules(rules);
        inputs.accept(new Input.RosterReceived(roster));
    }

    @Override
    public void onEnd(OperatorStream stream, Status why) {
        if (stream != current) {
            return;
        }
        current = null;
        answersExits = false;
        rosters = new StreamRosters();
        acks = new AckDeadline(scheduler);
        queue.clear();
        pod.detached();
        if (refused.isPresent()) {
            OperatorCodec.Refused refusal = refused.get();
            refused = Optional.empty();
            boolean knowsLeader = !refusal.leaderAddress().isEmpty();
            if (knowsLeader) {
                attachment.redirected();
            } else {
                attachment.refused(attemptTarget, refusal.reason());
            }
            attachAfter(
                    knowsLeader ? refusal.leaderAddress() : operator,
                    reconnect.nextMillisecondsAfter(refusal.retryAfterMilliseconds()));
            return;
        }
        attachment.failed(attemptTarget, CallFailure.of(why).afterConnecting(stream.hasOpened()));
        long spentMilliseconds = TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - attemptNanos);
        attachAfter(operator, reconnect.nextMilliseconds(spentMilliseconds));
    }

    /** Stays out of the group, or leaves it: with an outdated roster this member would watch the wrong peers. */
    private void refuse(String group, String excess) {
        if (agent.rosters().stream().anyMatch(held -> held.groupEpoch().group().equals(group))) {
            inputs.accept(new Input.GroupRemoved(group));
            pod.removed(group);
        }
        if (rosters.refuse(group)) {
            LOG.warning("this pod takes no part in " + group + ": its agent would have " + excess
                    + ". Its other groups go on. Select the pod in fewer or smaller groups");
            idle();
        }
    }

    private void retryRefusedGroups() {
        OperatorStream stream = current;
        if (stream != null && rosters.mayHaveRoom()) {
            stream.cancel("a refused group may fit now; a new stream brings its roster");
        }
    }

    private void attachAfter(String target, long afterMilliseconds) {
        scheduler.after(TimeUnit.MILLISECONDS.toNanos(afterMilliseconds), () -> attach(target));
    }

    private void attach(String target) {
        OperatorStream stream = new OperatorStream(connect.apply(target), this);
        current = stream;
        attemptNanos = clock.getAsLong();
        attemptTarget = target;
        stream.start();
        scheduler.after(TimeUnit.SECONDS.toNanos(ATTACH_TIMEOUT_SECONDS), () -> {
            if (!stream.isOpen()) {
                stream.cancel("no answer for " + ATTACH_TIMEOUT_SECONDS + " s");
            }
        });
    }

    /** Reports a change of the application or its supervisors, because the next epoch may wait for it. */
    public void reportChanges() {
        if (agent.application() != reportedApplication
                || !agent.supervisors().equals(reportedSupervisors)
                || lastAnswers.hasChanged(agent.lastAnswers())
                || steps.hasChanged(agent.steps())
                || progress.hasChanged(agent.progress())) {
            idle();
        }
    }

    /** The operator waits for a command beyond the fence time only while it hears that the command runs. */
    private void repeatEndingCommand() {
        if (agent.isEndingCommand()) {
            idle();
        }
    }

    private void idle() {
        put(summary());
    }

    private void idleWithPace() {
        IdleSummary.Builder summary = summary();
        agent.takePace().ifPresent(summary::setPace);
        put(summary);
    }

    private IdleSummary.Builder summary() {
        reportedApplication = agent.application();
        reportedSupervisors = agent.supervisors();
        return progress.addTo(agent.idle(), agent.progress()).toBuilder()
                .addAllFirstSteps(steps.report(agent.steps(), clock.getAsLong()))
                .addAllLastAnswers(lastAnswers.report(agent.lastAnswers(), clock.getAsLong()))
                .addAllRefusedGroups(rosters.refused())
                .setSupervisors(reportedSupervisors);
    }

    private void put(IdleSummary.Builder summary) {
        put(
                new ReportQueue.Topic.Idle(),
                AgentMessage.newBuilder().setIdle(summary).build());
    }

    private void put(GroupEpoch in, MemberReport report) {
        if (memberReports.admit(in, report)) {
            put(new ReportQueue.Topic.OfMember(in, new MemberId(report.getSubject())), ReportBuilder.message(report));
        }
    }

    private void put(GroupView view) {
        put(
                new ReportQueue.Topic.OfGroup(view.groupEpoch()),
                ReportBuilder.message(reports.group(view, agent, clock.getAsLong())));
    }

    private void put(ReportQueue.Topic topic, AgentMessage message) {
        OperatorStream stream = current;
        if (stream == null || !stream.isOpen()) {
            // The next stream starts with the full state.
            return;
        }
        queue.put(topic, message);
        ready(stream);
    }
}
