package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.TestingEnvironment;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.MemberReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an agent reports to the operator. */
class OperatorLinkReportsTest extends OperatorLinkFixture {
    OperatorLinkReportsTest() throws Exception {}

    @Test
    void helloToTheOperatorCarriesTheAgentsIdApplicationStateAndEpochs() throws Exception {
        attach(operator.address());
        AgentHello hello = operator.next().getHello();

        assertThat(hello.getMember()).isEqualTo("self");
        assertThat(hello.getApplication()).isEqualTo(ApplicationState.APPLICATION_HEALTHY);
        assertThat(hello.getGroupsList())
                .extracting(r -> r.getGroupEpoch().getEpoch() + " " + r.getFuse())
                .containsExactly("2 INTACT", "1 BURNT");
    }

    @Test
    void paceTravelsOnlyInTheSummaryOfEveryTenSeconds() throws Exception {
        TestingEnvironment time = new TestingEnvironment(input -> {});
        attach(operator.address(), time.scheduler());
        operator.next();

        loop.run(() -> time.run(9_999));
        assertThat(nextOf(AgentMessage.BodyCase.IDLE).getIdle().hasPace()).isFalse();
        loop.run(() -> time.run(1));
        assertThat(nextOf(AgentMessage.BodyCase.IDLE).getIdle().hasPace()).isTrue();
    }

    /** The first leader may have been unable to save this to the API server. */
    @Test
    void helloAfterAReconnectRepeatsTheCauseOfThePreviousEpochsBurn() throws Exception {
        GroupEpoch ended = new GroupEpoch("team/g", 1);
        BurnCause cause = BurnCause.of(BurnCause.Kind.SIGNAL, List.of(PEER), PEER, "asked for");
        GroupView intact = view;
        view = new GroupView(ended, 3, FuseState.BURNT, Optional.of(cause), List.of());
        attach(operator.address());
        GroupReport first = operator.next().getHello().getGroups(0);
        view = intact;
        operator.awaitAttached().onCompleted();

        assertThat(nextOf(AgentMessage.BodyCase.HELLO).getHello().getGroupsList())
                .filteredOn(r -> r.getGroupEpoch().getEpoch() == 1)
                .singleElement()
                .satisfies(r -> assertThat(r.getCause()).isEqualTo(first.getCause()));
        assertThat(first.getCause().getDetail()).isEqualTo("asked for");
    }

    /** A new leader has no other evidence. */
    @Test
    void agentResendsItsStandingVotesOnEachNewOperatorStream() throws Exception {
        attach(operator.address());
        for (int stream = 0; stream < 2; stream++) {
            dev.fusebox.proto.v1.Evidence first =
                    nextOf(AgentMessage.BodyCase.EVIDENCE).getEvidence();
            assertThat(first.getSubject()).isEqualTo("peer");
            assertThat(first.hasVote()).isTrue();
            assertThat(nextOf(AgentMessage.BodyCase.EVIDENCE).getEvidence().hasLossVote())
                    .isTrue();
            operator.awaitAttached().onCompleted();
        }
    }

    @Test
    void memberAndFuseTransitionsAreReportedToTheOperator() throws Exception {
        OperatorLink link = attach(operator.address());
        operator.next();
        loop.run(() -> link.onNotice(new Notice.MemberSuspected(G, PEER, 1, 4, 9_000), 0));
        loop.run(() -> link.onNotice(new Notice.FuseIntact(G, 3), 0));

        MemberReport member = nextOf(AgentMessage.BodyCase.MEMBER).getMember();
        assertThat(member.getSubject()).isEqualTo("peer");
        assertThat(member.getState()).isEqualTo(MemberReport.State.SUSPECTED);
        GroupReport group = nextOf(AgentMessage.BodyCase.GROUP).getGroup();
        assertThat(group.getRevision()).isEqualTo(3);
    }

    @Test
    void missingMemberReportSaysWhetherTheAgentCannotConnectToIt() throws Exception {
        OperatorLink link = attach(operator.address());
        operator.next();
        loop.run(() -> link.onNotice(new Notice.MemberMissing(G, PEER), 0));
        loop.run(() -> link.onNotice(new Notice.MemberMissing(G, new MemberId("late")), 0));

        MemberReport unconnected = nextOf(AgentMessage.BodyCase.MEMBER).getMember();
        assertThat(unconnected.getState()).isEqualTo(MemberReport.State.MISSING);
        assertThat(unconnected.getUnconnected()).isTrue();
        assertThat(nextOf(AgentMessage.BodyCase.MEMBER).getMember().getUnconnected())
                .isFalse();
    }

    @Test
    void healthyMemberIsReportedToTheOperatorOnlyToWithdrawASuspicion() throws Exception {
        view = MemberReportFilterTest.healthyGroup(G, 8);
        OperatorLink link = attach(operator.address());
        operator.next();
        loop.run(() -> link.onNotice(new Notice.MemberJoined(G, PEER), 0));
        loop.run(() -> link.onNotice(new Notice.MemberSuspected(G, PEER, 1, 4, 9_000), 0));
        assertThat(nextOf(AgentMessage.BodyCase.MEMBER).getMember().getState()).isEqualTo(MemberReport.State.SUSPECTED);

        loop.run(() -> link.onNotice(new Notice.MemberRefuted(G, PEER), 0));
        assertThat(nextOf(AgentMessage.BodyCase.MEMBER).getMember().getState()).isEqualTo(MemberReport.State.HEALTHY);
    }
}
