package dev.fusebox.agent.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.check.CheckAttempt;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.ServerProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {
    private static final long ALWAYS = Long.MAX_VALUE;
    private static final GroupEpoch EPOCH = new GroupEpoch("ml/serve", 1);
    private static final Roster ROSTER =
            new Roster(EPOCH, 1, List.of(), DetectionSettings.DEFAULTS, Fate.NOTIFY, false);

    private final Path folder;
    private Optional<GroupView> view = Optional.empty();
    private long nowNanos;
    private OptionalLong restartNanos = OptionalLong.empty();
    private final List<Consumer<Boolean>> attempts = new ArrayList<>();

    ReadinessTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private Readiness start() {
        return new Readiness(
                new ReadinessFile(Optional.of(folder)),
                () -> view.isPresent() ? List.of(ROSTER) : List.of(),
                group -> view.filter(known -> known.groupEpoch().group().equals(group)),
                new RestartedServer(
                        () -> restartNanos,
                        (kind, timeout, answer) ->
                                attempts.add(passes -> answer.accept(CheckAttempt.Result.ofAnswer(passes))),
                        () -> nowNanos),
                () -> nowNanos);
    }

    private Readiness withRule(int fullSize) {
        Readiness readiness = start();
        readiness.apply(ReadinessRule.newBuilder()
                .setGroup(EPOCH.group())
                .setFullSize(fullSize)
                .build());
        return readiness;
    }

    private void pair(FuseState fuse, MemberState other, long joinedRevision) {
        List<MemberView> members = List.of(member("a", MemberState.HEALTHY, 1), member("b", other, joinedRevision));
        view = Optional.of(new GroupView(EPOCH, 2, fuse, Optional.empty(), members));
    }

    private static MemberView member(String id, MemberState state, long joinedRevision) {
        return new MemberView(
                new RosterMember(new MemberId(id), id, "", "", "", joinedRevision),
                state,
                Optional.empty(),
                0,
                0,
                1,
                false,
                List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "INTACT, HEALTHY, 1, ready",
        "INTACT, HEALTHY, 2, ready",
        "INTACT, SUSPECTED, 1, ready",
        "INTACT, FORMING, 1, ready",
        "INTACT, FORMING, 2, ml/serve has 1 of its 2 members",
        "INTACT, MISSING, 1, ml/serve has 1 of its 2 members",
        "INTACT, LEFT, 1, ml/serve has 1 of its 2 members",
        "INTACT, FAILED, 1, ml/serve has 1 of its 2 members",
        "FORMING, HEALTHY, 1, ml/serve is forming",
        "BURNT, HEALTHY, 1, the fuse of ml/serve is burnt"
    })
    void podIsReadyOnlyWhileItsGroupIsIntactAtFullSizeAlsoWithoutTheOperatorAndAfterARestart(
            FuseState fuse, MemberState other, long joinedRevision, String expected) {
        Readiness readiness = withRule(2);
        pair(fuse, other, joinedRevision);
        assertThat(readiness.whyNotReady(ALWAYS).orElse("ready")).isEqualTo(expected);
        readiness.detached();
        assertThat(readiness.whyNotReady(ALWAYS).orElse("ready")).isEqualTo(expected);
        assertThat(start().whyNotReady(ALWAYS).orElse("ready")).isEqualTo(expected);
    }

    @Test
    void podWithoutAGroupIsUnreadyOnlyAsLongAsItsProbeAwaitsOne() {
        Readiness readiness = start();
        assertThat(readiness.whyNotReady(0)).isEmpty();
        assertThat(readiness.whyNotReady(10)).isPresent();
        nowNanos += TimeUnit.SECONDS.toNanos(10);
        assertThat(readiness.whyNotReady(10)).isEmpty();
        assertThat(readiness.whyNotReady(ALWAYS)).isPresent();
    }

    @Test
    void restartedAgentDoesNotAwaitAGroupASecondTime() {
        Readiness readiness = start();
        nowNanos += TimeUnit.SECONDS.toNanos(10);
        assertThat(readiness.whyNotReady(10)).isEmpty();
        assertThat(start().whyNotReady(10)).isEmpty();
        assertThat(start().whyNotReady(ALWAYS)).isPresent();
    }

    @Test
    void groupThatNoLongerAsksForReadinessLeavesThePodReadyBeforeAnEpochAndAfterABurn() {
        assertThat(withRule(2).whyNotReady(0)).isPresent();
        assertThat(withRule(0).whyNotReady(ALWAYS)).isEmpty();
        pair(FuseState.BURNT, MemberState.FAILED, 1);
        assertThat(start().whyNotReady(ALWAYS)).isEmpty();
    }

    @Test
    void ruleOfAGroupWithoutARosterEndsWithItsStream() {
        Readiness readiness = withRule(2);
        assertThat(readiness.whyNotReady(0)).hasValue("this pod is in no epoch of ml/serve");
        readiness.detached();
        assertThat(readiness.whyNotReady(0)).isEmpty();
    }

    @Test
    void ruleOfAGroupThatWasDeletedBetweenTwoStreamsEndsWithTheDismissal() {
        Readiness readiness = withRule(2);
        pair(FuseState.INTACT, MemberState.HEALTHY, 1);
        readiness.detached();
        view = Optional.empty();
        assertThat(readiness.whyNotReady(0)).isEmpty();
    }

    @Test
    void everyGroupThatAsksMustBeWholeUntilItsRuleIsWithdrawn() {
        Readiness readiness = withRule(2);
        pair(FuseState.INTACT, MemberState.HEALTHY, 1);
        readiness.apply(
                ReadinessRule.newBuilder().setGroup("ml/other").setFullSize(2).build());
        assertThat(readiness.whyNotReady(0)).isPresent();
        readiness.apply(ReadinessRule.newBuilder().setGroup("ml/other").build());
        assertThat(readiness.whyNotReady(0)).isEmpty();
    }

    @Test
    void corruptFileLeavesThePodReady() throws IOException {
        Files.writeString(folder.resolve("readiness"), "garbage");
        pair(FuseState.BURNT, MemberState.FAILED, 1);
        assertThat(start().whyNotReady(ALWAYS)).isEmpty();
    }

    private Readiness restartedServer(int fullSize, int port) {
        Readiness readiness = start();
        readiness.apply(ReadinessRule.newBuilder()
                .setGroup(EPOCH.group())
                .setFullSize(fullSize)
                .setServerProbe(ServerProbe.newBuilder().setStaleSeconds(40).setPort(port))
                .build());
        pair(FuseState.INTACT, MemberState.HEALTHY, 1);
        assertThat(readiness.whyNotReady(ALWAYS)).isEmpty();
        restartNanos = OptionalLong.of(nowNanos);
        return readiness;
    }

    @Test
    void restartedServerIsUnreadyUntilItAnswers() {
        Readiness readiness = restartedServer(2, 8080);
        assertThat(readiness.whyNotReady(ALWAYS)).hasValue("the server has not answered since its restart");
        attempts.removeFirst().accept(false);
        assertThat(readiness.whyNotReady(ALWAYS)).isPresent();
        assertThat(readiness.whyNotReady(ALWAYS)).isPresent();
        attempts.removeFirst().accept(true);
        assertThat(readiness.whyNotReady(ALWAYS)).isEmpty();
        assertThat(attempts).isEmpty();
    }

    @Test
    void answerFromBeforeTheLatestRestartDoesNotCount() {
        Readiness readiness = restartedServer(2, 8080);
        assertThat(readiness.whyNotReady(ALWAYS)).isPresent();
        restartNanos = OptionalLong.of(++nowNanos);
        attempts.removeFirst().accept(true);
        assertThat(readiness.whyNotReady(ALWAYS)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"8080, 1", "0, 0"})
    void silentServerIsLeftToTheKubeletOnceItsProbeMustHaveFailed(int port, int asked) {
        Readiness readiness = restartedServer(2, port);
        nowNanos += TimeUnit.SECONDS.toNanos(40) - 1;
        assertThat(readiness.whyNotReady(ALWAYS)).isPresent();
        nowNanos++;
        assertThat(readiness.whyNotReady(ALWAYS)).isEmpty();
        assertThat(attempts).hasSize(asked);
    }

    @Test
    void restartChangesNothingInAGroupThatAsksForNoReadiness() {
        assertThat(restartedServer(0, 8080).whyNotReady(ALWAYS)).isEmpty();
    }
}
