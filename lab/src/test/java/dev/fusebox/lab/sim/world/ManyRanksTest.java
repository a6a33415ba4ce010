package dev.fusebox.lab.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.hang.HangDetector;
import dev.fusebox.core.hang.OwnActivity;
import dev.fusebox.core.hang.PauseHistory;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.lab.sim.engine.RandomPurpose;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.scenario.Job;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.sim.scenario.ScenarioFile;
import dev.fusebox.lab.sim.watch.GroundTruth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Feeds 512 simulated ranks to hang detection alone, because the heartbeats of 64 members take seconds for each seed. */
class ManyRanksTest {
    private static final List<String> CAUSES = List.of(
            "Code",
            "Stopped",
            "InterpreterLock",
            "OpenOperation",
            "OtherCollective",
            "SkippedCollective",
            "Kernel",
            "Link");

    private static final int SEEDS = Integer.getInteger("fusebox.rankSeeds", 16);
    private static final int MEMBERS = 64;
    private static final Roster ROSTER = new Roster(
            new GroupEpoch("g", 1),
            1,
            IntStream.range(0, MEMBERS)
                    .mapToObj(m -> new RosterMember(new MemberId("m" + m), "", "", "", "", 1))
                    .toList(),
            DetectionSettings.DEFAULTS,
            Fate.NOTIFY,
            false);

    @Test
    void noInnocentRankAmong512IsNamed() {
        Map<String, Integer> outcomes = new TreeMap<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            String cause = CAUSES.get(seed % CAUSES.size());
            String yaml = randomJob(cause, new SplittableRandom(seed));
            Scenario scenario = ScenarioFile.parse("test.yaml", yaml);
            Job.Pause fault = scenario.job().orElseThrow().pauses().getFirst();
            List<Hang> reports = play(scenario, seed);
            List<Integer> named = reports.stream()
                    .flatMap(hang -> hang.processes().stream())
                    .map(Hang.HungProcess::rank)
                    .distinct()
                    .toList();
            if (!named.isEmpty() || mustBeNamed(cause, yaml)) {
                assertThat(named)
                        .as("seed %d of %s", seed, yaml)
                        .containsExactly(8 * fault.members().getFirst() + fault.process());
            }
            String unnamed = reports.isEmpty() ? ": no report" : ": no name";
            outcomes.merge(cause + (named.isEmpty() ? unnamed : ": named"), 1, Integer::sum);
        }
        outcomes.forEach((outcome, count) -> System.out.println(outcome + " " + count));
    }

    /** The members take their samples in turn, once a second each. The coordinator evaluates four times a second. */
    private static List<Hang> play(Scenario scenario, long seed) {
        SimRanks ranks = new SimRanks(
                scenario.job().orElseThrow(),
                MEMBERS,
                new RandomStream(seed, 0, RandomPurpose.JOB),
                new GroundTruth(MEMBERS));
        List<OwnActivity> members = IntStream.range(0, MEMBERS)
                .mapToObj(m -> new OwnActivity(new MemberId("m" + m)))
                .toList();
        HangDetector detector = new HangDetector();
        List<Hang> reports = new ArrayList<>();
        List<String> sideGroups = List.of();
        long turnNanos = SimJob.SAMPLE_NANOS / MEMBERS;
        for (int turn = 0; turn * turnNanos < scenario.durationNanos(); turn++) {
            long nanos = turn * turnNanos;
            OwnActivity member = members.get(turn % MEMBERS);
            RankSample probed = ranks.sample(turn % MEMBERS, 1, nanos, nanos);
            member.update(
                    new Sample(nanos, List.of(), Optional.empty(), Optional.empty(), probed), ROSTER, sideGroups, true);
            detector.record(member.report(PauseHistory.NONE, Diagnosis.NONE, nanos), Nanos.toMillis(nanos));
            if (turn % (MEMBERS / 4) == 0) {
                detector.evaluate(ROSTER, id -> false, Nanos.toMillis(nanos))
                        .hang()
                        .ifPresent(reports::add);
                sideGroups = detector.sideGroups();
            }
        }
        return reports;
    }

    /** A collective that is queued behind a pipeline's transfer looks stuck, and then a silent rank is not named. */
    private static boolean mustBeNamed(String cause, String yaml) {
        return switch (cause) {
            case "Code", "Stopped" -> true;
            case "InterpreterLock" -> yaml.contains("stages: 1,") || yaml.contains("queue: 1,");
            default -> false;
        };
    }

    private static String randomJob(String cause, SplittableRandom random) {
        boolean sideGroup = random.nextInt(5) == 0;
        return """
                members: 64
                duration: %ds
                job:
                  ranks: {perMember: 8, tensor: %d, stages: %d, queue: %d, sideGroup: %dms}
                  pauses: [{at: 7s, members: [m%d], process: %d, cause: %s}]
                """.formatted(
                        sideGroup ? 55 : 24,
                        1 << random.nextInt(4),
                        1 << random.nextInt(3),
                        List.of(1, 4, 12, 60).get(random.nextInt(4)),
                        sideGroup ? 500 : 0,
                        random.nextInt(64),
                        random.nextInt(8),
                        cause);
    }
}
