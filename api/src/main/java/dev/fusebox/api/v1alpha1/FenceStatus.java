package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** What a new leader of the operator needs to keep the commands of two epochs apart. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class FenceStatus {
    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The epoch for which the other fields hold.")
    public Long epoch;

    @Size(max = 16_000)
    @JsonPropertyDescription("The pods whose commands may run, as eight characters of a hash for each.")
    public String pods;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The fence time of these commands.")
    public Long milliseconds;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The longest grace period of these pods.")
    public Long gracePeriodSeconds;

    @Min(0)
    @Max(3_600_000)
    @JsonPropertyDescription("The hard lease that all these commands hold; 0 if one may hold none.")
    public Integer hardLeaseMilliseconds;

    @Size(max = 4)
    @JsonPropertyDescription("The nodes of some pods whose end would end every other command.")
    public List<@Size(max = 253) String> witnessNodes;
}
