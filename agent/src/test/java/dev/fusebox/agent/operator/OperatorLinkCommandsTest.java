package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.CaseWatch;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReportedFact;
import dev.fusebox.proto.v1.RestartOrder;
import dev.fusebox.proto.v1.Roster;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the operator's facts and commands reach the protocol and the pod. */
class OperatorLinkCommandsTest extends OperatorLinkFixture {
    OperatorLinkCommandsTest() throws Exception {}

    @Test
    void listOfLeavesGivesOneInputForEach() throws Exception {
        attach(operator.address());
        assertThat(operator.next().getHello().getLeaveLists()).isTrue();
        ReportedFact.Builder fact = ReportedFact.newBuilder()
                .setKind(ReportedFact.Kind.POD_LEFT)
                .setMember("peer")
                .addOtherMembers("self");
        fact.getGroupEpochBuilder().setGroup(G.group()).setEpoch(G.epoch());
        operator.awaitAttached()
                .onNext(OperatorMessage.newBuilder().setFact(fact).build());

        assertThat(List.of(nextInput(), nextInput()))
                .containsExactly(
                        new Input.FactReported(G, PEER, Input.FactReported.Fact.POD_LEFT, ""),
                        new Input.FactReported(G, new MemberId("self"), Input.FactReported.Fact.POD_LEFT, ""));
    }

    @Test
    void agentDeliversValidOperatorMessagesAndCountsMalformedOnes() throws Exception {
        attach(operator.address());
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(OperatorMessage.getDefaultInstance());
        down.onNext(OperatorMessage.newBuilder()
                .setRoster(Roster.getDefaultInstance())
                .build());
        down.onNext(OperatorMessage.newBuilder()
                .setGroupRemoved(GroupRemoved.newBuilder().setGroup("team/g"))
                .build());

        assertThat(nextInput()).isEqualTo(new Input.GroupRemoved("team/g"));
        assertThat(counts.of(DropReason.OPERATOR_MALFORMED)).isEqualTo(2);
    }

    @Test
    void operatorCommandsReachThePodInOrderWithRestartRulesBeforeTheirRoster() throws Exception {
        attach(operator.address());
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(OperatorMessage.newBuilder()
                .setRoster(Roster.newBuilder()
                        .setGroupEpoch(GroupCodec.encode(G))
                        .setRevision(1)
                        .setFate(Fate.RESTART_CONTAINERS))
                .build());
        down.onNext(OperatorMessage.newBuilder()
                .setRestart(RestartOrder.newBuilder().setId("17-1").setMember("self"))
                .build());
        down.onNext(OperatorMessage.newBuilder()
                .setCases(CaseWatch.newBuilder()
                        .addSubjects(CaseWatch.Subject.newBuilder().setMember("peer")))
                .build());
        down.onNext(OperatorMessage.newBuilder()
                .setGroupRemoved(GroupRemoved.newBuilder().setGroup("team/g"))
                .build());

        assertThat(nextInput()).isInstanceOf(Input.RosterReceived.class);
        assertThat(nextInput()).isEqualTo(new Input.GroupRemoved("team/g"));
        assertThat(pod.received())
                .containsExactly("rules team/g#2 after 0 inputs", "order 17-1", "watch peer", "removed team/g");
    }
}
