package dev.fusebox.agent.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.Contact;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.ObserverView;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.ReadinessRule.Basis;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The readiness of a leader whose worker's agent has been silent for 10 s, which has burnt the fuse. */
class ServerReadinessTest {
    private static final GroupEpoch EPOCH = new GroupEpoch("ml/serve", 1);
    private static final Roster ROSTER =
            new Roster(EPOCH, 1, List.of(), DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
    private static final MemberId WORKER = new MemberId("worker");
    private static final String WAITS = "the server waits for worker of ml/serve";
    private static final String BURNT = "the fuse of ml/serve is burnt";
    private static final String READY = "ready";

    private final Path folder;
    private long nowNanos;
    private boolean inEpoch = true;
    private FuseState fuse = FuseState.BURNT;
    private Optional<BurnCause> cause = Optional.empty();
    private MemberView worker = member("worker", MemberState.FAILED, Optional.of(VerdictKind.UNREACHABLE));
    private Optional<Contact> contact = Optional.of(new Contact(Contact.Link.UNRESPONSIVE, Nanos.ofMillis(10_000)));
    private Readiness readiness;

    ServerReadinessTest(@TempDir Path folder) {
        this.folder = folder;
        readiness = start();
        apply(Basis.CONNECTIONS, 2);
    }

    private Readiness start() {
        return new Readiness(
                new ReadinessFile(Optional.of(folder)),
                () -> inEpoch ? List.of(ROSTER) : List.of(),
                group -> Optional.of(new GroupView(
                                EPOCH,
                                1,
                                fuse,
                                cause,
                                List.of(member("leader", MemberState.HEALTHY, Optional.empty()), worker)))
                        .filter(_ -> inEpoch),
                new RestartedServer(OptionalLong::empty, (kind, timeout, answer) -> {}, () -> nowNanos),
                () -> nowNanos);
    }

    private void apply(Basis basis, int fullSize) {
        readiness.apply(ReadinessRule.newBuilder()
                .setGroup(EPOCH.group())
                .setFullSize(fullSize)
                .setBasis(basis)
                .build());
    }

    private static MemberView member(String id, MemberState state, Optional<VerdictKind> verdict) {
        return new MemberView(
                new RosterMember(new MemberId(id), id, "", "", "", 1), state, verdict, 0, 0, 1, false, List.of());
    }

    private static Sample.Connection connection(long sentAgoMillis, long receivedAgoMillis, boolean unsent) {
        return new Sample.Connection(1, WORKER, sentAgoMillis, receivedAgoMillis, 999, 999, 9, false, unsent);
    }

    private List<GroupEpoch> sample(Sample.Connection... connections) {
        nowNanos += Nanos.ofMillis(1_000);
        List<ObserverView.Subject> subjects = contact.map(its -> new ObserverView.Subject(worker, its)).stream()
                .toList();
        return readiness.onSample(
                new Sample(nowNanos, List.of(connections), Optional.empty(), Optional.empty(), RankSample.NONE),
                () -> List.of(new ObserverView(ROSTER, fuse, subjects, Progress.UNKNOWN, Optional.empty())));
    }

    private String answer() {
        return readiness.whyNotReady(0).orElse(READY);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a request has met the silent worker, 9000, 60000, false, true",
        "the last request has ended with an exchange, 10000, 10004, false, false",
        "TCP repeats what the worker has not acknowledged, 100, 60000, true, true",
        "the worker has answered the last request, 10100, 10000, false, false",
        "the server has been idle since before the silence, 12000, 12400, false, false",
        "the worker has sent data after its agent fell silent, 5000, 5400, false, false",
        "the worker has stopped some seconds after its agent, 3000, 5000, false, true",
        "the worker has outlived its agent and is computing, 1000, 5000, false, false",
        "the server goes on sending to a worker that never answers, 100, 60000, false, false"
    })
    void podLeavesOnlyIfItsServerWaitsForTheSilentMember(
            String story, long sentAgo, long receivedAgo, boolean unsent, boolean waits) {
        sample(connection(sentAgo, receivedAgo, unsent));
        assertThat(answer()).as(story).isEqualTo(waits ? WAITS : READY);
        assertThat(readiness.holdsOut(EPOCH.group())).isEqualTo(waits);
    }

    @ParameterizedTest
    @CsvSource({
        "10000, 10000, 9000, true",
        "10004, 10000, 9000, true",
        "10000, 10000, 10200, false",
        "20000, 20000, 9000, false"
    })
    void stepIsStuckIfAClientsLaterRequestCausesNoTraffic(
            long sentAgo, long receivedAgo, long requestAgo, boolean waits) {
        sample(connection(sentAgo, receivedAgo, false));
        assertThat(answer()).isEqualTo(READY);
        assertThat(readiness.needsClients()).isTrue();
        readiness.clientSent(nowNanos - Nanos.ofMillis(requestAgo));
        contact = Optional.of(new Contact(Contact.Link.UNRESPONSIVE, Nanos.ofMillis(11_000)));
        sample(connection(sentAgo + 1_000, receivedAgo + 1_000, false));
        assertThat(answer()).isEqualTo(waits ? WAITS : READY);
    }

    @Test
    void gapBetweenTwoRequestsAtTheBeginningOfASilenceIsNoWait() {
        contact = Optional.of(new Contact(Contact.Link.UNRESPONSIVE, Nanos.ofMillis(1_500)));
        sample(connection(1_000, 1_400, false));
        assertThat(answer()).isEqualTo(READY);
    }

    @Test
    void answerOnAnotherConnectionEndsTheWaitWithoutANewEpochAndEachChangeIsReported() {
        assertThat(sample(connection(8_000, 60_000, false))).containsExactly(EPOCH);
        assertThat(sample(connection(9_000, 61_000, false))).isEmpty();
        assertThat(sample(connection(9_000, 62_000, false), connection(62_000, 100, false)))
                .containsExactly(EPOCH);
        assertThat(answer()).isEqualTo(READY);
    }

    @Test
    void waitForAMemberThatNeverAnswersEndsWithTheSuspicionUnlessDataIsUnacknowledged() {
        sample(connection(8_000, 60_000, true));
        contact = Optional.of(new Contact(Contact.Link.DIRECT, 0));
        sample(connection(9_000, 61_000, true));
        assertThat(answer()).isEqualTo(WAITS);
        sample(connection(10_000, 62_000, false));
        assertThat(answer()).isEqualTo(READY);
    }

    @Test
    void waitOutlastsACutUntilTheAnswerThatItSwallowedComesAgain() {
        sample(connection(9_900, 10_100, false));
        contact = Optional.of(new Contact(Contact.Link.DIRECT, 0));
        sample(connection(10_900, 11_100, false));
        assertThat(answer()).isEqualTo(WAITS);
        sample(connection(11_900, 900, false));
        assertThat(answer()).isEqualTo(READY);
    }

    @ParameterizedTest
    @CsvSource({"10000, 10", "600000, 120"})
    void waitForAnAnswerThatNeverComesEndsAfterTheLongestPauseOfTcp(long silentMillis, int endsAfterSeconds) {
        contact = Optional.of(new Contact(Contact.Link.UNRESPONSIVE, Nanos.ofMillis(silentMillis)));
        sample(connection(silentMillis - 200, silentMillis, false));
        contact = Optional.of(new Contact(Contact.Link.DIRECT, 0));
        for (int seconds = 1; seconds <= endsAfterSeconds; seconds++) {
            assertThat(answer()).isEqualTo(WAITS);
            long ago = silentMillis + 1_000L * seconds;
            sample(connection(ago - 200, ago, false));
        }
        assertThat(answer()).isEqualTo(READY);
    }

    @Test
    void slowAnswerOfAMemberWhoseAgentIsHeardChangesNothing() {
        contact = Optional.of(new Contact(Contact.Link.DIRECT, 0));
        sample(connection(600, 60_000, true));
        assertThat(readiness.needsClients()).isFalse();
        assertThat(answer()).isEqualTo(READY);
    }

    @Test
    void memberThatOnlyOthersObserveIsAwaitedFromItsVerdictOn() {
        contact = Optional.empty();
        for (long ago = 2_500; ago < 10_000; ago += 1_000) {
            sample(connection(ago, ago + 100, false));
            assertThat(answer()).isEqualTo(WAITS);
        }
    }

    @ParameterizedTest
    @CsvSource({"BURNT, FAILED", "FORMING, FORMING", "FORMING, MISSING"})
    void silentAgentLeavesThePodReadyWhereNoConnectionIsSeen(FuseState state, MemberState ofWorker) {
        fuse = state;
        worker = member("worker", ofWorker, Optional.empty());
        sample();
        assertThat(answer()).isEqualTo(READY);
        assertThat(readiness.holdsOut(EPOCH.group())).isFalse();
    }

    @Test
    void podInNoEpochIsReadyUnlessItsServerIsWrapped() {
        inEpoch = false;
        assertThat(answer()).isEqualTo(READY);
        apply(Basis.FUSE_AND_CONNECTIONS, 2);
        assertThat(answer()).isEqualTo("this pod is in no epoch of ml/serve");
    }

    @ParameterizedTest
    @EnumSource(names = {"APPLICATION_FAILED", "REPORTED", "LEFT"})
    void knownFaultOfAServerNeedsNoWait(VerdictKind verdict) {
        worker = member("worker", MemberState.FAILED, Optional.of(verdict));
        sample(connection(60_000, 50_000, false));
        assertThat(answer()).isEqualTo(BURNT);
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUESTED", "HANG", "COMMAND_FAILED", "COMMAND_LOST_PEER"})
    void burnByAnApplicationNeedsNoWait(Trigger trigger) {
        sample(connection(60_000, 50_000, false));
        cause = Optional.of(BurnCause.signal(trigger, List.of(), WORKER, ""));
        assertThat(answer()).isEqualTo(BURNT);
    }

    @Test
    void groupBelowItsSizeNeedsNoWait() {
        sample(connection(60_000, 50_000, false));
        apply(Basis.CONNECTIONS, 3);
        assertThat(answer()).isEqualTo(BURNT);
    }

    @Test
    void podIsReadyBeforeTheFirstSampleAndARestartedAgentKeepsTheBasis() {
        assertThat(answer()).isEqualTo(READY);
        readiness = start();
        assertThat(answer()).isEqualTo(READY);
        sample(connection(9_000, 60_000, false));
        assertThat(answer()).isEqualTo(WAITS);
    }

    @Test
    void wrappedServerLeavesAtABurnAndAlreadyWhileItWaitsInAnIntactEpoch() {
        apply(Basis.FUSE_AND_CONNECTIONS, 2);
        sample(connection(60_000, 50_000, false));
        assertThat(answer()).isEqualTo(BURNT);
        fuse = FuseState.INTACT;
        worker = member("worker", MemberState.HEALTHY, Optional.empty());
        assertThat(answer()).isEqualTo(READY);
        sample(connection(9_000, 60_000, false));
        assertThat(answer()).isEqualTo(WAITS);
    }

    @Test
    void handWrittenGroupAsksOnlyItsFuse() {
        sample(connection(9_000, 60_000, false));
        apply(Basis.FUSE, 2);
        assertThat(sample(connection(9_000, 60_000, false))).containsExactly(EPOCH);
        assertThat(answer()).isEqualTo(BURNT);
    }
}
