package dev.fusebox.agent;

import dev.fusebox.agent.application.NodeLoad;
import dev.fusebox.agent.check.ApplicationCheckClient;
import dev.fusebox.agent.check.PassFile;
import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.health.AgentMetrics;
import dev.fusebox.agent.health.DetectionLatency;
import dev.fusebox.agent.health.DualStack;
import dev.fusebox.agent.health.HealthApi;
import dev.fusebox.agent.health.ViewRoute;
import dev.fusebox.agent.http.HttpEndpoint;
import dev.fusebox.agent.identity.CertificateEnrolment;
import dev.fusebox.agent.identity.CertificateFiles;
import dev.fusebox.agent.identity.IdentityFolder;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.agent.local.LocalApi;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.loop.EffectHandlers;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.agent.notice.EventPrinter;
import dev.fusebox.agent.notice.GroupStatusFiles;
import dev.fusebox.agent.notice.TransitionLog;
import dev.fusebox.agent.operator.OperatorChannels;
import dev.fusebox.agent.operator.OperatorLink;
import dev.fusebox.agent.pace.LinkSensor;
import dev.fusebox.agent.pace.SysfsLinks;
import dev.fusebox.agent.peer.MemberAddresses;
import dev.fusebox.agent.peer.PeerTransport;
import dev.fusebox.agent.readiness.ReadinessFile;
import dev.fusebox.agent.restart.BootClock;
import dev.fusebox.agent.restart.RestartStore;
import dev.fusebox.agent.roster.RosterWatch;
import dev.fusebox.agent.roster.TlsPinning;
import dev.fusebox.agent.sensor.ApplicationSampler;
import dev.fusebox.agent.state.StateFile;
import dev.fusebox.agent.supervisor.AsideMark;
import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import io.grpc.Server;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;

/** Wires up the parts of one agent. One thread runs the member, its transport and its HTTP endpoints. */
final class Agent {
    /** Always 127.0.0.1, even if the JVM prefers IPv6: applications are given this address. */
    private static final byte[] LOCAL_API_ADDRESS = {127, 0, 0, 1};

    private static final long ROSTER_POLL_SECONDS = 1;
    private static final long CERTIFICATE_POLL_SECONDS = 60;
    private static final long BEAT_SECONDS = 10;
    private static final long FILES_DELAY_MILLISECONDS = 100;
    private static final long LATE_LOOP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Logger LOG = Logger.getLogger(Agent.class.getName());

    private final EventLoop eventLoop;
    private final ProtocolLoop loop;
    private final LocalApi local;
    private final PodLifecycle pod;
    private final int localPort;

    private Agent(EventLoop eventLoop, ProtocolLoop loop, LocalApi local, PodLifecycle pod, int localPort) {
        this.eventLoop = eventLoop;
        this.loop = loop;
        this.local = local;
        this.pod = pod;
        this.localPort = localPort;
    }

    /**
     * Starts the agent. If a port cannot be bound, throws with a one-line message that says what to do.
     *
     * @param restart ends this process so that the pod's containers are restarted
     */
    static Agent start(AgentOptions options, AgentCounters counts, BackgroundWriter fileWriter, Runnable restart)
            throws IOException {
        MemberId self = options.self();
        SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
        TlsCredentials credentials =
                new TlsCredentials(self, InstantSource.system(), refusal -> counts.count(DropReason.CERTIFICATE));
        if (options.source() instanceof AgentOptions.FromFile from
                && from.certificates().isPresent()) {
            CertificateFiles files = new CertificateFiles(from.certificates().get(), credentials);
            files.load();
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("fusebox-identity", true))
                    .scheduleWithFixedDelay(
                            files::reloadIfChanged,
                            CERTIFICATE_POLL_SECONDS,
                            CERTIFICATE_POLL_SECONDS,
                            TimeUnit.SECONDS);
        }
        EventLoop eventLoop = new MultiThreadIoEventLoopGroup(
                        1, new DefaultThreadFactory("fusebox-loop"), NioIoHandler.newFactory())
                .next();

        StateStore store = new StateStore(options.stateFolder().map(StateFile::new));
        Member member = new Member(credentials.identity(), store.load(), random, System.nanoTime());
        DelayScheduler scheduler = DelayScheduler.on(eventLoop);
        ProtocolLoop loop = new ProtocolLoop(member, scheduler, System::nanoTime);
        PodLifecycle pod = new PodLifecycle(
                self,
                options.restartInPlace(),
                options.localPrestop() && options.source() instanceof AgentOptions.FromOperator,
                loop,
                new PodLifecycle.Host(
                        scheduler,
                        System::nanoTime,
                        InstantSource.system(),
                        new SecureRandom(),
                        new RestartStore(options.stateFolder(), BootClock.ofThisMachine()::now),
                        new ReadinessFile(options.stateFolder()),
                        new AsideMark(options.stateFolder()),
                        new PassFile(options.stateFolder()),
                        new ApplicationCheckClient(eventLoop, options.bind()),
                        new NodeLoad(Path.of("/proc"))::slowdown,
                        restart));
        PeerTransport peers = new PeerTransport(
                eventLoop,
                credentials,
                pod::onInput,
                id -> loop.rosters().stream().anyMatch(roster -> roster.contains(id)),
                id -> loop.rosters().stream().anyMatch(roster -> isTls(roster, id) && isTls(roster, self)),
                new MemberAddresses(loop::rosters),
                System::nanoTime,
                counts);
        Server peerServer = listen("--peer-port", options.bind(), options.peerPort(), peers::listen);
        DetectionLatency latency = new DetectionLatency();
        Optional<IdentityFolder> identity = options.source() instanceof AgentOptions.FromOperator from
                ? from.identityFolder().map(IdentityFolder::new)
                : Optional.empty();
        OperatorChannels channels = new OperatorChannels(
                eventLoop,
                () -> credentials.operator(
                        identity.map(IdentityFolder::isPlainText).orElse(true)));
        Optional<OperatorLink> operator = options.source() instanceof AgentOptions.FromOperator from
                ? Optional.of(new OperatorLink(
                        scheduler,
                        from.address(),
                        channels::open,
                        new PodAgentInfo(
                                self,
                                member.session(),
                                from.pod(),
                                options.bind(),
                                peerServer.getPort(),
                                loop,
                                store::load,
                                pod,
                                counts,
                                credentials::isCertified),
                        input -> pod.supervision()
                                .deliver(
                                        input instanceof Input.RosterReceived(Roster roster, boolean needsAllRanks)
                                                ? new Input.RosterReceived(TlsPinning.pin(roster, loop.rosters()))
                                                : input),
                        pod,
                        System::nanoTime,
                        counts,
                        random.split()))
                : Optional.empty();
        Optional<CertificateEnrolment> enrolment = options.source() instanceof AgentOptions.FromOperator from
                ? identity.map(folder -> new CertificateEnrolment(
                        folder,
                        options.stateFolder(),
                        credentials,
                        from.address(),
                        channelCredentials -> channels.open(from.address(), channelCredentials),
                        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("fusebox-identity", true)),
                        InstantSource.system(),
                        random.split()))
                : Optional.empty();
        LocalApi local = new LocalApi(
                self,
                InstantSource.system().millis(),
                loop::views,
                loop::rosters,
                loop::accept,
                pod.application(),
                pod.failures(),
                pod.supervision(),
                () -> whyDetached(enrolment, operator),
                pod.scheduler(),
                counts);

        List<NoticeListener> listeners = new ArrayList<>();
        listeners.add(local);
        listeners.add(pod.application());
        listeners.add(pod.supervision());
        if (options.events()) {
            listeners.add(new EventPrinter(System.out, System::nanoTime));
        }
        listeners.add(pod.restarts());
        operator.ifPresent(listeners::add);
        Executor delayed = task -> eventLoop.schedule(task, FILES_DELAY_MILLISECONDS, TimeUnit.MILLISECONDS);
        Optional<GroupStatusFiles> files = options.filesFolder()
                .map(folder -> new GroupStatusFiles(folder, self, loop::view, delayed, fileWriter));
        files.ifPresent(listeners::add);
        listeners.add(latency);
        ViewRoute view =
                new ViewRoute(self, loop::observerViews, pod.application().epochSteps(), System::nanoTime);
        listeners.add(view);
        listeners.add(new TransitionLog(loop::rosters, loop::cannotConnect, pod.scheduler(), LOG::log));
        EffectHandlers handlers = new EffectHandlers(
                peers,
                store::save,
                listeners,
                evidence -> operator.ifPresent(link -> link.report(evidence)),
                counts::count);

        HealthApi health = new HealthApi(
                new AgentMetrics(Version.current(), counts, latency),
                view,
                new HealthView(
                        loop,
                        operator,
                        store,
                        pod.application(),
                        !options.localPrestop(),
                        pod.restarts(),
                        pod.checks(),
                        pod.readiness(),
                        credentials));
        HttpEndpoint localEndpoint = listen(
                "--local-port",
                Optional.of(InetAddress.getByAddress("localhost", LOCAL_API_ADDRESS)),
                options.localPort(),
                address -> HttpEndpoint.listen(eventLoop, address, local));
        listenForHealth(options, address -> {
            Optional<ServerSocketChannel> inherited = InheritedPort.at(address);
            return inherited.isPresent()
                    ? HttpEndpoint.adopt(eventLoop, inherited.get(), health)
                    : HttpEndpoint.listen(eventLoop, address, health);
        });

        Agent agent =
                new Agent(eventLoop, loop, local, pod, localEndpoint.address().getPort());
        eventLoop.execute(() -> agent.begin(options, handlers, operator));
        new ApplicationSampler(
                        self,
                        eventLoop,
                        loop::rosters,
                        pod::onInput,
                        pod.application()::takeStep,
                        pod.application()::ranks,
                        pod.readiness(),
                        random.split())
                .start();
        // After a crash, the saved state may be newer than the group files that the previous session left.
        eventLoop.execute(() -> files.ifPresent(
                f -> loop.rosters().forEach(r -> f.changed(r.groupEpoch().group()))));
        operator.ifPresent(link -> enrolment.ifPresentOrElse(
                first -> first.start(() -> eventLoop.execute(link::startOrReconnect)),
                () -> eventLoop.execute(link::start)));
        LOG.info("agent " + Version.current() + " of " + self + ", session "
                + member.session().counter());
        return agent;
    }

    private static String whyDetached(Optional<CertificateEnrolment> enrolment, Optional<OperatorLink> operator) {
        return enrolment
                .map(CertificateEnrolment::problem)
                .filter(problem -> !problem.isEmpty())
                .or(() -> operator.map(OperatorLink::problem))
                .orElse("");
    }

    private static boolean isTls(Roster roster, MemberId id) {
        return roster.member(id).filter(m -> PeerAddress.isTls(m.address())).isPresent();
    }

    /** Returns the address of the local API, as FUSEBOX_ENDPOINT takes it. */
    String endpoint() {
        return "http://127.0.0.1:" + localPort;
    }

    /** Shuts down gracefully. Blocks until the last messages are acknowledged, for at most 12.5 s. */
    void terminate() {
        CountDownLatch done = new CountDownLatch(1);
        eventLoop.execute(() -> pod.terminate(done::countDown));
        try {
            done.await(GracefulShutdown.MAX_NANOS + LATE_LOOP_NANOS, TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void begin(AgentOptions options, EffectHandlers handlers, Optional<OperatorLink> operator) {
        loop.start(handlers);
        pod.start(handlers.peers(), operator);
        new LinkSensor(
                        pod.application().pace(),
                        () -> SysfsLinks.read(Path.of("/sys")),
                        Thread.ofPlatform().name("fusebox-links").daemon()::start,
                        eventLoop,
                        System::nanoTime)
                .start(pod.scheduler());
        eventLoop.scheduleAtFixedRate(local::beat, BEAT_SECONDS, BEAT_SECONDS, TimeUnit.SECONDS);
        if (options.source() instanceof AgentOptions.FromFile from) {
            applyRosterFile(from.roster());
            RosterWatch watch = new RosterWatch(
                    from.file(),
                    options.self(),
                    from.roster(),
                    roster -> eventLoop.execute(() -> applyRosterFile(roster)));
            // Not on the loop: a network file system may hang.
            Thread.ofPlatform().name("fusebox-roster").daemon().start(() -> poll(watch));
        }
    }

    private void poll(RosterWatch watch) {
        while (!eventLoop.isShuttingDown()) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(ROSTER_POLL_SECONDS));
            watch.reloadIfChanged();
        }
    }

    /** The file's group replaces any other, also one that was restored from the state file. */
    private void applyRosterFile(Roster roster) {
        loop.rosters().stream()
                .map(other -> other.groupEpoch().group())
                .filter(group -> !group.equals(roster.groupEpoch().group()))
                .forEach(group -> loop.accept(new Input.GroupRemoved(group, RemovalReason.NOT_SELECTED)));
        pod.supervision().deliver(new Input.RosterReceived(roster));
    }

    private static void listenForHealth(AgentOptions options, Binder<HttpEndpoint> binder) throws IOException {
        if (options.source() instanceof AgentOptions.FromFile && options.healthPort() == 0) {
            // The agent prints no health port, so a random one would be open on the host's address for no caller.
            return;
        }
        int port = listen("--health-port", options.bind(), options.healthPort(), binder)
                .address()
                .getPort();
        boolean httpHook = options.source() instanceof AgentOptions.FromOperator && !options.localPrestop();
        if (httpHook && options.bind().isPresent()) {
            try {
                Optional<InetAddress> other =
                        DualStack.otherAddress(options.bind().get());
                if (other.isPresent()) {
                    listen("--health-port", other, port, binder);
                }
            } catch (IOException failure) {
                LOG.warning("the preStop hook is served on the pod's first address only: " + failure.getMessage());
            }
        }
    }

    private interface Binder<T> {
        T on(InetSocketAddress address) throws IOException;
    }

    private static <T> T listen(String option, Optional<InetAddress> bind, int port, Binder<T> binder)
            throws IOException {
        InetSocketAddress address =
                bind.map(host -> new InetSocketAddress(host, port)).orElseGet(() -> new InetSocketAddress(port));
        try {
            return binder.on(address);
        } catch (IOException failure) {
            Throwable cause = Optional.ofNullable(failure.getCause()).orElse(failure);
            throw new IOException("cannot listen on " + address.getAddress().getHostAddress() + ":" + port + " ("
                    + cause.getMessage() + "): stop the process that uses the port, or choose another " + option);
        }
    }
}
