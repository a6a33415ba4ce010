package dev.fusebox.world.cluster;

import dev.fusebox.operator.facts.RunRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A controller that keeps one pod for each index, within the retries of its {@link FailurePolicy}. */
public final class IndexedWorkload {
    private static final int JOB_BACKOFF_SECONDS = 10;
    private static final int LONGEST_JOB_BACKOFF_SECONDS = 600;

    /** Each sees every pod that gets a node, before its kubelet does. */
    public final List<Consumer<SimPod>> onScheduled = new ArrayList<>();

    public final Scheduler scheduler;
    final FailurePolicy policy;
    private final World world;
    private final SimGroup group;
    private final List<Place> places = new ArrayList<>();
    private final Map<LabelledWorkload.Counts, RunRules> rulesByCounts = new HashMap<>();
    private boolean deletesAll;
    private boolean givenUp;
    private boolean failed;
    private int restarts;
    private int created;

    private static final class Place {
        Optional<PodManifest> unscheduled = Optional.empty();
        Optional<SimPod> pod = Optional.empty();
        int failures;
        int countedFailures;
        /** The counted failures at the creation of its latest pod. */
        int annotatedFailures;

        double createAt;
    }

    IndexedWorkload(World world, SimGroup group, int podsPerNode, FailurePolicy policy) {
        this.world = world;
        this.group = group;
        this.policy = policy;
        this.scheduler = new Scheduler(world, podsPerNode);
        Stream.generate(Place::new).limit(group.replicas).forEach(places::add);
        group.workload = Optional.of(this);
        onScheduled.add(pod -> pod.startsAt = world.now() + world.random.nextDouble(3));
    }

    /** Returns the scheduled pod with that index. */
    public SimPod pod(int index) {
        return scheduled(index).orElseThrow();
    }

    public Optional<SimPod> scheduled(int index) {
        return places.get(index).pod;
    }

    public boolean hasFailed() {
        return failed;
    }

    /** Returns how often the controller has begun to recreate all pods. */
    public int restarts() {
        return restarts;
    }

    public int createdPods() {
        return created;
    }

    /** Sets how often pods of that index have failed, from which the Job's back-off grows. Returns the previous count. */
    public int exchangeFailures(int index, int failures) {
        int before = places.get(index).failures;
        places.get(index).failures = failures;
        return before;
    }

    RunRules rules() {
        LabelledWorkload.Counts counts = new LabelledWorkload.Counts(
                sum(place -> place.countedFailures),
                restarts,
                sum(place -> place.pod.isEmpty() && place.unscheduled.isEmpty() ? 1 : 0),
                places.stream().mapToInt(place -> place.annotatedFailures).max().orElse(0));
        return rulesByCounts.computeIfAbsent(
                counts, _ -> LabelledWorkload.rules(group, policy, counts, scheduler.pinned));
    }

    boolean lacksRoom() {
        return places.stream().anyMatch(place -> place.pod.isEmpty())
                && world.nodes.stream().noneMatch(scheduler::hasRoom);
    }

    void sync() {
        List<SimPod> ended = world.pods.stream()
                .filter(pod -> pod.group == group && world.api.has(pod.path) && pod.isReplaceable())
                .toList();
        int containerRestarts = sum(place -> place.pod.map(SimPod::restarts).orElse(0));
        boolean disturbed = containerRestarts > 0
                || places.stream().flatMap(place -> place.pod.stream()).anyMatch(pod -> !pod.isLive());
        ended.stream()
                .filter(pod -> deletesAll || !pod.hasFailed() || group.owner.reusesNames())
                .forEach(pod -> world.api.remove(pod.path));
        places.forEach(place -> place.pod.ifPresent(pod -> vacate(place, pod)));
        if (!deletesAll
                && (group.owner == SimOwner.LEADER_WORKER_SET
                        ? disturbed
                        : group.owner.isJob() && (givenUp || exceedsLimit(containerRestarts)))) {
            deletesAll = true;
            failed = group.owner.isJob() && (givenUp || restarts >= policy.maxRestarts());
            restarts += failed ? 0 : 1;
            world.log(failed ? "the workload has failed" : "the controller recreates all pods");
        }
        if (deletesAll) {
            deleteAll();
        } else {
            IntStream.range(0, group.replicas).forEach(this::fill);
        }
    }

    private boolean exceedsLimit(int containerRestarts) {
        if (policy.perIndex()) {
            return places.stream().anyMatch(place -> place.countedFailures > policy.backoffLimit());
        }
        return sum(place -> place.countedFailures) > policy.backoffLimit()
                || containerRestarts >= Math.max(1, policy.backoffLimit());
    }

    private void deleteAll() {
        group.pods().forEach(pod -> world.api.delete(pod.path, Map.of()));
        places.forEach(place -> place.unscheduled.ifPresent(manifest -> world.api.remove(manifest.path())));
        if (!failed
                && places.stream().allMatch(place -> place.pod.isEmpty())
                && world.pods.stream().allMatch(pod -> pod.group != group || pod.isReplaceable())) {
            deletesAll = false;
            places.replaceAll(old -> new Place());
        }
    }

    private void vacate(Place place, SimPod pod) {
        boolean awaitsEnd = group.owner.isJob() ? policy.ignoresDisruptions() : group.owner != SimOwner.REPLICA_SET;
        if (pod.isLive() || (awaitsEnd && !pod.isReplaceable())) {
            return;
        }
        if (!world.api.has(pod.path)) {
            pod.giveUpName();
        }
        place.pod = Optional.empty();
        givenUp |= !deletesAll && policy.endsAtGiveUp() && pod.hasExitedWith(FailurePolicy.GIVEN_UP);
        place.failures++;
        // Admission removes the count of ignored failures from labelled pods.
        int ofIndex = group.job.filter(job -> job.labelled).isPresent() ? place.countedFailures + 1 : place.failures;
        place.countedFailures += policy.ignoresDisruptions() && !pod.hasExited() ? 0 : 1;
        if (group.owner.isJob()) {
            int failures = policy.perIndex() ? ofIndex : sum(each -> each.failures);
            double at = world.now()
                    + Math.min(LONGEST_JOB_BACKOFF_SECONDS, Math.scalb((double) JOB_BACKOFF_SECONDS, failures - 1));
            (policy.perIndex() ? List.of(place) : places).forEach(each -> each.createAt = at);
            world.wakeAfter(at - world.now());
        }
    }

    private void fill(int index) {
        Place place = places.get(index);
        if (place.pod.isPresent()
                || (place.unscheduled.isEmpty() && (world.now() < place.createAt || world.isOutOfHosts()))) {
            return;
        }
        place.annotatedFailures = policy.perIndex() ? place.countedFailures : 0;
        created += place.unscheduled.isEmpty() ? 1 : 0;
        PodManifest manifest =
                place.unscheduled.orElseGet(() -> new PodManifest(group, world.nextHost(), OptionalInt.of(index)));
        Optional<SimNode> node = scheduler.place(
                index,
                place.failures == 0 ? OptionalInt.of(restarts) : OptionalInt.empty(),
                places.stream()
                        .flatMap(each -> each.pod.stream())
                        .map(pod -> pod.node)
                        .toList());
        if (node.isPresent()) {
            SimPod pod = new SimPod(world, manifest, node.get());
            world.log(pod + " has index " + index + ", and is scheduled on " + pod.node);
            world.add(pod);
            place.pod = Optional.of(pod);
            place.unscheduled = Optional.empty();
            onScheduled.forEach(listener -> listener.accept(pod));
        } else if (place.unscheduled.isEmpty()) {
            world.log(manifest.uid() + " has index " + index + ", and finds no room");
            world.api.store(manifest.path(), manifest.json(""));
            place.unscheduled = Optional.of(manifest);
        }
    }

    private int sum(ToIntFunction<Place> count) {
        return places.stream().mapToInt(count).sum();
    }
}
