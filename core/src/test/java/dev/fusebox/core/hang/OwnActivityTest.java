package dev.fusebox.core.hang;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OwnActivityTest {
    private static final MemberId PEER = new MemberId("peer");
    private static final Roster ROSTER = new Roster(
            new GroupEpoch("g", 1),
            1,
            List.of(new RosterMember(PEER, "", "", "", "", 1)),
            DetectionSettings.DEFAULTS,
            Fate.NOTIFY,
            false);
    private static final int WORK = 1_000_000;

    private final OwnActivity own = new OwnActivity(new MemberId("self"));
    private final Map<Integer, Socket> sockets = new HashMap<>();
    private Optional<Sample.Step> step = Optional.empty();
    private long nowMillis;
    private RankSample ranks = RankSample.NONE;
    private boolean ranksRead;

    private final class Socket {
        MemberId peer = PEER;
        long sentMillis;
        long receivedMillis;
        long sent;
        long received;
        long segments;
        boolean unread;
        boolean unsent;

        void send(int bytes) {
            sentMillis = ++nowMillis;
            sent += bytes;
            segments++;
        }

        void receive(int bytes) {
            receivedMillis = ++nowMillis;
            received += bytes;
            segments++;
        }

        void ask(int bytes) {
            send(bytes);
            receive(bytes);
        }

        void answer(int bytes) {
            receive(bytes);
            send(bytes);
        }
    }

    private Socket socket(int id) {
        return sockets.computeIfAbsent(id, _ -> new Socket());
    }

    private Activity after(int seconds, Runnable eachSecond) {
        for (int i = 0; i < seconds; i++) {
            eachSecond.run();
            nowMillis += 1_000;
            List<Sample.Connection> connections = new ArrayList<>();
            sockets.forEach((id, s) -> connections.add(new Sample.Connection(
                    id,
                    s.peer,
                    nowMillis - s.sentMillis,
                    nowMillis - s.receivedMillis,
                    s.sent,
                    s.received,
                    s.segments,
                    s.unread,
                    s.unsent)));
            own.update(
                    new Sample(Nanos.ofMillis(nowMillis), connections, Optional.empty(), step, ranks),
                    ROSTER,
                    List.of(),
                    ranksRead);
        }
        return own.report(PauseHistory.NONE, Diagnosis.NONE, Nanos.ofMillis(nowMillis));
    }

    private Activity afterSilence() {
        return after(1, () -> {});
    }

    @Test
    void activitySignalIsSteadyAfterTenSecondsOfTrafficAndEndsWithTheConnection() {
        assertThat(after(9, () -> socket(1).ask(WORK)).signal()).isEqualTo(Activity.Signal.NEW);
        assertThat(after(1, () -> socket(1).ask(WORK)).signal()).isEqualTo(Activity.Signal.STEADY);
        assertThat(afterSilence().idleMillis()).isEqualTo(2_000);
        assertThat(after(1, sockets::clear).signal()).isEqualTo(Activity.Signal.NONE);
    }

    @Test
    void activitySignalStaysNewThroughAPauseAfterFiveSecondsOfTraffic() {
        after(5, () -> socket(1).ask(WORK));

        assertThat(after(180, () -> {}).signal()).isEqualTo(Activity.Signal.NEW);
    }

    @Test
    void activitySignalStaysNewWhileConnectionsWithWorkKeepClosing() {
        for (int i = 0; i < 36; i++) {
            int shortLived = 2 + i;
            Activity activity = after(5, () -> {
                socket(1).ask(WORK);
                socket(shortLived).ask(WORK);
            });
            assertThat(activity.signal()).isEqualTo(Activity.Signal.NEW);
            sockets.remove(shortLived);
        }
    }

    @Test
    void smallPollsShortConnectionsAndTrafficToOtherGroupsDoNotCountAsActivity() {
        socket(2).peer = new MemberId("in another group");
        Activity activity = after(60, () -> {
            socket(1).ask(60);
            socket(2).ask(WORK);
            sockets.keySet().removeIf(id -> id > 2);
            socket((int) nowMillis).ask(WORK);
        });

        assertThat(activity.signal()).isEqualTo(Activity.Signal.NONE);
    }

    @Test
    void manySmallMessagesPerSecondCountAsSteadyActivity() {
        assertThat(after(10, () -> IntStream.range(0, 10).forEach(i -> socket(1).ask(8)))
                        .signal())
                .isEqualTo(Activity.Signal.STEADY);
    }

    @Test
    void hungMemberCountsAsIdleAndBlockingEvenIfItStillAnswersSmallPolls() {
        after(10, () -> {
            socket(1).ask(WORK);
            socket(2).answer(2_000);
        });
        Activity hung = after(1, () -> socket(2).answer(2_000));

        assertThat(hung.isIdle()).isTrue();
        assertThat(hung.role()).isEqualTo(Activity.Role.BLOCKS);
        after(1, () -> socket(2).answer(2_000));
        assertThat(afterSilence().role()).as("between two slow polls").isEqualTo(Activity.Role.BLOCKS);
    }

    @Test
    void lowTrafficConnectionDecidesWaitingOrBlockingOnlyWhileUsedInEachStep() {
        after(10, () -> {
            socket(1).ask(WORK);
            socket(2).answer(8);
        });
        assertThat(afterSilence().role()).isEqualTo(Activity.Role.WAITS);

        after(3, () -> socket(1).ask(WORK));
        assertThat(afterSilence().role()).isEqualTo(Activity.Role.BLOCKS);
    }

    @Test
    void memberWithOneWayConnectionsWaitsOrBlocksAccordingToItsSocketBuffers() {
        after(10, () -> {
            socket(1).receive(WORK);
            socket(2).send(WORK);
        });
        assertThat(afterSilence().role()).isEqualTo(Activity.Role.WAITS);
        socket(1).unread = true;
        assertThat(afterSilence().role()).isEqualTo(Activity.Role.BLOCKS);
        socket(2).unsent = true;
        assertThat(afterSilence().role()).isEqualTo(Activity.Role.WAITS);
    }

    @Test
    void reportingTheSameTrainingStepAgainDoesNotCountAsProgress() {
        assertThat(after(3, () -> step = Optional.of(new Sample.Step(nowMillis, Nanos.ofMillis(nowMillis), 0, 0)))
                        .signal())
                .isEqualTo(Activity.Signal.STEADY);
        Activity stuck = after(4, () -> step = Optional.of(new Sample.Step(2_000, Nanos.ofMillis(nowMillis), 0, 0)));

        assertThat(stuck.step()).hasValue(2_000);
        assertThat(stuck.idleMillis()).isEqualTo(5_000);
    }

    @Test
    void newStepOfAnyProcessIsProgressWhileTheLowestStays() {
        assertThat(after(5, () -> step = Optional.of(new Sample.Step(7, Nanos.ofMillis(nowMillis), nowMillis, 0)))
                        .isIdle())
                .isFalse();
    }

    @Test
    void gatheringCountsAsAStartUntilDataGoesBothWays() {
        Activity gathered = after(14, () -> {
            socket(1).receive(WORK);
            socket(1).send(8);
        });

        assertThat(gathered.onlyStartTraffic()).isTrue();
        assertThat(after(3, () -> socket(1).ask(WORK)).onlyStartTraffic()).isFalse();
    }

    @Test
    void oneWayTrafficCountsAsWorkAfterFiveMinutes() {
        assertThat(after(290, () -> socket(1).send(WORK)).onlyStartTraffic()).isTrue();
        assertThat(after(20, () -> socket(1).send(WORK)).onlyStartTraffic()).isFalse();
    }

    @Test
    void trafficIsNoEvidenceOnceTheRanksMoveWithoutIt() {
        after(14, () -> socket(1).ask(WORK));
        Activity onAnotherTransport = after(5, () -> ranksStillFor(0));

        assertThat(onAnotherTransport.signal()).isEqualTo(Activity.Signal.NONE);
        assertThat(onAnotherTransport.idleMillis()).isZero();
    }

    @Test
    void trafficWhileRanksStandIsProgressUnlessAllProbesReadTheirOperations() {
        Runnable transfer = () -> {
            socket(1).ask(WORK);
            ranksStillFor(nowMillis);
        };
        assertThat(after(30, transfer).isIdle()).isFalse();
        ranksRead = true;
        assertThat(after(1, transfer).isIdle()).isTrue();
    }

    private void ranksStillFor(long millis) {
        RankSample.Entry entry =
                new RankSample.Entry(TestingRanks.parse("waiting").getFirst(), Map.of("world", millis), 0);
        ranks = new RankSample(Nanos.ofMillis(nowMillis), 2, 0, List.of(entry));
    }
}
