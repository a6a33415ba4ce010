package dev.fusebox.load.agents;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.LabelRequirement;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.Scheduling;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.ingest.AgentAttachGate;
import dev.fusebox.operator.ingest.AgentGateway;
import dev.fusebox.operator.ingest.TransportCredentials;
import dev.fusebox.operator.loop.HubLoop;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.Refusal;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The operator's own hub and gateway on loopback; each status counts as written at once. */
final class TestingOperator implements AutoCloseable {
    private static final int HANG_SECONDS = 30;
    private static final String NAMESPACE = "shop";
    private static final String GROUP = "cart";

    /** The key of the only group. */
    static final String KEY = NAMESPACE + "/" + GROUP;

    private static final String UID = "uid-of-cart";

    // The hub and its sender refer to each other.
    private volatile Optional<AgentGateway> sender = Optional.empty();
    private volatile Optional<HubLoop> self = Optional.empty();
    private final BlockingQueue<GroupState> states = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> refused = new LinkedBlockingQueue<>();
    private final HubLoop hub;
    private final AgentGateway gateway;

    TestingOperator() throws IOException {
        hub = new HubLoop(
                Grants.DEFAULT,
                () -> new Moment(System.nanoTime(), Instant.EPOCH, true, 0),
                orders -> job -> Result.DONE,
                new HubLoop.Outputs(
                        push -> sender.ifPresent(g -> g.push(push.uid(), push.message())),
                        question -> {},
                        this::news,
                        (group, happening) -> {},
                        (uid, reason) -> refused.add(reason.text())));
        self = Optional.of(hub);
        gateway = new AgentGateway(
                0,
                TransportCredentials.insecure(),
                hub,
                AgentAttachGate.OPEN,
                (uid, reason) -> refused.add(reason.text()),
                uid -> hub.submit(new HubInput.AgentQuarantined(uid)),
                List.of(),
                System::nanoTime);
        sender = Optional.of(gateway);
    }

    /** Makes the hub the leader of a new group of these pods. */
    void leads(List<Member> members) {
        hub.submit(new HubInput.RoleChanged(true));
        members.forEach(member -> hub.submit(new HubInput.PodChanged(pod(member))));
        observe(new EpochState(0, Fuse.NONE));
    }

    /** Simulates a new leader, which has no agents attached and starts from this status. */
    void restartAsLeader(EpochState stored) {
        hub.submit(new HubInput.RoleChanged(false));
        gateway.dismissAll(all -> Refusal.newBuilder().setReason("a test").build());
        hub.submit(new HubInput.RoleChanged(true));
        states.clear();
        observe(stored);
    }

    private void observe(EpochState stored) {
        hub.submit(new HubInput.GroupRead(
                new GroupSpec(
                        NAMESPACE,
                        GROUP,
                        UID,
                        1,
                        List.of(new LabelRequirement("app", LabelRequirement.Operator.IN, List.of(GROUP))),
                        2,
                        false,
                        Detection.newBuilder()
                                .setDetector(Detection.Detector.PHI_ACCRUAL)
                                .setHeartbeatIntervalMilliseconds(200)
                                .setPhiThresholdMilli(8_000)
                                .setObserversPerMember(5)
                                .setSuspicionTimeoutMilliseconds(250)
                                .setStartupGraceSeconds(30)
                                .build(),
                        Fate.NOTIFY,
                        false,
                        true,
                        RemediationPolicy.DEFAULT,
                        Optional.empty(),
                        "",
                        false,
                        false,
                        false,
                        Optional.empty()),
                RestoredStatus.of(stored),
                Optional.empty()));
    }

    static Member member(int number) {
        return new Member("uid-" + number, NAMESPACE, "cart-" + number, "node-" + number);
    }

    String address() {
        return "127.0.0.1:" + gateway.port();
    }

    /** Waits for the next state that matches. */
    GroupState awaitState(Predicate<GroupState> wanted) throws InterruptedException {
        while (true) {
            GroupState next = states.poll(HANG_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                throw new AssertionError(
                        "no such state; newest: " + hub.hub().published(KEY, UID) + ", refused: " + refused);
            }
            if (wanted.test(next)) {
                return next;
            }
        }
    }

    /** Returns the reasons for all refused messages so far. */
    List<String> refused() {
        return List.copyOf(refused);
    }

    private void news(String key) {
        self.flatMap(h -> h.hub().published(key, UID)).ifPresent(state -> {
            states.add(state);
            self.ifPresent(h -> h.submit(new HubInput.EpochStored(key, UID, state.life())));
        });
    }

    private static PodFact pod(Member member) {
        return new PodFact(
                member.uid(),
                member.namespace(),
                member.name(),
                Map.of("app", GROUP),
                member.node(),
                "",
                "10.0.0.1",
                PodFact.DEFAULT_PEER_PORT,
                false,
                true,
                false,
                false,
                false,
                true,
                ConditionStatus.TRUE,
                PodFact.Containers.RUNNING,
                CommandFact.PLAIN,
                Owner.NONE,
                false,
                false,
                Scheduling.PLAIN,
                List.of(),
                Optional.empty());
    }

    @Override
    public void close() {
        gateway.close();
        hub.close();
    }
}
