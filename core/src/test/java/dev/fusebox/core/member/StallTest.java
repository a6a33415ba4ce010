package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.EPOCH;
import static dev.fusebox.core.member.LoneMember.list;
import static dev.fusebox.core.member.LoneMember.peer;
import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message.EpochList;
import dev.fusebox.core.message.Message.Heartbeat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a stall of its loop, a member cannot know what it missed. */
class StallTest {
    private static final long MS = 1_000_000L;

    /** In a group of three, just awake, with peers that do not answer by themselves. */
    private static LoneMember stalled() {
        LoneMember lone = LoneMember.formed(3);
        lone.talking.clear();
        lone.stall(1_300);
        lone.log.clear();
        lone.give(new Input.TimerFired());
        return lone;
    }

    private static long question(LoneMember lone) {
        List<EpochList> lists = lone.sent(EpochList.class);
        return lists.get(lists.size() - 1).nonce();
    }

    @Test
    void memberAsksEveryPeerToRevalidateTheEpochAfterItsOwnStall() {
        LoneMember lone = stalled();
        assertThat(lone.counted(MetricCounter.OWN_STALLS)).isEqualTo(1);
        assertThat(lone.sent(EpochList.class)).hasSize(2).allMatch(l -> l.reply() && l.validating() && l.nonce() != 0);
    }

    @Test
    void stalledMemberSendsNoHeartbeatsUntilAPeerConfirmsTheEpoch() {
        LoneMember lone = stalled();
        lone.run(450);
        assertThat(lone.sent(Heartbeat.class)).isEmpty();
        lone.receive(peer(1), list(false, question(lone), EPOCH));
        lone.run(10);
        assertThat(lone.sent(Heartbeat.class)).hasSize(2);
    }

    @Test
    void stalledMemberIgnoresEpochConfirmationsWithoutItsCurrentNonce() {
        LoneMember lone = stalled();
        lone.receive(peer(1), list(false, 0, EPOCH));
        lone.receive(peer(1), list(false, question(lone) + 2, EPOCH));
        lone.run(200);
        assertThat(lone.sent(Heartbeat.class)).isEmpty();
    }

    @Test
    void stalledMemberNeedsAllPeersToConfirmTheEpochWhenTheyStalledToo() {
        LoneMember lone = stalled();
        lone.receive(peer(1), list(true, question(lone), EPOCH));
        lone.run(50);
        assertThat(lone.sent(Heartbeat.class)).isEmpty();
        lone.receive(peer(2), list(true, question(lone), EPOCH));
        lone.run(50);
        assertThat(lone.sent(Heartbeat.class)).isNotEmpty();
    }

    @Test
    void stalledMemberBurnsTheEpochWhenAPeersAnswerNoLongerListsIt() {
        LoneMember lone = stalled();
        lone.receive(peer(1), list(false, question(lone)));
        assertThat(lone.view().fuse()).isEqualTo(FuseState.BURNT);
        assertThat(lone.told(Notice.FuseBurnt.class)).hasSize(1);
    }

    @Test
    void stalledMemberBurnsTheEpochWhenNoPeerAnswersWithinTheIsolationTimeout() {
        LoneMember lone = stalled();
        lone.run(1_160);
        assertThat(lone.view().fuse()).isEqualTo(FuseState.BURNT);
    }

    /** Messages sent during the stall wait in the sockets, so the peers were not silent. */
    @Test
    void memberDoesNotProbePeersForSilenceCausedByItsOwnStall() {
        LoneMember lone = stalled();
        assertThat(lone.counted(MetricCounter.PROBE_ROUNDS)).isZero();
        lone.receive(peer(1), list(false, question(lone), EPOCH));
        lone.talking.addAll(List.of(peer(1), peer(2)));
        lone.run(1_000);
        assertThat(lone.counted(MetricCounter.PROBE_ROUNDS)).isZero();
    }

    @Test
    void shortPausesRaiseTheLocalHealthScoreButDoNotCountAsStalls() {
        LoneMember lone = LoneMember.formed(3);
        for (int i = 1; i <= 4; i++) {
            lone.now = lone.member.nextDeadlineNanos() + 150 * MS;
            lone.give(new Input.TimerFired());
            assertThat(lone.member.localHealth()).isEqualTo(i);
        }
        assertThat(lone.counted(MetricCounter.OWN_STALLS)).isZero();
    }

    @Test
    void stalledMemberDoesNotVouchForAPeerItHasNotHeardSinceTheStall() {
        LoneMember lone = stalled();
        lone.receive(peer(1), list(false, question(lone), EPOCH));
        lone.receive(peer(1), lone.vote(peer(1), peer(2), 1, 0));
        assertThat(lone.sent(Evidence.class)).isEmpty();
    }

    @Test
    void onePauseRaisesTheLocalHealthScoreOnceHoweverManyInputsWereQueued() {
        LoneMember lone = LoneMember.formed(3);
        long late = lone.member.nextDeadlineNanos() + 150 * MS;
        for (int i = 0; i < 5; i++) {
            lone.member.receive(new Input.Malformed(peer(1)), late);
        }
        lone.member.advance(late);
        assertThat(lone.member.localHealth()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 6})
    void epochStaysIntactWhenAllMembersStallAndResumeTogether(int members) {
        VirtualGroup group = new VirtualGroup(members, members, 4).formed();
        for (int i = 0; i < members; i++) {
            group.pause(i);
        }
        group.run(3_000);
        for (int i = 0; i < members; i++) {
            group.resume(i);
            group.run(5);
        }
        group.run(10_000);
        for (int i = 0; i < members; i++) {
            assertThat(group.burns(i)).isEmpty();
            assertThat(group.fuse(i)).isEqualTo(FuseState.INTACT);
            assertThat(group.notices(i, Notice.MemberFailed.class)).isEmpty();
        }
    }

    /** On one slow machine all members stalled, and one never came back. No peer can confirm the epoch by itself. */
    @ParameterizedTest
    @CsvSource({"3, 3", "4, 4", "6, 3", "6, 6"})
    void survivorsAreNotifiedWhenAllMembersStallAndOneNeverResumes(int members, int nodes) {
        for (int seed = 0; seed < 5; seed++) {
            VirtualGroup group = new VirtualGroup(members, nodes, seed).formed();
            for (int i = 0; i < members; i++) {
                group.pause(i);
            }
            group.run(1_200);
            for (int i = 1; i < members; i++) {
                group.resume(i);
            }
            group.run(4_000);
            for (int i = 1; i < members; i++) {
                assertThat(group.burns(i))
                        .as("burns told to m%d, seed %d", i, seed)
                        .hasSize(1);
            }
        }
    }

    @Test
    void memberResumingFromAStallDoesNotVouchForAnUnreachablePeer() {
        for (int seed = 0; seed < 10; seed++) {
            VirtualGroup group = new VirtualGroup(4, 4, seed).formed();
            List<Evidence> vouches = new ArrayList<>();
            group.onSend((at, from, to, message) -> {
                if (from.equals(m(0))
                        && message instanceof Evidence e
                        && e.subject().equals(m(3))
                        && e.statement() instanceof Evidence.Vouch) {
                    vouches.add(e);
                }
            });
            group.cut(Set.of(m(3)));
            group.run(100);
            group.pause(0);
            group.run(900);
            group.resume(0);
            group.run(3_000);
            assertThat(vouches).as("seed %d", seed).isEmpty();
            for (int i = 0; i < 3; i++) {
                assertThat(group.burns(i)).hasSize(1);
            }
        }
    }
}
