package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.Roster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the limit for a lifeless pause that the agents are sent. Times are seconds, and a step takes one. */
class LearntLimitsTest {
    private static final int BASE = 120;
    private static final int HOUR = 3_600;
    private static final String PLACE = "train.py:88";

    private final VirtualCluster cluster = VirtualCluster.intact(3);
    private boolean reportsSteps;
    private long step;
    private long worked;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hangsADayApartEachCostTheBaseLimit(boolean steps) {
        reportsSteps = steps;
        for (int day = 0; day < 6; day++) {
            work(24 * HOUR);
            assertThat(hangAt(PLACE)).isEqualTo(BASE);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checkpointAfterSixHoursGetsTwiceTheTimeAtEachTryAlsoUnderNewLeaders(boolean newLeaders) {
        for (int tries = 0; tries < 4; tries++) {
            work(3 * HOUR);
            if (newLeaders) {
                changeLeader(FuseState.INTACT, Cause.getDefaultInstance());
            }
            work(3 * HOUR + 600 * tries);
            assertThat(hangAt(PLACE)).isEqualTo(BASE << tries);
        }
    }

    @Test
    void trialEndsWithinTheEpochAfterTwiceTheWorkAndStaysEnded() {
        work(HOUR);
        hangAt(PLACE);
        work(2 * HOUR + 299);
        assertThat(limitAt(PLACE)).isEqualTo(2 * BASE);
        work(1);
        assertThat(limitAt(PLACE)).isEqualTo(BASE);

        crash();
        assertThat(limitAt(PLACE)).isEqualTo(BASE);
    }

    @Test
    void workOfShortRunsAddsUpAlsoUnderANewLeader() {
        work(HOUR);
        hangAt(PLACE);
        work(HOUR);
        crash();
        changeLeader(FuseState.INTACT, Cause.getDefaultInstance());
        work(HOUR);
        assertThat(limitAt(PLACE)).isEqualTo(2 * BASE);
        work(300);
        assertThat(limitAt(PLACE)).isEqualTo(BASE);
    }

    @Test
    void trialDoesNotRunOutDuringAPause() {
        work(60);
        hangAt(PLACE);
        work(400);
        pause(200);

        assertThat(limitAt(PLACE)).isEqualTo(2 * BASE);
    }

    @Test
    void passingTheStepTakesTheLimitBackAndNothingElseDoes() {
        reportsSteps = true;
        work(48 * HOUR);
        hangAt(PLACE);
        step = 0;
        work(48 * HOUR);
        assertThat(limitAt(PLACE)).isEqualTo(2 * BASE);
        work(1);
        assertThat(limitAt(PLACE)).isEqualTo(BASE);
    }

    @Test
    void pauseThatReturnsAtALaterStepCostsOneMoreRestart() {
        reportsSteps = true;
        for (int limit : List.of(BASE, BASE, 2 * BASE, 4 * BASE)) {
            work(HOUR);
            assertThat(hangAt(PLACE)).isEqualTo(limit);
        }
    }

    @Test
    void restartAtAnotherPlaceKeepsTheTrialAtTheFirst() {
        work(HOUR);
        hangAt(PLACE);
        work(HOUR);
        assertThat(hangAt("upload.py:7")).isEqualTo(BASE);
        work(HOUR + 600);

        assertThat(limitAt(PLACE)).isEqualTo(2 * BASE);
    }

    @Test
    void leaderThatFindsTheEpochBurntDoublesTheLimitForTheLongestTrial() {
        work(HOUR);
        hangAt(PLACE);
        work(HOUR);
        Cause burn = lifeless(PLACE);
        cluster.pods.keySet().forEach(uid -> cluster.agentStates.report(uid, report(FuseState.BURNT, burn)));
        cluster.run(0);
        changeLeader(FuseState.BURNT, burn);
        formNextEpoch();

        work(17 * HOUR);
        assertThat(limitAt(PLACE)).isEqualTo(4 * BASE);
        work(HOUR);
        assertThat(limitAt(PLACE)).isEqualTo(BASE);
    }

    @Test
    void floorFromAPauseThatEndedByItselfOutlastsTheTrial() {
        work(HOUR);
        hangAt(PLACE);
        send(progress().setLearntLifelessSeconds(400));
        work(24 * HOUR);
        crash();

        assertThat(roster().getDetection().getHangLearntLifelessSeconds()).isEqualTo(400);
    }

    private Roster roster() {
        return cluster.rosters(0).getLast();
    }

    private int limitAt(String place) {
        Detection sent = roster().getDetection();
        return sent.getHangLifelessPlacesList().contains(place)
                ? sent.getHangLifelessTrial().getLimitSeconds()
                : BASE;
    }

    private void work(long seconds) {
        pass(seconds);
        step += seconds;
        send(progress());
    }

    private void pause(long seconds) {
        pass(seconds);
        send(progress().setIdleMilliseconds(seconds * 1_000));
    }

    private void pass(long seconds) {
        worked += seconds;
        cluster.nowNanos += seconds * 1_000_000_000L;
        cluster.pods.keySet().forEach(uid -> cluster.agentStates.onContact(uid, cluster.nowNanos));
    }

    private ProgressReport.Builder progress() {
        ProgressReport.Builder report = ProgressReport.newBuilder()
                .setGroupEpoch(roster().getGroupEpoch())
                .setSinceFirstProgressMilliseconds(worked * 1_000);
        return reportsSteps ? report.setStep(step) : report;
    }

    private void send(ProgressReport.Builder report) {
        cluster.controller.progressReported(report.build(), cluster.nowNanos);
        cluster.run(0);
        cluster.run(0);
    }

    /** Returns the limit that the pause has cost. */
    private int hangAt(String place) {
        Cause burn = lifeless(place);
        pause(burn.getLifelessLimitSeconds());
        restart(burn);
        return burn.getLifelessLimitSeconds();
    }

    private Cause lifeless(String place) {
        return signal(Cause.Trigger.HANG)
                .setLifelessPlace(place)
                .setLifelessLimitSeconds(limitAt(place))
                .build();
    }

    private static Cause.Builder signal(Cause.Trigger trigger) {
        return Cause.newBuilder().setKind(Cause.Kind.SIGNAL).setTrigger(trigger).setOrigin(uid(0));
    }

    private void crash() {
        restart(signal(Cause.Trigger.REQUESTED).build());
    }

    private void restart(Cause burn) {
        cluster.pods.keySet().forEach(uid -> cluster.agentStates.report(uid, report(FuseState.BURNT, burn)));
        formNextEpoch();
    }

    private void formNextEpoch() {
        long ended = roster().getGroupEpoch().getEpoch();
        for (int second = 0; second < 60 && roster().getGroupEpoch().getEpoch() == ended; second++) {
            pass(1);
            cluster.run(0);
        }
        GroupReport intact = report(FuseState.INTACT, Cause.getDefaultInstance());
        cluster.pods.keySet().forEach(uid -> cluster.agentStates.report(uid, intact));
        assertThat(cluster.run(0).fuse()).isEqualTo(Fuse.INTACT);
        assertThat(cluster.controller.epoch()).isEqualTo(ended + 1);
        worked = 0;
    }

    private GroupReport report(FuseState fuse, Cause cause) {
        return GroupReport.newBuilder()
                .setGroupEpoch(roster().getGroupEpoch())
                .setRevision(roster().getRevision())
                .setDetection(roster().getDetection())
                .setFuse(fuse)
                .setCause(cause)
                .build();
    }

    private void changeLeader(FuseState fuse, Cause cause) {
        RestoredStatus stored = RestoredStatus.of(cluster.state().life());
        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, cluster.agentStates, cluster.nowNanos);
        for (int member = 0; member < 3; member++) {
            cluster.attach(member, report(fuse, cause));
        }
        cluster.run(0);
    }
}
