package dev.fusebox.harness.audit;

import java.util.List;

/** The rules that the operator must follow. Only a lost node or pod justifies a repair. The simulator uses them too. */
enum ActionRule {
    /**
     * A container that ended is started again by its kubelet; a pod that is rolled out, drained or scaled away ends by
     * itself.
     */
    PODS_OF_LOST_NODES_ONLY("touches a pod whose node is well") {
        @Override
        boolean isBrokenBy(OperatorAction action, List<OperatorAction> earlier, History history) {
            return action instanceof OperatorAction.ToPod pod
                    && !history.wasLost(pod.node(), pod.at())
                    && !history.wasLost(pod.uid(), pod.at());
        }
    },
    LOST_NODES_ONLY("cordons or taints a node that is well") {
        @Override
        boolean isBrokenBy(OperatorAction action, List<OperatorAction> earlier, History history) {
            return action instanceof OperatorAction.ToNode node
                    && node.held()
                    && !history.wasLost(node.node(), node.at());
        }
    },
    /** A node that an administrator drains must stay cordoned until the administrator releases it. */
    KEEPS_ADMINISTRATORS_CORDON("makes a node schedulable that a person holds") {
        @Override
        boolean isBrokenBy(OperatorAction action, List<OperatorAction> earlier, History history) {
            return action instanceof OperatorAction.ToNode node
                    && node.schedulable()
                    && history.wasTaken(node.node(), node.at());
        }
    },
    NOT_BEFORE_IT_IS_BACK("releases a node that is still lost") {
        @Override
        boolean isBrokenBy(OperatorAction action, List<OperatorAction> earlier, History history) {
            return action instanceof OperatorAction.ToNode node
                    && !node.held()
                    && history.staysLost(node.node(), node.at());
        }
    },
    ONCE("does the same thing to the same object twice") {
        @Override
        boolean isBrokenBy(OperatorAction action, List<OperatorAction> earlier, History history) {
            return switch (action) {
                case OperatorAction.ToPod pod ->
                    earlier.stream()
                            .anyMatch(e -> e instanceof OperatorAction.ToPod before
                                    && before.uid().equals(pod.uid())
                                    && !history.failedAgain(before, pod.at()));
                case OperatorAction.ToNode node ->
                    earlier.stream()
                            .filter(OperatorAction.ToNode.class::isInstance)
                            .map(OperatorAction.ToNode.class::cast)
                            .filter(before -> before.uid().equals(node.uid()))
                            .reduce((first, second) -> second)
                            .filter(last -> last.held() == node.held())
                            .isPresent();
                case OperatorAction.Other other -> false;
            };
        }
    },
    NOT_FOR_A_GROUP_THAT_IS_GONE("touches a pod whose group is gone") {
        @Override
        boolean isBrokenBy(OperatorAction action, List<OperatorAction> earlier, History history) {
            return action instanceof OperatorAction.ToPod pod && history.hadNoGroup(pod.namespace(), pod.at());
        }
    },
    PODS_AND_NODES_ONLY("changes something that is neither a pod nor a node") {
        @Override
        boolean isBrokenBy(OperatorAction action, List<OperatorAction> earlier, History history) {
            return action instanceof OperatorAction.Other;
        }
    };

    private final String description;

    ActionRule(String description) {
        this.description = description;
    }

    /** Describes a violation of this rule. */
    String description() {
        return description;
    }

    /**
     * Returns whether the action violates this rule.
     *
     * @param earlier the previous actions, oldest first
     */
    abstract boolean isBrokenBy(OperatorAction action, List<OperatorAction> earlier, History history);
}
