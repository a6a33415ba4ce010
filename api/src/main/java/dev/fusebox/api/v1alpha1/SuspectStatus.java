package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A suspected or failed member. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class SuspectStatus {
    @Size(max = 63)
    @JsonPropertyDescription("UID of the pod.")
    public String podUID;

    @Size(max = 253)
    @JsonPropertyDescription("Name of the pod.")
    public String podName;

    @Size(max = 253)
    @JsonPropertyDescription("Node of the pod.")
    public String nodeName;

    @Size(max = 63)
    @JsonPropertyDescription("The verdict, such as Unreachable.")
    public String verdict;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The epoch of the verdict.")
    public Long epoch;

    @Min(0)
    @Max(1_000)
    @JsonPropertyDescription("Number of votes at the verdict.")
    public Integer votes;

    @Min(0)
    @Max(1_000)
    @JsonPropertyDescription("Number of its observers at the verdict.")
    public Integer observers;

    @Min(0)
    @Max(300_000)
    @JsonPropertyDescription("Highest suspicion level at the verdict, in thousandths.")
    public Integer phiMilliAtVerdict;

    @Size(max = 16)
    @JsonPropertyDescription("Observers whose votes count. Absent if there are none, or the verdict is unconfirmed.")
    public List<Voter> voters;

    @Size(max = 63)
    @JsonPropertyDescription("The repair that settings and evidence call for, or None. Absent without a decision.")
    public String action;

    @Size(max = 64)
    @JsonPropertyDescription("The first rule that blocks that repair, if any.")
    public String blockedBy;

    @Size(max = 40)
    @JsonPropertyDescription("When the operator learnt of the verdict.")
    public String since;

    /** An observer that voted. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Voter {
        @Size(max = 63)
        @JsonPropertyDescription("UID of the observer's pod.")
        public String podUID;

        @Size(max = 253)
        @JsonPropertyDescription("Node of the observer: votes are counted by nodes.")
        public String nodeName;

        @Size(max = 63)
        @JsonPropertyDescription("Zone of the observer's node, absent if it has none.")
        public String zone;
    }
}
