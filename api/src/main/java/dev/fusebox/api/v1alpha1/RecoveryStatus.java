package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The history from which the operator decides how a job recovers. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RecoveryStatus {
    @Size(max = 600)
    @JsonPropertyDescription("The UIDs by which this run of the workload is known, with spaces between them.")
    public String owners;

    @Size(max = 16)
    @JsonPropertyDescription("Up to 16 attempts, oldest first: the latest, and older ones that still matter.")
    public List<Attempt> attempts;

    @Min(0)
    @Max(2_147_483_647)
    @JsonPropertyDescription("The minutes of waiting for an epoch that count towards a hand-over. A run, a"
            + " hand-over or new pods for all reset it.")
    public Integer waitedMinutes;

    @Min(0)
    @Max(2_147_483_647)
    @JsonPropertyDescription("The hand-overs to the controller since the commands last ran.")
    public Integer handOvers;

    @JsonPropertyDescription("Whether a lifeless job has used its one try with new pods since its last progress.")
    public Boolean renewed;

    /** One run of the commands, or one pod that did not answer. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Attempt {
        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("The epoch of the attempt.")
        public Long epoch;

        @Size(max = 40)
        @JsonPropertyDescription("When it ended.")
        public String at;

        @Size(max = 63)
        @JsonPropertyDescription("Failed, Interrupted or Unanswered.")
        public String end;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("How long the commands ran; an estimate if the operator's leader changed.")
        public Long seconds;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("The last step that the program reported.")
        public Long step;

        @JsonPropertyDescription("Whether the step fell by over half during the run.")
        public Boolean newStage;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("The step that a later attempt has to pass.")
        public Long highestStep;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("A hash that is equal for two occurrences of one error.")
        public Long error;

        @Min(0)
        @Max(2_147_483_647)
        @JsonPropertyDescription("The exit code of the error; 0 if none is known.")
        public Integer exitCode;

        @Min(0)
        @Max(2_147_483_647)
        @JsonPropertyDescription("The count of --give-up-after.")
        public Integer repeats;

        @Min(0)
        @Max(2_147_483_647)
        @JsonPropertyDescription("The failures in a row that got no further, with the first of them.")
        public Integer streak;

        @Size(max = 16)
        @JsonPropertyDescription("A hash of the suspected pod on that node.")
        public String pod;

        @Size(max = 16)
        @JsonPropertyDescription("A hash of that pod's place in its workload.")
        public String rank;

        @Size(max = 253)
        @JsonPropertyDescription("The node that alone is suspected of having caused the end.")
        public String node;

        @Size(max = 63)
        @JsonPropertyDescription("The rung that followed: Restart, NewPod, AnotherNode or HandOver.")
        public String next;
    }
}
