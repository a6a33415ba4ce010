package dev.fusebox.agent.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.agent.peer.LoopThread;
import dev.fusebox.agent.peer.MemberAddresses;
import dev.fusebox.agent.peer.PeerTransport;
import dev.fusebox.agent.state.ChecksummedFile;
import dev.fusebox.agent.supervisor.PatientRosters;
import dev.fusebox.agent.wire.RosterCodec;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.overlay.WatchGraph;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.roster.Session;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthority;
import dev.fusebox.proto.v1.OperatorMessage;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the heap of an agent process, with the image's JVM options, in groups that share no other member. Its peers
 * accept a TLS stream and answer the handshake, but do not join. Runs only on demand, after {@code mvn package}:
 * {@code -Dtest=AgentHeap -Dsizes=4x1000,20x8}.
 */
class AgentHeap {
    /** The lowest id, so that the agent dials all its peers. */
    private static final MemberId SELF = new MemberId("0");

    private static final Duration DAY = Duration.ofDays(1);
    private static final String JDK = System.getProperty("java.home") + "/bin/";

    private final CertificateAuthority authority = CertificateAuthority.create("cluster.local", Instant.now(), DAY);
    private final LoopThread loop = new LoopThread();
    private final Map<MemberId, PeerTransport> peers = new ConcurrentHashMap<>();
    private final Set<MemberId> connected = ConcurrentHashMap.newKeySet();

    @Test
    @Timeout(600)
    void measureTheAgentsHeapForGroupsOfDifferentSizes(@TempDir Path folder) throws Exception {
        try (loop;
                TestOperator operator = new TestOperator(0)) {
            int localPort;
            try (ServerSocket free = new ServerSocket(0)) {
                localPort = free.getLocalPort();
            }
            Process agent = start(folder, operator, localPort);
            try {
                StreamObserver<OperatorMessage> down = operator.awaitAttached();
                for (String step : System.getProperty("sizes", "1x8").split(",", -1)) {
                    String[] countAndSize = step.split("x", -1);
                    for (int i = 0; i < Integer.parseInt(countAndSize[0]); i++) {
                        Roster roster = group(Integer.parseInt(countAndSize[1]));
                        down.onNext(OperatorMessage.newBuilder()
                                .setRoster(RosterCodec.encode(roster))
                                .build());
                        for (int wait = 0; wait < 200 && connected.size() < peers.size(); wait++) {
                            agent.waitFor(50, TimeUnit.MILLISECONDS);
                        }
                    }
                    report(step, agent, localPort);
                }
            } finally {
                agent.destroyForcibly().waitFor();
                System.out.println(Files.readString(folder.resolve("log")));
            }
        }
    }

    private void report(String step, Process agent, int localPort) throws Exception {
        String histogram = new String(
                        new ProcessBuilder(JDK + "jcmd", "" + agent.pid(), "GC.class_histogram")
                                .start()
                                .getInputStream()
                                .readAllBytes(),
                        UTF_8)
                .strip();
        double live = Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)) / 1048576.0;
        System.out.printf(
                "heap: after %s, %d of %d streams, %.1f MiB live%n", step, connected.size(), peers.size(), live);
        // The largest allocation that an application can cause.
        try (var snapshot = URI.create("http://127.0.0.1:" + localPort + "/v1/groups")
                .toURL()
                .openStream()) {
            System.out.printf("heap: served a snapshot of %d bytes%n", snapshot.readAllBytes().length);
        }
    }

    private Process start(Path folder, TestOperator operator, int localPort) throws Exception {
        // With a saved certificate and no token, the agent uses TLS with peers and plain text with the operator.
        new ChecksummedFile(folder, "identity", 0x46425849, 1)
                .write(certificate(SELF).pem().getBytes(UTF_8));
        ProcessBuilder agent = new ProcessBuilder(
                JDK + "java",
                "@src/main/image/java.args",
                "-cp",
                "target/fusebox-agent/lib/*",
                "dev.fusebox.agent.Main",
                "--operator=" + operator.address(),
                "--peer-port=0",
                "--health-port=0",
                "--local-port=" + localPort,
                "--identity-dir=" + folder,
                "--state-dir=" + folder,
                "--files-dir=" + folder);
        agent.environment().putAll(Map.of("FUSEBOX_POD_UID", SELF.value(), "FUSEBOX_POD_IP", "127.0.0.1"));
        return agent.redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    /** Creates a group, and starts the members that the agent will dial. */
    private Roster group(int size) throws Exception {
        GroupEpoch epoch = new GroupEpoch("team/g" + peers.size(), 1);
        List<RosterMember> members = new ArrayList<>(List.of(member(SELF, 1)));
        while (members.size() < size) {
            members.add(member(new MemberId(UUID.randomUUID().toString()), 1));
        }
        WatchGraph graph = new WatchGraph(epoch, members, DetectionSettings.DEFAULTS.observersPerMember());
        Set<MemberId> near = new HashSet<>(graph.observersOf(SELF));
        near.addAll(graph.subjectsOf(SELF));
        graph.subjectsOf(SELF).forEach(subject -> near.addAll(graph.observersOf(subject)));
        for (int i = 1; i < size; i++) {
            MemberId id = members.get(i).id();
            if (size <= 64 || near.contains(id)) {
                members.set(i, member(id, listen(id)));
            }
        }
        return new Roster(epoch, 1, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
    }

    private static RosterMember member(MemberId id, int port) {
        return new RosterMember(id, "pod-" + id, "tls:127.0.0.1:" + port, "node-" + id, "eu-central-1a", 1);
    }

    private int listen(MemberId id) throws Exception {
        TlsCredentials credentials = new TlsCredentials(id, InstantSource.system(), refusal -> {});
        credentials.use(certificate(id));
        PeerTransport peer = new PeerTransport(
                loop.eventLoop(),
                credentials,
                input -> onInput(id, input),
                member -> true,
                member -> true,
                new MemberAddresses(() -> List.of(PatientRosters.of(0, "127.0.0.1:1", "127.0.0.1:2"))),
                System::nanoTime,
                new AgentCounters());
        peers.put(id, peer);
        return peer.listen(new InetSocketAddress("127.0.0.1", 0)).getPort();
    }

    private void onInput(MemberId id, Input input) {
        if (input instanceof Input.StreamClosed) {
            connected.remove(id);
        } else if (input instanceof Input.StreamOpened) {
            connected.add(id);
            Objects.requireNonNull(peers.get(id)).send(SELF, new Message.Hello(1, id, SELF, new Session(1, 1), 0, 0));
        }
    }

    private Credential certificate(MemberId id) {
        KeyPair keys = Credential.newKeys();
        SpiffeId name = SpiffeId.of("cluster.local", new SpiffeId.Pod("team", "default", id.value()));
        return new Credential(
                keys.getPrivate(),
                authority.issue(name, keys.getPublic(), Instant.now(), DAY),
                List.of(authority.certificate()));
    }
}
