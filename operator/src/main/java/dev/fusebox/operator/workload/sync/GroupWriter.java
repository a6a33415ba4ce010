package dev.fusebox.operator.workload.sync;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.status.GroupEvent;
import dev.fusebox.operator.workload.NamespaceView;
import dev.fusebox.operator.workload.Workload;
import dev.fusebox.operator.workload.WorkloadEvents;
import dev.fusebox.operator.workload.WorkloadPlan;
import dev.fusebox.operator.workload.WorkloadPlanner;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Reads what {@link WorkloadPlanner} needs for a workload, and carries out its plan. */
record GroupWriter(NamespaceApi api, BiConsumer<Owner, GroupEvent> events, HubFeed feed) {
    Outcome sync(
            Workload workload,
            String firstPodUid,
            long seenNanos,
            NamespaceView view,
            UnaryOperator<List<GroupEvent>> dueWarnings) {
        WorkloadPlanner planner = new WorkloadPlanner(
                workload,
                view,
                api.workload(workload.key().kind(), workload.key().name()),
                workload.governingService().map(api::service).orElseGet(Read.Absent::new));
        WorkloadPlan plan = planner.plan(firstPodUid);
        // The rules come before the group, whose first epoch needs them.
        feed.rules(planner.rules(
                seenNanos, plan.problem().filter(problem -> plan.write().isEmpty())));
        planner.gaps().forEach(feed::gaps);
        Owner subject = planner.eventSubject();
        dueWarnings.apply(planner.replacementWarnings(plan)).forEach(warning -> events.accept(subject, warning));
        Outcome planned = new Outcome(plan.problem().isEmpty(), subject, plan.problem());
        if (plan.write().isEmpty()) {
            return planned;
        }
        return switch (plan.write().get()) {
            case WorkloadPlan.Create create -> {
                Reply reply = api.create(create.document());
                if (!reply.good()) {
                    Outcome failed = Outcome.failed(
                            reply, subject, WorkloadEvents.notCreated(NamespaceApi.failure("create it", reply)));
                    feed.rules(planner.rules(seenNanos, failed.problem()));
                    yield failed;
                }
                events.accept(subject, WorkloadEvents.created(create.name(), create.size(), workload.profileName()));
                yield planned;
            }
            case WorkloadPlan.Update update -> {
                Reply reply = api.patch(update.name(), update.patch());
                yield reply.good()
                        ? planned
                        : Outcome.failed(
                                reply,
                                subject,
                                WorkloadEvents.notUpdated(update.name(), NamespaceApi.failure("change it", reply)));
            }
        };
    }

    /** Tells the hub the rules of a workload that needs no group, because a hand-written one selects its pods. */
    Outcome readRules(Workload workload, NamespaceView view) {
        Read<JsonNode> read = api.workload(workload.key().kind(), workload.key().name());
        feed.rules(new WorkloadPlanner(workload, view, read, new Read.Absent<>()).rulesInHandWrittenGroup());
        return read instanceof Read.Unknown<JsonNode> ? Outcome.RETRY : Outcome.SETTLED;
    }
}
