package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.AgentPush;
import dev.fusebox.operator.health.AgentStates;
import dev.fusebox.operator.health.ClusterFacts;
import dev.fusebox.operator.health.GroupController;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.HealthEvent;
import dev.fusebox.operator.health.ProbeAssignments;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.review.Docket;
import dev.fusebox.operator.health.review.Restraints;
import dev.fusebox.operator.health.review.Review;
import dev.fusebox.operator.ingest.AgentListener;
import dev.fusebox.operator.ingest.DropListener;
import dev.fusebox.operator.remediation.ClusterApi;
import dev.fusebox.operator.remediation.Job;
import dev.fusebox.operator.remediation.Remediator;
import dev.fusebox.operator.remediation.Result;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's event loop: one thread that makes all decisions. It receives pods, specs and reports, evaluates
 * groups, pushes messages to agents, and triggers status writes. Input from agents is bounded: on overflow the
 * caller waits, and only a stuck loop disconnects the agent. Other callers never block. Input from Kubernetes is
 * proportional to the number of objects, and is never dropped.
 *
 * <p>A follower keeps the cluster's facts up to date, but holds no groups. A new leader starts from the stored statuses
 * and keeps nothing of an earlier term.
 */
public final class Hub implements AgentListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Hub.class);
    private static final String QUARANTINED =
            "its agent sent too many messages that had to be refused; it may come back in a while";
    private static final long TICK_NANOS = TickSchedule.TICK_NANOS;

    /**
     * Agents reach a new leader within 30 s plus a refusal or two. For this long, counts that only reflect returning
     * agents are not published: a thousand agents would cause thousands of writes, each outdated by the next.
     */
    private static final long RETURN_NANOS = 35_000_000_000L;

    private final WorkQueue inbox = new WorkQueue(Duration.ofSeconds(5));
    private final AgentStates agentStates = new AgentStates();
    private final ClusterFacts facts = new ClusterFacts();
    private final AgentPods agentPods = new AgentPods();
    private final ManagedGroups groups = new ManagedGroups(agentStates, facts);
    private final ProbeAssignments probeAssignments = new ProbeAssignments();
    private final LongSupplier clock;
    private final Supplier<Instant> wall;
    private final Consumer<AgentPush> sender;
    private final Consumer<String> statusChanged;
    private final BiConsumer<GroupSpec, HealthEvent> events;
    private final AgentReports reports;
    private final Remedies remedies;
    private final TickSchedule schedule = new TickSchedule();
    private final Supplier<Review.Post> post;
    private final PendingOrders orders;
    private final LoopLag loopLag = new LoopLag();
    private final Thread thread;
    private Optional<Actuator> actuator = Optional.empty();
    private long leadingSinceNanos;
    /** Whether a group has a case, or has never been judged. */
    private boolean reviewWanted;
    /** Whether a job has ended since the last review, so that the next job need not wait for the schedule. */
    private boolean jobEnded;

    private volatile boolean leading;
    private volatile boolean closed;
    private volatile long lastTurnNanos;
    private volatile int attached;

    /** The worker that carries out repairs, and its source of unique ids. */
    private record Actuator(Remediator remediator, Supplier<String> ids) {}

    /**
     * Starts the loop.
     *
     * @param clock monotonic nanoseconds
     * @param wall wall clock, for display
     * @param sender sends messages to agents; must not block
     * @param statusChanged receives the key of a group that needs a status write; must not block
     * @param events receives events for users; must not block
     * @param dropped counts dropped messages
     * @param post this replica's leadership state; the hub adds its loop lag
     */
    public Hub(
            LongSupplier clock,
            Supplier<Instant> wall,
            Consumer<AgentPush> sender,
            Consumer<String> statusChanged,
            BiConsumer<GroupSpec, HealthEvent> events,
            DropListener dropped,
            Supplier<Review.Post> post) {
        this.clock = clock;
        this.wall = wall;
        this.sender = sender;
        this.statusChanged = statusChanged;
        this.events = events;
        this.post = post;
        this.orders = new PendingOrders(sender);
        this.reports = new AgentReports(agentStates, facts, groups, orders, dropped);
        this.remedies = new Remedies(facts, agentStates, this::operatorHealth, clock, events);
        this.lastTurnNanos = clock.getAsLong();
        this.thread = Thread.ofPlatform().name("hub").daemon().start(this::run);
    }

    /** Begins a term as leader, with no groups. They are added by {@link #observe}. */
    public void lead() {
        inbox.submit(() -> {
            forget();
            leadingSinceNanos = clock.getAsLong();
            leading = true;
        });
    }

    /** Becomes a follower and forgets all groups and decisions. */
    public void follow() {
        inbox.submit(() -> {
            leading = false;
            forget();
        });
    }

    private void forget() {
        remedies.newTerm();
        groups.all().forEach(group -> probeAssignments.remove(group.spec().key()));
        groups.clear();
    }

    /** Adds or updates a FailureGroup; {@code stored} is its status on the API server. Ignored by a follower. */
    public void observe(GroupSpec spec, RestoredStatus stored) {
        inbox.submit(() -> {
            if (leading) {
                groups.put(spec, stored, clock.getAsLong()).forEach(sender);
            }
        });
    }

    /** Handles an invalid spec: the group keeps its last valid spec, with all repairs disabled. */
    public void invalid(String key) {
        inbox.submit(() -> groups.get(key).ifPresent(group -> {
            group.controller().spec(group.spec().withoutRemediation());
            groups.markDirty(group);
        }));
    }

    /** Removes the deleted FailureGroup with that UID. */
    public void remove(String key, String uid) {
        inbox.submit(() -> groups.get(key, uid).ifPresent(group -> {
            groups.remove(key).forEach(sender);
            probeAssignments.remove(key);
        }));
    }

    /** Adds or updates a pod. */
    public void pod(PodFact pod) {
        inbox.submit(() -> {
            boolean lived = facts.pod(pod.uid()).filter(PodFact::live).isPresent();
            if (facts.pod(pod)) {
                agentPods.put(pod);
                groups.podChanged(pod);
            }
            if (leading && lived && pod.evicted()) {
                remedies.evicted(pod);
            }
        });
    }

    /** Removes a deleted pod. */
    public void podGone(String uid) {
        inbox.submit(() -> {
            Optional<PodFact> was = facts.podGone(uid);
            if (was.isPresent()) {
                agentPods.remove(was.get());
                groups.podGone(uid);
                remedies.sizeLimits().forget(uid);
                agentStates.forget(uid);
                probeAssignments.forget(uid);
            }
        });
    }

    /** Adds or updates a node. */
    public void node(NodeFact node) {
        inbox.submit(() -> markGroupsOf(facts.node(node)));
    }

    /** Removes a deleted node. */
    public void nodeGone(String name) {
        inbox.submit(() -> markGroupsOf(facts.nodeGone(name)));
    }

    /**
     * Adds or updates a node's Lease.
     *
     * @param renewed the Lease's renewal time, compared for equality only
     */
    public void lease(String node, String renewed, long durationNanos) {
        long now = clock.getAsLong();
        inbox.submit(() -> facts.leases().onLease(node, renewed, durationNanos, now));
    }

    /** Sets or clears the diagnosis of a node's clock. */
    public void wrongClock(String node, Optional<String> diagnosis) {
        inbox.submit(() -> markGroupsOf(facts.wrongClock(node, diagnosis)));
    }

    /** Removes a node's deleted Lease. */
    public void leaseGone(String node) {
        inbox.submit(() -> facts.leases().onDelete(node));
    }

    /** Records whether the watch of node Leases is connected. Called once per second. */
    public void leasesWatched(boolean connected) {
        long now = clock.getAsLong();
        inbox.submit(() -> facts.leases().watching(connected, now));
    }

    /** Emits one event about a quarantined agent for each of its groups. */
    public void quarantined(String uid) {
        inbox.submit(() -> facts.pod(uid).ifPresent(pod -> groups.of(uid).stream()
                .map(ManagedGroup::spec)
                .filter(spec -> spec.selects(pod))
                .forEach(spec -> events.accept(spec, new HealthEvent.ReporterQuarantined(pod.name(), QUARANTINED)))));
    }

    /** Records that this epoch and fuse of the group with that UID are persisted on the API server. */
    public void confirmed(String key, String uid, GroupState.EpochState life) {
        inbox.submit(() -> groups.get(key, uid).ifPresent(group -> {
            group.controller().confirmed(life);
            groups.markDirty(group);
        }));
    }

    /** Returns the debounced state of the group with that UID, so that an unrelated reconcile writes nothing early. */
    public Optional<GroupState> published(String key, String uid) {
        return groups.get(key, uid).flatMap(ManagedGroup::published);
    }

    /** Returns the last published state of all groups. */
    public List<GroupState> all() {
        return groups.all().stream().flatMap(g -> g.published().stream()).toList();
    }

    /** Returns whether the pod's agent cannot get a certificate and so must use plain text. */
    public boolean isWithoutCertificate(String uid) {
        return agentPods.isWithoutCertificate(uid);
    }

    /**
     * Returns the namespaces with agents that can get a certificate, each with a number that grows with every new
     * agent. Empty on a follower.
     */
    public Map<String, Long> certifiableNamespaces() {
        return leading ? agentPods.namespaces() : Map.of();
    }

    /** Returns {@link #certifiableNamespaces} plus all namespaces that have a group. */
    public Map<String, Long> namespaces() {
        Map<String, Long> all = new HashMap<>(certifiableNamespaces());
        groups.all().forEach(group -> all.putIfAbsent(group.spec().namespace(), 0L));
        return all;
    }

    /** Returns the number of attached agents. */
    public int attachedAgents() {
        return attached;
    }

    /** Returns the nanoseconds since the loop last completed an iteration; the measure of liveness. */
    public long lagNanos() {
        return clock.getAsLong() - lastTurnNanos;
    }

    @Override
    public boolean attached(AgentHello hello) {
        return inbox.submitFromAgent(() -> {
            String uid = hello.getMember();
            agentStates.attached(hello, clock.getAsLong());
            remedies.sizeLimits().forget(uid);
            groups.of(uid).forEach(group -> group.controller().reattached(uid));
            groups.agentChanged(uid);
            groups.dismissals(hello).forEach(sender);
            probeAssignments.reattached(uid);
            LOG.debug("agent of {}/{} attached", hello.getNamespace(), hello.getPodName());
        });
    }

    @Override
    public void refusedAtLimit(String uid, int limit) {
        inbox.submitFromAgent(
                () -> facts.pod(uid).ifPresent(pod -> remedies.sizeLimits().refused(uid, limit)));
    }

    @Override
    public void detached(String uid) {
        inbox.submit(() -> {
            agentStates.detached(uid, clock.getAsLong());
            groups.agentChanged(uid);
        });
    }

    @Override
    public boolean onMessage(String uid, AgentMessage message) {
        return inbox.submitFromAgent(() -> reports.record(uid, message, clock.getAsLong()));
    }

    /**
     * Enables repairs. Until this is called, cases are judged but no action is taken.
     *
     * @param term this leader's term
     * @param uniqueIds supplies ids that never repeat
     * @param nodeActionNamespaces namespaces in which groups may act on nodes; empty for all
     */
    public void act(ClusterApi api, LongSupplier term, Supplier<String> uniqueIds, Set<String> nodeActionNamespaces) {
        Remediator remediator = new Remediator(api, orders, new HubBench(inbox, remedies), term, clock);
        inbox.submit(() -> {
            remedies.restraints().nodeActionsOnlyFor(nodeActionNamespaces);
            actuator = Optional.of(new Actuator(remediator, uniqueIds));
        });
    }

    /** Replaces the list of rights that the watches lack, each as verb and resource. */
    public void rightsMissing(List<String> missing) {
        inbox.submit(() -> remedies.rightsMissing(missing));
    }

    /** Returns the number of nodes that carry this operator's mark, for metrics. */
    public int heldNodes() {
        return remedies.heldNodes();
    }

    /** Returns the cluster's breaker and the budgets, for metrics. */
    public Restraints restraints() {
        return remedies.restraints();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    private void markGroupsOf(Set<String> podUids) {
        podUids.forEach(uid -> groups.of(uid).forEach(groups::markDirty));
    }

    private void run() {
        long tickAtNanos = clock.getAsLong() + TICK_NANOS;
        while (!closed) {
            try {
                inbox.take(Math.max(0, tickAtNanos - clock.getAsLong())).forEach(Hub::runGuarded);
                long begunNanos = clock.getAsLong();
                boolean ticked = begunNanos >= tickAtNanos;
                if (ticked) {
                    loopLag.turned(clock.getAsLong() - tickAtNanos, clock.getAsLong());
                    tickAtNanos = clock.getAsLong() + TICK_NANOS;
                    schedule.next();
                    groups.tick(schedule);
                }
                evaluateDirty();
                if (ticked) {
                    attached = agentStates.attachedCount();
                    remedy();
                    long tookNanos = clock.getAsLong() - begunNanos;
                    loopLag.turned(tookNanos - TICK_NANOS, clock.getAsLong());
                    tickAtNanos = begunNanos + TickSchedule.intervalNanos(tookNanos);
                }
                lastTurnNanos = clock.getAsLong();
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
                return;
            } catch (RuntimeException defect) {
                LOG.error("a defect in the loop; it goes on", defect);
            }
        }
    }

    /** Runs one step and logs its exception, so that a defect costs only one message or one evaluation. */
    private static void runGuarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException defect) {
            LOG.error("a defect: one step is lost", defect);
        }
    }

    private void evaluateDirty() {
        groups.drainDirty().forEach(group -> runGuarded(() -> evaluate(group)));
        probeAssignments.due(agentStates::isAttached).forEach(sender);
    }

    private void evaluate(ManagedGroup group) {
        long now = clock.getAsLong();
        GroupController controller = group.controller();
        controller
                .evaluate(group.pods(facts), facts.nodesGone(), now, wall.get())
                .forEach(sender);
        controller.drainEvents().forEach(h -> events.accept(group.spec(), h));
        GroupState state = controller.state().orElseThrow();
        probeAssignments.update(
                state.key(), state.cases(), uid -> facts.pod(uid).map(agentStates::addressed));
        reviewWanted |= !state.toJudge().isEmpty() || !group.isJudged();
        boolean returning = controller.isConfirmed() && state.awaitsAgents() && now - leadingSinceNanos < RETURN_NANOS;
        if (returning || !group.isJudged()) {
            group.postpone();
        } else if (group.publishIfDue(state, now)) {
            statusChanged.accept(group.spec().key());
        }
    }

    /** Judges all cases, and begins the next job. */
    private void remedy() {
        if (!jobEnded && !schedule.judges(reviewWanted, groups.podCount())) {
            return;
        }
        jobEnded = false;
        Map<ManagedGroup, Docket> dockets = new LinkedHashMap<>();
        groups.all().forEach(group -> group.docket().ifPresent(docket -> dockets.put(group, docket)));
        reviewWanted =
                dockets.values().stream().anyMatch(docket -> !docket.toJudge().isEmpty());
        remedies.look(dockets.values());
        dockets.forEach((group, docket) -> {
            boolean due = group.evaluatedSinceJudged() || !docket.isIdle();
            if (due && group.judged(remedies.view(docket, group.pods(facts)))) {
                groups.markDirty(group);
            }
        });
        actuator.ifPresent(h -> remedies.next(h.ids()).ifPresent(job -> begin(job, h.remediator())));
    }

    /** Runs a job on its own thread. The next job is chosen only after this one has finished. */
    private void begin(Job job, Remediator remediator) {
        Thread.ofVirtual().name("remediation").start(() -> {
            Result result = runJob(job, remediator);
            inbox.submit(() -> {
                jobEnded = true;
                remedies.finished(job, result, wall.get());
            });
        });
    }

    private static Result runJob(Job job, Remediator remediator) {
        try {
            return remediator.run(job);
        } catch (RuntimeException defect) {
            LOG.error("a defect in {}: it is left as it is, and looked at again", job, defect);
            return new Result(Result.Kind.OPEN, "a defect in the operator, see its log");
        }
    }

    private Review.Post operatorHealth() {
        Review.Post outside = post.get();
        return new Review.Post(outside.leading(), outside.leadingForNanos(), loopLag.worst(clock.getAsLong()));
    }
}
