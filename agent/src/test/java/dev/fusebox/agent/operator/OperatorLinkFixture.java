package dev.fusebox.agent.operator;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.peer.LoopThread;
import dev.fusebox.agent.pod.CaseSubject;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.PaceReport;
import io.grpc.InsecureChannelCredentials;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** A link from an agent to a fake operator on the loopback. */
@Timeout(60)
abstract class OperatorLinkFixture {
    static final GroupEpoch G = new GroupEpoch("team/g", 2);
    static final MemberId PEER = new MemberId("peer");

    final LoopThread loop = new LoopThread();
    final AgentCounters counts = new AgentCounters();
    final BlockingQueue<Input> inputs = new LinkedBlockingQueue<>();
    final TestPod pod = new TestPod();
    final List<String> groups = new CopyOnWriteArrayList<>(List.of("team/g"));
    final TestOperator operator = new TestOperator(0);
    volatile GroupView view = new GroupView(G, 3, FuseState.INTACT, Optional.empty(), List.of());

    OperatorLinkFixture() throws Exception {}

    @AfterEach
    void close() throws Exception {
        operator.close();
        loop.close();
    }

    /** An agent with one intact group and one tombstone. */
    private final class TestAttachment implements AgentInfo {
        @Override
        public AgentHello self() {
            return AgentHello.newBuilder().setMember("self").build();
        }

        @Override
        public List<GroupView> views() {
            return List.of(view);
        }

        @Override
        public List<dev.fusebox.core.roster.Roster> rosters() {
            return groups.stream()
                    .map(name -> AgentLimitsTest.group(name, 8, name))
                    .toList();
        }

        @Override
        public boolean cannotConnect(MemberId member) {
            return member.equals(PEER);
        }

        @Override
        public List<GroupEpoch> tombstones() {
            return List.of(new GroupEpoch("team/g", 1));
        }

        @Override
        public List<Evidence> ownStatements() {
            return List.of(statement(new Evidence.Vote(9_000, 3)), statement(new Evidence.LossVote()));
        }

        @Override
        public ApplicationState application() {
            return ApplicationState.APPLICATION_HEALTHY;
        }

        @Override
        public IdleSummary idle() {
            return IdleSummary.getDefaultInstance();
        }

        @Override
        public Optional<PaceReport> takePace() {
            return Optional.of(PaceReport.getDefaultInstance());
        }
    }

    /** Records the commands that it receives. */
    final class TestPod implements OperatorCommandListener {
        private final List<String> received = new CopyOnWriteArrayList<>();

        List<String> received() throws Exception {
            loop.run(() -> {});
            return received;
        }

        @Override
        public void rules(PodRules rules) {
            received.add("rules " + rules.groupEpoch().group() + "#"
                    + rules.groupEpoch().epoch() + " after " + inputs.size() + " inputs");
        }

        @Override
        public void removed(String group) {
            received.add("removed " + group);
        }

        @Override
        public void order(dev.fusebox.agent.pod.RestartOrder order) {
            received.add("order " + order.id());
        }

        @Override
        public void watch(List<CaseSubject> subjects) {
            subjects.forEach(s -> received.add("watch " + s.member()));
        }
    }

    OperatorLink attach(String address) throws Exception {
        return attach(address, DelayScheduler.on(loop.eventLoop()));
    }

    OperatorLink attach(String address, DelayScheduler scheduler) throws Exception {
        OperatorLink link = new OperatorLink(
                scheduler,
                address,
                new OperatorChannels(loop.eventLoop(), InsecureChannelCredentials::create)::open,
                new TestAttachment(),
                inputs::add,
                pod,
                System::nanoTime,
                counts,
                new SplittableRandom(1));
        loop.run(link::start);
        return link;
    }

    Input nextInput() throws InterruptedException {
        Input next = inputs.poll(30, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("no input in 30 s");
        }
        return next;
    }

    AgentMessage nextOf(AgentMessage.BodyCase wanted) throws InterruptedException {
        AgentMessage next = operator.next();
        while (next.getBodyCase() != wanted) {
            next = operator.next();
        }
        return next;
    }

    private static Evidence statement(Evidence.Statement what) {
        return new Evidence(G, new MemberId("self"), PEER, 4, 1, what);
    }
}
