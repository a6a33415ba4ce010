package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.agent.wire.RosterCodec;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterDiff;
import dev.fusebox.proto.v1.RosterMember;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How an agent takes rosters and their diffs, within its limits. */
class OperatorLinkRostersTest extends OperatorLinkFixture {
    OperatorLinkRostersTest() throws Exception {}

    @Test
    void agentReceivesARosterOfAThousandMembersWithTheLongestNames() throws Exception {
        Roster.Builder roster = Roster.newBuilder()
                .setGroupEpoch(GroupCodec.encode(G))
                .setRevision(1)
                .setFate(Fate.NOTIFY);
        for (int i = 0; i < 1_000; i++) {
            roster.addMembers(RosterMember.newBuilder()
                    .setId("%036d".formatted(i))
                    .setName("p".repeat(253))
                    .setAddress("[2001:0db8:0000:0000:0000:0000:0000:0001]:65535")
                    .setNode("n".repeat(253))
                    .setZone("z".repeat(63))
                    .setJoinedRevision(1));
        }
        attach(operator.address());
        operator.awaitAttached()
                .onNext(OperatorMessage.newBuilder().setRoster(roster).build());

        assertThat(nextInput())
                .isInstanceOfSatisfying(
                        Input.RosterReceived.class,
                        received -> assertThat(received.roster().size()).isEqualTo(1_000));
    }

    @Test
    void agentAtItsGroupLimitRefusesANewGroupButAcceptsKnownOnes() throws Exception {
        groups.clear();
        for (int i = 0; i < FuseTable.MAX_ADVERTISED; i++) {
            groups.add("team/g" + i);
        }
        attach(operator.address());
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        for (String group : List.of("team/one-more", "team/g7")) {
            down.onNext(OperatorMessage.newBuilder()
                    .setRoster(Roster.newBuilder()
                            .setGroupEpoch(GroupCodec.encode(new GroupEpoch(group, 1)))
                            .setRevision(1)
                            .setFate(Fate.NOTIFY))
                    .build());
        }

        assertThat(nextInput())
                .isInstanceOfSatisfying(
                        Input.RosterReceived.class,
                        received -> assertThat(received.roster().groupEpoch().group())
                                .isEqualTo("team/g7"));
    }

    @ParameterizedTest(name = "then epoch {0}, revision {1}, size {2}")
    @CsvSource({"1, 2, 3", "2, 1, 3", "2, 2, 4"})
    void agentAppliesARosterDiffAndReconnectsIfADiffDoesNotMatch(long epoch, long revision, int size) throws Exception {
        attach(operator.address());
        assertThat(operator.next().getHello().getRosterDiffs()).isTrue();
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(
                OperatorMessage.newBuilder().setRoster(roster(1, "b", "c", "d")).build());
        nextInput();
        RosterDiff.Builder diff =
                RosterDiff.newBuilder().setChanged(roster(2, "a", "d")).addRemoved("c");
        diff.setBaseEpoch(2).setBaseRevision(1).setSize(3);
        down.onNext(OperatorMessage.newBuilder().setRosterDiff(diff).build());

        assertThat(((Input.RosterReceived) nextInput()).roster().members())
                .map(member -> member.id().value() + member.joinedRevision())
                .containsExactly("a2", "b1", "d2");
        assertThat(pod.received()).as("the rules of both rosters").hasSize(2);

        diff.setBaseEpoch(epoch).setBaseRevision(revision).setSize(size);
        down.onNext(OperatorMessage.newBuilder().setRosterDiff(diff).build());
        nextOf(AgentMessage.BodyCase.HELLO);
        assertThat(inputs).isEmpty();
    }

    @Test
    void agentTakesTheRingSeedFromEachRosterAndDiff() throws Exception {
        attach(operator.address());
        assertThat(operator.next().getHello().getRingSeeds()).isTrue();
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(OperatorMessage.newBuilder()
                .setRoster(roster(1, "b", "c").setRingSeed(5))
                .build());
        assertThat(((Input.RosterReceived) nextInput()).roster().ringSeed()).isEqualTo(5);

        for (int revision = 2; revision <= 3; revision++) {
            long seed = revision == 2 ? 5 : 0;
            RosterDiff.Builder diff =
                    RosterDiff.newBuilder().setChanged(roster(revision).setRingSeed(seed));
            diff.setBaseEpoch(2).setBaseRevision(revision - 1).setSize(2);
            down.onNext(OperatorMessage.newBuilder().setRosterDiff(diff).build());
            assertThat(((Input.RosterReceived) nextInput()).roster().ringSeed()).isEqualTo(seed);
        }
    }

    @Test
    void agentLeavesAGroupThatOutgrowsItsLimitsAndReportsItRefusedUntilItFits() throws Exception {
        IntStream.range(1, AgentLimits.MAX_GROUPS).forEach(i -> groups.add("team/g" + i));
        attach(operator.address());
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(OperatorMessage.newBuilder()
                .setRoster(RosterCodec.encode(AgentLimitsTest.group("team/g", 64, "m")))
                .build());

        assertThat(nextInput()).isEqualTo(new Input.GroupRemoved("team/g"));
        assertThat(pod.received()).containsExactly("removed team/g");
        awaitRefused(List.of("team/g"));

        down.onNext(OperatorMessage.newBuilder()
                .setRosterDiff(RosterDiff.newBuilder()
                        .setBaseEpoch(1)
                        .setBaseRevision(1)
                        .setChanged(roster(2)))
                .build());
        down.onNext(OperatorMessage.newBuilder().setRoster(roster(3, "self")).build());
        assertThat(nextInput()).isInstanceOf(Input.RosterReceived.class);
        awaitRefused(List.of());
        assertThat(counts.of(DropReason.OPERATOR_MALFORMED)).isZero();
    }

    private static Roster.Builder roster(long revision, String... members) {
        Roster.Builder roster =
                Roster.newBuilder().setGroupEpoch(GroupCodec.encode(G)).setFate(Fate.NOTIFY);
        List.of(members).forEach(id -> roster.addMembersBuilder().setId(id).setJoinedRevision(revision));
        return roster.setRevision(revision);
    }

    private void awaitRefused(List<String> expected) throws InterruptedException {
        List<String> refused;
        do {
            refused = nextOf(AgentMessage.BodyCase.IDLE).getIdle().getRefusedGroupsList();
        } while (!expected.equals(refused));
    }
}
