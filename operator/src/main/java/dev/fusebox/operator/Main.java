package dev.fusebox.operator;

import dev.fusebox.operator.connection.WatchMonitor;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.identity.LabelledNamespaces;
import dev.fusebox.operator.ingest.AgentAttachGate;
import dev.fusebox.operator.ingest.AgentGateway;
import dev.fusebox.operator.ingest.KeyedFingerprints;
import dev.fusebox.operator.kubernetes.GroupReconciler;
import dev.fusebox.operator.kubernetes.definition.DefinitionCheck;
import dev.fusebox.operator.kubernetes.events.EventQueue;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.ExitAnswers;
import dev.fusebox.operator.kubernetes.requests.KubernetesApi;
import dev.fusebox.operator.kubernetes.requests.MarkRequests;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.kubernetes.watches.DeniedPermissions;
import dev.fusebox.operator.kubernetes.watches.RbacPermission;
import dev.fusebox.operator.leader.LeaderCandidate;
import dev.fusebox.operator.leader.Leadership;
import dev.fusebox.operator.leader.Redirects;
import dev.fusebox.operator.leader.ReplicaIdentity;
import dev.fusebox.operator.leader.TakeoverCalls;
import dev.fusebox.operator.loop.HubLoop;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.status.EventComposer;
import dev.fusebox.operator.worker.MarkWorker;
import dev.fusebox.operator.worker.RepairWorker;
import dev.fusebox.operator.worker.TcpPorts;
import dev.fusebox.operator.workload.sync.GroupsByLabel;
import dev.fusebox.operator.workload.sync.PodIndex;
import dev.fusebox.proto.v1.Refusal;
import dev.fusebox.proto.v1.Takeover;
import dev.fusebox.proto.v1.TakeoverReply;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The operator's command line and wiring. */
@Command(
        name = "fusebox-operator",
        mixinStandardHelpOptions = true,
        versionProvider = Main.Version.class,
        subcommands = CleanNodesCommand.class,
        description =
                "Sends each FailureGroup's roster to its agents, writes its status, and repairs failed members if allowed.")
public final class Main implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    /** Time allowed for shutdown; shorter than the pod's grace period. */
    private static final long SHUTDOWN_MILLISECONDS = 10_000;

    @Option(
            names = "--insecure",
            description = "Without --trust-domain: accept agents over plain text, without verifying their identity.")
    private boolean insecure;

    @Option(
            names = "--trust-domain",
            description = "Give agents certificates of this domain, such as cluster.local, and accept only TLS.")
    private Optional<String> trustDomain = Optional.empty();

    @Option(names = "--agents-port", defaultValue = "7443", description = "Port for agents (default ${DEFAULT-VALUE}).")
    private int agentsPort;

    @Option(
            names = "--metrics-port",
            defaultValue = "9090",
            description = "Port of /metrics (default ${DEFAULT-VALUE}).")
    private int metricsPort;

    @Option(
            names = "--metrics-authorization",
            description = "Require HTTPS, and a bearer token that is allowed to GET /metrics.")
    private boolean metricsAuthorization;

    @Option(
            names = "--probes-port",
            defaultValue = "8081",
            description = "Port of /healthz and /readyz (default ${DEFAULT-VALUE}).")
    private int probesPort;

    @Option(
            names = "--watch-namespaces",
            split = ",",
            description = "Namespaces to watch, separated by commas (default: all).")
    private List<String> watchNamespaces = List.of();

    @Option(
            names = "--node-action-namespaces",
            split = ",",
            description =
                    "Namespaces whose groups may act on nodes, separated by commas. * lets all act on dead nodes.")
    private List<String> nodeActionNamespaces = List.of();

    @Option(
            names = "--unattended-namespaces",
            split = ",",
            description = "Namespaces whose groups with remediation.replace may remove pods and taint nodes.")
    private List<String> unattendedNamespaces = List.of();

    @Option(names = "--no-pod-actions", description = "Remove no pods, except for --unattended-namespaces.")
    private boolean noPodActions;

    @Option(
            names = "--no-avoid-bad-nodes",
            description = "Give bad nodes no PreferNoSchedule taint, and remove those that exist.")
    private boolean noAvoidBadNodes;

    @Option(
            names = "--no-leader-election",
            description = "Lead without an election. Only for a single replica that may not use Leases.")
    private boolean noLeaderElection;

    @Option(names = "--no-groups-by-label", description = "Create no FailureGroups for labelled workloads.")
    private boolean noGroupsByLabel;

    // These components depend on each other in a cycle, so each is empty until it has been created.
    private final PodIndex pods = new PodIndex();
    private volatile Optional<AgentGateway> gateway = Optional.empty();
    private volatile Optional<GroupReconciler> reconciler = Optional.empty();
    private volatile Optional<ControllerManager> cluster = Optional.empty();
    private volatile Optional<DefinitionCheck> definition = Optional.empty();
    private volatile Optional<HubLoop> loop = Optional.empty();

    /** What {@code --version} prints. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {version()};
        }
    }

    /** Runs the operator and exits with its exit code. */
    public static void main(String[] args) {
        // gRPC logs through java.util.logging, whose own handler ignores the levels and the format of logback.xml.
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        System.exit(new CommandLine(new Main()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!insecure && trustDomain.isEmpty()) {
            System.err.println("fusebox-operator: pass --trust-domain DOMAIN for TLS, or --insecure for plain text");
            return 2;
        }
        CountDownLatch stop = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        Thread runner = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stop.countDown();
            runner.interrupt();
            try {
                // Joining the main thread would hang: it calls System.exit, which waits for this hook.
                ended.await(SHUTDOWN_MILLISECONDS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException late) {
                Thread.currentThread().interrupt();
            }
        }));
        try {
            run(stop);
        } finally {
            ended.countDown();
        }
        return 0;
    }

    private void run(CountDownLatch stop) throws IOException {
        String instance = Optional.ofNullable(System.getenv("HOSTNAME")).orElse("fusebox-operator");
        LongSupplier clock = System::nanoTime;
        Clock wall = Clock.systemUTC();
        Leadership leadership = noLeaderElection ? Leadership.alone(clock) : new Leadership(clock);
        DeniedPermissions rights =
                new DeniedPermissions(missing -> loop.ifPresent(hub -> hub.submit(new HubInput.RightsMissing(
                        missing.stream().collect(Collectors.toMap(RbacPermission::text, RbacPermission::neededIn))))));
        WatchMonitor watches = new WatchMonitor(ApiClient.TIMEOUT, clock);
        Supplier<Moment> moments = () -> new Moment(
                clock.getAsLong(),
                wall.instant(),
                leadership.isLeader() && watches.areCurrent(),
                leadership.sinceNanos());
        Liveness liveness = new Liveness(clock);
        ReplicaIdentity configured = ReplicaIdentity.of(System.getenv(), agentsPort);
        Redirects redirects = new Redirects(leadership, configured.address(), new Random());
        String namespace = configured.namespace();
        try (KubernetesClient client = ApiClient.create(Config.autoConfigure(null), watches);
                Candidacy candidacy = new Candidacy(noLeaderElection);
                EventQueue events = new EventQueue(client, leadership::isLeader, instance, wall);
                OperatorMetrics monitoring = new OperatorMetrics(
                        metricsPort,
                        metricsAuthorization
                                ? Optional.of(
                                        new MetricsAuthorizer(token -> MetricsAuthorizer.mayRead(client, token), clock))
                                : Optional.empty(),
                        probesPort,
                        version(),
                        this::unready,
                        liveness::fault);
                HubLoop hub =
                        new HubLoop(
                                new Grants(
                                        Set.copyOf(nodeActionNamespaces),
                                        Set.copyOf(unattendedNamespaces),
                                        !noPodActions,
                                        !nodeActionNamespaces.isEmpty(),
                                        !noAvoidBadNodes),
                                moments,
                                orders -> liveness.timed(new RepairWorker(
                                        new KubernetesApi(client, namespace, instance, candidacy::holdsLease),
                                        orders,
                                        moments)::run),
                                new MarkWorker(
                                        new MarkRequests(ApiRequests.of(client), client.getKubernetesSerialization()),
                                        new TcpPorts(),
                                        System.getenv().getOrDefault("NODE_NAME", ""),
                                        moments)::run,
                                outputs(
                                        new KubernetesApi(client, namespace, instance, candidacy::holdsLease),
                                        monitoring,
                                        events));
                TransportSecurity security = security(client, instance, hub.hub(), monitoring, clock, wall);
                AgentGateway agents = new AgentGateway(
                        agentsPort,
                        security.credentials(),
                        new KeyedFingerprints(hub, security::sharedSecret),
                        admission(redirects, hub.hub()),
                        monitoring::dropped,
                        uid -> hub.submit(new HubInput.AgentQuarantined(uid)),
                        security.services(TakeoverCalls.service(candidacy::onTakeover)),
                        clock)) {
            loop = Optional.of(hub);
            gateway = Optional.of(agents);
            GroupReconciler groups = new GroupReconciler(
                    leadership::isLeader,
                    leadership::hasTerm,
                    hub,
                    pods,
                    events,
                    rights,
                    trustDomain.isPresent(),
                    wall);
            reconciler = Optional.of(groups);
            monitoring.watch(hub, groups, leadership);
            LOG.info(
                    "fusebox-operator {} accepts agents on port {} ({})",
                    version(),
                    agents.port(),
                    trustDomain.isEmpty() ? "plain text" : "only TLS");
            LeaderHandover handover = new LeaderHandover(redirects, hub, agents, groups, events);
            ReplicaIdentity replica = ReplicaIdentity.of(System.getenv(), agents.port());
            Thread workloads = workloadThread(
                    client, groups, events, () -> stop.getCount() > 0 && leadership.isLeader() && watches.areCurrent());
            try (ControllerManager running = new ControllerManager(client, Set.copyOf(watchNamespaces), groups)) {
                cluster = Optional.of(running);
                liveness.checkHub(hub::lagNanos);
                liveness.checkElection(candidacy::lagNanos);
                liveness.check(running::fault);
                liveness.check(events::fault);
                liveness.check(() -> watches.abandoned().map(path -> "the watch of " + path + " has stopped"));
                DefinitionCheck check = new DefinitionCheck(client, Duration.ofSeconds(1));
                definition = Optional.of(check);
                check.await();
                running.start();
                running.awaitSynced();
                workloads.start();
                liveness.check(() -> workloads.isAlive() || stop.getCount() == 0
                        ? Optional.empty()
                        : Optional.of("the thread that creates groups has ended"));
                if (noLeaderElection) {
                    handover.leading(leadership.term());
                } else {
                    TakeoverCalls calls = new TakeoverCalls(() -> security.toReplica(wall));
                    candidacy.start(replica.candidate(client, rights, calls, leadership, handover, clock, wall));
                }
                stop.await();
            } catch (InterruptedException ended) {
                LOG.info("shutting down");
            }
            workloads.interrupt();
            handover.ending();
        }
    }

    private Thread workloadThread(
            KubernetesClient client, GroupReconciler groups, EventQueue events, BooleanSupplier mayWrite) {
        GroupsByLabel.Environment environment = new GroupsByLabel.Environment(
                !noGroupsByLabel,
                unattendedNamespaces::contains,
                ApiRequests.of(client),
                events::offer,
                loop.orElseThrow()::submit,
                mayWrite,
                System::nanoTime,
                Instant::now,
                Math::random);
        return Thread.ofPlatform()
                .daemon()
                .name("workloads")
                .unstarted(new GroupsByLabel(pods, groups::cached, environment)::run);
    }

    private Optional<String> unready() {
        return cluster.filter(ControllerManager::synced).isPresent()
                ? Optional.empty()
                : definition
                        .flatMap(DefinitionCheck::obstacle)
                        .or(() -> Optional.of("the operator is still reading from the API server"));
    }

    private HubLoop.Outputs outputs(KubernetesApi api, OperatorMetrics monitoring, EventQueue events) {
        Consumer<AgentPush> agents = push -> gateway.ifPresent(g -> g.push(push.uid(), push.message()));
        return new HubLoop.Outputs(
                agents,
                new ExitAnswers(api::pod, ExitAnswers.boundedExecutor(), agents)::answer,
                key -> reconciler.ifPresent(r -> r.enqueue(key)),
                (group, event) -> {
                    monitoring.count(event);
                    events.offer(group.namespace(), group.name(), group.uid(), EventComposer.of(event));
                },
                (uid, reason) -> {
                    monitoring.dropped(uid, reason);
                    gateway.ifPresent(g -> g.refused(uid, reason));
                },
                reported -> pods.reported(reported.uid(), reported.report()));
    }

    /** Returns the admission rules. */
    private AgentAttachGate admission(Redirects redirects, Hub hub) {
        return new AgentAttachGate() {
            @Override
            public Optional<Refusal> refusal() {
                return redirects.onAttach();
            }

            @Override
            public Map<String, String> neededAgents() {
                return hub.neededAgents();
            }
        };
    }

    private TransportSecurity security(
            KubernetesClient client,
            String instance,
            Hub hub,
            OperatorMetrics monitoring,
            LongSupplier clock,
            Clock wall) {
        return trustDomain
                .map(domain -> new TransportSecurity(
                        domain,
                        client,
                        ReplicaIdentity.of(System.getenv(), agentsPort).namespace(),
                        instance,
                        watchNamespaces.isEmpty()
                                ? new LabelledNamespaces(client, hub::namespaces, clock)
                                : hub::namespaces,
                        monitoring::refused,
                        clock,
                        wall))
                .orElseGet(() -> new TransportSecurity(client, hub::certifiableNamespaces, wall));
    }

    /** Holds the leader candidate once it exists. Closed after everything that writes, and before the client. */
    private static final class Candidacy implements AutoCloseable {
        private final boolean alone;
        private volatile Optional<LeaderCandidate> candidate = Optional.empty();

        Candidacy(boolean alone) {
            this.alone = alone;
        }

        /** Returns whether this replica holds the Lease, by a fresh read from the API server. */
        Read<Boolean> holdsLease() {
            return candidate
                    .map(c -> c.holdsLease()
                            .<Read<Boolean>>map(Read.Found::new)
                            .orElseGet(() -> new Read.Unknown<>("the Lease could not be read")))
                    .orElseGet(() -> new Read.Found<>(alone));
        }

        long lagNanos() {
            return candidate.map(LeaderCandidate::lagNanos).orElse(0L);
        }

        TakeoverReply onTakeover(Takeover takeover) {
            return candidate.map(c -> c.onTakeover(takeover)).orElseGet(TakeoverReply::getDefaultInstance);
        }

        void start(LeaderCandidate now) {
            candidate = Optional.of(now);
            now.start();
        }

        @Override
        public void close() {
            candidate.ifPresent(LeaderCandidate::close);
        }
    }

    /** Returns the pom's revision from the jar's manifest. Classes outside a jar have no version. */
    private static String version() {
        return Optional.ofNullable(Main.class.getPackage().getImplementationVersion())
                .orElse("development");
    }
}
