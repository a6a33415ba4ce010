package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.status.InvalidSpec;
import dev.fusebox.operator.status.StatusComposer;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a FailureGroup to the hub, and returns the status that the hub has for it. It decides nothing and remembers nothing: the object
 * says what stands on the API server.
 */
@ControllerConfiguration(
        name = "failuregroup",
        fieldManager = "fusebox-operator",
        // Annotations raise no generation, and one of them resumes a group.
        generationAwareEventProcessing = false)
public final class GroupReconciler implements Reconciler<FailureGroup> {
    private static final Logger LOG = LoggerFactory.getLogger(GroupReconciler.class);

    /** The watch says within milliseconds that a status stands; if it is away, the API server is asked after this time. */
    private static final long CONFIRM_SECONDS = 1;

    private final AtomicLong writes = new AtomicLong();
    private final BooleanSupplier leads;
    private final Hub hub;
    private final Rights rights;
    private final StatusTrigger trigger;
    private final Clock wall;
    private volatile Optional<EventSourceContext<FailureGroup>> watched = Optional.empty();

    /**
     * A reconciler between these.
     *
     * @param leads whether this replica may write
     */
    public GroupReconciler(BooleanSupplier leads, Hub hub, EventQueue events, Rights rights, Clock wall) {
        this.leads = leads;
        this.hub = hub;
        this.rights = rights;
        this.trigger = new StatusTrigger(hub, leads, events);
        this.wall = wall;
    }

    /** A term begins: every group is looked at, and rid of what the first release left on it. */
    public void termBegins() {
        reconcileAll();
        watched.map(w -> new LegacyCleanup(w.getClient(), w.getPrimaryCache(), leads))
                .ifPresent(Thread.ofVirtual().name("first-release")::start);
    }

    /** Every group is looked at again: for a while nothing could be written. */
    public void reconcileAll() {
        watched.stream().flatMap(w -> w.getPrimaryCache().keys()).forEach(trigger::propagateEvent);
    }

    /** The hub has news of that group, {@code namespace/name}. */
    public void enqueue(String key) {
        trigger.enqueue(key);
    }

    /** Statuses that were to be written since the start. */
    public long writes() {
        return writes.get();
    }

    @Override
    public List<EventSource<?, FailureGroup>> prepareEventSources(EventSourceContext<FailureGroup> context) {
        watched = Optional.of(context);
        return Stream.concat(
                        Stream.of(trigger),
                        new Watches(context.getClient(), rights, hub)
                                .sources(context.getControllerConfiguration().getEffectiveNamespaces()).stream())
                .toList();
    }

    @Override
    public UpdateControl<FailureGroup> reconcile(FailureGroup copy, Context<FailureGroup> context) {
        if (!leads.getAsBoolean()) {
            return UpdateControl.noUpdate();
        }
        return refreshIfStale(copy, context)
                .flatMap(group -> next(group, context).flatMap(status -> patch(group, status)))
                .orElseGet(UpdateControl::noUpdate);
    }

    /**
     * The API server itself is asked unless the SDK's copy says all that the hub says. The copy may lack what the last leader wrote, or this
     * one a moment ago.
     */
    private Optional<FailureGroup> refreshIfStale(FailureGroup copy, Context<FailureGroup> context) {
        boolean upToDate = published(copy)
                .filter(state -> hasStatus(copy, composed(copy, state)))
                .isPresent();
        return upToDate
                ? Optional.of(copy)
                : Optional.ofNullable(context.getClient().resource(copy).get());
    }

    private Optional<GroupState> published(FailureGroup group) {
        return hub.published(StatusTrigger.key(group), group.getMetadata().getUid());
    }

    private static GroupState.Life life(FailureGroup group) {
        return StatusReader.life(Optional.ofNullable(group.getStatus()));
    }

    /** What the status should be, if the hub has said so. */
    private Optional<FailureGroupStatus> next(FailureGroup group, Context<FailureGroup> context) {
        String key = StatusTrigger.key(group);
        String uid = group.getMetadata().getUid();
        Optional<FailureGroupStatus> stored = Optional.ofNullable(group.getStatus());
        try {
            hub.observe(SpecReader.spec(group), StatusReader.stored(stored, System.nanoTime()));
        } catch (IllegalArgumentException contradiction) {
            hub.invalid(key);
            return Optional.of(InvalidSpec.status(
                    String.valueOf(contradiction.getMessage()),
                    group.getMetadata().getGeneration(),
                    stored,
                    wall.instant()));
        }
        if (!exists(group, context)) {
            // It was deleted meanwhile, and the hub may have heard of that first. Another may be there by now.
            hub.remove(key, uid);
            trigger.enqueue(key);
            return Optional.empty();
        }
        Optional<GroupState> published = published(group);
        published.map(GroupState::life).filter(life(group)::equals).ifPresent(life -> hub.confirmed(key, uid, life));
        return published.map(state -> composed(group, state));
    }

    private FailureGroupStatus composed(FailureGroup group, GroupState state) {
        return StatusComposer.compose(state, Optional.ofNullable(group.getStatus()), wall.instant());
    }

    private static boolean hasStatus(FailureGroup group, FailureGroupStatus status) {
        return Optional.ofNullable(group.getStatus())
                .map(StatusComposer::summary)
                .map(Serialization::asJson)
                .filter(Serialization.asJson(status)::equals)
                .isPresent();
    }

    private static boolean exists(FailureGroup group, Context<FailureGroup> context) {
        return context.getPrimaryCache()
                .get(ResourceID.fromResource(group))
                .filter(now -> !now.isMarkedForDeletion())
                .filter(now ->
                        now.getMetadata().getUid().equals(group.getMetadata().getUid()))
                .isPresent();
    }

    /** Empty if the group's status is that already. */
    private Optional<UpdateControl<FailureGroup>> patch(FailureGroup group, FailureGroupStatus status) {
        if (hasStatus(group, status) || !leads.getAsBoolean()) {
            return Optional.empty();
        }
        writes.incrementAndGet();
        FailureGroup document = document(group, status);
        UpdateControl<FailureGroup> patch = UpdateControl.patchStatus(document);
        return Optional.of(
                life(document).equals(life(group)) ? patch : patch.rescheduleAfter(CONFIRM_SECONDS, TimeUnit.SECONDS));
    }

    /**
     * What is applied: all that this field manager wants to own, and the version that it is about, so that a leader that was deposed, or
     * looked at an old copy, is refused.
     */
    static FailureGroup document(FailureGroup group, FailureGroupStatus status) {
        FailureGroup document = new FailureGroup();
        document.setMetadata(new ObjectMetaBuilder()
                .withNamespace(group.getMetadata().getNamespace())
                .withName(group.getMetadata().getName())
                .withResourceVersion(group.getMetadata().getResourceVersion())
                .build());
        document.setStatus(StatusComposer.summary(status));
        return document;
    }

    /** The SDK tries again, with back-off. */
    @Override
    public ErrorStatusUpdateControl<FailureGroup> updateErrorStatus(
            FailureGroup group, Context<FailureGroup> context, Exception fault) {
        LOG.warn("group={} not written, trying again: {}", StatusTrigger.key(group), ErrorText.line(fault));
        return ErrorStatusUpdateControl.noStatusUpdate();
    }
}
