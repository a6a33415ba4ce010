package dev.fusebox.operator.kubernetes.readers;

import io.fabric8.kubernetes.api.model.Taint;
import java.util.Set;

/**
 * The taints by which other tools say that a node is faulty or is about to be removed, besides
 * {@link NodeReader#MAINTENANCE_TAINTS}. Each key is from its maker's source or manual. The page
 * docs/reference/profiles.md lists them too.
 */
public final class CondemningTaints {
    static final Set<String> KEYS = Set.of(
            // SageMaker HyperPod
            "sagemaker.amazonaws.com/node-health-status",
            // NVSentinel only cordons by default. Its manual recommends these keys.
            "nvidia.com/gpu-error",
            "nvidia.com/gpu-xid-error",
            "nvidia.com/gpu-nvlink-error",
            "nvidia.com/syslog-xid-error",
            // AMD GPU Operator
            "amd-gpu-unhealthy",
            // medik8s FenceAgentsRemediation
            "remediation.medik8s.io/fence-agents-remediation",
            // CoreWeave
            "node.coreweave.cloud/evict",
            // aws-node-termination-handler. Its rebalance-recommendation is left out, because such a node may stay.
            "aws-node-termination-handler/spot-itn",
            "aws-node-termination-handler/scheduled-maintenance",
            "aws-node-termination-handler/asg-lifecycle-termination",
            // GKE
            "cloud.google.com/impending-node-termination",
            // AKS
            "remediator.kubernetes.azure.com/unschedulable");

    private CondemningTaints() {}

    /** Returns whether pods should leave a node with that taint. A soft taint is only a warning, and does not count. */
    public static boolean condemns(Taint taint) {
        return KEYS.contains(taint.getKey()) && !"PreferNoSchedule".equals(taint.getEffect());
    }
}
