package dev.fusebox.world.life;

import static dev.fusebox.world.cluster.Habits.logUniform;

import dev.fusebox.world.cluster.Slowness;
import dev.fusebox.world.life.Fault.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Draws faults from published rates. Those of servers are from InfiniteHBD (Shou et al., arXiv 2502.03885), and those
 * of programs and storage from ByteRobust (arXiv 2509.16293, table 1).
 */
final class DrawnTrace {
    private static final double FAULTS_PER_SERVER_DAY = 0.0042;

    /** The share of faults that hit a server within a day of its last repair. */
    private static final double RELAPSES = 0.22;

    /** The share of faults that begin within a minute of the previous one. */
    private static final double IN_BURSTS = 0.14;

    /** As {@link TraceFile} labels the trace's 584 faults. */
    private static final Map<Kind, Integer> COUNTS = new EnumMap<>(Map.of(
            Kind.GPU_RAISES, 55,
            Kind.GPU_ABORTS, 61,
            Kind.GPU_HANGS, 9,
            Kind.GPU_LOST, 6,
            Kind.DEAD_LINK, 60,
            Kind.SLOW_NODE, 41,
            Kind.LOST_NODE, 17,
            Kind.DRAIN, 178,
            Kind.CRASH, 157));

    /** Each pair is a share of the repairs, and the hours within which they are done. */
    private static final double[][] REPAIRS = {{0, 0.1}, {0.2, 1}, {0.5, 20}, {0.57, 32}, {0.84, 168}, {1, 1_440}};

    /** Further faults for each fault of a server. No source has a figure for the operator. */
    private static final Map<Kind, Double> FURTHER = new EnumMap<>(
            Map.of(Kind.OUT_OF_MEMORY, 0.1, Kind.HANG, 0.1, Kind.STORAGE_OUTAGE, 0.04, Kind.OPERATOR_OUTAGE, 0.04));

    private static final int LONGEST_OUTAGE_SECONDS = 2_700;

    /** The trace's five faults of heat and P2P bandwidth last from 35 to 92 days. */
    private static final int[] UNSEEN_REPAIR_DAYS = {35, 92};

    /** Faults of the CPUs for each fault of a server. The trace has none, and Greyhound (arXiv 2410.12588) few. */
    private static final double BUSY_CPUS = 0.02;

    private DrawnTrace() {}

    /** Returns the faults of the servers. */
    static List<Fault> ofServers(Settings settings, SplittableRandom random) {
        List<Fault> faults = new ArrayList<>();
        SplittableRandom sizes = sizes(settings);
        double gapSeconds = gapSeconds(settings) / (1 - RELAPSES) / (1 - IN_BURSTS);
        for (double at = gapSeconds * random.nextExponential(); at < settings.seconds(); ) {
            int server = random.nextInt(settings.allServers());
            Kind kind = kind(random);
            Optional<Slowness> slowness = kind == Kind.SLOW_NODE ? Optional.of(Slowness.draw(sizes)) : Optional.empty();
            List<Fault> series = new ArrayList<>();
            for (double start = at; start < settings.seconds(); ) {
                int end = (int) (start + repairSeconds(random));
                series.add(new Fault(kind, server, (int) start, end, random.nextBoolean(), slowness));
                start = random.nextDouble() < RELAPSES ? end + logUniform(random, 60, Settings.DAY) : Double.MAX_VALUE;
            }
            if (slowness.filter(slow -> !slow.cause().isOfLink()).isPresent()) {
                double days = sizes.nextDouble(UNSEEN_REPAIR_DAYS[0], UNSEEN_REPAIR_DAYS[1]);
                faults.add(series.getFirst().endingAt((int) (at + days * Settings.DAY)));
            } else {
                faults.addAll(series);
            }
            at += random.nextDouble() < IN_BURSTS ? random.nextInt(60) : gapSeconds * random.nextExponential();
        }
        return faults;
    }

    /** Returns the faults of programs, storage and operator, which a trace of servers lacks. */
    static List<Fault> further(Settings settings, SplittableRandom random) {
        List<Fault> faults = new ArrayList<>();
        FURTHER.forEach((kind, share) -> {
            double gapSeconds = gapSeconds(settings) / share;
            for (double at = gapSeconds * random.nextExponential();
                    at < settings.seconds();
                    at += gapSeconds * random.nextExponential()) {
                int seconds = kind.hitsServer() ? 0 : (int) logUniform(random, 60, LONGEST_OUTAGE_SECONDS);
                faults.add(new Fault(kind, random.nextInt(settings.allServers()), (int) at, (int) at + seconds, false));
            }
        });
        return faults;
    }

    private static List<Fault> busyCpus(Settings settings) {
        List<Fault> faults = new ArrayList<>();
        SplittableRandom random = sizes(settings).split();
        double gapSeconds = gapSeconds(settings) / BUSY_CPUS;
        for (double at = gapSeconds * random.nextExponential();
                at < settings.seconds();
                at += gapSeconds * random.nextExponential()) {
            int end = (int) (at + logUniform(random, 600, 7 * Settings.DAY));
            Optional<Slowness> slowness = Optional.of(Slowness.draw(Slowness.Cause.CPU, random));
            faults.add(
                    new Fault(Kind.SLOW_NODE, random.nextInt(settings.allServers()), (int) at, end, false, slowness));
        }
        return faults;
    }

    /** Returns the draws for the causes and sizes of slow faults. They are a stream of their own, and change no other fault. */
    static SplittableRandom sizes(Settings settings) {
        return new SplittableRandom(~settings.seed());
    }

    /** Returns all faults of the life, in the order of their starts. */
    static List<Fault> all(Settings settings) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        List<Fault> faults = further(settings, random.split());
        faults.addAll(settings.trace()
                .map(path -> TraceFile.read(path, settings, random))
                .orElseGet(() -> ofServers(settings, random)));
        faults.addAll(busyCpus(settings));
        faults.sort(Comparator.comparingInt(Fault::start));
        return faults;
    }

    private static double gapSeconds(Settings settings) {
        return Settings.DAY / (FAULTS_PER_SERVER_DAY * settings.allServers());
    }

    private static Kind kind(SplittableRandom random) {
        int left = random.nextInt(
                COUNTS.values().stream().mapToInt(Integer::intValue).sum());
        for (Map.Entry<Kind, Integer> count : COUNTS.entrySet()) {
            left -= count.getValue();
            if (left < 0) {
                return count.getKey();
            }
        }
        throw new AssertionError("the draw is below the sum");
    }

    private static double repairSeconds(SplittableRandom random) {
        double share = random.nextDouble();
        int upper = 1;
        while (REPAIRS[upper][0] < share) {
            upper++;
        }
        return 3_600 * logUniform(random, REPAIRS[upper - 1][1], REPAIRS[upper][1]);
    }
}
