package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** How fast a job works, beside its own past. The figures may lag by a few percent, which saves status writes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PaceStatus {
    @Size(max = 32)
    @JsonPropertyDescription("What is counted: Step, or Collective if the job reports no steps.")
    public String unit;

    @Min(0)
    @Max(100_000)
    @JsonPropertyDescription("Number of members. A job of another size begins with a new usual pace.")
    public Integer members;

    @JsonPropertyDescription(
            "True once watched ranks often show backward passes. A time without any is then an evaluation.")
    public Boolean trains;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("How long one unit usually takes; absent while that is not known.")
    public Long usualMicroseconds;

    @JsonPropertyDescription("The present slowdown, of at least 5 %. It takes about half an hour or more to show.")
    public Slowdown slowdown;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription(
            "The time that all slowdowns have cost, the present one included. It is no part of timeLost.")
    public Long lostSeconds;

    @Size(max = 8)
    @JsonPropertyDescription("The pods that may slow the job down, the likeliest first. A degraded link is listed even"
            + " while the job is not slower.")
    public List<Suspect> suspects;

    @Size(max = 16)
    @JsonPropertyDescription("For the operator's next leader: the suspected nodes that a pod has left.")
    public List<LeftNode> leftNodes;

    /** A suspected node that a pod has left. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class LeftNode {
        @Size(max = 253)
        @JsonPropertyDescription("Its name.")
        public String node;

        @Size(max = 40)
        @JsonPropertyDescription("When the pod left it.")
        public String at;
    }

    /** A time in which the job is slower than usual. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Slowdown {
        @Size(max = 40)
        @JsonPropertyDescription("About when it began.")
        public String since;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("How long one unit takes now.")
        public Long microseconds;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("The time that it has cost so far.")
        public Long lostSeconds;

        @Size(max = 64)
        @JsonPropertyDescription("Hash of the annotation fusebox.dev/resume. A new value accepts the present pace.")
        public String resumeHash;
    }

    /** A pod that may slow the job down. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Suspect {
        @Size(max = 253)
        @JsonPropertyDescription("The pod's name.")
        public String pod;

        @Size(max = 253)
        @JsonPropertyDescription("Its node.")
        public String node;

        @Size(max = 32)
        @JsonPropertyDescription(
                "DegradedLink, NodeCondition, MoreWork or NewNode. Only the first two can move the pod.")
        public String reason;

        @Size(max = 400)
        @JsonPropertyDescription("The evidence, as a sentence.")
        public String message;

        @JsonPropertyDescription(
                "Whether Fusebox takes this for the cause of a slowdown; absent while that is not" + " known.")
        public Boolean slowsJob;
    }
}
