package dev.fusebox.operator.hub;

import static dev.fusebox.operator.hub.TestingJob.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.hub.TestingJob.Work;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReportedFact;
import dev.fusebox.proto.v1.ReportedFact.Kind;
import dev.fusebox.proto.v1.RosterMember;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The work for one large job, and what its members are told while many of its pods come or go. */
class LargeJobTest {
    /** In a group of this size, a wave is evaluated every second. */
    private static final int SIZE = 500;

    private static final int DELETED = 120;
    private static final int LEAVER = 400;
    private static final int SURVIVOR = 450;
    private static final int TICK_MILLIS = 200;

    private static TestingJob running(int size) {
        TestingJob job = new TestingJob(size);
        job.start(0);
        job.run(2_200);
        return job;
    }

    /** Returns a job whose deletion is under way, just after an evaluation. */
    private static TestingJob inWave() {
        return inWave(running(SIZE));
    }

    private static TestingJob inWave(TestingJob job) {
        job.delete(DELETED);
        job.run(1_000);
        while (job.measure(() -> job.run(10)).evaluatedPods() == 0) {
            job.turn();
        }
        job.run(30);
        job.received.clear();
        return job;
    }

    private static List<String> subjects(OperatorMessage message, Kind kind) {
        ReportedFact fact = message.getFact();
        return fact.getKind() == kind
                ? Stream.concat(Stream.of(fact.getMember()), fact.getOtherMembersList().stream())
                        .toList()
                : List.of();
    }

    private static List<String> toldOf(TestingJob job, int pod, Kind kind) {
        return job.received.getOrDefault(uid(pod), List.of()).stream()
                .flatMap(message -> subjects(message, kind).stream())
                .toList();
    }

    /** An evaluation for each event would read each pod thousands of times, and a broadcast send it hundreds. */
    private static void assertLinear(Work of100, Work of1000, int messagesPerPod) {
        assertThat(of100.messages()).isBetween(100L, messagesPerPod * 100L);
        assertThat(of1000.messages()).isBetween(1_000L, messagesPerPod * 1_000L);
        assertThat(of1000.evaluatedPods()).isPositive().isLessThanOrEqualTo(15 * of100.evaluatedPods());
        assertThat(of1000.evaluatedPods()).isLessThanOrEqualTo(60 * 1_000);
    }

    private static void assertLinear(int messagesPerPod, Consumer<TestingJob> phase) {
        TestingJob small = running(100);
        TestingJob large = running(1_000);
        assertLinear(
                small.measure(() -> phase.accept(small)), large.measure(() -> phase.accept(large)), messagesPerPod);
    }

    private static void deleteAll(TestingJob job) {
        job.delete(job.state().roster().size());
        job.runToTheEnd();
    }

    @Test
    void startCostsLinearWork() {
        TestingJob small = new TestingJob(100);
        TestingJob large = new TestingJob(1_000);
        assertLinear(
                small.measure(() -> small.start(TestingJob.GAP_MILLIS)),
                large.measure(() -> large.start(TestingJob.GAP_MILLIS)),
                10);
    }

    @Test
    void restartInPlaceCostsLinearWork() {
        assertLinear(10, job -> {
            job.burn();
            job.runUntil(new EpochState(2, Fuse.INTACT));
        });
    }

    @Test
    void deletionAfterABurnCostsLinearWork() {
        assertLinear(100, job -> {
            job.burn();
            deleteAll(job);
        });
    }

    @Test
    void deletionOfARunningJobCostsLinearWork() {
        assertLinear(100, LargeJobTest::deleteAll);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void slowDeletionCostsAtMost100MessagesForEachPod(boolean burnt, boolean agentsEndFirst) {
        TestingJob job = running(600);

        if (burnt) {
            job.burn();
        }

        Work work = job.measure(() -> {
            job.delete(600, 100, agentsEndFirst ? 0 : 2_100);
            job.runToTheEnd();
        });

        System.out.println(work.messages() / 600 + " messages for each pod");
        assertThat(work.messages() / 600).isBetween(1L, 100L);
    }

    @Test
    void epochBeginsWithinATickOfTheLastPodOfAWave() {
        for (int size = SIZE; size <= SIZE + 10; size += 10) {
            TestingJob job = new TestingJob(size);
            long lastReadyMillis = job.nowMillis() + (size - 1L) * TestingJob.GAP_MILLIS + 4_000;
            job.start(TestingJob.GAP_MILLIS);
            // The agents take 250 ms to connect, which the second tick after the roster sees.
            assertThat(job.nowMillis() - lastReadyMillis).isLessThanOrEqualTo(3 * TICK_MILLIS);
        }
    }

    @Test
    void memberLearnsOfEachLeaveOnceAndBeforeARosterWithoutThePod() {
        TestingJob job = running(SIZE);
        job.received.clear();
        job.delete(DELETED);
        job.runToTheEnd();
        Set<String> left = new HashSet<>();
        for (OperatorMessage message : job.received.getOrDefault(uid(SURVIVOR), List.of())) {
            subjects(message, Kind.POD_LEFT)
                    .forEach(uid -> assertThat(left.add(uid)).isTrue());
            if (message.hasRoster()) {
                assertThat(message.getRoster().getMembersList())
                        .extracting(RosterMember::getId)
                        .hasSize(SIZE - left.size())
                        .noneMatch(left::contains);
            }
        }
        assertThat(left).hasSize(DELETED);
        assertThat(toldOf(job, SURVIVOR, Kind.POD_GONE)).isEmpty();
    }

    @Test
    void memberOfABurntEpochLearnsOfEachLeave() {
        TestingJob job = running(SIZE);
        job.burn();
        job.delete(DELETED);
        job.runToTheEnd();
        assertThat(toldOf(job, SURVIVOR, Kind.POD_LEFT))
                .containsExactlyElementsOf(
                        IntStream.range(0, DELETED).mapToObj(TestingJob::uid).toList());
    }

    @Test
    void singleLeaveReachesAllMembersAtOnce() {
        TestingJob job = running(SIZE);
        job.terminate(LEAVER);
        job.turn();
        assertThat(toldOf(job, SURVIVOR, Kind.POD_LEFT)).containsExactly(uid(LEAVER));
    }

    @Test
    void leaveInAWaveReachesItsOwnAgentAtOnceAndTheOthersWithTheNextEvaluation() {
        TestingJob job = inWave();
        job.terminate(LEAVER);
        assertThat(toldOf(job, LEAVER, Kind.POD_LEFT)).containsExactly(uid(LEAVER));
        job.run(3 * TICK_MILLIS);
        assertThat(toldOf(job, SURVIVOR, Kind.POD_LEFT)).isEmpty();
        job.run(2 * TICK_MILLIS);
        assertThat(toldOf(job, SURVIVOR, Kind.POD_LEFT)).contains(uid(LEAVER));
    }

    @Test
    void leaveInAWaveReachesAllWithTheNextEvaluationIfItsAgentIsAway() {
        TestingJob job = inWave();
        job.detach(LEAVER);
        job.terminate(LEAVER);
        job.run(5 * TICK_MILLIS);
        assertThat(toldOf(job, SURVIVOR, Kind.POD_LEFT)).containsOnlyOnce(uid(LEAVER));
    }

    @Test
    void leavesOfOneEvaluationShareOneMessage() {
        TestingJob job = running(SIZE);
        job.terminate(0);
        job.terminate(1);
        job.turn();
        assertThat(toldOf(job, SURVIVOR, Kind.POD_LEFT)).containsExactly(uid(0), uid(1));
        assertThat(job.received.get(uid(SURVIVOR))).anyMatch(m -> m.getFact().getOtherMembersCount() == 1);
    }

    @Test
    void podThatIsGoneBeforeTheNextEvaluationHasStillLeft() {
        TestingJob job = inWave();
        job.terminate(LEAVER);
        job.run(10);
        job.endAgent(LEAVER);
        job.receive(new HubInput.PodDeleted(uid(LEAVER)));
        job.run(3_000);
        assertThat(toldOf(job, SURVIVOR, Kind.POD_LEFT)).contains(uid(LEAVER));
        assertThat(toldOf(job, SURVIVOR, Kind.POD_GONE)).isEmpty();
    }

    @Test
    void agentWhosePodIsDeletedByForceInAWaveLearnsItAtOnce() {
        TestingJob job = inWave();
        job.terminate(LEAVER);
        job.receive(new HubInput.PodDeleted(uid(LEAVER)));
        job.turn();
        assertThat(toldOf(job, LEAVER, Kind.POD_GONE)).containsExactly(uid(LEAVER));
    }

    @Test
    void podThatFailsOrVanishesInAWaveIsReportedAtOnce() {
        TestingJob job = inWave();
        job.changed(job.pod(LEAVER, false, false).finished(true).failed("OOMKilled"));
        job.turn();
        assertThat(toldOf(job, SURVIVOR, Kind.POD_FAILED)).containsExactly(uid(LEAVER));
        job.receive(new HubInput.PodDeleted(uid(LEAVER + 1)));
        job.turn();
        assertThat(toldOf(job, SURVIVOR, Kind.POD_GONE)).containsExactly(uid(LEAVER), uid(LEAVER + 1));
    }

    @Test
    void containerThatRestartsInAWaveIsReportedAtOnce() {
        TestingJob job = running(SIZE);
        // A restart soon after the start of an epoch does not count.
        job.run(10_000);
        inWave(job)
                .changed(job.pod(LEAVER, true, false)
                        .containers(new PodFact.Containers(false, OptionalInt.empty(), 1, "", false)));
        job.turn();
        assertThat(toldOf(job, SURVIVOR, Kind.CONTAINER_RESTARTED)).containsExactly(uid(LEAVER));
    }

    @Test
    void burnInAWaveIsPublishedAtTheNextTick() {
        TestingJob job = inWave();
        job.burn();
        job.run(TICK_MILLIS);
        assertThat(job.state().fuse()).isEqualTo(Fuse.BURNT);
    }
}
