package dev.fusebox.operator.forecast.service;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.NodeAction;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.forecast.setup.Consequence;
import dev.fusebox.operator.forecast.setup.GroupSetUp;
import dev.fusebox.operator.forecast.setup.Suggestions;
import dev.fusebox.operator.health.model.Protection.BlockedRepair;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Rehearsal;
import dev.fusebox.operator.rules.Rehearsal.Scene;
import dev.fusebox.proto.v1.Fate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Predicts how Fusebox would repair the failed member of a clustered service, such as a replicated database, after each
 * kind of fault. The repairs are those that the spec asks for in {@code remediation.podAction} and
 * {@code remediation.nodeAction}. This class asks the operator's real rules about an imagined fault, through
 * {@link Rehearsal}, and puts their answer into sentences for {@link ServiceForecaster}. Pure.
 */
public record ServiceRepairs(GroupSpec spec, GroupSetUp setUp, Rehearsal rules) {

    /**
     * Returns the repair after a crash, which makes the pod unready and fails the health check
     * ({@code detection.application}) that the agent runs.
     */
    Consequence crash() {
        return afterMark(Scene.FAILED_APPLICATION, afterFailedCheck());
    }

    private Consequence afterFailedCheck() {
        return onPod(Scene.FAILED_APPLICATION, "If the check keeps failing, ");
    }

    /**
     * Returns the repair after a hang. It is that of a crash, except that a hung pod may still be ready. Fusebox
     * restarts a ready pod only if its PodDisruptionBudget allows it, so the outcome is unknown unless the budgets are
     * known to let a ready pod go.
     */
    public Consequence hang() {
        Consequence unready = afterFailedCheck();
        Consequence repair =
                unready.outcome() == Outcome.RESTART && !setUp.evictions().allowed()
                        ? Consequence.unknown(
                                "Fusebox restarts the pod in place once it is unready, or its PodDisruptionBudget allows that.",
                                "")
                        : unready;
        return afterMark(Scene.FAILED_APPLICATION, repair);
    }

    /**
     * Returns the repair of a pod that stops answering its peers on a healthy node. Without {@code actOnPeersOnly},
     * Kubernetes must see the fault too. The operator does not know whether the pod has a readiness probe that would
     * fail, so the forecast names that condition.
     */
    Consequence frozenPod() {
        if (onlyMarks() && !rules.marks(Scene.FROZEN_POD)) {
            return new Consequence(Outcome.REPORT, "The pod stays in its Services until its own probes fail.");
        }
        if (againstPodAction(Scene.FROZEN_POD).filter(Reason.PEERS_ONLY::equals).isPresent()) {
            return new Consequence(
                    Outcome.REPORT,
                    "Unless the pod turns unready, the rule " + Reason.PEERS_ONLY.text() + " blocks podAction.",
                    sentence(Reason.PEERS_ONLY));
        }
        return onPod(Scene.FROZEN_POD, "If that lasts, ");
    }

    /** Returns the repair after the pod's node has stopped. To fence a node is to have another tool take it down. */
    Consequence lostNode() {
        Consequence onPod = onPod(Scene.LOST_NODE, "");
        if (policy().nodeAction() == NodeAction.REMEDIATION_TEMPLATE && actsOnNode(Scene.LOST_NODE)) {
            return afterMark(
                    Scene.LOST_NODE,
                    new Consequence(Outcome.REPLACE, "Fusebox has the node fenced, and the pod is replaced."));
        }
        return afterMark(Scene.LOST_NODE, withNodeAction(Scene.LOST_NODE, onPod.unless(heldByLostNode())));
    }

    /**
     * Returns the repair of a pod that fails on a node with one of the spec's {@code nodeConditions}. The pod is sure
     * to move only if {@code nodeAction} also keeps new pods off that node.
     */
    Consequence badNode() {
        Consequence both = afterMark(Scene.BAD_NODE, withNodeAction(Scene.BAD_NODE, onPod(Scene.BAD_NODE, "")));
        if (both.outcome() != Outcome.REPLACE) {
            return both;
        }
        return actsOnNode(Scene.BAD_NODE)
                ? new Consequence(Outcome.MOVE, both.follows())
                : both.and("The new pod can land on the same node.");
    }

    /**
     * Returns the settings that can have no effect: each asks for a repair that a rule would block after every kind of
     * fault. The status warns of them.
     */
    public List<BlockedRepair> blocked() {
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
                    rules.againstNodeAction(Scene.LOST_NODE)
                            .filter(_ -> rules.againstNodeAction(Scene.BAD_NODE).isPresent()));
        }
        if (spec.fate() == Fate.RESTART_PODS) {
            asked.put("fate RestartPods", againstPodAction(Scene.SURVIVOR));
        }
        // Restart is the default podAction, so the user may never have chosen it. It counts as asked for only when the
        // mode allows repairs and the spec asks for no other.
        boolean onlyRestart =
                asked.isEmpty() && policy.mode() != Mode.OBSERVE && spec.fate() != Fate.RESTART_CONTAINERS;
        if (policy.podAction() == PodAction.RESTART ? onlyRestart : policy.podAction() != PodAction.NONE) {
            asked.put("podAction " + Reason.camelCase(policy.podAction().name()), againstEveryPodAction());
        }
        return asked.entrySet().stream()
                .flatMap(each -> each.getValue().map(rule -> new BlockedRepair(each.getKey(), rule)).stream())
                .toList();
    }

    /**
     * Returns a rule only if podAction is blocked after all three faults: a failed health check (if the spec has one),
     * a lost node, and a silent pod whose fault its kubelet sees. The rule is the one that blocks it after the last.
     */
    private Optional<Reason> againstEveryPodAction() {
        if (onlyMarks()) {
            boolean marksAfterCheck = spec.application().isPresent()
                    && rules.againstMark(Scene.FAILED_APPLICATION).isEmpty();
            return rules.againstMark(Scene.LOST_NODE).filter(_ -> !marksAfterCheck);
        }
        boolean afterCheck = spec.application().isPresent()
                && againstPodAction(Scene.FAILED_APPLICATION).isEmpty();
        boolean afterLoss = againstPodAction(Scene.LOST_NODE).isEmpty();
        return againstPodAction(Scene.FAULT_SEEN_BY_KUBELET).filter(_ -> !afterCheck && !afterLoss);
    }

    /** Puts the mark before {@code repair}, if the rules allow it. A single pod is the last endpoint of its Services. */
    private Consequence afterMark(Scene scene, Consequence repair) {
        if (!rules.marks(scene) || setUp.pods() == 1) {
            return repair;
        }
        String unless = scene == Scene.LOST_NODE ? "" : ", unless it is the last in one";
        return new Consequence(Outcome.REPORT, "The pod leaves its Services at once" + unless + ".").then(repair);
    }

    private boolean onlyMarks() {
        return policy().podAction() == PodAction.MARK_UNREADY;
    }

    /** Returns what podAction would do. {@code condition} begins the sentence, as in "If that lasts, ". */
    private Consequence onPod(Scene scene, String condition) {
        if (onlyMarks()) {
            return withheld("podAction", rules.againstMark(scene))
                    .orElse(new Consequence(
                            Outcome.REPORT, "The pod is not repaired, because podAction is MarkUnready."));
        }
        Action.Kind kind = rules.podAction(scene);
        if (kind == Action.Kind.NONE) {
            return new Consequence(Outcome.REPORT, "The pod stays, because podAction is None.");
        }
        return withheld("podAction", againstPodAction(scene)).orElseGet(() -> switch (kind) {
            case RESTART -> new Consequence(Outcome.RESTART, condition + "Fusebox restarts the pod in place.");
            case DELETE -> new Consequence(Outcome.REPLACE, condition + "Fusebox deletes the pod.");
            default ->
                new Consequence(Outcome.REPLACE, condition + "Fusebox evicts the pod.")
                        .unless(setUp.evictions().uncertainty());
        });
    }

    /**
     * Returns the wait that follows when a pod on a lost node is not deleted by force. Without its kubelet, the pod
     * cannot finish terminating, and among the controllers of servers only a Deployment replaces it before that.
     */
    private Optional<Consequence> heldByLostNode() {
        Optional<Reason> obstacle = rules.againstForcedDeletion();
        if (obstacle.isEmpty() || setUp.weakest().owner().kind().equals("Deployment")) {
            return Optional.empty();
        }
        return Optional.of(new Consequence(
                Outcome.WAIT,
                "Fusebox removes the pod, but it stays Terminating until the node returns or is deleted.",
                policy().forceDelete() ? sentence(obstacle.get()) : Suggestions.FORCE_DELETE));
    }

    /** Puts what nodeAction would do before {@code onPod}. When one rule blocks both actions, it is named only once. */
    private Consequence withNodeAction(Scene scene, Consequence onPod) {
        if (policy().nodeAction() == NodeAction.NONE) {
            return onPod;
        }
        Optional<Reason> obstacle = rules.againstNodeAction(scene);
        Optional<Consequence> both = withheld("nodeAction and podAction", obstacle)
                .filter(_ -> policy().podAction() != PodAction.NONE && obstacle.equals(againstPodAction(scene)));
        String action = switch (policy().nodeAction()) {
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
                                Outcome.REPORT, "Mode DryRun only reports " + field + ".", Suggestions.ENFORCE))
                        .filter(_ -> policy().mode() == Mode.DRY_RUN));
    }

    private boolean actsOnNode(Scene scene) {
        return policy().mode() == Mode.ENFORCE && rules.againstNodeAction(scene).isEmpty();
    }

    /**
     * Returns the rule that blocks podAction however long the fault lasts. A PodDisruptionBudget counts only when the
     * action is an eviction.
     */
    private Optional<Reason> againstPodAction(Scene scene) {
        return rules.againstPodAction(scene)
                .or(() -> setUp.evictions().obstacle().filter(_ -> rules.podAction(scene) == Action.Kind.EVICT));
    }

    private RemediationPolicy policy() {
        return spec.remediation();
    }

    private static String sentence(Reason rule) {
        return Character.toUpperCase(rule.message().charAt(0)) + rule.message().substring(1) + ".";
    }
}
