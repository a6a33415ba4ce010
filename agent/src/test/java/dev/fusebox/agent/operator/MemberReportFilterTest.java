package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.MemberReport.State;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberReportFilterTest {
    private static final GroupEpoch G = new GroupEpoch("team/g", 2);
    private static final GroupView LARGE = healthyGroup(G, 300);

    /** The last member by zone and node, and so no witness. */
    private static final String ORDINARY = "m98";

    /** Returns a group whose member i is in zone i % 3. */
    static GroupView healthyGroup(GroupEpoch in, int size) {
        List<MemberView> members = IntStream.range(0, size)
                .mapToObj(i -> new RosterMember(new MemberId("m" + i), "", "", "n" + i, "z" + i % 3, 1))
                .map(member -> new MemberView(member, MemberState.HEALTHY, Optional.empty(), 0, 0, 5, false, List.of()))
                .toList();
        return new GroupView(in, 1, FuseState.INTACT, Optional.empty(), members);
    }

    private static MemberReportFilter filter(String self, GroupView view, Evidence... own) {
        return new MemberReportFilter(new TestingAgent(self, List.of(view), List.of(own)));
    }

    private static MemberReport report(String subject, State state) {
        return MemberReport.newBuilder().setSubject(subject).setState(state).build();
    }

    private static List<Integer> reporters(GroupView view, MemberReport report) {
        return IntStream.range(0, view.members().size())
                .filter(i -> filter("m" + i, view).admit(G, report))
                .boxed()
                .toList();
    }

    @Test
    void inASmallGroupEveryMemberReportsAFailureAndNoneReportsALeave() {
        assertThat(reporters(healthyGroup(G, 64), report("x", State.FAILED))).hasSize(64);
        assertThat(reporters(healthyGroup(G, 64), report("x", State.HAS_LEFT))).isEmpty();
    }

    @Test
    void inALargeGroupOnly64MembersSpreadOverTheZonesReportFailures() {
        List<Integer> witnesses = reporters(LARGE, report("x", State.FAILED));

        assertThat(witnesses).hasSize(64).isEqualTo(reporters(LARGE, report("y", State.MISSING)));
        assertThat(List.of(0, 1, 2))
                .allSatisfy(zone ->
                        assertThat(witnesses).filteredOn(i -> i % 3 == zone).hasSizeBetween(21, 22));
    }

    @Test
    void observerReportsASuspectedMemberUntilItIsHealthyAgain() {
        MemberReportFilter filter = filter(ORDINARY, LARGE);

        assertThat(filter.admit(G, report("m1", State.FAILED))).isFalse();
        assertThat(filter.admit(G, report("m1", State.SUSPECTED))).isTrue();
        filter.retain(List.of(LARGE));
        assertThat(filter.admit(G, report("m1", State.FAILED))).isTrue();
        assertThat(filter.admit(G, report("m1", State.HEALTHY))).isTrue();
        assertThat(filter.admit(G, report("m1", State.HEALTHY))).isFalse();
    }

    @Test
    void memberOfALargeGroupReportsItsOwnObservationsEvenIfNotAChosenWitness() {
        Evidence vote = new Evidence(G, new MemberId(ORDINARY), new MemberId("m1"), 1, 1, new Evidence.Vote(9, 1));
        MemberReportFilter filter = filter(ORDINARY, LARGE, vote);

        assertThat(List.of(
                        report(ORDINARY, State.FAILED),
                        report("m1", State.FAILED),
                        report("m2", State.MISSING).toBuilder()
                                .setUnconnected(true)
                                .build(),
                        report("m3", State.HEALTHY).toBuilder()
                                .addBlindObservers("m4")
                                .build()))
                .allMatch(report -> filter.admit(G, report));
    }

    private record TestingAgent(String id, List<GroupView> views, List<Evidence> ownStatements) implements AgentInfo {
        @Override
        public AgentHello self() {
            return AgentHello.newBuilder().setMember(id).build();
        }

        @Override
        public List<Roster> rosters() {
            return List.of();
        }

        @Override
        public boolean cannotConnect(MemberId member) {
            return false;
        }

        @Override
        public List<GroupEpoch> tombstones() {
            return List.of();
        }

        @Override
        public ApplicationState application() {
            return ApplicationState.APPLICATION_HEALTHY;
        }

        @Override
        public IdleSummary idle() {
            return IdleSummary.getDefaultInstance();
        }
    }
}
