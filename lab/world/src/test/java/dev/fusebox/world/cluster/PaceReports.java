package dev.fusebox.world.cluster;

import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.Links;
import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.RankWork;
import dev.fusebox.proto.v1.WorkCount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Builds the reports of a job's pace from a {@link PaceMeter}, as its agents would. The simulated agents count nothing. */
public final class PaceReports {
    private static final int SAMPLES_PER_SECOND = 4;
    private static final int SUMMARY_SECONDS = 9;
    private static final int LINKS_SECONDS = 60;

    /** An agent reads its links only if a count has risen within this time. */
    private static final int WORKING_SECONDS = 10;

    /** Whether the pods report their steps, and not only their collectives. */
    public boolean countsSteps;

    /** Whether the pods find no links in sysfs. */
    public boolean hidesLinks;

    private final World world;
    private final PaceMeter meter;
    private final SplittableRandom random;
    private final Map<Integer, Sender> senders = new HashMap<>();
    private final Map<List<Slowness>, Links> linksByFaults = new HashMap<>();

    /** What one agent process has counted and sent. */
    private final class Sender {
        final SimAgent agent;
        final long clockMilliseconds = random.nextLong(1_000_000);
        final long stepsBefore = (long) meter.steps.total;
        Samples samples = new Samples(0);
        double sentAt = Double.NEGATIVE_INFINITY;
        double linksAt = Double.NEGATIVE_INFINITY;

        Sender(SimAgent agent) {
            this.agent = agent;
        }

        WorkCount count(long total, double risenAt) {
            return WorkCount.newBuilder()
                    .setTotal(total)
                    .setAtMilliseconds(clockMilliseconds + (long) (1_000 * risenAt))
                    .build();
        }
    }

    /** The samples of one rank's process. Those outside collectives have the noise of a real count. */
    private final class Samples {
        final int start;
        long all;
        long outside;
        double outsideSeconds;

        Samples(int start) {
            this.start = start;
        }

        void take(PaceMeter.Counters counters, int rank) {
            long more = (long) (SAMPLES_PER_SECOND * (world.now() - counters.begunAt)) - all;
            if (more > 0) {
                double mean = Math.min(more, SAMPLES_PER_SECOND * (counters.outsideSeconds[rank] - outsideSeconds));
                double drawn = mean + Math.sqrt(mean * (1 - mean / more)) * random.nextGaussian();
                all += more;
                outside += Math.clamp(Math.round(drawn), 0, more);
                outsideSeconds = counters.outsideSeconds[rank];
            }
        }
    }

    /** Lets the job's agents send their reports, in real and in skipped time. */
    public PaceReports(World world, SimJob job, PaceMeter meter, long seed) {
        this.world = world;
        this.meter = meter;
        random = new SplittableRandom(seed);
        job.pace = Optional.of(this);
    }

    /** Returns what the pod's agent adds to a summary now; empty if it has just sent one, or has nothing to say. */
    Optional<PaceReport> of(SimPod pod, SimAgent agent) {
        Optional<PaceMeter.Counters> counters = meter.of(pod);
        Sender sender = senderOf(pod, agent);
        long steps = countsSteps ? (long) meter.steps.total - sender.stepsBefore : 0;
        if (world.now() - sender.sentAt < SUMMARY_SECONDS || (counters.isEmpty() && steps == 0)) {
            return Optional.empty();
        }
        sender.sentAt = world.now();
        PaceReport.Builder report = PaceReport.newBuilder();
        if (steps > 0) {
            report.setSteps(sender.count(steps, meter.steps.risenAt));
        }
        counters.ifPresent(run -> {
            report.addRanks(rank(sender, run, pod.index()));
            boolean works = world.now() - run.collectives.risenAt <= WORKING_SECONDS;
            if (works && !hidesLinks && world.now() - sender.linksAt >= LINKS_SECONDS) {
                sender.linksAt = world.now();
                report.setLinks(linksByFaults.computeIfAbsent(pod.node.slowness(), PaceReports::links));
            }
        });
        return Optional.of(report.build());
    }

    private Sender senderOf(SimPod pod, SimAgent agent) {
        if (senders.get(pod.index()) instanceof Sender known && known.agent == agent) {
            return known;
        }
        Sender sender = new Sender(agent);
        senders.put(pod.index(), sender);
        return sender;
    }

    private RankWork rank(Sender sender, PaceMeter.Counters run, int rank) {
        if (sender.samples.start != run.start) {
            sender.samples = new Samples(run.start);
        }
        sender.samples.take(run, rank);
        return RankWork.newBuilder()
                .setRank(rank)
                .setCollectives(sender.count((long) run.collectives.total, run.collectives.risenAt))
                .setSamples(sender.samples.all)
                .setSamplesOutside(sender.samples.outside)
                .setSamplesInBackward((long) (SAMPLES_PER_SECOND * run.backwardSeconds))
                .build();
    }

    /** A node has two GPUs and one adapter with two ports. A link tells that it is degraded, but not what that costs. */
    private static Links links(List<Slowness> faults) {
        List<Slowness.Cause> causes = faults.stream().map(Slowness::cause).toList();
        int lanes = causes.contains(Slowness.Cause.PCIE_WIDTH) ? 8 : 16;
        int rate = causes.contains(Slowness.Cause.PORT_RATE) ? 200_000 : 400_000;
        return Links.newBuilder()
                .addLinks(link(Link.Kind.PCIE_WIDTH, "10de:2330", "0000:18:00.0", 16))
                .addLinks(link(Link.Kind.PCIE_WIDTH, "10de:2330", "0000:2a:00.0", lanes))
                .addLinks(link(Link.Kind.PCIE_WIDTH, "15b3:1021", "0000:1a:00.0", 16))
                .addLinks(link(Link.Kind.PORT_RATE, "15b3:1021", "mlx5_0/1", rate))
                .addLinks(link(Link.Kind.PORT_RATE, "15b3:1021", "mlx5_0/2", 400_000))
                .build();
    }

    private static Link link(Link.Kind kind, String model, String name, int value) {
        return Link.newBuilder()
                .setKind(kind)
                .setModel(model)
                .setName(name)
                .setValue(value)
                .build();
    }
}
