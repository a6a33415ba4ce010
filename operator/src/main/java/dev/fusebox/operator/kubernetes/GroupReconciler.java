package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.kubernetes.definition.WritableStatus;
import dev.fusebox.operator.kubernetes.events.EventQueue;
import dev.fusebox.operator.kubernetes.requests.ErrorText;
import dev.fusebox.operator.kubernetes.watches.DeniedPermissions;
import dev.fusebox.operator.kubernetes.watches.PodListener;
import dev.fusebox.operator.kubernetes.watches.Watches;
import dev.fusebox.operator.loop.HubLoop;
import dev.fusebox.operator.status.EmptyGroup;
import dev.fusebox.operator.status.EndedGroup;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a FailureGroup to the hub, and returns the status that the hub has for it. Makes no decisions: the object
 * itself shows what is persisted.
 */
@ControllerConfiguration(
        name = "failuregroup",
        fieldManager = "fusebox-operator",
        // By default each reconciliation leaves a timer task for ten hours, also if its group is deleted.
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 0),
        // Annotations raise no generation, and one of them resumes a group.
        generationAwareEventProcessing = false)
public final class GroupReconciler implements Reconciler<FailureGroup> {
    private static final Logger LOG = LoggerFactory.getLogger(GroupReconciler.class);

    /** The watch normally confirms a status write within milliseconds. This delay triggers a fallback read. */
    private static final long CONFIRM_SECONDS = 1;

    /** A reconciliation that falls into a gap of the leader's claim is repeated after this time. */
    private static final long GAP_SECONDS = 1;

    /** When the definition gets its fields back, nothing else would reconcile a healthy group to write them. */
    private static final long LEFT_OUT_SECONDS = 60;

    private final AtomicLong writes = new AtomicLong();
    private final WritableStatus writable = new WritableStatus();
    private final BooleanSupplier leads;
    private final BooleanSupplier hasTerm;
    private final HubLoop loop;
    private final PodListener podListener;
    private final GroupSync groups;
    private final DeniedPermissions rights;
    private final StatusTrigger trigger;
    private final boolean issuesCertificates;
    private final Clock wall;
    private volatile Optional<EventSourceContext<FailureGroup>> watched = Optional.empty();
    private volatile Optional<Thread> migration = Optional.empty();
    private volatile boolean watchHasEnded;

    /**
     * Creates a reconciler.
     *
     * @param leads whether this replica may write
     * @param hasTerm whether it may write, or waits for the renewal of its Lease
     * @param issuesCertificates whether agents need a certificate to attach
     */
    public GroupReconciler(
            BooleanSupplier leads,
            BooleanSupplier hasTerm,
            HubLoop loop,
            PodListener podListener,
            EventQueue events,
            DeniedPermissions rights,
            boolean issuesCertificates,
            Clock wall) {
        this.leads = leads;
        this.hasTerm = hasTerm;
        this.loop = loop;
        this.podListener = podListener;
        this.groups = new GroupSync(loop.hub(), loop::submit);
        this.rights = rights;
        this.trigger = new StatusTrigger(groups, hasTerm, events);
        this.issuesCertificates = issuesCertificates;
        this.wall = wall;
    }

    /** Reconciles every group and starts {@link GroupMigration}. Called when this replica becomes the leader. */
    public void termBegins() {
        reconcileAll();
        migration.ifPresent(Thread::interrupt);
        migration = watched.map(w -> new GroupMigration(w.getClient(), w.getPrimaryCache(), leads, hasTerm))
                .map(Thread.ofVirtual().name("migration")::start);
    }

    /** Must be called before the SDK stops, because that empties the cache although no group was deleted. */
    public void watchEnds() {
        watchHasEnded = true;
    }

    /** Queues every group for reconciliation, after a period in which nothing could be written. */
    public void reconcileAll() {
        watched.stream().flatMap(w -> w.getPrimaryCache().keys()).forEach(trigger::propagateEvent);
    }

    /** Queues the group {@code namespace/name} for reconciliation. */
    public void enqueue(String key) {
        trigger.enqueue(key);
    }

    /** Returns the cached groups of all watched namespaces, which must not be changed. */
    public Stream<FailureGroup> cached() {
        return watched.stream().flatMap(w -> w.getPrimaryCache().list());
    }

    /** Returns the number of status writes attempted since the start. */
    public long writes() {
        return writes.get();
    }

    @Override
    public List<EventSource<?, FailureGroup>> prepareEventSources(EventSourceContext<FailureGroup> context) {
        watched = Optional.of(context);
        return Stream.concat(
                        Stream.of(trigger),
                        new Watches(context.getClient(), rights, loop, podListener, issuesCertificates, wall)
                                .sources(context.getControllerConfiguration().getEffectiveNamespaces()).stream())
                .toList();
    }

    @Override
    public UpdateControl<FailureGroup> reconcile(FailureGroup copy, Context<FailureGroup> context) {
        if (!leads.getAsBoolean()) {
            return postpone();
        }
        Optional<FailureGroup> current = groups.mustRead(copy)
                ? Optional.ofNullable(context.getClient().resource(copy).get())
                : Optional.of(copy);
        return current.flatMap(group -> next(group, context).map(status -> update(group, status)))
                .orElseGet(UpdateControl::noUpdate);
    }

    /** Ends a reconciliation that may not write. A follower drops it, because a term begins with all groups. */
    private UpdateControl<FailureGroup> postpone() {
        UpdateControl<FailureGroup> none = UpdateControl.noUpdate();
        return hasTerm.getAsBoolean() ? none.rescheduleAfter(GAP_SECONDS, TimeUnit.SECONDS) : none;
    }

    /** Passes the group to the hub and returns the desired status; empty if there is none to write. */
    private Optional<FailureGroupStatus> next(FailureGroup group, Context<FailureGroup> context) {
        Optional<FailureGroupStatus> status = groups.sync(
                group, loop.nowNanos(), wall.instant(), all -> writable.of(all, context.getClient(), loop.nowNanos()));
        if (exists(group, context)) {
            return status;
        }
        if (watchHasEnded) {
            return Optional.empty();
        }
        // The group was deleted, and the hub may have handled that before the call above added it again. A new
        // group of the same name may exist by now.
        groups.deleted(group);
        trigger.enqueue(GroupSync.key(group));
        return Optional.empty();
    }

    private static boolean exists(FailureGroup group, Context<FailureGroup> context) {
        return context.getPrimaryCache()
                .get(ResourceID.fromResource(group))
                .filter(now -> !now.isMarkedForDeletion())
                .filter(now ->
                        now.getMetadata().getUid().equals(group.getMetadata().getUid()))
                .isPresent();
    }

    /** Returns the patch, if any, and schedules the changes of a status that no input of the group causes. */
    private UpdateControl<FailureGroup> update(FailureGroup group, FailureGroupStatus status) {
        UpdateControl<FailureGroup> update = patch(group, status).orElseGet(UpdateControl::noUpdate);
        if (update.getScheduleDelay().isEmpty()) {
            EmptyGroup.readyEndsAt(status.conditions)
                    .ifPresent(at -> update.rescheduleAfter(
                            Math.max(1, Duration.between(wall.instant(), at).toMillis() + 1)));
        }
        if (update.getScheduleDelay().isEmpty() && writable.leavesFieldsOut() && !EndedGroup.is(group)) {
            update.rescheduleAfter(LEFT_OUT_SECONDS, TimeUnit.SECONDS);
        }
        return update;
    }

    /** Returns the status patch; empty if the status is up to date. */
    private Optional<UpdateControl<FailureGroup>> patch(FailureGroup group, FailureGroupStatus status) {
        if (GroupSync.hasStatus(group, status)) {
            return Optional.empty();
        }
        if (!leads.getAsBoolean()) {
            return Optional.of(postpone());
        }
        writes.incrementAndGet();
        FailureGroup document = GroupSync.document(group, status);
        UpdateControl<FailureGroup> patch = UpdateControl.patchStatus(document);
        return Optional.of(
                GroupSync.life(document).equals(GroupSync.life(group))
                        ? patch
                        : patch.rescheduleAfter(CONFIRM_SECONDS, TimeUnit.SECONDS));
    }

    /** Logs the failure. The SDK retries with back-off. */
    @Override
    public ErrorStatusUpdateControl<FailureGroup> updateErrorStatus(
            FailureGroup group, Context<FailureGroup> context, Exception fault) {
        LOG.warn("group={} could not be updated, trying again: {}", GroupSync.key(group), ErrorText.line(fault));
        writable.writeFailed(fault);
        return ErrorStatusUpdateControl.noStatusUpdate();
    }
}
