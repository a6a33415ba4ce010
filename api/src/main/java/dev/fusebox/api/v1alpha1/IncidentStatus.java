package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.ArrayList;
import java.util.List;

/** One burn, and what was done about it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class IncidentStatus {
    @Size(max = 63)
    @JsonPropertyDescription("Epoch and number of the incident.")
    public String id;

    @Min(1)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The epoch that burnt.")
    public Long epoch;

    @Size(max = 320)
    @JsonPropertyDescription("Why the fuse burnt.")
    public String cause;

    @Size(max = 640)
    @JsonPropertyDescription(
            "The whole of it in a sentence: why it burnt, how many members were told and how fast, and what was done or which rule forbade it.")
    public String message;

    @JsonPropertyDescription("If a command under fusebox-run failed: the error of the pod that failed first.")
    public FirstErrorStatus firstError;

    @Size(max = 253)
    @JsonPropertyDescription("Of statuses stored by version 0.1.0: the member that burnt it first.")
    public String origin;

    @Size(max = 32)
    @JsonPropertyDescription("UIDs of the pods that the cause is about. At most 32; of the newest burn only.")
    public List<@Size(max = 63) String> podUIDs = new ArrayList<>();

    @Min(0)
    @Max(1_000)
    @JsonPropertyDescription("Members that told their application; of the newest burn only.")
    public Integer notifiedMembers;

    @Min(0)
    @Max(2_147_483_647)
    @JsonPropertyDescription(
            "Median over members from their first suspicion to telling their application, in ms; of the newest burn only, and absent if nobody suspected anybody.")
    public Integer detectionMilliseconds;

    @Size(max = 63)
    @JsonPropertyDescription("What was done about it, or None; of the newest burn only.")
    public String action;

    @Size(max = 63)
    @JsonPropertyDescription(
            "How the action ended, or the reason of the first rule that forbade one; one CamelCase word, of the newest burn only.")
    public String result;

    @JsonPropertyDescription(
            "True while the surviving pods are being replaced under fate RestartPods, so that a new leader goes on with it.")
    public Boolean replacingPods;

    @Size(max = 32)
    @JsonPropertyDescription(
            "Of statuses stored by version 0.1.0: what each rule said about acting. The operator's log has it.")
    public List<Rule> rules;

    @Size(max = 40)
    @JsonPropertyDescription("When the operator heard of it.")
    public String at;

    /** The result of one of the operator's rules for an incident. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Rule {
        @Size(max = 63)
        @JsonPropertyDescription("Name of the rule.")
        public String rule;

        @JsonPropertyDescription("Whether it allowed an action.")
        public Boolean holds;

        @Size(max = 64)
        @JsonPropertyDescription("Why, one CamelCase word; listed in docs/reference/status.md.")
        public String reason;
    }
}
