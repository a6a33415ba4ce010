package dev.fusebox.agent;

import dev.fusebox.agent.check.ApplicationCheckClient;
import dev.fusebox.agent.check.ApplicationChecks;
import dev.fusebox.agent.loop.PeerLinks;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.agent.operator.OperatorCommandListener;
import dev.fusebox.agent.operator.OperatorLink;
import dev.fusebox.agent.pod.CaseSubject;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartOrder;
import dev.fusebox.agent.restart.BootClock;
import dev.fusebox.agent.restart.RestartController;
import dev.fusebox.agent.restart.RestartStore;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.OrderResult;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Connects application checks, in-place restarts and case probes to the agent, and dispatches the operator's commands
 * to them. On the loop's thread.
 */
final class PodLifecycle
        implements OperatorCommandListener,
                RestartController.Pod,
                ApplicationChecks.Environment,
                CaseProbeRunner.Environment {
    private final EventLoop eventLoop;
    private final ProtocolLoop loop;
    private final Runnable exit;
    private final RestartController restarts;
    private final ApplicationChecks checks;
    private final CaseProbeRunner cases;
    private Optional<PeerLinks> peers = Optional.empty();
    private Optional<OperatorLink> operator = Optional.empty();

    /**
     * Creates the parts; {@link #start} starts them.
     *
     * @param exit ends this process with {@link RestartController#EXIT_CODE}
     */
    PodLifecycle(
            AgentOptions options,
            EventLoop eventLoop,
            ProtocolLoop loop,
            ApplicationStatus application,
            RandomGenerator random,
            Runnable exit) {
        this.eventLoop = eventLoop;
        this.loop = loop;
        this.exit = exit;
        this.restarts = new RestartController(
                options.self(),
                options.restartInPlace(),
                new RestartStore(options.stateFolder(), BootClock.ofThisMachine()),
                this);
        this.cases = new CaseProbeRunner(options.self(), random, this);
        this.checks = new ApplicationChecks(this, new ApplicationCheckClient(eventLoop), application::progress);
        application.setCheckSucceeded(checks::armed);
        application.onTermination(restarts::terminating);
    }

    ApplicationChecks checks() {
        return checks;
    }

    RestartController restarts() {
        return restarts;
    }

    void start(PeerLinks links, Optional<OperatorLink> link) {
        peers = Optional.of(links);
        operator = link;
        restarts.start();
        restarts.known().forEach(checks::rules);
    }

    @Override
    public void rules(PodRules rules) {
        restarts.rules(rules);
        checks.rules(rules);
    }

    @Override
    public void removed(String group) {
        restarts.removed(group);
        checks.removed(group);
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
     * Routes an input from the peer transport: results of case probes are consumed here, the rest goes to the member.
     */
    void onInput(Input input) {
        if (!cases.consumes(input)) {
            loop.accept(input);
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
        return System.nanoTime();
    }

    @Override
    public void after(long nanos, Runnable action) {
        eventLoop.schedule(action, nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void failed(String reason) {
        loop.accept(new Input.ApplicationFailing(reason));
    }

    @Override
    public void recovered() {
        loop.accept(new Input.ApplicationHealthy());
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
        exit.run();
    }
}
