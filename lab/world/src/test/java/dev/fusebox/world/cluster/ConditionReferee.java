package dev.fusebox.world.cluster;

import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.operator.rules.Situation;
import dev.fusebox.operator.status.StatusComposer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Demands that no action begins while RemediationAllowed is False. It judges the status that the hub has released for
 * writing, because faults can delay the write itself. An action whose last attempt was refused may be tried again.
 */
final class ConditionReferee {
    private final Set<Attempt> refused = new HashSet<>();
    private final List<String> violations = new ArrayList<>();

    /**
     * The evictions after one burn share an id, and so do all steps of the repair of a node. The late job of a
     * deposed leader says nothing about its successor's attempts.
     */
    private record Attempt(Hub hub, String id, String podUid, boolean onNode) {
        Attempt(Hub hub, Situation plan) {
            this(hub, plan.id(), plan.pod().uid(), plan.onNode());
        }
    }

    void taskBegins(Task task, Hub hub) {
        if (!(task instanceof Task.Repair repair)) {
            return;
        }
        Situation plan = repair.situation();
        if (plan.policy().mode() == RemediationPolicy.Mode.ENFORCE && !refused.contains(new Attempt(hub, plan))) {
            hub.published(plan.spec().key(), plan.spec().uid()).stream()
                    .flatMap(state -> StatusComposer.compose(state, Optional.empty(), plan.now()).conditions.stream())
                    .filter(condition -> condition.getType().equals("RemediationAllowed"))
                    .filter(condition -> condition.getStatus().equals("False"))
                    .forEach(condition -> violations.add("%s %s of %s begins while RemediationAllowed is False: %s"
                            .formatted(
                                    plan.now(),
                                    plan.action().name(),
                                    plan.action().object(),
                                    condition.getReason())));
        }
    }

    void taskEnded(Task task, Hub hub, Result result) {
        if (task instanceof Task.Repair repair) {
            Attempt attempt = new Attempt(hub, repair.situation());
            refused.remove(attempt);
            result.blockedBy().ifPresent(reason -> refused.add(attempt));
        }
    }

    List<String> violations() {
        return violations;
    }
}
