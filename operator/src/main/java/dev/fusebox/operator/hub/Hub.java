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
import java.time.Instant;
import java.util.HashMap;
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
 * The one thread on which everything is decided: pods, specs and reports come in, groups are looked at, pushes go out, and whoever writes
 * status is told that there is news. Callers never wait. What agents say is bounded: one that finds no room is sent away and says everything
 * again when it is back; what Kubernetes says is as much as there are objects, and is never dropped.
 *
 * <p>While another replica leads, facts are kept up to date and no group is known: whoever begins to lead begins with the statuses as they are
 * then, and nothing of an earlier term is left.
 */
public final class Hub implements AgentListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Hub.class);
    private static final String QUARANTINED =
            "its agent sent too many messages that had to be refused; it may come back in a while";
    private static final long TICK_NANOS = 200_000_000L;

    /**
     * Agents come to a new leader within 30 s and a refusal or two. Until then counts that only say who is on the way are not told: of a
     * thousand agents they would be thousands of writes, each at odds with the next.
     */
    private static final long RETURN_NANOS = 35_000_000_000L;

    private final Inbox inbox = new Inbox();
    private final AgentStates agentStates = new AgentStates();
    private final ClusterFacts facts = new ClusterFacts();
    private final AgentPods agentPods = new AgentPods();
    private final Groups groups = new Groups(agentStates, facts);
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
    private volatile boolean leading;
    private volatile boolean closed;
    private volatile long lastTurnNanos;
    private volatile int attached;

    /** What acts, and gives an id that was never given before. */
    private record Actuator(Remediator remediator, Supplier<String> ids) {}

    /**
     * Starts the loop.
     *
     * @param clock monotonic nanoseconds
     * @param wall for people
     * @param sender takes what is to be pushed to agents; does not block
     * @param statusChanged takes the key of a group whose status is to be written; does not block
     * @param events takes what people should hear about a member; does not block
     * @param dropped counts
     * @param post where this operator stands; its loop's lag is filled in here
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

    /** This replica leads from now on, and begins with nothing: groups come as {@link #observe} tells of them. */
    public void lead() {
        inbox.submit(() -> {
            forget();
            leadingSinceNanos = clock.getAsLong();
            leading = true;
        });
    }

    /** Another replica leads: everything that was decided is forgotten. */
    public void follow() {
        inbox.submit(() -> {
            leading = false;
            forget();
        });
    }

    private void forget() {
        remedies.newTerm();
        groups.clear();
    }

    /** A FailureGroup is there, or changed; stored is what its status says. */
    public void observe(GroupSpec spec, RestoredStatus stored) {
        inbox.submit(() -> {
            if (leading) {
                groups.put(spec, stored, clock.getAsLong()).forEach(sender);
            }
        });
    }

    /** The FailureGroup's spec contradicts itself: it goes on as it was wanted last, but nothing is done to its pods or nodes. */
    public void invalid(String key) {
        inbox.submit(() -> groups.get(key).ifPresent(group -> {
            group.controller().spec(group.spec().withoutRemediation());
            groups.markDirty(group);
        }));
    }

    /** The FailureGroup with that UID was deleted. */
    public void remove(String key, String uid) {
        inbox.submit(
                () -> groups.get(key, uid).ifPresent(group -> groups.remove(key).forEach(sender)));
    }

    /** A pod is there, or changed. */
    public void pod(PodFact pod) {
        inbox.submit(() -> {
            boolean lived = facts.pod(pod.uid()).filter(PodFact::live).isPresent();
            if (facts.pod(pod)) {
                agentPods.put(pod);
                groups.markDirty(group -> group.concerns(pod));
            }
            if (leading && lived && pod.evicted()) {
                remedies.evicted(pod);
            }
        });
    }

    /** A pod object is gone. */
    public void podGone(String uid) {
        inbox.submit(() -> {
            Optional<PodFact> was = facts.podGone(uid);
            if (was.isPresent()) {
                agentPods.remove(was.get());
                groups.markDirty(group -> group.podGone(uid));
                agentStates.forget(uid);
                probeAssignments.forget(uid);
            }
        });
    }

    /** A node is there, or changed. */
    public void node(NodeFact node) {
        inbox.submit(() -> markNamespacesDirty(facts.node(node)));
    }

    /** A node object is gone. */
    public void nodeGone(String name) {
        inbox.submit(() -> markNamespacesDirty(facts.nodeGone(name)));
    }

    /**
     * The Lease of a node, as its watch has it now.
     *
     * @param renewed what it says about its last renewal, compared for equality only
     */
    public void lease(String node, String renewed, long durationNanos) {
        long now = clock.getAsLong();
        inbox.submit(() -> facts.leases().onLease(node, renewed, durationNanos, now));
    }

    /** The Lease of a node is gone. */
    public void leaseGone(String node) {
        inbox.submit(() -> facts.leases().onDelete(node));
    }

    /** Whether the watch of the Leases stands; told once per second. */
    public void leasesWatched(boolean connected) {
        long now = clock.getAsLong();
        inbox.submit(() -> facts.leases().watching(connected, now));
    }

    /** That agent is sent away because of what it sent: told once for each of its groups. */
    public void quarantined(String uid) {
        inbox.submit(() -> facts.pod(uid).ifPresent(pod -> groups.all().stream()
                .map(Group::spec)
                .filter(spec -> spec.selects(pod))
                .forEach(spec -> events.accept(spec, new HealthEvent.ReporterQuarantined(pod.name(), QUARANTINED)))));
    }

    /** That epoch and fuse of the group with that UID are on the API server now. */
    public void confirmed(String key, String uid, GroupState.Life life) {
        inbox.submit(() -> groups.get(key, uid).ifPresent(group -> {
            group.controller().confirmed(life);
            groups.markDirty(group);
        }));
    }

    /** The group with that UID as it is to be written: its status is written when its time has come, whatever else makes somebody look at it. */
    public Optional<GroupState> published(String key, String uid) {
        return groups.get(key, uid).flatMap(Group::published);
    }

    /** All groups as they were told last. */
    public List<GroupState> all() {
        return groups.all().stream().flatMap(g -> g.published().stream()).toList();
    }

    /** Whether the agent of that pod cannot have a certificate, so that plain text is all it has. */
    public boolean isWithoutCertificate(String uid) {
        return agentPods.isWithoutCertificate(uid);
    }

    /**
     * Namespaces with agents that can have a certificate, each with a number that grows with every new one; none while another replica leads.
     */
    public Map<String, Long> certifiableNamespaces() {
        return leading ? agentPods.namespaces() : Map.of();
    }

    /** The same, and those with groups alone. */
    public Map<String, Long> namespaces() {
        Map<String, Long> all = new HashMap<>(certifiableNamespaces());
        groups.all().forEach(group -> all.putIfAbsent(group.spec().namespace(), 0L));
        return all;
    }

    /** How many agents are attached. */
    public int attachedAgents() {
        return attached;
    }

    /** How long ago the loop last turned, in nanoseconds: the operator lives if this stays small. */
    public long lagNanos() {
        return clock.getAsLong() - lastTurnNanos;
    }

    @Override
    public boolean attached(AgentHello hello) {
        return inbox.submitFromAgent(() -> {
            String uid = hello.getMember();
            agentStates.attached(hello, clock.getAsLong());
            groups.markDirty(group -> group.reattached(uid));
            probeAssignments.reattached(uid);
            LOG.debug("agent of {}/{} attached", hello.getNamespace(), hello.getPodName());
        });
    }

    @Override
    public void detached(String uid) {
        inbox.submit(() -> {
            agentStates.detached(uid, clock.getAsLong());
            groups.markDirty(group -> group.concerns(uid));
        });
    }

    @Override
    public boolean onMessage(String uid, AgentMessage message) {
        return inbox.submitFromAgent(() -> reports.record(uid, message, clock.getAsLong()));
    }

    /**
     * Begins to act, through these; without it everything is judged and nothing done.
     *
     * @param term of this leader
     * @param uniqueIds gives an id that was never given before
     * @param nodeActionNamespaces whose groups may act on nodes; empty: those of all
     */
    public void act(ClusterApi api, LongSupplier term, Supplier<String> uniqueIds, Set<String> nodeActionNamespaces) {
        Remediator remediator = new Remediator(api, orders, new HubBench(inbox, remedies), term, clock);
        inbox.submit(() -> {
            remedies.restraints().nodeActionsOnlyFor(nodeActionNamespaces);
            actuator = Optional.of(new Actuator(remediator, uniqueIds));
        });
    }

    /** These, as verb and resource, are all that watches lack now. */
    public void rightsMissing(List<String> missing) {
        inbox.submit(() -> remedies.rightsMissing(missing));
    }

    /** How many nodes carry our marker, for metrics. */
    public int heldNodes() {
        return remedies.heldNodes();
    }

    /** The cluster's breaker and the budgets, for metrics. */
    public Restraints restraints() {
        return remedies.restraints();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    private void markNamespacesDirty(Set<String> namespaces) {
        groups.markDirty(group -> namespaces.contains(group.spec().namespace()));
    }

    private void run() {
        long tickAtNanos = clock.getAsLong() + TICK_NANOS;
        while (!closed) {
            try {
                inbox.take(Math.max(0, tickAtNanos - clock.getAsLong())).forEach(Hub::runGuarded);
                boolean ticked = clock.getAsLong() >= tickAtNanos;
                if (ticked) {
                    loopLag.turned(clock.getAsLong() - tickAtNanos, clock.getAsLong());
                    tickAtNanos = clock.getAsLong() + TICK_NANOS;
                    schedule.next();
                    groups.markDirty(group ->
                            !group.atRest() || schedule.isTurnOf(group.spec().key()));
                }
                evaluateDirty();
                if (ticked) {
                    attached = agentStates.attachedCount();
                    remedy();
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

    /** One message that cannot be taken costs that message, and one group that cannot be looked at that look. */
    private static void runGuarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException defect) {
            LOG.error("a defect: one step is lost", defect);
        }
    }

    private void evaluateDirty() {
        groups.drainDirty().forEach(group -> runGuarded(() -> evaluate(group)));
        probeAssignments
                .due(
                        groups.all().stream().flatMap(g -> g.state().stream()).toList(),
                        uid -> facts.pod(uid).map(agentStates::addressed),
                        agentStates::isAttached)
                .forEach(sender);
    }

    private void evaluate(Group group) {
        long now = clock.getAsLong();
        GroupController controller = group.controller();
        controller
                .evaluate(group.pods(facts), facts.nodesGone(), now, wall.get())
                .forEach(sender);
        controller.drainEvents().forEach(h -> events.accept(group.spec(), h));
        GroupState state = controller.state().orElseThrow();
        boolean returning = controller.isConfirmed() && state.awaitsAgents() && now - leadingSinceNanos < RETURN_NANOS;
        if (returning || !group.isJudged()) {
            group.postpone();
        } else if (group.publishIfDue(state, now)) {
            statusChanged.accept(group.spec().key());
        }
    }

    /** Judges all cases, and begins the next job. */
    private void remedy() {
        Map<Group, Docket> dockets = new HashMap<>();
        groups.all().forEach(group -> group.docket().ifPresent(docket -> dockets.put(group, docket)));
        boolean due =
                dockets.values().stream().anyMatch(docket -> !docket.toJudge().isEmpty())
                        || dockets.keySet().stream().anyMatch(group -> !group.isJudged());
        if (!schedule.judges(due)) {
            return;
        }
        remedies.look(dockets.values());
        dockets.forEach((group, docket) -> {
            if (group.judged(remedies.view(docket, group.pods(facts)))) {
                groups.markDirty(group);
            }
        });
        actuator.ifPresent(h -> remedies.next(h.ids()).ifPresent(job -> begin(job, h.remediator())));
    }

    /** One at a time: the next is asked for when this one has ended. */
    private void begin(Job job, Remediator remediator) {
        Thread.ofVirtual().name("remediation").start(() -> {
            Result result = runJob(job, remediator);
            inbox.submit(() -> remedies.finished(job, result, wall.get()));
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
