package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.ingest.DropReason;
import dev.fusebox.operator.repair.MarkTask;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.proto.v1.OrderResult;
import java.util.Optional;

/** Something that the {@link Hub} wants done. */
public sealed interface HubEffect {
    /** Send a message to an agent, if it is attached. */
    record Send(AgentPush push) implements HubEffect {}

    /** Write the status that {@link Hub#published} now has for the group. */
    record WriteStatus(String key) implements HubEffect {}

    /** Emit an event for users. */
    record Emit(GroupSpec group, HealthEvent event) implements HubEffect {}

    /** Count a message of an agent that was dropped. */
    record Dropped(String uid, DropReason reason) implements HubEffect {}

    /** Run a task on the worker. No other task comes before {@link HubInput.TaskEnded}. */
    record RunTask(Task task) implements HubEffect {}

    /** Run a task on a pod's mark, beside all other tasks. It ends with {@link HubInput.MarkEnded}. */
    record RunMark(MarkTask task) implements HubEffect {}

    /** Pass an agent's answer to the task that sent the order. */
    record OrderAnswered(String uid, OrderResult result) implements HubEffect {}

    /** Read the pod from the API server, and answer its agent's question with that number. */
    record AnswerExit(PodFact pod, long number) implements HubEffect {}

    /** Tell the planning of workloads what the pod's supervisor has reported; empty once the pod is forgotten. */
    record RankReported(String uid, Optional<RankReport> report) implements HubEffect {}

    /** Report a bug. It cost one evaluation of one group. */
    record Defect(RuntimeException cause) implements HubEffect {}
}
