package dev.fusebox.operator.health.job.pace;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.proto.v1.Links;
import dev.fusebox.proto.v1.PaceReport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the pace of one job. It takes the agents' reports, and at each evaluation gives the {@link Pace} for the status
 * and the {@link Departures} for the recovery table. Not thread-safe.
 */
public final class PaceTracker {
    /** The limit of {@code status.pace.leftNodes}. */
    private static final int MAX_LEFT = 16;

    /** A node that a pod has left is avoided for at most this time while the successor waits for another. */
    private static final Duration SUCCESSION = Duration.ofHours(1);

    /** The status takes new figures at most once in this many blocks. */
    private static final int BLOCKS_BETWEEN_WRITES = 3;

    /** A restart is taken to last a quarter of an hour until one was measured. One of over an hour was an outage. */
    private static final long UNMEASURED_RESTART_SECONDS = 3 * Block.SECONDS;

    private static final long LONGEST_RESTART_SECONDS = 12 * Block.SECONDS;

    /** The measured restart may have kept its pods, while a move needs a new one, and its image on another node. */
    private static final long NEW_POD_SECONDS = Block.SECONDS;

    private PaceHistory history;
    private SuspectTracker suspects;
    private final List<Pace.LeftNode> left;
    private Pace shown;
    private int blocksSinceShown;

    // The running epoch.
    private Optional<Scene> scene = Optional.empty();
    private BlockCutter cutter = new BlockCutter();
    private final Map<String, Links> links = new HashMap<>();
    private final Map<Integer, String> podsOfRanks = new HashMap<>();
    private final Set<String> soundNodes = new HashSet<>();

    /**
     * The job at one evaluation.
     *
     * @param running the number of its intact epoch; empty if it has none
     * @param members the UIDs of that epoch's members
     * @param lastRestartSeconds how long its latest interruption took
     */
    public record Scene(
            GroupSpec spec,
            OptionalLong running,
            Set<String> members,
            GroupPods pods,
            OptionalLong lastRestartSeconds,
            ClusterFacts cluster,
            Instant wall) {
        private String resumeHash() {
            return RepairHistory.empty(spec).resume();
        }

        private Optional<PodFact> podOf(Suspect suspect) {
            return pods.selected().stream()
                    .filter(pod ->
                            pod.name().equals(suspect.pod()) && pod.node().equals(suspect.node()))
                    .findFirst();
        }
    }

    public PaceTracker(Pace stored) {
        history = new PaceHistory(stored);
        suspects = new SuspectTracker(stored);
        left = new ArrayList<>(stored.left());
        shown = stored;
    }

    /** Takes the report of the pod with that UID. A server's pace follows its requests, so it is not judged. */
    public void reported(String uid, PaceReport report) {
        scene.filter(now -> now.running.isPresent() && now.members.contains(uid))
                .filter(now -> now.spec.isJob() && !now.spec.groupReadiness())
                .ifPresent(now ->
                        Optional.ofNullable(now.pods.byUid().get(uid)).ifPresent(pod -> record(pod, report, now)));
    }

    private void record(PodFact pod, PaceReport report, Scene now) {
        if (report.hasLinks()) {
            links.put(pod.name(), report.getLinks());
        }
        report.getRanksList().forEach(rank -> podsOfRanks.put(rank.getRank(), pod.name()));
        boolean wasSlower = history.slowdown().isPresent();
        boolean counts = cutter.reported(pod.name(), report)
                .filter(block -> history.add(block, now.members.size(), now.wall, now.resumeHash()))
                .isPresent();
        if (!counts) {
            return;
        }
        blocksSinceShown = Math.min(blocksSinceShown + 1, BLOCKS_BETWEEN_WRITES);
        List<PodFact> members = now.pods.selected().stream()
                .filter(member -> now.members.contains(member.uid()))
                .toList();
        LinkComparison comparison = LinkComparison.of(links);
        suspects.afterBlock(new SuspectTracker.BlockEnd(
                history,
                wasSlower,
                comparison,
                members,
                rank -> Optional.ofNullable(podsOfRanks.get(rank)),
                now.cluster,
                now.spec.remediation()));
        members.stream()
                .filter(member -> comparison.sound().contains(member.name()))
                .forEach(member -> soundNodes.add(member.node()));
        // When a left node has a member and no evidence against it, it is repaired, and its next fault is a new one.
        left.removeIf(known -> members.stream()
                .filter(member -> member.node().equals(known.node()))
                .anyMatch(member -> !comparison.degraded().containsKey(member.name())
                        && now.cluster
                                .node(member.node())
                                .filter(now.spec.remediation()::namesFaultOf)
                                .isEmpty()));
    }

    /** Forgets the job, because the group's pods now belong to another one of the same name. The sum of time stays. */
    public void forAnotherJob() {
        Pace unknown = Pace.UNKNOWN;
        Pace fresh = new Pace(
                unknown.measure(),
                unknown.usualSeconds(),
                Optional.empty(),
                history.lostSeconds(),
                List.of(),
                List.of());
        history = new PaceHistory(fresh);
        suspects = new SuspectTracker(fresh);
        left.clear();
    }

    /** Takes the job's present state, and returns what its pace means for its nodes. */
    public Departures update(Scene now) {
        if (!scene.map(Scene::running).equals(Optional.of(now.running))) {
            cutter = new BlockCutter();
            links.clear();
            podsOfRanks.clear();
        }
        Optional<Scene> before = scene;
        scene = Optional.of(now);
        if (!now.spec.resume().isEmpty()
                && history.slowdown().stream()
                        .anyMatch(known -> !known.resumeHash().equals(now.resumeHash()))) {
            history.accept();
            suspects.accept();
        }
        Set<String> slow = noteDepartures(before, now);
        Set<String> sound = Set.copyOf(soundNodes);
        soundNodes.clear();
        publish();
        return new Departures(candidates(now), justLeft(now), slow, sound);
    }

    /** Forgets the suspects whose pods have gone, and returns the nodes on which one has slowed the job. */
    private Set<String> noteDepartures(Optional<Scene> before, Scene now) {
        Set<String> slow = new HashSet<>();
        Room room = new Room(now.cluster, now.spec.remediation());
        for (Suspect suspect : suspects.all()) {
            if (suspect.kind().isAboutNode()
                    && now.podOf(suspect).isEmpty()
                    && before.flatMap(then -> then.podOf(suspect))
                            .filter(room::hasNodeToItself)
                            .isPresent()) {
                left.removeIf(known -> known.node().equals(suspect.node()));
                left.addFirst(new Pace.LeftNode(suspect.node(), now.wall.truncatedTo(ChronoUnit.SECONDS)));
                if (suspect.isProved()) {
                    slow.add(suspect.node());
                }
            }
        }
        left.subList(Math.min(MAX_LEFT, left.size()), left.size()).clear();
        suspects.removeIf(suspect -> now.podOf(suspect).isEmpty());
        return slow;
    }

    private List<Departures.Candidate> candidates(Scene now) {
        Room room = new Room(now.cluster, now.spec.remediation());
        double restartSeconds = NEW_POD_SECONDS
                + Math.min(now.lastRestartSeconds.orElse(UNMEASURED_RESTART_SECONDS), LONGEST_RESTART_SECONDS);
        return suspects.all().stream()
                .filter(suspect -> suspect.kind().isAboutNode())
                .flatMap(suspect -> now
                        .podOf(suspect)
                        .filter(pod -> !hasComeBack(pod) && room.hasNodeToItself(pod) && room.hasSpareFor(pod))
                        .map(pod -> new Departures.Candidate(
                                pod,
                                history.slowdown()
                                        .filter(_ -> suspect.isProved())
                                        .map(slowdown -> slowdown.lostSeconds() - restartSeconds)))
                        .stream())
                .toList();
    }

    /** When the scheduler has put a pod on a node that another has left, it would probably do so again. */
    private boolean hasComeBack(PodFact pod) {
        return left.stream().anyMatch(known -> known.node().equals(pod.node()));
    }

    private Set<String> justLeft(Scene now) {
        if (left.isEmpty()
                || now.pods.selected().stream()
                                .filter(pod -> !pod.node().isEmpty())
                                .count()
                        >= history.measure().members()) {
            return Set.of();
        }
        return left.stream()
                .filter(known -> now.wall.isBefore(known.at().plus(SUCCESSION)))
                .map(Pace.LeftNode::node)
                .collect(Collectors.toSet());
    }

    private void publish() {
        Pace pace = new Pace(
                history.measure(),
                history.usualSeconds(),
                history.slowdown(),
                history.lostSeconds(),
                suspects.all(),
                List.copyOf(left));
        if (pace.differsInKind(shown) || (blocksSinceShown >= BLOCKS_BETWEEN_WRITES && pace.differsInFigures(shown))) {
            shown = pace;
            blocksSinceShown = 0;
        }
    }

    /** Returns the pace for the status, whose figures may lag. */
    public Pace shown() {
        return shown;
    }
}
