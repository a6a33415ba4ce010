package dev.fusebox.operator.workload.sync;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.status.EndedGroup;
import dev.fusebox.operator.status.GroupEvent;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.operator.workload.ExistingGroup;
import dev.fusebox.operator.workload.GroupHistory;
import dev.fusebox.operator.workload.NamespaceView;
import dev.fusebox.operator.workload.Profile;
import dev.fusebox.operator.workload.Retention;
import dev.fusebox.operator.workload.Workload;
import dev.fusebox.operator.workload.WorkloadFinder;
import dev.fusebox.operator.workload.WorkloadKey;
import dev.fusebox.operator.workload.WorkloadPod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Works through the workloads and created groups of one namespace. Each pass starts from all pods and groups, so
 * a new leader needs nothing from the old one. Not thread-safe.
 */
final class NamespaceSync {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceSync.class);

    /** Time for a hand-written group to arrive that follows its workload in a manifest or chart. */
    private static final long CREATE_DELAY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A controller that restarts a job creates the new pods within this time. */
    private static final long IDLE_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A pass begins no attempt after this time, so that its facts are fresh and other namespaces get their turn. */
    private static final long PASS_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** While a pod of a hand-written group terminates, the wanted replicas are read this often. */
    private static final long REPLICAS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long SETTINGS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String namespace;
    private final GroupsByLabel.Environment environment;
    private final HubFeed feed;
    private final BudgetFeed budgets;
    private final ReplicaFeed replicas;
    private final GroupWriter writer;
    private final GroupRemover remover;
    private final GroupKeeper keeper;
    private final CachedRead<String> label;
    private final CachedRead<Map<String, Profile>> profiles;
    private Map<Object, Attempts> schedules = Map.of();
    private Map<WorkloadKey, String> firstPodUids = Map.of();
    private long settingsNanos;

    /** The work for one workload or group. {@code input} holds the cached facts on which it depends. */
    private record Task(Object key, Object input, long delayNanos, Function<Attempts, Outcome> attempt) {}

    NamespaceSync(String namespace, GroupsByLabel.Environment environment) {
        NamespaceApi api = new NamespaceApi(environment.requests(), namespace);
        this.namespace = namespace;
        this.environment = environment;
        this.feed = new HubFeed(api, environment.hub());
        this.budgets = new BudgetFeed(api, environment.hub());
        this.replicas = new ReplicaFeed(api, environment.hub(), environment.enabled());
        this.writer = new GroupWriter(api, this::report, feed);
        this.remover = new GroupRemover(api, environment.enabled());
        this.keeper = new GroupKeeper(api, remover, environment.wall());
        this.label = new CachedRead<>(api::label);
        this.profiles = new CachedRead<>(api::profiles);
        this.settingsNanos = environment.clock().getAsLong();
    }

    /**
     * Makes the attempts that are due. Returns false if the next pass must come soon: some attempts are left, or a new
     * workload's pods wait for the end of {@link #CREATE_DELAY_NANOS}.
     */
    boolean pass(List<WorkloadPod> pods, List<FailureGroup> groups, boolean podsChanged) {
        if (podsChanged || nowNanos() - settingsNanos >= SETTINGS_NANOS) {
            settingsNanos = nowNanos();
            label.expire();
            profiles.expire();
        }
        replicas.beginPass(nowNanos());
        List<Task> tasks = tasks(pods, groups);
        Map<Object, Attempts> kept = new HashMap<>();
        long beganNanos = nowNanos();
        boolean complete = true;
        boolean creationPending = false;
        for (Task task : tasks) {
            Attempts attempts = Objects.requireNonNullElseGet(
                    schedules.get(task.key()), () -> new Attempts(beganNanos + task.delayNanos()));
            kept.put(task.key(), attempts);
            creationPending |= task.key() instanceof WorkloadKey && attempts.nanosSinceFirstDue(beganNanos) < 0;
            if (attempts.isDue(task.input(), beganNanos)) {
                complete = complete
                        && nowNanos() - beganNanos < PASS_NANOS
                        && environment.mayWrite().getAsBoolean();
                if (complete) {
                    Outcome outcome = attempt(task, attempts);
                    attempts.record(outcome, nowNanos(), environment.jitter().getAsDouble())
                            .ifPresent(problem -> report(outcome.subject(), problem));
                }
            }
        }
        schedules = kept;
        budgets.pass(groups, nowNanos());
        return complete && !creationPending;
    }

    int scheduleCount() {
        return schedules.size();
    }

    /** Returns the tasks by urgency: groups with running pods, workloads without a group, other workloads, the rest. */
    private List<Task> tasks(List<WorkloadPod> pods, List<FailureGroup> objects) {
        Map<String, FailureGroup> byUid = new HashMap<>();
        objects.forEach(object -> byUid.put(object.getMetadata().getUid(), object));
        List<ExistingGroup> running = objects.stream()
                .filter(object -> !EndedGroup.is(object))
                .map(ExistingGroup::of)
                .toList();
        NamespaceView cached = new NamespaceView(pods, running);
        List<ExistingGroup> groups = keeper.makeWay(running, cached);
        NamespaceView view = groups.size() == running.size() ? cached : new NamespaceView(pods, groups);
        List<Task> tasks = new ArrayList<>();
        List<Task> idle = new ArrayList<>();
        for (ExistingGroup group : groups) {
            if (group.isCreated() && view.selectedBy(group.selector()).isEmpty()) {
                idle.add(idleTask(group, Objects.requireNonNull(byUid.get(group.uid()))));
            } else if (group.isCreated()) {
                tasks.add(new Task(group.uid(), group, 0, attempts -> remover.protect(group)));
            } else {
                tasks.add(replicasTask(group, Objects.requireNonNull(byUid.get(group.uid())), view));
            }
        }
        if (environment.enabled()) {
            tasks.addAll(stateTasks(groups, view));
            tasks.addAll(workloadTasks(view));
        }
        tasks.addAll(idle);
        tasks.addAll(expiryTasks(objects));
        return tasks;
    }

    /**
     * A group that misses a pod keeps asking, because no pod need change when its owner comes to want fewer. So does a
     * group with a terminating pod, which keeps a StatefulSet that wants more from creating them.
     */
    private Task replicasTask(ExistingGroup group, FailureGroup object, NamespaceView view) {
        Map<String, Boolean> ending = view.selectedBy(group.selector()).stream()
                .collect(Collectors.toMap(WorkloadPod::uid, WorkloadPod::ending));
        boolean degraded = StatusComposer.isDegraded(Optional.ofNullable(object.getStatus()));
        long round = !degraded && ending.containsValue(true) ? nowNanos() / REPLICAS_NANOS : 0;
        return new Task("replicas " + group.uid(), List.of(ending, degraded, round), 0, attempts -> {
            Outcome outcome = replicas.read(group, view, attempts.followsChange());
            return degraded ? Outcome.RETRY : outcome;
        });
    }

    private Task idleTask(ExistingGroup group, FailureGroup object) {
        GroupHistory history = GroupHistory.of(object);
        String version = object.getMetadata().getResourceVersion();
        return new Task(
                "idle " + group.uid(),
                Retention.isAskedFor(group) ? List.of(group, history) : group,
                IDLE_DELAY_NANOS,
                attempts -> keeper.release(group, history, version, attempts.nanosSinceFirstDue(nowNanos())));
    }

    private List<Task> expiryTasks(List<FailureGroup> objects) {
        Map<ExistingGroup, String> versions = objects.stream()
                .filter(EndedGroup::is)
                .collect(Collectors.toMap(
                        ExistingGroup::of, object -> object.getMetadata().getResourceVersion()));
        List<ExistingGroup> ended =
                versions.keySet().stream().filter(ExistingGroup::isCreated).toList();
        return Retention.expired(ended, environment.wall().get()).stream()
                .map(group -> new Task(
                        "expired " + group.uid(),
                        group,
                        0,
                        attempts -> remover.expire(group, versions.getOrDefault(group, ""))))
                .toList();
    }

    /** A workload is asked for its state while a pod terminates, and after the last one has gone. */
    private List<Task> stateTasks(List<ExistingGroup> groups, NamespaceView view) {
        Map<String, Task> tasks = new HashMap<>();
        for (ExistingGroup group : groups) {
            List<WorkloadPod> pods = view.selectedBy(group.selector());
            Set<String> ending = pods.stream()
                    .filter(WorkloadPod::ending)
                    .map(WorkloadPod::uid)
                    .collect(Collectors.toSet());
            if (group.kind().isKnown() && !group.collectable() && (pods.isEmpty() || !ending.isEmpty())) {
                tasks.put(group.uid(), new Task("state " + group.uid(), ending, 0, attempts -> feed.state(group)));
            }
        }
        feed.retainStates(tasks.keySet());
        return List.copyOf(tasks.values());
    }

    private List<Task> workloadTasks(NamespaceView view) {
        boolean granted = environment.unattendedIsGranted().test(namespace);
        WorkloadFinder finder = new WorkloadFinder(view, label, profiles, granted);
        List<Workload> workloads = new ArrayList<>(finder.find());
        List<Workload> inOwnGroups = finder.findInHandWrittenGroups();
        workloads.sort(Comparator.comparingInt(workload -> workload.groups().size()));
        feed.retainRules(Stream.concat(workloads.stream(), inOwnGroups.stream()).toList());
        Map<WorkloadKey, String> kept = new HashMap<>();
        List<Task> tasks = new ArrayList<>();
        inOwnGroups.forEach(workload -> tasks.add(
                new Task("rules " + workload.key(), workload, 0, attempts -> writer.readRules(workload, view))));
        for (Workload workload : workloads) {
            String firstPodUid =
                    firstPodUids.getOrDefault(workload.key(), workload.first().uid());
            kept.put(workload.key(), firstPodUid);
            long delayNanos = workload.groups().isEmpty() ? CREATE_DELAY_NANOS : 0;
            tasks.add(new Task(
                    workload.key(),
                    workload,
                    delayNanos,
                    attempts -> writer.sync(
                            workload,
                            firstPodUid,
                            attempts.firstDueNanos() - CREATE_DELAY_NANOS,
                            view,
                            warnings -> attempts.dueWarnings(warnings, nowNanos()))));
        }
        firstPodUids = kept;
        return tasks;
    }

    private Outcome attempt(Task task, Attempts attempts) {
        try {
            return task.attempt().apply(attempts);
        } catch (RuntimeException defect) {
            LOG.error(
                    "internal error: {} in namespace {} is tried again; please report this",
                    task.key(),
                    namespace,
                    defect);
            return Outcome.RETRY;
        }
    }

    private void report(Owner subject, GroupEvent event) {
        LOG.info(
                "workload={}/{} kind={} {}: {}",
                namespace,
                subject.name(),
                subject.kind(),
                event.reason(),
                event.message());
        environment.events().offer(namespace, subject, event);
    }

    private long nowNanos() {
        return environment.clock().getAsLong();
    }
}
