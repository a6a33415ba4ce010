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
    @JsonPropertyDescription("Burns the fuse this long after the last progress, if a member was reported, the job is"
            + " past its start and the group is not paused. If the ranks point to that member more than 5 s into the"
            + " pause, the time counts from then. Choose more than the job's longest pause. Without any of the three"
            + " limits, hangs are only reported. 1 to 86400 s.")
    public Integer burnAfterSeconds;

    @Min(1)
    @Max(86400)
    @JsonPropertyDescription("Burns the fuse once every rank has waited for this long, as with a stuck GPU kernel or"
            + " link, unless the job is starting or the group is paused. Needs fusebox-run --watch-ranks. Choose more"
            + " than the job's longest pause. 1 to 86400 s.")
    public Integer burnWhenAllWaitAfterSeconds;

    @Min(0)
    @Max(86400)
    @JsonPropertyDescription("Burns the fuse once some rank waits and the job has shown no sign of life for this long,"
            + " unless the job is starting or the group is paused. A pause that visibly works may take any time. Needs"
            + " fusebox-run --watch-ranks. The limit grows with the job's own silent pauses, and with a raised"
            + " collective timeout. 1 to 86400 s, or 0 for never.")
    public Integer burnWhenLifelessAfterSeconds;
}
