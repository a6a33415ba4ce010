package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** When a hang is reported, and when it burns the fuse. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class HangSpec {
    @Min(1)
    @Max(86400)
    @Default("2")
    @JsonPropertyDescription(
            "Shortest pause that is reported. A member that has paused for longer before gets more time. 1 to 86400 s.")
    public Integer reportAfterSeconds = 2;

    @Min(1)
    @Max(86400)
    @JsonPropertyDescription("The pause after which the fuse may burn, if the job waits for a named member and is past"
            + " its start. Choose more than the job's longest pause. Without any of the three limits,"
            + " hangs are only reported. 1 to 86400 s.")
    public Integer burnAfterSeconds;

    @Min(1)
    @Max(86400)
    @JsonPropertyDescription("The time after which the fuse may burn if every rank waits, as with a stuck GPU kernel"
            + " or link. Needs fusebox-run --watch-ranks. Choose more than the job's longest pause. 1 to"
            + " 86400 s.")
    public Integer burnWhenAllWaitAfterSeconds;

    @Min(0)
    @Max(86400)
    @JsonPropertyDescription("The time without a sign of life after which the fuse may burn, if some rank waits. It"
            + " does not limit a pause that visibly works. Needs fusebox-run --watch-ranks in all pods. The limit"
            + " grows with the job's own silent pauses, and with a raised collective timeout. 1 to 86400 s, or 0 for"
            + " never.")
    public Integer burnWhenLifelessAfterSeconds;
}
