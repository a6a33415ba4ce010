package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** Something that is wrong with a group's job now, or with its set-up. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ProblemStatus {
    @Size(max = 63)
    @JsonPropertyDescription("One word in CamelCase. docs/reference/status.md of Fusebox's repository lists them.")
    public String reason;

    @Size(max = 16)
    @JsonPropertyDescription(
            "Error: the job is in trouble now, or its labels, profile or spec ask for something that cannot work as set up. Warning: anything else, such as a start, a guess or a weakness, which can still block a repair.")
    public String severity;

    @Size(max = 63)
    @JsonPropertyDescription("The type of the condition that it repeats, if any.")
    public String condition;

    @Size(max = 256)
    @JsonPropertyDescription("What is wrong, in one sentence. That of the first problem is the group's headline.")
    public String headline;

    @Size(max = 1024)
    @JsonPropertyDescription("What is wrong.")
    public String message;

    @Size(max = 512)
    @JsonPropertyDescription("A change that helps. Absent if none is known, or if the message names it.")
    public String remedy;
}
