package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** How the command failed in the pod that failed first. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class FirstErrorStatus {
    @Size(max = 253)
    @JsonPropertyDescription("Name of the pod.")
    public String pod;

    @Min(1)
    @Max(255)
    @JsonPropertyDescription("The command's exit code, or the one that counts for its failed rank. It is absent"
            + " if it is 0, or if a burn for another reason stopped the command.")
    public Integer exitCode;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The last step that the application reported, if any.")
    public Long step;

    @Size(max = 1024)
    @JsonPropertyDescription("The error's lines, or any summary and where they are logged.")
    public String errorLines;

    @Min(1)
    @Max(2_147_483_647)
    @JsonPropertyDescription("How many errors in a row had this exit code and step; 1 without a step.")
    public Integer repeats;

    @JsonPropertyDescription("True if the error has a step, and repeats has reached fusebox-run's --give-up-after.")
    public Boolean givenUp;
}
