package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.GroupEpoch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The end of a job that is too large for a full mesh: all members leave, while m0 still writes the model. */
class FinishTogetherTest {
    private static final GroupEpoch EPOCH = new GroupEpoch(VirtualGroup.GROUP, 1);

    /** A terminated agent checks this often whether it can exit, and exits after the longest wait in any case. */
    private static final int POLL_MILLISECONDS = 20;

    private static final int LONGEST_WAIT_MILLISECONDS = 1_000;

    @ParameterizedTest
    @CsvSource({"0, 0", "500, 0", "500, 500", "5000, 0"})
    void lastOf65SeesAllLeavesWithoutAnOperator(int spreadMilliseconds, int terminatedAfterMilliseconds) {
        VirtualGroup group = formed(65);
        finish(group, spreadMilliseconds, member -> {
            group.after(terminatedAfterMilliseconds, () -> terminate(group, member));
        });
        assertSeesAllOthersLeft(group, 0);
    }

    @Test
    void lastOf65SeesAllLeavesWhenTheOperatorReportsThemLate() {
        VirtualGroup group = formed(65);
        finish(group, 500, member -> {
            terminate(group, member);
            Input report = new Input.FactReported(EPOCH, m(member), Input.FactReported.Fact.POD_LEFT, "finished");
            group.after(2_500, () -> group.giveAll(report));
        });
        assertSeesAllOthersLeft(group, 0);
    }

    @Test
    void finishedMembersThatWaitSeeAllLeavesAndDoNotProbeTheLastMember() {
        VirtualGroup group = formed(65);
        finish(group, 500, member -> {});
        int probes = group.node(0).probeConnections;
        group.run(2_000);
        assertThat(group.node(0).probeConnections).isEqualTo(probes);

        group.give(0, new Input.ApplicationLeaving("done"));
        terminate(group, 0);
        group.run(500);
        IntStream.range(1, 65).forEach(member -> assertSeesAllOthersLeft(group, member));
    }

    @Test
    void membersThatFinishLateAndWaitSeeAllLeavesAfterTheirFixedContactsHaveEnded() {
        VirtualGroup group = formed(100);
        List<Integer> late = List.of(25, 50, 75, 0);
        IntStream.range(0, 100).filter(member -> !late.contains(member)).forEach(member -> {
            group.give(member, new Input.ApplicationLeaving("done"));
            terminate(group, member);
        });
        for (int member : late) {
            group.run(1_500);
            group.give(member, new Input.ApplicationLeaving("done"));
        }
        group.run(500);
        late.forEach(member -> assertSeesAllOthersLeft(group, member));
    }

    @Test
    void lastOf200SeesAllLeavesAndNoLinkCarriesMoreThanAFewTables() {
        assertFinishesWithFewTables(200);
    }

    @Test
    @Tag("long")
    void lastOf512SeesAllLeavesAndNoLinkCarriesMoreThanAFewTables() {
        assertFinishesWithFewTables(512);
    }

    private static void assertFinishesWithFewTables(int members) {
        VirtualGroup group = formed(members);
        Map<VirtualGroup.Path, Integer> tables = new HashMap<>();
        group.onSend((at, from, to, message) -> {
            if (message instanceof Message.Reliable reliable && reliable.payload() instanceof Message.LeaveTable) {
                tables.merge(new VirtualGroup.Path(from, to), 1, Integer::sum);
            }
        });
        finish(group, 500, member -> terminate(group, member));
        assertSeesAllOthersLeft(group, 0);
        assertThat(tables.values()).isNotEmpty().allMatch(count -> count <= 15);
    }

    private static VirtualGroup formed(int members) {
        VirtualGroup group = new VirtualGroup(members, members, 5);
        group.giveAll(new Input.RosterReceived(group.roster(1, 1, VirtualGroup.upTo(members))));
        group.run(1_000);
        return group;
    }

    /** Lets all members but m0 leave at random times within the spread, and runs until the group is calm. */
    private static void finish(VirtualGroup group, int spreadMilliseconds, IntConsumer afterLeave) {
        Random random = new Random(5);
        IntStream.range(1, group.nodes.size())
                .forEach(member -> group.after(random.nextInt(spreadMilliseconds + 1), () -> {
                    group.give(member, new Input.ApplicationLeaving("done"));
                    afterLeave.accept(member);
                }));
        group.run(spreadMilliseconds + 4_000);
    }

    private static void terminate(VirtualGroup group, int member) {
        group.give(member, new Input.Terminating());
        exitWhenSettled(group, member, 0);
    }

    private static void exitWhenSettled(VirtualGroup group, int member, int waitedMilliseconds) {
        if (group.node(member).member.settled() || waitedMilliseconds >= LONGEST_WAIT_MILLISECONDS) {
            group.kill(member);
        } else {
            group.after(
                    POLL_MILLISECONDS, () -> exitWhenSettled(group, member, waitedMilliseconds + POLL_MILLISECONDS));
        }
    }

    private static void assertSeesAllOthersLeft(VirtualGroup group, int member) {
        assertThat(group.burns(member)).as("burns at m%d", member).isEmpty();
        assertThat(group.view(member, VirtualGroup.GROUP).members())
                .filteredOn(view -> view.state() != MemberState.LEFT)
                .as("members that have not left for m%d", member)
                .map(view -> view.member().id())
                .containsExactly(m(member));
    }
}
