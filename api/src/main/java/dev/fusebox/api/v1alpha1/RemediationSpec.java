package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.ArrayList;
import java.util.List;

/**
 * Which repairs the operator may make. Every action must also pass all of the operator's rules; these settings can only
 * add restrictions.
 */
@ValidationRule(
        value = "self.nodeAction != 'RemediationTemplate' || has(self.remediationTemplate)",
        message =
                "nodeAction RemediationTemplate needs remediationTemplate: name the template's apiVersion, kind and name, or set nodeAction to None")
@ValidationRule(
        value = "self.nodeAction == 'RemediationTemplate' || !has(self.remediationTemplate)",
        message =
                "remediationTemplate is used by nodeAction RemediationTemplate only: remove it, or set nodeAction to RemediationTemplate")
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RemediationSpec {
    @Default("\"Observe\"")
    @JsonPropertyDescription(
            "Observe makes no repairs. DryRun reports the repairs that it would make. Enforce makes them.")
    public Mode mode = Mode.Observe;

    @Default("\"Restart\"")
    @JsonPropertyDescription("The repair of a failed pod, unless replace takes its place. A server's pod can first be"
            + " taken out of its Services, if it belongs to a StatefulSet, Deployment or DaemonSet."
            + " MarkUnready does only that, for other servers too. Restart restarts its containers in"
            + " place (see fate for side effects), and falls back to Evict where that cannot help. Evict"
            + " and the Restart of a ready pod respect PodDisruptionBudgets; Delete does not.")
    public PodAction podAction = PodAction.Restart;

    @JsonPropertyDescription("If true, a pod that terminates on a dead node may be deleted by force, so that its"
            + " controller replaces it. A member on another node must confirm the failure, and the fence"
            + " time must pass. For clusters without fencing: if the node is only cut off, the program"
            + " can then run twice, in some cases even under fusebox-run. Has no effect with podAction"
            + " None or MarkUnready. Off if absent.")
    public Boolean forceDelete;

    @JsonPropertyDescription("If true, a DistributedJob under fusebox-run, or a ModelReplica of a LeaderWorkerSet, may"
            + " get a new pod for a lost one, and podAction, forceDelete and actOnPeersOnly have no"
            + " effect. A job may also leave a node on which one pod keeps failing, whatever nodeAction"
            + " says, if the chart allows the taint. A ClusteredService keeps its podAction. In mode"
            + " Enforce, unless fate is None, a command is killed 30 s after its pod's last contact;"
            + " longer detection timeouts raise that time. Off if absent.")
    public Boolean replace;

    @Min(60)
    @Max(604_800)
    @JsonPropertyDescription("How long a job with the label fusebox.dev/run may keep failing without progress before"
            + " Fusebox leaves it to its controller. Other rules, such as a fatal exit code or"
            + " --restarts, can change that time. Applies in every mode. 60 to 604800 s; 3300 if absent.")
    public Integer maxSecondsWithoutProgress;

    @Min(0)
    @Max(604_800)
    @JsonPropertyDescription("The work that a restart of the job loses, such as the time between its checkpoints. A"
            + " job that has become slower is interrupted to leave a node only once it has lost more"
            + " than this and a restart. With --save-within in all pods it counts as 0; otherwise, if it"
            + " is absent, the job is not interrupted for that. 0 to 604800 s.")
    public Integer unsavedWorkSeconds;

    @Default("\"None\"")
    @JsonPropertyDescription("The repair of a failed node. RemediationTemplate creates an object from"
            + " remediationTemplate, for a fencing operator. Needs the chart's nodeActions.enabled, except for Taint"
            + " with replace in unattended.namespaces.")
    public NodeAction nodeAction = NodeAction.None;

    @Min(0)
    @Max(3_600)
    @Default("30")
    @JsonPropertyDescription("How long a failed pod gets to recover before podAction restarts or removes it;"
            + " nodeAction and replace do not wait for it. Fusebox can wait longer, as for a startup"
            + " probe or the kubelet's back-off. 0 to 3600 s.")
    public Integer patienceSeconds = 30;

    @JsonPropertyDescription("The template for nodeAction RemediationTemplate.")
    public TemplateReference remediationTemplate;

    @Size(max = 16)
    @JsonPropertyDescription("Node conditions by which other tools report a fault, such as GpuXidError or"
            + " KernelDeadlock. They count as evidence against the node for podAction, nodeAction and"
            + " replace. nodeAction on a live node needs a grant for this namespace, such as the chart's"
            + " nodeActions.namespaces. At most 16.")
    public List<NodeCondition> nodeConditions;

    @Default("\"25%\"")
    @JsonPropertyDescription("Most repairs wait while more members are unhealthy; those of replace do not. Starting"
            + " members do not count, and those of one node can count as one. 1 to 1000, or 1% to 100%"
            + " of the members, rounded down and at least 1.")
    public IntOrString maxUnhealthy = new IntOrString("25%");

    @Min(0)
    @Max(600_000)
    @Default("0")
    @JsonPropertyDescription(
            "Under fate RestartContainers: time for the application to flush between notification and restart. At least 5 s apply where members may finish, as in a Job. 0 to 600000 ms.")
    public Integer restartDelayMilliseconds = 0;

    @Default("false")
    @JsonPropertyDescription("Lets podAction, except Delete, rest on the peers' evidence while Kubernetes sees a"
            + " healthy pod. Three quarters of the members asked, one each on two to five other nodes,"
            + " must confirm the failure for 30 s.")
    public Boolean actOnPeersOnly = false;

    @Min(0)
    @Max(1_000)
    @Default("5")
    @JsonPropertyDescription("Number of repairs that may begin in windowSeconds; a pod's mark does not count. The next"
            + " then waits for a new value of the annotation fusebox.dev/resume, or with replace for the window to"
            + " pass. Under fate RestartContainers, each agent has this budget for itself. 0 to 1000.")
    public Integer maxActions = 5;

    @Min(1)
    @Max(86_400)
    @Default("3600")
    @JsonPropertyDescription("The time in which maxActions counts. 1 to 86400 s.")
    public Integer windowSeconds = 3_600;

    @Min(0)
    @Max(86_400)
    @Default("60")
    @JsonPropertyDescription("Shortest time between the beginnings of two repairs. It delays neither a pod's mark nor"
            + " fate RestartContainers. 0 to 86400 s.")
    public Integer minIntervalSeconds = 60;

    @Min(0)
    @Max(86_400)
    @Default("60")
    @JsonPropertyDescription("How long most repairs wait after a storm of failures. 0 to 86400 s.")
    public Integer stormCooldownSeconds = 60;

    @Min(0)
    @Max(86_400)
    @Default("30")
    @JsonPropertyDescription("How long a node must be healthy before the operator removes its own cordon or taint,"
            + " unless the node is opted out or under maintenance. The wait doubles with each relapse, at most six"
            + " times, and ends when a member's pod fits no node."
            + " The taints of replace and of unattended.namespaces have their own rules and time limits. 0 to"
            + " 86400 s.")
    public Integer healthyDelaySeconds = 30;

    @Size(max = 16)
    @Default("[]")
    @JsonPropertyDescription(
            "Reasons to pause, such as an upgrade. While there is one, no repair begins and detection.hang burns no fuse. At most 16, all different.")
    public List<@Size(min = 1, max = 256) String> pauseRequests = new ArrayList<>();

    /** Whether the operator only observes, reports repairs, or carries them out. */
    public enum Mode {
        Observe,
        DryRun,
        Enforce
    }

    /** What may be done to a pod. */
    public enum PodAction {
        None,
        MarkUnready,
        Restart,
        Evict,
        Delete
    }

    /** What may be done to a node. */
    public enum NodeAction {
        None,
        Cordon,
        Taint,
        RemediationTemplate
    }

    /** A node condition that counts as a fault. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class NodeCondition {
        @Required
        @Size(min = 1, max = 316)
        @JsonPropertyDescription("The condition's type.")
        public String type;

        @Default("\"True\"")
        @Size(max = 5)
        @Pattern("^(True|False)$")
        @JsonPropertyDescription("The status that means a fault: True or False.")
        public String status = "True";
    }
}
