package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;

/** The desired state of a group. */
@ValidationRule(
        value = "!(self.fate in ['RestartContainers', 'RestartPods']) || self.remediation.maxActions > 0",
        message =
                "fate RestartContainers or RestartPods needs remediation.maxActions of at least 1: raise it, or set fate to Notify")
@ValidationRule(
        value = "self.remediation.nodeAction == 'None' || self.detection.observersPerMember >= 2",
        message =
                "remediation.nodeAction needs detection.observersPerMember of at least 2, because one observer cannot confirm that a node has failed: raise it, or set nodeAction to None")
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class FailureGroupSpec {
    @Required
    @ValidationRule(
            // A group with this requirement has ended: it is only kept for its incidents.
            value = "self == oldSelf || (has(self.matchLabels) && 'fusebox.dev/ended' in self.matchLabels)",
            message = "selector cannot be changed: create another FailureGroup instead")
    @ValidationRule(
            value = "(has(self.matchLabels) && size(self.matchLabels) > 0)"
                    + " || (has(self.matchExpressions) && size(self.matchExpressions) > 0)",
            message = "selector must name at least one label: an empty one would select every pod of the namespace")
    @JsonPropertyDescription("Pods of this namespace that belong to the group. A pod may be in several groups. The"
            + " selector can change only to get fusebox.dev/ended in matchLabels, which ends the group for good.")
    public PodSelector selector;

    @Min(2)
    @Max(1000)
    @Default("2")
    @JsonPropertyDescription(
            "Number of ready members that an epoch needs to begin. At 2, a group with fusebox-run needs"
                    + " all pods of its workload, unless it is elastic. Above 2, that many are also enough for the condition"
                    + " Ready; at 2, Ready needs every selected pod, and a StatefulSet or Deployment that wants one replica"
                    + " forms an epoch alone, unless it uses fusebox-run. A created group without fusebox-run subtracts its"
                    + " succeeded pods. 2 to 1000.")
    public Integer minMembers = 2;

    @JsonPropertyDescription("Whether a group with fusebox-run may run with as few as two pods when minMembers is 2."
            + " It has no effect with a larger minMembers.")
    public Boolean elastic;

    @Default("{}")
    @JsonPropertyDescription("How members are watched. The defaults detect a failure within seconds, which suits a"
            + " server. A group with fusebox-run gets longer timeouts in their place.")
    public DetectionSpec detection = new DetectionSpec();

    @Default("\"Continue\"")
    @JsonPropertyDescription("Whether a planned leave (drain, scale-down, deletion) burns the fuse. Under Continue, it"
            + " still burns if fusebox-run needs that pod's unfinished rank. Under fate None, it never burns.")
    public OnLeave onLeave = OnLeave.Continue;

    @Default("\"Notify\"")
    @JsonPropertyDescription("What happens to the other members when one fails. None only reports, and the fuse burns"
            + " only if an epoch fails to form. Notify notifies the applications. RestartContainers also restarts each"
            + " survivor's containers in place. RestartPods also evicts the survivors one by one before the next"
            + " epoch, respecting PodDisruptionBudgets; that costs one of maxActions, and is given up after 90 s"
            + " without progress. Both skip opted-out, JobSet and LeaderWorkerSet pods, and act as Notify if blocked,"
            + " as by a remediation.mode other than Enforce, pauseRequests, a spent budget, or a missing restart rule"
            + " or right. A restart in place runs init containers again, and under restartPolicy OnFailure counts"
            + " against a Job's backoffLimit once per container.")
    public GroupFate fate = GroupFate.Notify;

    @Default("\"Automatic\"")
    @JsonPropertyDescription("Whether the next epoch begins by itself after a burn. Under Manual, it waits for a new"
            + " value of the annotation fusebox.dev/resume.")
    public Reform reform = Reform.Automatic;

    @Default("{}")
    @JsonPropertyDescription("Which repairs the operator may make. By default, none.")
    public RemediationSpec remediation = new RemediationSpec();

    /** What a planned leave does. */
    public enum OnLeave {
        Continue,
        Burn
    }

    /** What a failure does. */
    public enum GroupFate {
        None,
        Notify,
        RestartContainers,
        RestartPods
    }

    /** Whether the next epoch begins automatically after a burn. */
    public enum Reform {
        Automatic,
        Manual
    }
}
