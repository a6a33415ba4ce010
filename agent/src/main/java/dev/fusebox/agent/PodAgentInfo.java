package dev.fusebox.agent;

import com.google.common.net.InetAddresses;
import dev.fusebox.agent.application.EpochSteps;
import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.agent.operator.AgentInfo;
import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.agent.wire.RosterCodec;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.LastAnswer;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.Session;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Supplies the state of this agent that is reported to the operator. */
public final class PodAgentInfo implements AgentInfo {
    private final AgentHello self;
    private final ProtocolLoop loop;
    private final Supplier<PersistedState> store;
    private final PodLifecycle lifecycle;
    private final AgentCounters counts;
    private final BooleanSupplier certified;

    /** The pod's name, namespace and node; each may be empty. */
    public record Pod(String name, String namespace, String node) {}

    public PodAgentInfo(
            MemberId self,
            Session session,
            Pod pod,
            Optional<InetAddress> peerAddress,
            int peerPort,
            ProtocolLoop loop,
            Supplier<PersistedState> store,
            PodLifecycle lifecycle,
            AgentCounters counts,
            BooleanSupplier certified) {
        this.self = AgentHello.newBuilder()
                .setProtocolVersion(RosterCodec.PROTOCOL_VERSION)
                .setAgentVersion(Version.current())
                .setMember(self.value())
                .setNamespace(pod.namespace())
                .setPodName(pod.name())
                .setNode(pod.node())
                .setSession(GroupCodec.encode(session))
                .setPeerAddress(peerAddress.map(InetAddresses::toAddrString).orElse(""))
                .setPeerPort(peerPort)
                .build();
        this.loop = loop;
        this.store = store;
        this.lifecycle = lifecycle;
        this.counts = counts;
        this.certified = certified;
    }

    @Override
    public AgentHello self() {
        return self.toBuilder().setPeerTls(certified.getAsBoolean()).build();
    }

    @Override
    public List<GroupView> views() {
        return loop.views();
    }

    @Override
    public List<Roster> rosters() {
        return loop.rosters();
    }

    @Override
    public boolean cannotConnect(MemberId member) {
        return loop.cannotConnect(member);
    }

    @Override
    public List<GroupEpoch> tombstones() {
        return store.get().fuses().tombstones();
    }

    @Override
    public List<Evidence> ownStatements() {
        return loop.ownStatements();
    }

    @Override
    public ApplicationState application() {
        return lifecycle.applicationState();
    }

    @Override
    public SupervisorReports supervisors() {
        return lifecycle.supervisorReports();
    }

    @Override
    public List<LastAnswer> lastAnswers() {
        return loop.lastAnswers().stream()
                .filter(last -> !hasGivenUpWitness(last.request().groupEpoch()))
                .toList();
    }

    @Override
    public boolean hasGivenUpWitness(GroupEpoch epoch) {
        return lifecycle.asideMark().hasGivenUpWitness(epoch);
    }

    @Override
    public EpochSteps steps() {
        return lifecycle.application().epochSteps();
    }

    @Override
    public Optional<PaceReport> takePace() {
        return lifecycle.application().pace().takeReport(lifecycle.nowNanos());
    }

    @Override
    public boolean isEndingCommand() {
        return lifecycle.supervision().isEndingCommand();
    }

    @Override
    public IdleSummary idle() {
        return IdleSummary.newBuilder()
                .setLocalHealth(loop.localHealth())
                .setOwnStallsTotal(counts.of(MetricCounter.OWN_STALLS))
                .setApplication(application())
                .build();
    }

    @Override
    public Map<GroupEpoch, Progress> progress() {
        return loop.progressForOperator();
    }

    @Override
    public boolean holdsOut(String group) {
        return lifecycle.readiness().holdsOut(group);
    }

    @Override
    public Optional<Boolean> tookPart(GroupEpoch epoch) {
        return loop.tookPart(epoch);
    }
}
