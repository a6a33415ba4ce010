package dev.fusebox.world.cluster;

import dev.fusebox.agent.PodAgentInfo;
import dev.fusebox.agent.PodLifecycle;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.check.PassFile;
import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.loop.EffectHandlers;
import dev.fusebox.agent.loop.PeerLinks;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.agent.operator.OperatorLink;
import dev.fusebox.agent.readiness.ReadinessFile;
import dev.fusebox.agent.restart.BootTime;
import dev.fusebox.agent.restart.RestartStore;
import dev.fusebox.agent.wire.PeerCodec;
import dev.fusebox.agent.wire.ProbeCodec;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.lab.sim.world.Hosts;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.proto.v1.AgentMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** One agent process: the real loop, link to the operator and pod lifecycle, wired to the simulator's network. */
public final class SimAgent implements Hosts.Agent, PeerLinks {
    private static final Logger AGENTS_LOG = Logger.getLogger("dev.fusebox.agent");

    public final SimProcess process;
    final SimLocalApi localApi;
    private final World world;
    private final AgentPod pod;
    private final ProtocolLoop loop;
    private final PodLifecycle lifecycle;
    private final List<Runnable> whenKilled = new ArrayList<>();
    private Optional<AgentStream> stream = Optional.empty();

    static {
        // A real agent logs a bug and goes on. Here the bug ends the run.
        AGENTS_LOG.setLevel(Level.SEVERE);
        AGENTS_LOG.addHandler(new Handler() {
            @Override
            public void publish(LogRecord entry) {
                throw new AssertionError(entry.getMessage(), entry.getThrown());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
    }

    /** Starts the agent. */
    public SimAgent(World world, AgentPod pod) {
        this.world = world;
        this.pod = pod;
        this.process = new SimProcess(world);
        MemberId self = new MemberId(pod.uid());
        SplittableRandom random = world.random.split();
        Member member = new Member(world.hosts.identity(pod.host()), pod.state(), random, process.nowNanos());
        loop = new ProtocolLoop(member, process, process::nowNanos);
        RestartStore restarts =
                new RestartStore(pod.files(), () -> Optional.of(new BootTime("boot", (long) (world.now() * 1_000))));
        lifecycle = new PodLifecycle(
                self,
                pod.restartsInPlace(),
                true,
                loop,
                new PodLifecycle.Host(
                        process,
                        process::nowNanos,
                        world::wall,
                        random,
                        restarts,
                        new ReadinessFile(pod.files()),
                        pod.asideMark(),
                        new PassFile(pod.files()),
                        pod.checks(process),
                        () -> 1,
                        pod::onRestartExit));
        localApi = new SimLocalApi(pod, this::sendToOperator, process, loop, lifecycle);
        AgentCounters counts = new AgentCounters();
        PodAgentInfo info = new PodAgentInfo(
                self,
                member.session(),
                pod.names(),
                Optional.empty(),
                PodFact.DEFAULT_PEER_PORT,
                loop,
                pod::state,
                lifecycle,
                counts,
                () -> false);
        OperatorLink link = new OperatorLink(
                process,
                Operators.SERVICE,
                this::connect,
                info,
                lifecycle.supervision()::deliver,
                lifecycle,
                process::nowNanos,
                counts,
                random);
        world.hosts.start(pod.host(), member, this);
        loop.start(new EffectHandlers(
                this,
                pod::save,
                List.of(
                        localApi,
                        lifecycle.application(),
                        lifecycle.supervision(),
                        lifecycle.restarts(),
                        link,
                        (notice, nowNanos) -> pod.onNotice(notice)),
                link::report,
                counts::count));
        lifecycle.start(this, Optional.of(link));
        link.start();
    }

    private SingleCallChannel connect(String address) {
        stream = Optional.of(new AgentStream(world, pod, process, world.operators.resolve(address)));
        return new SingleCallChannel(stream.get());
    }

    Optional<AgentStream> stream() {
        return stream;
    }

    /** Sends a message on the agent's stream, without the agent's knowledge. */
    void sendToOperator(AgentMessage message) {
        stream.ifPresent(open -> open.sendToOperator(message));
    }

    void sample(LongFunction<RankSample> ranks) {
        process.after(
                0,
                () -> receive(new Input.ApplicationSampled(new Sample(
                        process.nowNanos(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        ranks.apply(process.nowNanos())))));
    }

    /**
     * Hands over the application's connections to the members that the agent knows, as its sensor does. The age of a
     * client's latest request is read only if the agent has asked for it.
     */
    void sense(List<Sample.Connection> connections, Optional<Double> requestAgeSeconds) {
        requestAgeSeconds
                .filter(_ -> lifecycle.readiness().needsClients())
                .ifPresent(age -> lifecycle.readiness().clientSent(process.nowNanos() - World.nanos(age)));
        receive(new Input.ApplicationSampled(new Sample(
                process.nowNanos(),
                connections.stream().filter(its -> knows(its.peer())).toList(),
                Optional.empty(),
                Optional.empty(),
                lifecycle.application().ranks())));
    }

    /** Returns the answer to {@code /readyz}: empty, or why the pod is not ready. */
    Optional<String> whyNotReady(long awaitGroupSeconds) {
        return lifecycle.readiness().whyNotReady(awaitGroupSeconds);
    }

    Runnable openLifeline() {
        return lifecycle.application().lifelineOpened(new Caller("", false));
    }

    void setCheckFailed(boolean failed) {
        if (failed) {
            lifecycle.failed("its health check fails");
        } else {
            lifecycle.recovered();
        }
    }

    /** Runs the preStop hook after that time. */
    public void runPrestop(double seconds) {
        process.after(World.nanos(seconds), lifecycle.application()::terminationBegins);
    }

    /** Sends the agent SIGTERM after that time. It exits when its shutdown is done. */
    public void terminate(double seconds) {
        process.after(World.nanos(seconds), () -> lifecycle.terminate(pod::onExit));
    }

    /** Stops the process as SIGSTOP does, or lets it go on. */
    public void setStopped(boolean now) {
        world.hosts.setFrozen(pod.host(), now);
        process.setFrozen(now);
    }

    /** Ends the process. A host that stays up resets its connections. */
    public void kill(boolean hostStaysUp) {
        if (hostStaysUp) {
            stream.ifPresent(open -> open.cancel("killed", null));
        }
        process.end();
        whenKilled.forEach(Runnable::run);
    }

    /** Runs the action when the agent is killed, and returns what cancels that. */
    Runnable onKilled(Runnable action) {
        whenKilled.add(action);
        return () -> whenKilled.remove(action);
    }

    @Override
    public void receive(Input input) {
        lifecycle.onInput(
                input instanceof Input.FreshProbeRefused(MemberId subject, long nonce)
                                && pod.reachesSupervisorOf(subject)
                        ? new Input.FreshProbeAccepted(subject, nonce)
                        : input);
    }

    @Override
    public boolean knows(MemberId peer) {
        return loop.rosters().stream().anyMatch(roster -> roster.contains(peer));
    }

    @Override
    public void send(MemberId to, Message message) {
        // Heartbeats are most of the traffic, and skip the codec to save time.
        boolean same = message instanceof Message.Heartbeat;
        perform(new Effect.Send(to, same ? message : asReceived(message)));
    }

    private static Message asReceived(Message message) {
        return PeerCodec.decode(PeerCodec.encode(message)).orElseThrow();
    }

    @Override
    public void sendFreshProbe(String address, Message.ProbeQuery query, long timeoutNanos) {
        perform(new Effect.SendFreshProbe(
                address,
                ProbeCodec.query(ProbeCodec.encode(query)).orElseThrow(),
                pod.probesTimeOut() ? 1 : timeoutNanos));
    }

    @Override
    public void connectProbe(String address, MemberId subject, long nonce, long timeoutNanos) {
        perform(new Effect.ConnectProbe(address, subject, nonce, timeoutNanos));
    }

    @Override
    public void answerFreshProbe(long callToken, Message.ProbeReply reply) {
        perform(new Effect.AnswerFreshProbe(
                callToken, ProbeCodec.reply(ProbeCodec.encode(reply)).orElseThrow()));
    }

    @Override
    public void dial(MemberId peer, String address) {
        perform(new Effect.Dial(peer, address));
    }

    @Override
    public void drop(MemberId peer) {
        perform(new Effect.Drop(peer));
    }

    private void perform(Effect effect) {
        world.hosts.perform(pod.host(), effect);
    }
}
