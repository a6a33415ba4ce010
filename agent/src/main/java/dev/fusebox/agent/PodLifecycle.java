package dev.fusebox.agent;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.check.ApplicationChecks;
import dev.fusebox.agent.check.CheckAttempt;
import dev.fusebox.agent.check.PassFile;
import dev.fusebox.agent.local.CommandFailures;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.loop.PeerLinks;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.agent.operator.OperatorCommandListener;
import dev.fusebox.agent.operator.OperatorLink;
import dev.fusebox.agent.pod.CaseSubject;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartOrder;
import dev.fusebox.agent.readiness.Readiness;
import dev.fusebox.agent.readiness.ReadinessFile;
import dev.fusebox.agent.readiness.RestartedServer;
import dev.fusebox.agent.restart.RestartController;
import dev.fusebox.agent.restart.RestartStore;
import dev.fusebox.agent.supervisor.AsideMark;
import dev.fusebox.agent.supervisor.Supervision;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.EpochStatus;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.RollCallResult;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.OrderResult;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Connects the application's health and checks, in-place restarts and case probes to the agent, and dispatches the operator's commands
 * to them. On the loop's thread.
 */
public final class PodLifecycle
        implements OperatorCommandListener,
                RestartController.Pod,
                ApplicationHealth.Environment,
                ApplicationChecks.Environment,
                CaseProbeRunner.Environment,
                Supervision.Environment {
    private final MemberId self;
    private final Host host;
    private final ProtocolLoop loop;
    private final RestartController restarts;
    private final boolean localPrestop;
    private final ApplicationHealth application;
    private final ApplicationChecks checks;
    private final CaseProbeRunner cases;
    private final Supervision supervision;
    private final Readiness readiness;
    private boolean hookProvesPlan;
    private Optional<PeerLinks> peers = Optional.empty();
    private Optional<OperatorLink> operator = Optional.empty();
    private final CommandFailures failures =
            new CommandFailures(failure -> operator.ifPresent(link -> link.report(failure)));

    /**
     * What the process gets from its machine.
     *
     * @param clock monotonic nanoseconds
     * @param slowdown see {@link dev.fusebox.agent.application.NodeLoad#slowdown}
     * @param exit ends this process with {@link RestartController#EXIT_CODE}
     */
    public record Host(
            DelayScheduler scheduler,
            LongSupplier clock,
            InstantSource wall,
            RandomGenerator random,
            RestartStore store,
            ReadinessFile readinessFile,
            AsideMark asideMark,
            PassFile passFile,
            CheckAttempt checks,
            DoubleSupplier slowdown,
            Runnable exit) {}

    /** Creates the parts; {@link #start} starts them. */
    public PodLifecycle(MemberId self, boolean restartInPlace, boolean localPrestop, ProtocolLoop loop, Host host) {
        this.self = self;
        this.host = host;
        this.loop = loop;
        this.restarts = new RestartController(self, restartInPlace, host.store(), this);
        this.cases = new CaseProbeRunner(self, host.random(), this);
        this.localPrestop = localPrestop;
        this.supervision = new Supervision(this);
        this.application = new ApplicationHealth(this);
        RestartedServer server = new RestartedServer(application::restartNanos, host.checks(), host.clock());
        this.readiness = new Readiness(host.readinessFile(), loop::rosters, loop::view, server, host.clock());
        this.checks = new ApplicationChecks(this, host.checks(), application::progress, host.wall(), host.passFile());
    }

    public ApplicationHealth application() {
        return application;
    }

    /** Reports an application that is about to be restarted, or is down, as failed, so that no new epoch starts with it. */
    public ApplicationState applicationState() {
        boolean downAfterBurn =
                application.isExitPending() && epochs().stream().anyMatch(epoch -> epoch.fuse() == FuseState.BURNT);
        if (restarts.pending() || hasFailed() || downAfterBurn) {
            return ApplicationState.APPLICATION_FAILED_STATE;
        }
        if (application.finished()) {
            return ApplicationState.APPLICATION_FINISHED;
        }
        return application.everHeld() || checks.armed()
                ? ApplicationState.APPLICATION_HEALTHY
                : ApplicationState.APPLICATION_UNKNOWN;
    }

    /** Returns what the operator learns about the supervisors and checks that watch the application. */
    public SupervisorReports supervisorReports() {
        return supervision.reports().toBuilder()
                .setChecksPassed(checks.allArmed())
                .setChecksPending(checks.pending())
                .setMiss(checks.pendingMiss().map(PodLifecycle::miss).orElse(SupervisorReports.Miss.MISS_UNSPECIFIED))
                .setAnswersLate(checks.answersLate())
                .setLastPassUnixMilliseconds(
                        checks.lastPass().map(Instant::toEpochMilli).orElse(0L))
                .build();
    }

    private static SupervisorReports.Miss miss(CheckAttempt.Result result) {
        return switch (result) {
            case PASSED -> SupervisorReports.Miss.MISS_UNSPECIFIED;
            case REFUSED -> SupervisorReports.Miss.REFUSED;
            case TIMED_OUT -> SupervisorReports.Miss.TIMED_OUT;
            case WRONG_ANSWER -> SupervisorReports.Miss.WRONG_ANSWER;
        };
    }

    public Supervision supervision() {
        return supervision;
    }

    public Readiness readiness() {
        return readiness;
    }

    CommandFailures failures() {
        return failures;
    }

    ApplicationChecks checks() {
        return checks;
    }

    public RestartController restarts() {
        return restarts;
    }

    public void start(PeerLinks links, Optional<OperatorLink> link) {
        peers = Optional.of(links);
        operator = link;
        restarts.start();
        link.ifPresent(_ -> loop.accept(new Input.OperatorReached(false)));
        if (asideMark().isSet()) {
            readiness.passAlways();
        }
        // The previous session may have ended between saving a burn and planning its restart.
        loop.views()
                .forEach(view ->
                        view.cause().ifPresent(cause -> restarts.burnt(view.groupEpoch(), cause.kind(), nowNanos())));
        checks.restore(restarts.known());
    }

    /** Handles the agent's termination signal, and runs the action when the agent may exit. */
    public void terminate(Runnable done) {
        restarts.terminating();
        supervision.contact().agentEnds();
        new GracefulShutdown(scheduler(), host.clock(), loop, application, done).begin();
    }

    @Override
    public void podMayFinish(boolean mayFinish) {
        hookProvesPlan = !mayFinish;
    }

    @Override
    public void exitAnswered(long number, boolean planned) {
        application.onExitAnswer(number, planned);
    }

    @Override
    public void rules(PodRules rules) {
        restarts.rules(rules);
        checks.rules(rules);
        // The operator must learn of a new check before it counts this member as healthy.
        operator.ifPresent(OperatorLink::reportChanges);
    }

    @Override
    public void removed(String group) {
        restarts.removed(group);
        checks.removed(group);
        failures.remove(group);
    }

    @Override
    public void firstError(String group, FirstError error) {
        failures.put(group, error);
    }

    @Override
    public void blame(String group, Blame blame) {
        failures.put(group, blame);
    }

    @Override
    public void longestGrace(String group, int milliseconds) {
        supervision.longestGrace(group, milliseconds);
    }

    @Override
    public void hardLease(Roster roster, int milliseconds) {
        supervision.hardLeases().onRoster(roster, milliseconds);
    }

    @Override
    public void contactConfirmed(GroupEpoch epoch, long sentNanos) {
        supervision.hardLeases().onConfirmed(epoch, sentNanos);
    }

    @Override
    public long peerContactNanos(GroupEpoch epoch) {
        return loop.contactNanos(epoch);
    }

    @Override
    public RollCallResult rollCall(GroupEpoch epoch) {
        return loop.rollCall(epoch);
    }

    @Override
    public void askOperator(List<ContactRequest> requests) {
        operator.ifPresent(link -> link.askForContact(requests));
    }

    @Override
    public void barrier(BarrierStatus status) {
        supervision.barrier(status);
    }

    @Override
    public boolean hasWatchedRank() {
        return !application.ranks().entries().isEmpty();
    }

    @Override
    public void advise(RunAdvice advice) {
        supervision.advise(advice);
    }

    @Override
    public AsideMark asideMark() {
        return host.asideMark();
    }

    @Override
    public void supervisedAgain() {
        readiness.followGroups();
    }

    @Override
    public void steppedAside(String process) {
        application.release(new Caller(process, true));
        readiness.passAlways();
    }

    @Override
    public void readinessRule(ReadinessRule rule) {
        readiness.apply(rule);
    }

    @Override
    public void attaching() {
        supervision.contact().attaching();
    }

    @Override
    public void accepted() {
        if (!supervision.contact().isAccepted()) {
            supervision.contact().accepted();
            loop.accept(new Input.OperatorReached(true));
        }
    }

    @Override
    public void refused() {
        supervision.contact().refused();
    }

    @Override
    public void detached() {
        supervision.contact().detached();
        loop.accept(new Input.OperatorReached(false));
        readiness.detached();
    }

    @Override
    public MemberId self() {
        return self;
    }

    @Override
    public List<EpochStatus> epochs() {
        return loop.epochs();
    }

    @Override
    public boolean isTerminating() {
        return application.podTerminates();
    }

    @Override
    public boolean isAttached() {
        return operator.map(OperatorLink::attached).orElse(false);
    }

    @Override
    public void supervisorsChanged() {
        operator.ifPresent(OperatorLink::reportChanges);
    }

    @Override
    public void order(RestartOrder order) {
        restarts.order(order);
    }

    @Override
    public void watch(List<CaseSubject> subjects) {
        cases.watch(subjects);
    }

    /**
     * Routes an input from the peer transport or the sensor: results of case probes are consumed here, the rest goes to the member.
     */
    public void onInput(Input input) {
        if (!cases.consumes(input)) {
            loop.accept(input);
        }
        if (input instanceof Input.ApplicationSampled(Sample sample)) {
            readiness
                    .onSample(sample, loop::observerViews)
                    .forEach(epoch -> operator.ifPresent(link -> link.groupChanged(epoch)));
        }
    }

    @Override
    public void probe(String address, Message.ProbeQuery query, long timeoutNanos) {
        peers.ifPresent(links -> links.sendFreshProbe(address, query, timeoutNanos));
    }

    @Override
    public void report(CaseReport report) {
        operator.ifPresent(link -> link.probed(report));
    }

    @Override
    public long nowNanos() {
        return host.clock().getAsLong();
    }

    @Override
    public void after(long nanos, Runnable action) {
        scheduler().after(nanos, action);
    }

    @Override
    public DelayScheduler scheduler() {
        return host.scheduler();
    }

    @Override
    public void accept(Input input) {
        loop.accept(input);
    }

    @Override
    public boolean hasFailed() {
        return loop.hasFailed();
    }

    @Override
    public boolean hasExecHook() {
        return localPrestop;
    }

    @Override
    public boolean hookProvesPlan() {
        return hookProvesPlan;
    }

    @Override
    public double slowdown() {
        return host.slowdown().getAsDouble();
    }

    @Override
    public boolean askAboutExit(long number) {
        return operator.map(link -> link.askAboutExit(number)).orElse(false);
    }

    @Override
    public void resetChecks(boolean progressOnly) {
        checks.reset(progressOnly);
    }

    @Override
    public void podTerminates() {
        restarts.terminating();
    }

    @Override
    public void departs() {
        supervision.depart();
    }

    @Override
    public void failed(String reason) {
        application.checkFailed(reason);
    }

    @Override
    public void recovered() {
        application.checksRecovered();
    }

    @Override
    public void announceLeave() {
        loop.accept(new Input.Restarting("its containers are restarted in place"));
    }

    @Override
    public boolean isFlushed() {
        return loop.settled() && operator.map(OperatorLink::flushed).orElse(true);
    }

    @Override
    public void answer(OrderResult result) {
        operator.ifPresent(link -> link.answer(result));
    }

    @Override
    public void end() {
        host.exit().run();
    }
}
