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

/** One burn, and what was done about it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class IncidentStatus {
    @Size(max = 63)
    @JsonPropertyDescription("Epoch and number of the incident.")
    public String id;

    @Min(1)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The epoch that burnt.")
    public Long epoch;

    @Size(max = 320)
    @JsonPropertyDescription("Why the fuse burnt.")
    public String cause;

    @Size(max = 63)
    @JsonPropertyDescription("How the epoch ended, as one word, such as Killed, Frozen, Silent or Hung.")
    public String how;

    @Size(max = 8)
    @JsonPropertyDescription("The pods that the cause is about. At most 8.")
    public List<Member> members;

    @Size(max = 16)
    @JsonPropertyDescription(
            "The observers' votes against the failed pods. At most 16. Absent unless the verdict is Unreachable, LinkDegraded or Isolated.")
    public List<Vote> votes;

    @Size(max = 24)
    @JsonPropertyDescription("What was observed of the failure and the recovery, in the order of time.")
    public List<Point> timeline;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The highest last step of the survivors at the burn, or of any member if they have none.")
    public Long lastStep;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("An application's first step in a later epoch, before the next burn.")
    public Long resumedStep;

    @Size(max = 640)
    @JsonPropertyDescription("In sentences: what failed, the notifications, what Fusebox did, and the recovery.")
    public String message;

    @JsonPropertyDescription("Under fusebox-run: the error that Fusebox takes for the cause, or for which it gives up.")
    public FirstErrorStatus firstError;

    @Size(max = 32)
    @JsonPropertyDescription("UIDs of the pods that the cause is about. At most 32.")
    public List<@Size(max = 63) String> podUIDs;

    @Min(0)
    @Max(1_000)
    @JsonPropertyDescription("Members that reported the burn to the operator, without the failed ones.")
    public Integer notifiedMembers;

    @Min(0)
    @Max(2_147_483_647)
    @JsonPropertyDescription(
            "Median time from a member's first suspicion, not from the failure, to its notification. Newest incident only.")
    public Integer detectionMilliseconds;

    @Size(max = 63)
    @JsonPropertyDescription("A repair that it got, or None.")
    public String action;

    @Size(max = 63)
    @JsonPropertyDescription("How the repair ended, or the first rule that blocked it. Newest incident only.")
    public String result;

    @JsonPropertyDescription("True while fate RestartPods replaces the survivors.")
    public Boolean replacingPods;

    @Size(max = 40)
    @JsonPropertyDescription("When the operator learnt of the burn.")
    public String at;

    /** Fields of another release, which are written back as they were read. */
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

    /** A pod that an incident is about. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Member {
        @Size(max = 253)
        @JsonPropertyDescription("Name of the pod.")
        public String name;

        @Size(max = 253)
        @JsonPropertyDescription("Node of the pod.")
        public String node;
    }

    /** One observer's vote against a pod that an incident is about. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Vote {
        @Size(max = 253)
        @JsonPropertyDescription("Name of the pod that the vote is against.")
        public String member;

        @Size(max = 253)
        @JsonPropertyDescription("Name of the pod that voted.")
        public String observer;

        @Size(max = 253)
        @JsonPropertyDescription("Node of the observer.")
        public String node;

        @Min(0)
        @Max(300_000)
        @JsonPropertyDescription("The observer's suspicion level when it voted, in thousandths. At most 300000.")
        public Integer phiMilli;
    }

    /** One point of a timeline. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Point {
        @Size(max = 63)
        @JsonPropertyDescription("What happened, as one word. Recorded is the time in at.")
        public String event;

        @Min(0)
        @Max(9_007_199_254_740_991L)
        @JsonPropertyDescription("Time since the first point.")
        public Long milliseconds;
    }
}
