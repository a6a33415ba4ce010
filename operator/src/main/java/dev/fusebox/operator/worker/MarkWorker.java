package dev.fusebox.operator.worker;

import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.ServiceEndpoints;
import dev.fusebox.operator.facts.UnreadyMark;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.kubernetes.requests.Answer;
import dev.fusebox.operator.kubernetes.requests.MarkRequests;
import dev.fusebox.operator.kubernetes.requests.MarkRequests.PodNow;
import dev.fusebox.operator.kubernetes.requests.MarkRequests.Services;
import dev.fusebox.operator.repair.MarkResult;
import dev.fusebox.operator.repair.MarkTask;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the tasks on the marks of pods, and keeps nothing between them. A pod is changed only in the version that was
 * read. Thread-safe.
 *
 * @param ownNode the node on which this operator runs; empty outside a cluster
 */
public record MarkWorker(MarkRequests api, Ports ports, String ownNode, Supplier<Moment> clock) {
    /** The evidence of an older plan is out of date, so its request is not sent. */
    private static final int PLAN_SECONDS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(MarkWorker.class);

    /** Does a task, blocking for its requests. */
    public MarkResult run(MarkTask task) {
        return switch (task) {
            case MarkTask.Listen listen -> withServices(task.pod(), services -> listen(listen, services));
            case MarkTask.TakeOut takeOut ->
                takeOut.cause() == UnreadyMark.Cause.SILENT
                        ? takeOut(takeOut)
                        : withServices(task.pod(), services -> takeOutUnlessNeeded(takeOut, services));
            case MarkTask.PutBack putBack -> putBack(putBack.pod());
        };
    }

    private MarkResult withServices(PodFact pod, Function<List<ServiceEndpoints>, MarkResult> step) {
        Services services = api.services(pod.namespace());
        if (services.answer() != Answer.DONE) {
            return result(services.answer());
        }
        List<ServiceEndpoints> own = services.all().stream()
                .filter(service -> service.ports().containsKey(pod.uid()))
                .toList();
        return own.isEmpty() ? MarkResult.NO_SERVICE : step.apply(own);
    }

    /** The agent's port is tried too, because the kernel answers there also when the agent has stalled or ended. */
    private MarkResult listen(MarkTask.Listen task, List<ServiceEndpoints> services) {
        PodFact pod = task.pod();
        Set<Integer> served = services.stream()
                .flatMap(service -> service.ports().getOrDefault(pod.uid(), Set.of()).stream())
                .collect(Collectors.toSet());
        Set<Ports.Target> targets = new HashSet<>(Set.of(new Ports.Target(pod.address(), pod.peerPort())));
        for (int port : served.isEmpty() ? Set.of(pod.peerPort()) : served) {
            targets.add(new Ports.Target(pod.address(), port));
            task.healthy().forEach(member -> targets.add(new Ports.Target(member.address(), port)));
        }
        Set<Ports.Target> answered = ports.answering(targets);
        if (answered.stream().anyMatch(target -> target.address().equals(pod.address()))) {
            return MarkResult.ANSWERED;
        }
        boolean besideAccuser = task.accuserNode().equals(Optional.of(ownNode));
        return answered.isEmpty() || besideAccuser ? MarkResult.INCONCLUSIVE : MarkResult.SILENT;
    }

    /**
     * A pod that fails its check may only be slow. When a budget with AlwaysAllow needs it, it gets no mark, because a
     * drain could otherwise evict it past that budget.
     */
    private MarkResult takeOutUnlessNeeded(MarkTask.TakeOut task, List<ServiceEndpoints> services) {
        PodFact pod = task.pod();
        if (services.stream().anyMatch(service -> service.restsOn(pod.uid(), task.out()))) {
            return keepIn(task, MarkResult.LAST_ENDPOINT);
        }
        Optional<List<DisruptionBudget>> budgets = api.budgets(pod.namespace());
        if (budgets.isEmpty()) {
            return MarkResult.NOT_FRESH;
        }
        boolean needed = budgets.get().stream()
                .anyMatch(budget -> budget.releasesUnready() && budget.selects(pod) && !budget.spares(pod));
        return needed ? keepIn(task, MarkResult.NEEDED_BY_BUDGET) : takeOut(task);
    }

    private MarkResult keepIn(MarkTask.TakeOut task, MarkResult why) {
        MarkResult back = task.dryRun() ? MarkResult.DONE : putBack(task.pod());
        return back == MarkResult.DONE ? why : back;
    }

    private MarkResult takeOut(MarkTask.TakeOut task) {
        Optional<PodNow> read = api.pod(task.pod())
                .filter(pod -> pod.fact().isReadyByItself() && !pod.fact().excluded());
        Moment now = clock.get();
        if (read.isEmpty() || !now.leading() || now.secondsSince(task.plannedNanos()) >= PLAN_SECONDS) {
            return MarkResult.NOT_FRESH;
        }
        if (task.dryRun() || read.get().fact().mark().isPresent()) {
            return MarkResult.DONE;
        }
        LOG.info(
                "pod={}/{} is taken out of its Services: {}",
                task.pod().namespace(),
                task.pod().name(),
                task.cause().why());
        return result(api.mark(read.get(), task.cause(), now.wall()));
    }

    private MarkResult putBack(PodFact planned) {
        Optional<PodNow> read = api.pod(planned);
        if (read.isEmpty() || !clock.get().leading()) {
            return MarkResult.NOT_FRESH;
        }
        PodFact pod = read.get().fact();
        if (pod.mark().isEmpty() || !pod.isReadyByItself()) {
            return MarkResult.DONE;
        }
        LOG.info("pod={}/{} is put back into its Services", pod.namespace(), pod.name());
        return result(api.withdraw(read.get()));
    }

    private static MarkResult result(Answer answer) {
        return switch (answer) {
            case DONE -> MarkResult.DONE;
            case FORBIDDEN -> MarkResult.FORBIDDEN;
            case NOT_ADMITTED -> MarkResult.NOT_ADMITTED;
            case ABSENT, REFUSED, CONFLICT, THROTTLED, UNCERTAIN -> MarkResult.NOT_FRESH;
        };
    }
}
