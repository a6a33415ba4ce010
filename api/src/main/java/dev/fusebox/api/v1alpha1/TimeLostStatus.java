package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The time that failures have cost a group. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class TimeLostStatus {
    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("Number of interruptions that have ended.")
    public Long interruptions;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("Total duration of the interruptions that have ended.")
    public Long seconds;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The sum of each interruption's duration times its number of members.")
    public Long memberSeconds;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("Duration of the latest interruption that has ended.")
    public Long lastSeconds;

    @JsonPropertyDescription("The interruption that has not ended yet, if any.")
    public Ongoing ongoing;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription(
            "Interruptions that were measured by the job's progress. If there are others, the sums are a lower limit.")
    public Long measuredInterruptions;

    @JsonPropertyDescription(
            "The rest of an interruption that ended with the last pod. It goes on only if the same job has new pods in ten minutes.")
    public Ongoing remainder;

    @JsonPropertyDescription("Reported hangs that have ended, and are part of no interruption.")
    public Hangs hangs;

    /** Fields of a later release, which are written back as they were read. */
    @JsonIgnore
    public Map<String, Object> unknownFields = new TreeMap<>();

    @JsonAnyGetter
    @JsonIgnore
    Map<String, Object> getUnknownFields() {
        return unknownFields;
    }

    @JsonAnySetter
    void putUnknownField(String name, Object value) {
        unknownFields.put(name, value);
    }

    /** An interruption that has not ended. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Ongoing {
        @Size(max = 40)
        @JsonPropertyDescription("When it began.")
        public String since;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("The epoch whose burn began it.")
        public Long epoch;

        @Min(0)
        @Max(100_000)
        @JsonPropertyDescription("Number of members at that burn.")
        public Integer members;

        @JsonPropertyDescription("True if the next step ends it.")
        public Boolean awaitsStep;

        @JsonPropertyDescription("True if progress of watched ranks or traffic ends it, or else 30 minutes in which the"
                + " job may work unseen. If neither this nor awaitsStep is true, the next intact epoch ends it.")
        public Boolean awaitsProgress;
    }

    /** The reported hangs that ended without a burn. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Hangs {
        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("Their number.")
        public Long count;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("Their total duration.")
        public Long seconds;

        @Size(max = 10)
        @JsonPropertyDescription("The latest ten, newest first.")
        public List<Span> recent;
    }

    /** One hang. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Span {
        @Size(max = 40)
        @JsonPropertyDescription("The job's last progress before it.")
        public String since;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("Its duration.")
        public Long seconds;
    }
}
