package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.SELF;
import static dev.fusebox.core.member.LoneMember.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message.EpochList;
import dev.fusebox.core.message.Message.Heartbeat;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member that gets little CPU time, or whose subject does. */
class BusyNodeTest {
    @Test
    void stallBetweenTwoInputsDoesNotEndAProbeRound() {
        LoneMember lone = LoneMember.formed(4);
        lone.talking.remove(peer(3));
        lone.give(new Input.StreamClosed(peer(3)));

        stallAfterAnInput(lone, 300);
        lone.give(new Input.TimerFired());

        assertThat(hasVoted(lone)).isFalse();
        lone.run(60);
        assertThat(hasVoted(lone)).isTrue();
    }

    @Test
    void memberIsNotIsolatedWhenItStallsAfterReadingTheAnswersToItsFinalProbe() {
        LoneMember lone = LoneMember.formed(4);
        lone.talking.forEach(lone::beat);
        lone.talking.clear();
        lone.run(1_140);
        for (int i = 1; i < 4; i++) {
            lone.member.receive(new Input.FreshProbeAccepted(peer(i), 1), lone.now);
        }

        stallAfterAnInput(lone, 700);
        stallAfterAnInput(lone, 700);
        lone.run(20);

        assertThat(lone.view().fuse()).isEqualTo(FuseState.INTACT);
    }

    @Test
    void stallWhileTheFinalProbeIsSentLeavesTimeForItsAnswers() {
        LoneMember lone = LoneMember.formed(4);
        lone.talking.forEach(lone::beat);
        lone.talking.clear();
        lone.run(1_100);

        lone.stall(300);
        lone.run(30);

        assertThat(lone.view().fuse()).isEqualTo(FuseState.INTACT);
        lone.run(20);
        assertThat(lone.view().fuse()).isEqualTo(FuseState.BURNT);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 2000", "3, 0, 5000", "0, 1, 3000", "8, 1, 10000"})
    void eachStallOfSubjectOrObserverAddsASecondToTheUnresponsiveTimeoutUpToTen(int reported, int own, long timeout) {
        LoneMember lone = afterLastHeartbeat(reported);
        lone.stall(own * 400L);
        runWhileHostsAccept(lone, timeout - 250);
        assertThat(hasVoted(lone)).isFalse();
        runWhileHostsAccept(lone, 350);
        assertThat(hasVoted(lone)).isTrue();
    }

    @Test
    void starvedSubjectIsAskedForAReplyBeforeItsExtraTimeBegins() {
        LoneMember lone = afterLastHeartbeat(8);
        runWhileHostsAccept(lone, 2_000);
        assertThat(lone.effects(Effect.SendFreshProbe.class)).isNotEmpty();
    }

    @Test
    void subjectWithoutAFirstStreamGetsTenSecondsWhileItsHostAcceptsConnections() {
        LoneMember lone = withoutStreamToTheLastPeer();
        runWhileHostsAccept(lone, 9_900);
        assertThat(hasVoted(lone)).isFalse();
        runWhileHostsAccept(lone, 300);
        assertThat(hasVoted(lone)).isTrue();
    }

    @Test
    void founderGetsOnlyTheUnresponsiveTimeoutAfterItsFirstHeartbeat() {
        LoneMember lone = withoutStreamToTheLastPeer();
        lone.greet(peer(3));
        lone.beat(peer(3));
        runWhileHostsAccept(lone, 2_400);
        assertThat(hasVoted(lone)).isTrue();
    }

    @Test
    void subjectWithoutAFirstStreamGetsNoExtraTimeWhenItsHostIsSilent() {
        LoneMember lone = withoutStreamToTheLastPeer();
        lone.run(1_500);
        assertThat(hasVoted(lone)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1000, 10000", "9000, 10000", "11000, 2000"})
    void memberThatJoinedARunningEpochGetsTenSecondsIfItFallsSilentSoon(long talksFor, long timeout) {
        LoneMember lone = LoneMember.formed(3);
        List<RosterMember> members = new ArrayList<>(LoneMember.roster(3).members());
        members.add(new RosterMember(peer(3), "m3", "m3:1", "n3", "", 2));
        lone.give(new Input.RosterReceived(
                new Roster(LoneMember.EPOCH, 2, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false)));
        lone.greet(peer(3));
        AdvertisedEpoch joined = new AdvertisedEpoch(LoneMember.EPOCH, 2, false, List.of(-1L));
        lone.receive(peer(3), new EpochList(List.of(joined), false, false, 0, 0));
        lone.talking.add(peer(3));
        lone.run(talksFor);

        lone.talking.remove(peer(3));
        runWhileHostsAccept(lone, timeout - 250);
        assertThat(hasVoted(lone)).isFalse();
        runWhileHostsAccept(lone, 350);
        assertThat(hasVoted(lone)).isTrue();
    }

    /** Returns a member that knows only from the others that {@code m3} has joined. */
    private static LoneMember withoutStreamToTheLastPeer() {
        LoneMember lone = new LoneMember(MemberAuthenticator.insecure(SELF), PersistedState.NONE);
        lone.give(new Input.RosterReceived(LoneMember.roster(4)));
        for (int i = 1; i < 3; i++) {
            lone.greet(peer(i));
            lone.talking.add(peer(i));
        }
        return lone;
    }

    private static LoneMember afterLastHeartbeat(int lagScore) {
        LoneMember lone = LoneMember.formed(4);
        lone.talking.remove(peer(3));
        lone.receive(peer(3), new Heartbeat(1_000, 0, lagScore, false, lone.digest));
        return lone;
    }

    private static void stallAfterAnInput(LoneMember lone, long milliseconds) {
        lone.member.receive(new Input.TimerFired(), lone.now);
        lone.stall(milliseconds);
    }

    private static void runWhileHostsAccept(LoneMember lone, long milliseconds) {
        for (int passed = 0; passed < milliseconds; passed++) {
            int known = lone.log.size();
            lone.run(1);
            for (LoneMember.Sent sent : List.copyOf(lone.log.subList(known, lone.log.size()))) {
                if (sent.effect() instanceof Effect.ConnectProbe probe) {
                    lone.give(new Input.FreshProbeAccepted(probe.subject(), probe.nonce()));
                } else if (sent.effect() instanceof Effect.SendFreshProbe probe) {
                    lone.give(new Input.FreshProbeAccepted(
                            probe.query().subject(), probe.query().nonce()));
                }
            }
        }
    }

    private static boolean hasVoted(LoneMember lone) {
        return lone.effects(Effect.Report.class).stream()
                .anyMatch(report -> report.evidence().statement() instanceof Evidence.Vote);
    }
}
