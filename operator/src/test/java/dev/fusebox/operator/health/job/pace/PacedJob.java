package dev.fusebox.operator.health.job.pace;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.Scheduling;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.Links;
import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.RankWork;
import dev.fusebox.proto.v1.WorkCount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * A job of four ranks in the pods p0 to p3, on the nodes n0 to n3, with the spare node n4. Each pod has all eight GPUs of
 * its node. A step is one collective, for which all ranks wait for the latest. The probes' samples are drawn.
 */
final class PacedJob {
    static final String CONDITION = "GpuHot=True";

    private static final String GPU = "example.com/gpu";
    private static final int SUMMARY_SECONDS = 10;
    private static final int SAMPLES_PER_SUMMARY = 28;

    final TestingSpec spec = new TestingSpec()
            .type(GroupType.DISTRIBUTED_JOB)
            .policy(new TestingPolicy(RemediationPolicy.Mode.ENFORCE)
                    .replace()
                    .nodeCondition(CONDITION)
                    .policy());
    final ClusterFacts cluster = new ClusterFacts();

    /** The seconds that each rank computes in a step, and those that the collective takes. */
    final double[] computes = {0.8, 0.8, 0.8, 0.8};

    double exchanges = 0.2;
    boolean trains = true;
    boolean reportsSteps;
    OptionalLong lastRestartSeconds = OptionalLong.of(120);

    /** By node, the width of one GPU's link, if that is not 16. 0 hides the node's links. */
    final Map<String, Integer> widths = new HashMap<>();

    /** Each pace that the status would have been written with. */
    final List<Pace> written = new ArrayList<>(List.of(Pace.UNKNOWN));

    final Set<String> recordedSlow = new HashSet<>();
    final Set<String> foundSound = new HashSet<>();
    Departures departures = Departures.NONE;

    private final SplittableRandom random = new SplittableRandom(1);
    private final List<PodFact> pods = new ArrayList<>();
    private final List<RankWork.Builder> ranks = new ArrayList<>();
    private PaceTracker tracker = new PaceTracker(Pace.UNKNOWN);
    private long epoch = 1;
    private boolean intact = true;
    private long seconds;
    private double steps;
    private long stepsBeforeEpoch;
    private double lastStepAt;

    PacedJob() {
        for (int number = 0; number <= computes.length; number++) {
            setConditions("n" + number, Set.of());
        }
        for (int rank = 0; rank < computes.length; rank++) {
            pods.add(create("p" + rank, "n" + rank, 8));
            ranks.add(RankWork.newBuilder().setRank(rank));
        }
        evaluate();
    }

    void setConditions(String node, Set<String> conditions) {
        NodeStanding standing =
                new NodeStanding("", Map.of(GPU, 8L), Set.of(), NodeRecord.EMPTY, true, NodeStanding.Avoidance.NONE);
        cluster.node(new NodeFact(
                node,
                node,
                "",
                ConditionStatus.TRUE,
                false,
                false,
                false,
                false,
                false,
                "",
                standing,
                conditions,
                NodeFact.Closure.NONE));
    }

    /** Creates a pod that the operator watches. */
    PodFact create(String name, String node, long gpus) {
        Map<String, Long> devices = gpus == 0 ? Map.of() : Map.of(GPU, gpus);
        PodFact pod = new TestingPod(name + "-" + epoch)
                .named(name)
                .on(node)
                .scheduling(new Scheduling(
                        Set.of(), false, List.of(), devices, Optional.of(wall()), Optional.empty(), false))
                .fact();
        cluster.pod(pod);
        return pod;
    }

    /** Lets the job work for that many minutes. */
    void work(int minutes) {
        for (int summary = 0; summary < minutes * 60 / SUMMARY_SECONDS; summary++) {
            double step = Arrays.stream(computes).max().orElseThrow() + exchanges;
            seconds += SUMMARY_SECONDS;
            steps += SUMMARY_SECONDS / step;
            lastStepAt = seconds - steps % 1 * step;
            for (int rank = 0; rank < pods.size(); rank++) {
                double share = computes[rank] / step;
                RankWork.Builder its = ranks.get(rank);
                its.setSamples(its.getSamples() + SAMPLES_PER_SUMMARY)
                        .setSamplesOutside(its.getSamplesOutside()
                                + random.doubles(SAMPLES_PER_SUMMARY)
                                        .filter(draw -> draw < share)
                                        .count())
                        .setSamplesInBackward(its.getSamplesInBackward() + (trains ? 5 : 0));
            }
            report();
        }
    }

    /** Lets the job stand still for that many minutes, as in a save. */
    void pause(int minutes) {
        for (int summary = 0; summary < minutes * 60 / SUMMARY_SECONDS; summary++) {
            seconds += SUMMARY_SECONDS;
            report();
        }
    }

    /** Restarts the commands, which then load for that many minutes. */
    void restart(int minutes) {
        intact = false;
        evaluate();
        epoch++;
        intact = true;
        evaluate();
        pause(minutes);
        stepsBeforeEpoch = (long) steps;
        ranks.forEach(rank -> rank.clearSamples().clearSamplesOutside().clearSamplesInBackward());
    }

    /** Removes the rank's pod, and ends the epoch. */
    void remove(int rank) {
        cluster.podGone(pods.remove(rank).uid());
        intact = false;
        evaluate();
    }

    /** Gives the rank a new pod on that node, with that many GPUs, and restarts the job. */
    void move(int rank, String node, int gpus) {
        remove(rank);
        epoch++;
        pods.add(rank, create("p" + rank, node, gpus));
        restart(1);
    }

    void changeLeader() {
        tracker = new PaceTracker(pace());
        evaluate();
    }

    void submitAgain() {
        tracker.forAnotherJob();
        restart(1);
    }

    Pace pace() {
        return tracker.shown();
    }

    boolean hasBeenSlower() {
        return written.stream().anyMatch(pace -> pace.slowdown().isPresent());
    }

    /** Returns each suspect's pod and kind. */
    List<String> suspects() {
        return pace().suspects().stream()
                .map(its -> its.pod() + " " + its.kind())
                .toList();
    }

    Instant wall() {
        return Instant.EPOCH.plusSeconds(seconds);
    }

    private void report() {
        WorkCount.Builder count = WorkCount.newBuilder().setAtMilliseconds(Math.round(1_000 * lastStepAt));
        for (int rank = 0; rank < pods.size(); rank++) {
            PaceReport.Builder report = PaceReport.newBuilder()
                    .addRanks(ranks.get(rank).setCollectives(count.setTotal((long) steps - stepsBeforeEpoch)));
            if (reportsSteps) {
                report.setSteps(count.setTotal((long) steps / 2));
            }
            int width = widths.getOrDefault(pods.get(rank).node(), 16);
            if (seconds % 60 == 0 && width > 0) {
                report.setLinks(
                        Links.newBuilder().addLinks(gpu("0000:18:00.0", 16)).addLinks(gpu("0000:2a:00.0", width)));
            }
            tracker.reported(pods.get(rank).uid(), report.build());
        }
        evaluate();
    }

    static Link gpu(String address, int width) {
        return Link.newBuilder()
                .setKind(Link.Kind.PCIE_WIDTH)
                .setModel("10de:2330")
                .setName(address)
                .setValue(width)
                .build();
    }

    void evaluate() {
        List<PodFact> live = List.copyOf(pods);
        Map<String, PodFact> byUid = live.stream().collect(Collectors.toMap(PodFact::uid, pod -> pod));
        departures = tracker.update(new PaceTracker.Scene(
                spec.spec(),
                intact ? OptionalLong.of(epoch) : OptionalLong.empty(),
                byUid.keySet(),
                new GroupPods(live, byUid, live, live, live.size(), OptionalInt.empty()),
                lastRestartSeconds,
                cluster,
                wall()));
        recordedSlow.addAll(departures.slow());
        foundSound.addAll(departures.sound());
        if (!pace().equals(written.getLast())) {
            written.add(pace());
        }
    }
}
