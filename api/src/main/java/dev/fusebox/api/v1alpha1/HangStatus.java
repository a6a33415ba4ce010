package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.ArrayList;
import java.util.List;

/** The members that a hung job waits for, and what the first of them printed. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class HangStatus {
    @Size(max = 8)
    @JsonPropertyDescription("Pods that the others seem to wait for. At most 8; none if no pod stands out.")
    public List<@Size(max = 253) String> pods = new ArrayList<>();

    @Size(max = 40)
    @JsonPropertyDescription("The job's last progress. Absent while the time counts as an interruption.")
    public String since;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The time from hang.since to the agents' latest report.")
    public Long seconds;

    @Size(max = 16)
    @JsonPropertyDescription("The ranks that the others wait for, from fusebox-run --watch-ranks. At most 16. They may"
            + " be left out during an upgrade of the operator.")
    public List<HungProcess> processes;

    @Size(max = 1024)
    @JsonPropertyDescription("Where the first pod's log has its standard error, or what --error-lines copies.")
    public String errorLines;

    @Size(max = 2048)
    @JsonPropertyDescription(
            "The beginning of the output of fusebox-run's --on-hang command, or where that pod's log has it.")
    public String output;

    /** A rank that the others wait for. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class HungProcess {
        @Size(max = 253)
        @JsonPropertyDescription("Name of the pod.")
        public String member;

        @Min(0)
        @Max(Integer.MAX_VALUE)
        @JsonPropertyDescription("The rank in PyTorch's default process group.")
        public Integer rank;

        @Min(0)
        @Max(Integer.MAX_VALUE)
        @JsonPropertyDescription("The process id within its container.")
        public Integer pid;

        @Size(max = 96)
        @JsonPropertyDescription("File and line of the main thread, if known.")
        public String location;
    }
}
