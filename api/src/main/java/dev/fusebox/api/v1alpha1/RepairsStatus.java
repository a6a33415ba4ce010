package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.ArrayList;
import java.util.List;

/** The group's recent repairs. Each is written here before it is made. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RepairsStatus {
    @Size(max = 16)
    @JsonPropertyDescription("Hash of the annotation fusebox.dev/resume under which these repairs count.")
    public String resumeHash = "";

    @JsonPropertyDescription(
            "Whether maxActions was reached without remediation.replace; it lasts until the annotation fusebox.dev/resume has a new value.")
    public Boolean exhausted = false;

    @Size(max = 1_000)
    @JsonPropertyDescription("The recorded actions, newest first. One repair can have several, or cover several pods,"
            + " as under fate RestartPods.")
    public List<Entry> actions = new ArrayList<>();

    /** One repair. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Entry {
        @Size(max = 63)
        @JsonPropertyDescription("The same for every attempt at this action.")
        public String id = "";

        @Size(max = 63)
        @JsonPropertyDescription(
                "A value of podAction or nodeAction, or ForceDelete; empty for a repair by version 0.1.0.")
        public String action = "";

        @Size(max = 63)
        @JsonPropertyDescription("UID of the pod or node; empty for a repair by version 0.1.0.")
        public String uid = "";

        @Size(max = 40)
        @JsonPropertyDescription("When the action began.")
        public String at = "";
    }
}
