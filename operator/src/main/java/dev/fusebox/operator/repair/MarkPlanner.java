package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.DaemonSetUpdate;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.UnreadyMark;
import dev.fusebox.operator.health.input.AgentStates.Connection;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.MarkSituation;
import dev.fusebox.operator.rules.MarkSituation.Peers;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.OperatorAck;
import dev.fusebox.proto.v1.OperatorMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the first step of a repair: it takes failed pods out of their Services by an {@link UnreadyMark}, renews the
 * mark when a live kubelet undoes it, and withdraws it when the pod has recovered. {@link MarkSituation} has the rules.
 *
 * <p>One lost node can hit many groups, whose clients all wait. So these tasks do not queue behind the repairs, and many
 * run at once. Not thread-safe; time is an argument.
 */
public final class MarkPlanner {
    private static final int MAX_RUNNING = 64;

    /** The healthy members whose ports are tried beside those of a silent pod. */
    private static final int HEALTHY_MEMBERS = 3;

    /** For this long after a failure, each tick brings a review, because the evidence arrives in that time. */
    private static final int URGENT_SECONDS = 3;

    private static final OperatorMessage QUESTION = OperatorMessage.newBuilder()
            .setAck(OperatorAck.newBuilder().setHardLeases(true).setAsksForSummary(true))
            .build();

    private final Grants grants;
    private final BiConsumer<GroupSpec, HealthEvent> events;
    private final Consumer<AgentPush> agents;
    private final Consumer<MarkTask> tasks;

    /** By the pod's UID. */
    private final Map<String, MarkedPod> pods = new LinkedHashMap<>();

    /** The UIDs of the pods whose agents were asked, and have not spoken since. */
    private final Set<String> asked = new HashSet<>();

    /** When each suspect was last seen unready, by its UID. */
    private final Map<String, Long> unreadyNanos = new HashMap<>();

    private int running;

    /** Creates a planner that passes its events, its questions to agents and its tasks to those receivers. */
    public MarkPlanner(
            Grants grants,
            BiConsumer<GroupSpec, HealthEvent> events,
            Consumer<AgentPush> agents,
            Consumer<MarkTask> tasks) {
        this.grants = grants;
        this.events = events;
        this.agents = agents;
        this.tasks = tasks;
    }

    /** Returns whether a review should not wait for its schedule: a failure is new, or a kubelet has undone a mark. */
    public boolean isUrgent(ClusterFacts facts, Moment now) {
        return pods.entrySet().stream()
                .anyMatch(each -> now.secondsSince(each.getValue().sinceNanos) < URGENT_SECONDS
                        || (each.getValue().isHeldOut()
                                && facts.pod(each.getKey())
                                        .filter(pod -> pod.mark().isEmpty() && pod.isReadyByItself())
                                        .isPresent()));
    }

    /** Notes a message of the pod's agent. Returns whether a mark may have waited for it. */
    public boolean heard(String uid) {
        return asked.remove(uid);
    }

    /** Begins the tasks that are due. The groups' planners must have had their review. */
    public void review(Collection<RepairPlanner.Group> groups, ClusterView cluster) {
        Review review = new Review(cluster);
        groups.forEach(review::ofSuspects);
        groups.forEach(review::ofMarks);
        pods.entrySet().removeIf(each -> !each.getValue().isBusy() && !review.kept.contains(each.getKey()));
        unreadyNanos.keySet().retainAll(review.suspected);
        asked.removeIf(uid -> pods.isEmpty() || cluster.facts().pod(uid).isEmpty());
    }

    private void ask(PodFact pod) {
        asked.add(pod.uid());
        agents.accept(new AgentPush(pod.uid(), QUESTION));
    }

    /** Records the end of a task. */
    public void ended(MarkTask task, MarkResult result, Moment now) {
        running--;
        MarkedPod state = Objects.requireNonNull(pods.get(task.pod().uid()));
        state.ended(task, result, now).ifPresent(event -> events.accept(state.spec, event));
    }

    /** One pass over all groups. When several select a pod, it is out if any wants that, and returns if none objects. */
    private final class Review {
        private final ClusterView cluster;
        private final Moment now;
        private final Set<String> kept = new HashSet<>();
        private final Set<String> suspected = new HashSet<>();
        private final Set<String> wanted = new HashSet<>();
        private final Set<String> failing = new HashSet<>();
        private final Set<String> recovered = new HashSet<>();

        Review(ClusterView cluster) {
            this.cluster = cluster;
            this.now = cluster.now();
        }

        void ofSuspects(RepairPlanner.Group group) {
            SuspectEvidence suspects = group.planner().suspects();
            boolean anyNew = false;
            for (Map.Entry<PodFact, Evidence> suspect : suspects.evidence().entrySet()) {
                PodFact pod = suspect.getKey();
                suspected.add(pod.uid());
                if (!pod.isReadyByItself()) {
                    unreadyNanos.put(pod.uid(), now.nanos());
                }
                boolean concerned = pod.mark().isPresent()
                        || pods.containsKey(pod.uid())
                        || (pod.isReadyByItself() && mayMark(group, pod));
                if (concerned && pod.live()) {
                    anyNew |= !pods.containsKey(pod.uid());
                    ofSuspect(group, pod, suspect.getValue(), suspects.others());
                }
            }
            if (anyNew && now.leading()) {
                // Their answers show that the operator is not cut off together with a few members.
                suspects.others().forEach(MarkPlanner.this::ask);
            }
        }

        private boolean mayMark(RepairPlanner.Group group, PodFact pod) {
            return !group.state().remediation().hasOldAgents()
                    && MarkSituation.againstAnyMark(
                                    group.spec(), pod, cluster.facts().node(pod.node()), grants)
                            .isEmpty();
        }

        private void ofSuspect(RepairPlanner.Group group, PodFact pod, Evidence evidence, List<PodFact> others) {
            MarkedPod state = track(group.spec(), pod);
            if (evidence.probes().reached()) {
                state.forgetWitness();
            }
            MarkSituation situation = situation(group, pod, evidence, others, state);
            // A slow pod still serves. Its mark would add to the load of the others, and let a rollout delete it.
            boolean slow = situation.checkFails() && cluster.answersLate(pod);
            (situation.hasRecovered() || slow ? recovered : failing).add(pod.uid());
            if (slow || !mayMark(group, pod) || !now.leading() || wanted.contains(pod.uid())) {
                return;
            }
            Optional<Reason> obstacle = situation.blockedBy();
            state.obstacle(pod, obstacle, now.nanos()).ifPresent(event -> events.accept(group.spec(), event));
            if (obstacle.isEmpty() && pod.isReadyByItself()) {
                wanted.add(pod.uid());
                state.spec = group.spec();
                takeOut(group, situation, state);
            }
            // When the node is NotReady, its pods stay out whatever they answer.
            boolean matters = pod.isReadyByItself() && (pod.mark().isEmpty() || isOnReadyNode(pod));
            if (situation.needsWitness() && matters && state.mayListen(now.nanos()) && running < MAX_RUNNING) {
                listen(situation, others, state);
            }
        }

        private MarkSituation situation(
                RepairPlanner.Group group, PodFact pod, Evidence evidence, List<PodFact> others, MarkedPod state) {
            List<PodFact> members = group.state().selected().stream()
                    .filter(member -> member.injected() && member.running())
                    .toList();
            long connected = others.stream()
                    .filter(member -> cluster.hears(member)
                            && lastMessageNanos(member)
                                    .filter(at -> at - state.sinceNanos >= 0)
                                    .isPresent())
                    .count();
            long nodes = members.stream().map(PodFact::node).distinct().count();
            boolean checkFails = evidence.selfReport() == Evidence.SelfReport.FAILED
                    && reportsFailure(pod)
                    && !hasJustTurnedReady(group.spec(), pod);
            return new MarkSituation(
                    group.spec(),
                    pod,
                    cluster.facts().node(pod.node()),
                    evidence,
                    checkFails,
                    state.witness(lastMessageNanos(pod)),
                    new Peers(members.size(), (int) connected, (int) nodes),
                    fitsCap(group.spec(), pod, checkFails, members),
                    DaemonSetUpdate.isAwaitedBy(pod, group.state().selected()),
                    grants);
        }

        /** When a failed pod turns ready, as after a crash, its agent's report is out of date until the next check. */
        private boolean hasJustTurnedReady(GroupSpec spec, PodFact pod) {
            Long unreadyAt = unreadyNanos.get(pod.uid());
            Duration nextReport = Duration.ofMillis(spec.application()
                            .map(check -> check.getPeriodMilliseconds() + check.getTimeoutMilliseconds())
                            .orElse(0))
                    .plusSeconds(GroupSpec.CHECK_REPORT_SECONDS);
            return pod.isReadyByItself() && unreadyAt != null && now.nanos() - unreadyAt < nextReport.toNanos();
        }

        /** The silent pods of one node count as one, because the node explains them. */
        private boolean fitsCap(GroupSpec spec, PodFact pod, boolean checkFails, List<PodFact> members) {
            Set<String> taken = members.stream()
                    .filter(member -> !cluster.stale().contains(member.node()))
                    .flatMap(member -> Stream.ofNullable(pods.get(member.uid()))
                            .flatMap(state -> state.claim.stream())
                            .map(cause -> cause == UnreadyMark.Cause.SILENT ? member.node() : member.uid()))
                    .collect(Collectors.toSet());
            return taken.contains(pod.uid())
                    || (!checkFails && taken.contains(pod.node()))
                    || taken.size() < spec.remediation().maxUnhealthy().of(members.size());
        }

        private void takeOut(RepairPlanner.Group group, MarkSituation situation, MarkedPod state) {
            PodFact pod = situation.pod();
            Set<String> out = situation.checkFails() ? othersOut(group, pod, state) : Set.of();
            if (state.needsTakeOut(situation.cause(), out, now.nanos()) && running < MAX_RUNNING) {
                boolean dryRun = group.spec().remediation().mode() == RemediationPolicy.Mode.DRY_RUN;
                begin(state, new MarkTask.TakeOut(pod, situation.cause(), out, now.nanos(), dryRun));
            }
        }

        /**
         * Returns the other pods that do not serve. A Service can span groups, so the marks of the whole namespace count.
         * When two marks are planned at once, the later one counts the earlier, so that they cannot empty a Service.
         */
        private Set<String> othersOut(RepairPlanner.Group group, PodFact pod, MarkedPod own) {
            Stream<String> marked = pods.entrySet().stream()
                    .filter(each -> each.getValue().spec.namespace().equals(pod.namespace()))
                    .filter(each -> each.getValue().confirmed
                            || (!own.confirmed && each.getValue().claim.isPresent()))
                    .map(Map.Entry::getKey);
            Stream<String> unready = group.pods().get().stream()
                    .filter(member -> !member.isReadyByItself())
                    .map(PodFact::uid);
            return Stream.concat(marked, unready)
                    .filter(uid -> !uid.equals(pod.uid()))
                    .collect(Collectors.toSet());
        }

        private void listen(MarkSituation situation, List<PodFact> others, MarkedPod state) {
            PodFact pod = situation.pod();
            List<PodFact> healthy = others.stream()
                    .filter(member -> !member.node().equals(pod.node()) && cluster.hears(member))
                    .limit(HEALTHY_MEMBERS)
                    .toList();
            // While no other member is heard, as under a new leader, silence would show nothing.
            if (healthy.isEmpty()) {
                return;
            }
            Optional<String> accuserNode = Optional.of(healthy.getFirst().node())
                    .filter(_ -> situation.peers().isPair());
            ask(pod);
            begin(state, new MarkTask.Listen(pod, healthy, accuserNode));
        }

        /** Withdraws the marks whose failure is over, in any mode, and tells of the pods that are back. */
        void ofMarks(RepairPlanner.Group group) {
            for (PodFact selected : group.state().selected()) {
                String uid = selected.uid();
                if (wanted.contains(uid) || (selected.mark().isEmpty() && !pods.containsKey(uid))) {
                    continue;
                }
                PodFact pod = cluster.facts().pod(uid).orElse(selected);
                boolean suspect = failing.contains(uid) || recovered.contains(uid);
                MarkedPod state = track(group.spec(), pod);
                state.release();
                boolean well = !failing.contains(uid) && (suspect || (cluster.hears(pod) && !reportsFailure(pod)));
                boolean due = now.leading() && state.mayPutBack(now.nanos()) && running < MAX_RUNNING;
                if (well && due && pod.mark().isPresent() && pod.isReadyByItself() && isOnReadyNode(pod)) {
                    begin(state, new MarkTask.PutBack(pod));
                }
                state.returned(pod, now).ifPresent(event -> events.accept(state.spec, event));
                if (!suspect && !state.isOpen()) {
                    kept.remove(uid);
                }
            }
        }

        private MarkedPod track(GroupSpec spec, PodFact pod) {
            MarkedPod state = pods.computeIfAbsent(pod.uid(), uid -> new MarkedPod(spec, pod, now.nanos()));
            state.observe(pod);
            kept.add(pod.uid());
            return state;
        }

        private void begin(MarkedPod state, MarkTask task) {
            running++;
            tasks.accept(state.begin(task, now.nanos()));
        }

        private boolean isOnReadyNode(PodFact pod) {
            return cluster.facts()
                    .node(pod.node())
                    .filter(node -> node.ready() == ConditionStatus.TRUE)
                    .isPresent();
        }

        /** A check that has never passed may be wrong itself, so it does not count here. */
        private boolean reportsFailure(PodFact pod) {
            return cluster.agents()
                    .connection(pod.uid())
                    .filter(Connection::applicationFailed)
                    .isPresent();
        }

        private Optional<Long> lastMessageNanos(PodFact pod) {
            return cluster.agents().connection(pod.uid()).map(Connection::lastMessageNanos);
        }
    }
}
