package dev.fusebox.operator.worker;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.kubernetes.requests.Answer;
import dev.fusebox.operator.kubernetes.requests.KubernetesApi;
import dev.fusebox.operator.kubernetes.requests.KubernetesApi.GroupNow;
import dev.fusebox.operator.kubernetes.requests.MarkRequests;
import dev.fusebox.operator.kubernetes.requests.NodeRepairLock;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.repair.Orders;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.RepairSituation;
import dev.fusebox.operator.rules.ReplacementSituation;
import dev.fusebox.operator.rules.Situation;
import dev.fusebox.operator.rules.StartRule;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the planner's tasks, and keeps nothing between them. An action cannot happen twice: pods, nodes and the history
 * are changed only in the version that was read, and an agent obeys each id once.
 */
public record RepairWorker(KubernetesApi api, Orders orders, Supplier<Moment> clock) {
    /** The evidence of an older plan is out of date, so its request is not sent. */
    public static final int PLAN_SECONDS = 10;

    /** The time in which a budget's controller sees a mark, whose own time has whole seconds. */
    private static final int BUDGET_LAG_SECONDS = 2;

    private static final Logger LOG = LoggerFactory.getLogger(RepairWorker.class);

    /** Ends a task early. */
    private static final class Blocked extends Exception {
        private static final long serialVersionUID = 1L;
        private final Reason reason;

        Blocked(Reason reason) {
            this.reason = reason;
        }
    }

    /** Does a task, blocking for its requests. */
    public Result run(Task task) {
        try {
            return switch (task) {
                case Task.Repair repair -> lockAndRepair(repair);
                case Task.UpdateHistory update -> updateHistory(update.group());
                case Task.Release release -> release(release);
                case Task.WriteRecord write -> writeRecord(write);
                case Task.Ask ask ->
                    found(api.may(ask.verb(), ask.resource(), ask.namespace()))
                            ? Result.DONE
                            : Result.blocked(Reason.RIGHTS_MISSING);
            };
        } catch (Blocked blocked) {
            return Result.blocked(blocked.reason);
        }
    }

    private Result lockAndRepair(Task.Repair task) throws Blocked {
        String node = task.situation().pod().node();
        // A lost pod is replaced also while another tool works on its node.
        NodeRepairLock.State lock =
                isDryRun(task.situation()) || task.situation().replacesLostPod()
                        ? NodeRepairLock.State.NOT_USED
                        : api.nodeLock().acquire(node);
        require(lock != NodeRepairLock.State.UNKNOWN, Reason.NODE_LEASE_UNKNOWN);
        require(lock != NodeRepairLock.State.HELD_BY_OTHER, Reason.NODE_LEASE_HELD_BY_OTHER);
        try {
            return repair(task);
        } finally {
            if (lock == NodeRepairLock.State.HELD) {
                api.nodeLock().release(node);
            }
        }
    }

    private Result repair(Task.Repair task) throws Blocked {
        Situation plan = task.situation();
        Action action = plan.action();
        Read<PodFact> pod = api.pod(plan.pod().namespace(), plan.pod().name());
        Read<NodeFact> node = api.node(action.node());
        require(found(api.leading()), Reason.NOT_LEADING);
        // A controller may have recreated the pod that crashed on a bad node.
        boolean outlivesPod = plan.badNodeMark().isPresent() && !(pod instanceof Read.Unknown<PodFact>);
        PodFact subject = outlivesPod
                ? pod.found()
                        .filter(read -> read.uid().equals(plan.pod().uid()))
                        .orElse(plan.pod())
                : found(pod);
        require(
                node.found().isPresent() || (plan.node().isEmpty() && node instanceof Read.Absent<NodeFact>),
                Reason.READ_NOT_FRESH);
        String version = plan.onNode() ? node.version() : pod.version();
        if (plan instanceof ReplacementSituation replacement
                && replacement.removal().isMove()) {
            Read<Boolean> pinned = api.isPinnedByVolume(subject);
            // Mode DryRun is for use before the rights are granted, and those include the right to read volumes.
            require(!(isDryRun(plan) ? pinned.found().orElse(false) : found(pinned)), Reason.VOLUME_PINS_POD);
        }
        rehearse(plan, node, version);
        requireBudget(action.kind(), subject, node.found());
        if (plan instanceof RepairSituation repair && StartRule.keepsLastEndpoint(repair)) {
            requireOtherEndpoints(subject);
        }
        // The group is read last, so that only the record comes between the owner's wish and the effect.
        Read<GroupNow> group = api.group(plan.spec().key());
        Situation now = plan.reread(
                spec(group).forType(plan.spec().type()),
                found(group).history(),
                subject,
                node.found(),
                clock.get().wall());
        Optional<Reason> obstacle = now.blockedBy();
        if (obstacle.isPresent()) {
            throw new Blocked(obstacle.get());
        }
        // Another UID, a restart or a recovery outdates the plan's evidence.
        require(
                now.isSameRepairAs(plan)
                        && (!now.replacesLostPod() || now.pod().needsKubeletToEnd())
                        && now.pod().uid().equals(plan.pod().uid())
                        && node.found().map(NodeFact::ready).equals(plan.node().map(NodeFact::ready)),
                Reason.READ_NOT_FRESH);
        if (isDryRun(now)) {
            return Result.DRY_RUN;
        }
        RepairHistory history = now.history().orElseThrow().current(now.spec(), now.now());
        Optional<RepairHistory.Entry> entry = now.missingEntry(history);
        if (entry.isPresent()) {
            requireFresh(task);
            save(now.spec(), history.with(entry.get(), now.policy()), group.version());
        }
        requireFresh(task);
        LOG.info("group={} id={} {} of {}: {}", now.spec().key(), now.id(), action.name(), action.object(), now.why());
        return action.kind() == Action.Kind.RESTART ? order(now) : send(now, version);
    }

    /** Finds what would refuse the action, before it counts against the budget. */
    private void rehearse(Situation plan, Read<NodeFact> read, String version) throws Blocked {
        Action.Kind kind = plan.action().kind();
        if (kind == Action.Kind.REMEDIATION_TEMPLATE) {
            NodeFact node = found(read);
            String template = plan.policy().template();
            require(result(api.findTemplate(template)).equals(Result.DONE), Reason.TEMPLATE_MISSING);
            // Another group may have used another template.
            String used = NodeMark.parse(node.marker())
                    .map(NodeMark::template)
                    .filter(named -> !named.isEmpty())
                    .orElse(template);
            Read<String> existing = api.remediation(used, node.name());
            require(existing.found().isEmpty(), Reason.ALREADY_CORDONED);
            require(existing instanceof Read.Absent<String>, Reason.READ_NOT_FRESH);
        }
        if (plan instanceof RepairSituation repair && repair.mayStrand() && !isDryRun(plan)) {
            // A pod whose init container fails is Pending, and no disruption budget protects such a pod.
            Answer eviction = api.dryRun()
                    .evict(plan.pod().namespace(), plan.pod().name(), plan.pod().uid(), version);
            require(eviction != Answer.FORBIDDEN, Reason.RESTART_MAY_STRAND);
            require(eviction == Answer.REFUSED || result(eviction).equals(Result.DONE), Reason.READ_NOT_FRESH);
        }
        // Mode DryRun is for use before the rights are granted. It only asks the disruption budgets.
        if (isDryRun(plan) ? kind == Action.Kind.EVICT : kind != Action.Kind.RESTART) {
            require(result(request(api.dryRun(), plan, version)).equals(Result.DONE), Reason.READ_NOT_FRESH);
        }
    }

    /**
     * Asks the budgets where Kubernetes does not: about a restart in place, and about the eviction of a pod that only
     * Fusebox's mark makes unready. A pod that is not ready by itself takes nothing from a budget.
     */
    private void requireBudget(Action.Kind kind, PodFact pod, Optional<NodeFact> node) throws Blocked {
        boolean onReadyNode =
                node.filter(its -> its.ready() == ConditionStatus.TRUE).isPresent();
        boolean asks = pod.mark().isPresent()
                ? onReadyNode && (kind == Action.Kind.RESTART || kind == Action.Kind.EVICT)
                : kind == Action.Kind.RESTART;
        if (!asks || !pod.containers().start().ready()) {
            return;
        }
        List<DisruptionBudget> budgets =
                api.budgets(pod.namespace()).orElseThrow(() -> new Blocked(Reason.READ_NOT_FRESH)).stream()
                        .filter(budget -> budget.selects(pod))
                        .toList();
        require(budgets.stream().allMatch(budget -> budget.spares(pod)), Reason.PDB_BLOCKED);
        // When the mark is new, the budget's controller may still count the pod.
        Instant counted = pod.mark()
                .map(mark -> mark.since().plusSeconds(BUDGET_LAG_SECONDS))
                .orElse(Instant.MIN);
        require(budgets.isEmpty() || !clock.get().wall().isBefore(counted), Reason.READ_NOT_FRESH);
        // When the kubelet has undone the mark since the pod was read, the budgets have counted the pod as ready.
        if (!budgets.isEmpty() && pod.mark().isPresent()) {
            require(found(api.pod(pod.namespace(), pod.name())).mark().equals(pod.mark()), Reason.READ_NOT_FRESH);
        }
    }

    private void requireOtherEndpoints(PodFact pod) throws Blocked {
        MarkRequests.Services services = api.services(pod.namespace());
        require(services.answer() == Answer.DONE, Reason.READ_NOT_FRESH);
        require(
                services.all().stream().noneMatch(service -> service.restsOn(pod.uid(), Set.of())),
                Reason.LAST_ENDPOINT);
    }

    private Result order(Situation now) {
        return switch (orders.restart(now.pod().uid(), now.id(), "Restart")) {
            case OBEYED, REPEATED -> Result.DONE;
            case REFUSED -> Result.DISOBEYED;
            case OUTCOME_UNSPECIFIED, UNRECOGNIZED -> Result.blocked(Reason.READ_NOT_FRESH);
        };
    }

    private Result send(Situation now, String version) throws Blocked {
        PodFact pod = now.pod();
        Answer answer = request(api, now, version);
        // Without a reply, the object itself shows whether the request arrived.
        boolean arrived = answer == Answer.UNCERTAIN
                && switch (now.action().kind()) {
                    case EVICT, DELETE ->
                        found(api.pod(pod.namespace(), pod.name())).ending();
                    case FORCE_DELETE -> hasEnded(pod);
                    case REMEDIATION_TEMPLATE ->
                        found(api.remediation(now.policy().template(), pod.node()))
                                .equals(now.id());
                    default ->
                        found(api.node(pod.node())).marker().equals(mark(now).text());
                };
        return arrived ? Result.DONE : result(answer);
    }

    private boolean hasEnded(PodFact pod) throws Blocked {
        Read<PodFact> read = api.pod(pod.namespace(), pod.name());
        return read instanceof Read.Absent<PodFact>
                || !found(read).uid().equals(pod.uid())
                || !found(read).needsKubeletToEnd();
    }

    private static Answer request(KubernetesApi server, Situation now, String version) {
        PodFact pod = now.pod();
        return switch (now.action().kind()) {
            case EVICT -> server.evict(pod.namespace(), pod.name(), pod.uid(), version);
            case DELETE -> server.delete(pod.namespace(), pod.name(), pod.uid(), version);
            case FORCE_DELETE -> server.forceDelete(pod.namespace(), pod.name(), pod.uid(), version);
            default -> server.act(now.action(), version, mark(now));
        };
    }

    private static NodeMark mark(Situation now) {
        Action.Kind kind = now.action().kind();
        String template =
                kind == Action.Kind.REMEDIATION_TEMPLATE ? now.policy().template() : "";
        return now.badNodeMark()
                .map(BadNodeMark::stored)
                .orElse(new NodeMark(now.spec().key(), now.id(), kind == Action.Kind.TAINT, template));
    }

    private void requireFresh(Task.Repair task) throws Blocked {
        require(clock.get().secondsSince(task.plannedNanos()) < PLAN_SECONDS, Reason.READ_NOT_FRESH);
        require(!task.withdrawn().getAsBoolean(), Reason.READ_NOT_FRESH);
    }

    private Result updateHistory(GroupSpec planned) throws Blocked {
        Read<GroupNow> group = api.group(planned.key());
        GroupSpec spec = spec(group);
        Instant now = clock.get().wall();
        Optional<RepairHistory> history = found(group).history().or(() -> api.migratedHistory(spec));
        require(history.isPresent(), Reason.LEDGER_UNKNOWN);
        save(spec, history.get().current(spec, now), group.version());
        return Result.DONE;
    }

    private void save(GroupSpec spec, RepairHistory history, String version) throws Blocked {
        require(result(api.saveHistory(spec.key(), history, version)).equals(Result.DONE), Reason.LEDGER_UNKNOWN);
    }

    private Result release(Task.Release task) throws Blocked {
        require(found(api.leading()), Reason.NOT_LEADING);
        Read<NodeFact> read = api.node(task.node().name());
        NodeFact node = found(read);
        Read<GroupNow> group = api.group(task.group());
        RemediationPolicy policy = task.expired() || group instanceof Read.Absent<GroupNow>
                ? RemediationPolicy.DEFAULT
                : spec(group).remediation();
        require(node.equals(task.node()) && task.isDue(policy, clock.get().wall()), Reason.READ_NOT_FRESH);

        Result result = result(api.release(
                node.name(),
                node.uid(),
                read.version(),
                task.drained(),
                task.recordAfter(clock.get().wall())));
        LOG.info("removed the mark {} from node {}, drained={}", node.marker(), node.name(), task.drained());
        return result;
    }

    private Result writeRecord(Task.WriteRecord task) throws Blocked {
        require(found(api.leading()), Reason.NOT_LEADING);
        Read<NodeFact> read = api.node(task.node().name());
        require(found(read).equals(task.node()), Reason.READ_NOT_FRESH);
        return result(api.writeRecord(task.node(), read.version(), task.record(), task.avoidedFor()));
    }

    private static boolean isDryRun(Situation situation) {
        return situation.policy().mode() == RemediationPolicy.Mode.DRY_RUN;
    }

    private static Result result(Answer answer) throws Blocked {
        return switch (answer) {
            case DONE -> Result.DONE;
            case ABSENT -> Result.TARGET_GONE;
            case REFUSED -> throw new Blocked(Reason.PDB_BLOCKED);
            case NOT_ADMITTED -> throw new Blocked(Reason.ADMISSION_REFUSED);
            case FORBIDDEN -> throw new Blocked(Reason.RIGHTS_MISSING);
            case CONFLICT, THROTTLED, UNCERTAIN -> throw new Blocked(Reason.READ_NOT_FRESH);
        };
    }

    private static GroupSpec spec(Read<GroupNow> group) throws Blocked {
        return found(group).spec().orElseThrow(() -> new Blocked(Reason.NO_ACTION_CONFIGURED));
    }

    private static <T> T found(Read<T> read) throws Blocked {
        return read.found().orElseThrow(() -> new Blocked(Reason.READ_NOT_FRESH));
    }

    private static void require(boolean condition, Reason otherwise) throws Blocked {
        if (!condition) {
            throw new Blocked(otherwise);
        }
    }
}
