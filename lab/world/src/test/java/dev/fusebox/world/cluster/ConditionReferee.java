package dev.fusebox.world.cluster;

import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.repair.Job;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.roster.RemediationPolicy;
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
    private final Set<String> refused = new HashSet<>();
    private final List<String> violations = new ArrayList<>();

    void jobBegins(Job job, Hub hub) {
        if (!(job instanceof Job.Repair repair)) {
            return;
        }
        Situation plan = repair.situation();
        if (plan.policy().mode() == RemediationPolicy.Mode.ENFORCE && !refused.contains(key(plan))) {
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

    void jobEnded(Job job, Result result) {
        if (job instanceof Job.Repair repair) {
            String key = key(repair.situation());
            refused.remove(key);
            result.blockedBy().ifPresent(reason -> refused.add(key));
        }
    }

    List<String> violations() {
        return violations;
    }

    /** The evictions after one burn share an id, and so do the node actions for all members of a node. */
    private static String key(Situation plan) {
        return plan.id() + "/" + plan.pod().uid();
    }
}
