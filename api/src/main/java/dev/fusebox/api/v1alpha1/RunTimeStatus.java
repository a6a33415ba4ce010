package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** How long a group's job has run, interruptions included. It has no running clock, which would need status writes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RunTimeStatus {
    @Size(max = 40)
    @JsonPropertyDescription("When the present run had its first intact epoch, or went on after the loss of all pods;"
            + " absent between runs.")
    public String since;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The total duration of earlier runs.")
    public Long seconds;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The part of timeLost.seconds from before the run time was counted, if any.")
    public Long earlierLostSeconds;
}
