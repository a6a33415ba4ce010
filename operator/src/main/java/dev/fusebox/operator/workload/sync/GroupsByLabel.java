package dev.fusebox.operator.workload.sync;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.status.GroupEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each namespace its passes: when its pods change, at each tick while it has unfinished work, and every two
 * seconds. Not thread-safe.
 */
public final class GroupsByLabel {
    private static final Logger LOG = LoggerFactory.getLogger(GroupsByLabel.class);
    private static final long TICK_MILLISECONDS = 250;
    private static final long ALL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final PodIndex pods;
    private final Supplier<Stream<FailureGroup>> groups;
    private final Environment environment;
    private final Map<String, NamespaceSync> namespaces = new HashMap<>();
    private final Set<String> unfinished = new HashSet<>();
    private long allDueNanos;

    /** Receives the events on workloads. Must not block. */
    public interface Events {
        void offer(String namespace, Owner subject, GroupEvent event);
    }

    /**
     * What all namespaces share.
     *
     * @param enabled whether groups are created and updated. Those that exist go with their workloads in any case
     * @param unattendedIsGranted whether the chart's unattended.namespaces names a namespace
     * @param hub receives what the workloads say about their pods
     * @param mayWrite whether this replica leads, and its watches are up to date
     * @param clock monotonic nanoseconds
     * @param wall the time at which a group ends, or expires
     * @param jitter random numbers from 0 to 1
     */
    public record Environment(
            boolean enabled,
            Predicate<String> unattendedIsGranted,
            ApiRequests requests,
            Events events,
            Consumer<HubInput> hub,
            BooleanSupplier mayWrite,
            LongSupplier clock,
            Supplier<Instant> wall,
            DoubleSupplier jitter) {}

    /** Creates the loop. {@code groups} returns the cached FailureGroups of all watched namespaces. */
    public GroupsByLabel(PodIndex pods, Supplier<Stream<FailureGroup>> groups, Environment environment) {
        this.pods = pods;
        this.groups = groups;
        this.environment = environment;
        this.allDueNanos = environment.clock().getAsLong();
    }

    /** Runs until the thread is interrupted. The first lists of pods and groups must be complete. */
    public void run() {
        try {
            while (true) {
                tick();
                TimeUnit.MILLISECONDS.sleep(TICK_MILLISECONDS);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    /** Makes the passes that are due now. */
    public void tick() {
        if (!environment.mayWrite().getAsBoolean()) {
            return;
        }
        long nowNanos = environment.clock().getAsLong();
        boolean all = nowNanos - allDueNanos >= 0;
        Set<String> changed = pods.drainChanged();
        if (!all && changed.isEmpty() && unfinished.isEmpty()) {
            return;
        }
        if (all) {
            allDueNanos = nowNanos + ALL_NANOS;
        }
        Map<String, List<FailureGroup>> groupsByNamespace = groups.get()
                .filter(group -> !group.isMarkedForDeletion())
                .collect(Collectors.groupingBy(group -> group.getMetadata().getNamespace()));
        Set<String> inUse = new HashSet<>(pods.namespaces());
        inUse.addAll(groupsByNamespace.keySet());
        namespaces.keySet().retainAll(inUse);
        unfinished.retainAll(inUse);
        for (String namespace : inUse) {
            if (unfinished.remove(namespace) || all || changed.contains(namespace)) {
                pass(namespace, groupsByNamespace.getOrDefault(namespace, List.of()), changed.contains(namespace));
            }
        }
    }

    /** Returns the number of namespaces, workloads and groups about which anything is kept. */
    int trackedCount() {
        return namespaces.values().stream()
                .mapToInt(sync -> 1 + sync.scheduleCount())
                .sum();
    }

    private void pass(String namespace, List<FailureGroup> itsGroups, boolean podsChanged) {
        try {
            NamespaceSync sync = namespaces.computeIfAbsent(namespace, name -> new NamespaceSync(name, environment));
            if (!sync.pass(pods.in(namespace), itsGroups, podsChanged)) {
                unfinished.add(namespace);
            }
        } catch (RuntimeException defect) {
            LOG.error(
                    "internal error: the workloads of namespace {} are tried again; please report this",
                    namespace,
                    defect);
        }
    }
}
