package dev.fusebox.operator.forecast;

import dev.fusebox.operator.health.model.Protection.BlockedRepair;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.roster.RemediationPolicy.NodeAction;
import dev.fusebox.operator.roster.RemediationPolicy.PodAction;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Rehearsal;
import dev.fusebox.operator.rules.Rehearsal.Scene;
import dev.fusebox.proto.v1.Fate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Words the answers of the {@linkplain Rehearsal rules} about podAction and nodeAction of a service. Pure. */
record Repairs(GroupSpec spec, SetUp setUp, Rehearsal rules) {

    /** Returns what follows when the application check fails. A pod whose container has ended is unready. */
    Consequence crash() {
        return onPod(Scene.FAILED_APPLICATION, "If the check keeps failing, ");
    }

    /** A hung pod may still be ready, and its restart then needs the consent of its disruption budget. */
    Consequence hang() {
        Consequence unready = crash();
        return unready.outcome() == Outcome.RESTART && !setUp.evictions().allowed()
                ? Consequence.unknown(
                        "Fusebox restarts the pod in place once it is unready, or its PodDisruptionBudget allows that.",
                        "")
                : unready;
    }

    /** The operator does not know whether the pod has a readiness probe, by which Kubernetes would see the fault. */
    Consequence frozenPod() {
        if (againstPodAction(Scene.FROZEN_POD).filter(Reason.PEERS_ONLY::equals).isPresent()) {
            return new Consequence(
                    Outcome.REPORT,
                    "Unless the pod turns unready, the rule " + Reason.PEERS_ONLY.text() + " blocks podAction.",
                    sentence(Reason.PEERS_ONLY));
        }
        return onPod(Scene.FROZEN_POD, "If that lasts, ");
    }

    Consequence lostNode() {
        Consequence onPod = onPod(Scene.LOST_NODE, "");
        if (policy().nodeAction() == NodeAction.REMEDIATION_TEMPLATE && actsOnNode(Scene.LOST_NODE)) {
            return new Consequence(Outcome.REPLACE, "Fusebox has the node fenced, and the pod is replaced.");
        }
        return withNodeAction(Scene.LOST_NODE, onPod.unless(heldByLostNode()));
    }

    Consequence badNode() {
        Consequence both = withNodeAction(Scene.BAD_NODE, onPod(Scene.BAD_NODE, ""));
        if (both.outcome() != Outcome.REPLACE) {
            return both;
        }
        return actsOnNode(Scene.BAD_NODE)
                ? new Consequence(Outcome.MOVE, both.follows())
                : both.and("The new pod can land on the same node.");
    }

    /** Returns the settings that ask for a repair which the rules allow after no fault. */
    List<BlockedRepair> blocked() {
        RemediationPolicy policy = policy();
        Map<String, Optional<Reason>> asked = new LinkedHashMap<>();
        if (policy.actOnPeersOnly()) {
            asked.put("actOnPeersOnly", againstPodAction(Scene.FROZEN_POD));
        }
        if (policy.forceDelete()) {
            asked.put("forceDelete", rules.againstForcedDeletion());
        }
        if (policy.nodeAction() != NodeAction.NONE) {
            asked.put(
                    "nodeAction " + Reason.camelCase(policy.nodeAction().name()),
                    rules.againstNodeAction(Scene.LOST_NODE).filter(any -> rules.againstNodeAction(Scene.BAD_NODE)
                            .isPresent()));
        }
        if (spec.fate() == Fate.RESTART_PODS) {
            asked.put("fate RestartPods", againstPodAction(Scene.SURVIVOR));
        }
        // Restart is the default, so it counts as asked for only if the mode can mean nothing else.
        boolean onlyRestart =
                asked.isEmpty() && policy.mode() != Mode.OBSERVE && spec.fate() != Fate.RESTART_CONTAINERS;
        if (policy.podAction() == PodAction.RESTART ? onlyRestart : policy.podAction() != PodAction.NONE) {
            asked.put("podAction " + Reason.camelCase(policy.podAction().name()), againstEveryPodAction());
        }
        return asked.entrySet().stream()
                .flatMap(each -> each.getValue().map(rule -> new BlockedRepair(each.getKey(), rule)).stream())
                .toList();
    }

    private Optional<Reason> againstEveryPodAction() {
        boolean afterCheck = spec.application().isPresent()
                && againstPodAction(Scene.FAILED_APPLICATION).isEmpty();
        boolean afterFreeze = againstPodAction(Scene.FROZEN_POD).isEmpty();
        return againstPodAction(Scene.LOST_NODE).filter(any -> !afterCheck && !afterFreeze);
    }

    private Consequence onPod(Scene scene, String condition) {
        Action.Kind kind = rules.podAction(scene);
        if (kind == Action.Kind.NONE) {
            return new Consequence(Outcome.REPORT, "The pod stays, because podAction is None.");
        }
        return withheld("podAction", againstPodAction(scene)).orElseGet(() -> switch (kind) {
            case RESTART -> new Consequence(Outcome.RESTART, condition + "Fusebox restarts the pod in place.");
            case DELETE -> new Consequence(Outcome.REPLACE, condition + "Fusebox deletes the pod.");
            default ->
                new Consequence(Outcome.REPLACE, condition + "Fusebox evicts the pod.")
                        .unless(setUp.evictions().doubt());
        });
    }

    /** A pod on a lost node cannot finish terminating. Of the controllers of servers, only a Deployment does not wait. */
    private Optional<Consequence> heldByLostNode() {
        Optional<Reason> obstacle = rules.againstForcedDeletion();
        if (obstacle.isEmpty() || setUp.weakest().owner().kind().equals("Deployment")) {
            return Optional.empty();
        }
        return Optional.of(new Consequence(
                Outcome.WAIT,
                "Fusebox removes the pod, but it stays Terminating until the node returns or is deleted.",
                policy().forceDelete() ? sentence(obstacle.get()) : Advice.FORCE_DELETE));
    }

    private Consequence withNodeAction(Scene scene, Consequence onPod) {
        if (policy().nodeAction() == NodeAction.NONE) {
            return onPod;
        }
        Optional<Reason> obstacle = rules.againstNodeAction(scene);
        Optional<Consequence> both = withheld("nodeAction and podAction", obstacle)
                .filter(any -> policy().podAction() != PodAction.NONE && obstacle.equals(againstPodAction(scene)));
        String action =
                switch (policy().nodeAction()) {
                    case CORDON -> "Fusebox cordons the node.";
                    case TAINT -> "Fusebox taints the node.";
                    default -> "Fusebox has the node fenced.";
                };
        return both.orElseGet(() -> withheld("nodeAction", obstacle)
                .orElse(new Consequence(Outcome.REPORT, action))
                .then(onPod));
    }

    /** Returns what follows instead of an action that a rule blocks, or that a dry run only reports. */
    private Optional<Consequence> withheld(String field, Optional<Reason> obstacle) {
        return obstacle.map(rule -> new Consequence(
                        Outcome.REPORT, "The rule " + rule.text() + " blocks " + field + ".", sentence(rule)))
                .or(() -> Optional.of(new Consequence(
                                Outcome.REPORT, "Mode DryRun only reports " + field + ".", Advice.ENFORCE))
                        .filter(any -> policy().mode() == Mode.DRY_RUN));
    }

    private boolean actsOnNode(Scene scene) {
        return policy().mode() == Mode.ENFORCE && rules.againstNodeAction(scene).isEmpty();
    }

    /** Returns what blocks podAction. A disruption budget refuses only an eviction for good. */
    private Optional<Reason> againstPodAction(Scene scene) {
        return rules.againstPodAction(scene)
                .or(() -> setUp.evictions().obstacle().filter(any -> rules.podAction(scene) == Action.Kind.EVICT));
    }

    private RemediationPolicy policy() {
        return spec.remediation();
    }

    private static String sentence(Reason rule) {
        return Character.toUpperCase(rule.message().charAt(0)) + rule.message().substring(1) + ".";
    }
}
