package dev.fusebox.core.hang;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/** Two members with two ranks each, from their samples to the report. */
final class TestingJob {
    static final String HUNG = "all_reduce@world all_reduce@world all_reduce@world working";
    static final String ALL_WAIT = "barrier@world barrier@world recv barrier@world";
    static final String ALL_COMPUTE = "working working working working";

    private final List<OwnActivity> members = List.of(new OwnActivity(id(0)), new OwnActivity(id(1)));
    HangDetector detector = new HangDetector();
    private final PauseHistory[] pauses = {PauseHistory.NONE, PauseHistory.NONE};
    final RankSample[] posted = {RankSample.NONE, RankSample.NONE};
    final long[] steps = {-1, -1};
    final long[] movedMillis = new long[4];
    HangSettings settings = new HangSettings(2, 60, 30);
    Progress progress = Progress.UNKNOWN;
    List<Integer> ranksInBusyGroup = List.of();
    boolean mainThreadsMove;
    int postingMembers = 2;
    int samplingMembers = 2;
    long nowMillis;
    long delayMillis;
    boolean burnt;
    /** The members whose processes show no sign of life after {@link #lastLifeMillis}, apart from progress. */
    List<Integer> lifelessMembers = List.of();

    long lastLifeMillis;
    long timeoutMillis;
    Sight sight = Sight.OPERATIONS;
    LifeSign sign = LifeSign.UNKNOWN;
    boolean serves;
    int worldSize = 4;
    /** Whether the members exchange data over TCP, also in a pause. */
    boolean traffic;

    static MemberId id(int member) {
        return new MemberId("m" + member);
    }

    void train(int seconds) {
        for (int i = 0; i < seconds; i++) {
            Arrays.fill(movedMillis, nowMillis + 1_000);
            pause(1, "moving moving moving moving");
        }
    }

    void pause(int seconds, String ranks) {
        for (int i = 0; i < seconds; i++) {
            nowMillis += 1_000;
            List<RankSample.Entry> entries =
                    TestingRanks.parse(ranks).stream().map(this::entry).toList();
            for (int m = 0; m < postingMembers; m++) {
                posted[m] = new RankSample(
                        Nanos.ofMillis(nowMillis),
                        worldSize,
                        0,
                        entries.subList(2 * m, 2 * m + 2),
                        lifelessMillis(m),
                        timeoutMillis,
                        new RankSample.Command(sight, serves, sign, Set.of()));
            }
            sample();
        }
    }

    private OptionalLong lifelessMillis(int member) {
        return lifelessMembers.contains(member) ? OptionalLong.of(nowMillis - lastLifeMillis) : OptionalLong.empty();
    }

    private RankSample.Entry entry(RankProcess process) {
        long still = nowMillis - delayMillis - movedMillis[process.rank()];
        return new RankSample.Entry(
                process,
                Map.of("world", still, "busy", ranksInBusyGroup.contains(process.rank()) ? 0 : still),
                mainThreadsMove ? 0 : still);
    }

    void sample() {
        Roster roster = new Roster(
                new GroupEpoch("g", 1),
                1,
                IntStream.range(0, 2)
                        .mapToObj(m -> new RosterMember(id(m), "trainer-" + m, "", "", "", 1))
                        .toList(),
                new DetectionSettings(
                        DetectorKind.PHI_ACCRUAL, 1_000, 200, 8_000, 5, 3, 250, 30, false, 2_000, settings),
                Fate.NOTIFY,
                false);
        long nanos = Nanos.ofMillis(nowMillis);
        for (int m = 0; m < samplingMembers; m++) {
            Optional<Sample.Step> step =
                    Optional.of(new Sample.Step(steps[m], nanos, 0, 0)).filter(s -> s.number() >= 0);
            members.get(m)
                    .update(
                            new Sample(nanos, connections(m), Optional.empty(), step, posted[m]),
                            roster,
                            detector.sideGroups(),
                            progress.clock().ranksRead());
            pauses[m] = pauses[m].with(detector.lastRecord(), id(m));
            detector.record(members.get(m).report(pauses[m], Diagnosis.NONE, nanos), nowMillis);
        }
        progress = detector.evaluate(roster, member -> false, nowMillis);
        burnt |= detector.dueBurn(id(0)).isPresent();
    }

    private List<Sample.Connection> connections(int member) {
        long bytes = 5 * nowMillis;
        return traffic
                ? List.of(new Sample.Connection(1, id(1 - member), 0, 0, bytes, bytes, 0, false, false))
                : List.of();
    }

    String report() {
        return progress.hang().map(Hang::text).orElse("");
    }

    void stepUntilFirstMemberIsBehind(Runnable oneSecond) {
        for (int step = 1; step <= 10; step++) {
            steps[0] = step;
            steps[1] = step + 1L;
            oneSecond.run();
        }
    }
}
