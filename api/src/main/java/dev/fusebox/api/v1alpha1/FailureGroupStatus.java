package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The observed state of a group. Contains no clocks, suspicion levels or other values that change with each heartbeat.
 *
 * <p>{@link #repairs} belongs to a separate field manager. The writer of the other fields leaves it null, and so
 * neither owns nor removes it.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class FailureGroupStatus {
    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The generation of the spec that this status describes.")
    public Long observedGeneration;

    @Size(max = 64)
    @JsonPropertyDescription("What the pods are: ClusteredService, DistributedJob or ModelReplica. Absent until the"
            + " group has had a pod.")
    public String type;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The group's current attempt to run, from 1.")
    public Long epoch;

    @JsonPropertyDescription("The epoch's state: Forming, Intact or Burnt.")
    public FuseState fuse;

    @JsonPropertyDescription("Numbers of members by state.")
    public MemberCounts members;

    @Min(0)
    @Max(9_007_199_254_740_991L)
    @JsonPropertyDescription("The lowest step that the members' applications report. Updated about every 30 s; absent"
            + " unless the fuse is intact, or was when the group ended.")
    public Long step;

    @JsonPropertyDescription("Present while a hang is reported, with or without a named pod.")
    public HangStatus hang;

    @JsonPropertyDescription("The time that failures have cost; absent until a burn, or the end of a hang.")
    public TimeLostStatus timeLost;

    @JsonPropertyDescription("How long the job has run, interruptions included. With timeLost, it gives the goodput.")
    public RunTimeStatus runTime;

    @JsonPropertyDescription("How fast a job without readiness works, beside its past. Absent until its steps or"
            + " collectives were counted for a while.")
    public PaceStatus pace;

    @JsonPropertyDescription(
            "For the operator's next leader: which commands may run, and for how long without contact.")
    public FenceStatus fence;

    @JsonPropertyDescription(
            "The job's latest attempts, from which the operator chooses the next rung of its recovery.")
    public RecoveryStatus recovery;

    @Size(max = 32)
    @JsonPropertyDescription("Members that were declared failed, and are not yet back, ending or gone. At most 32;"
            + " none in a pair with a broken link.")
    public List<SuspectStatus> suspects = new ArrayList<>();

    @Size(max = 10)
    @JsonPropertyDescription("The five newest burns, newest first. Under reform Automatic, those that Fusebox traces"
            + " to a stop of the whole job are left out.")
    public List<IncidentStatus> incidents = new ArrayList<>();

    @JsonPropertyDescription("The operator's newest repair that has a result. A pod's mark does not count.")
    public LastAction lastAction;

    @JsonPropertyDescription("The recent repairs, by which maxActions and minIntervalSeconds are checked.")
    public RepairsStatus repairs;

    @Size(max = 16)
    @JsonPropertyDescription(
            "What is wrong, most urgent first: present trouble, then gaps in the set-up. At most 16; absent if nothing is.")
    public List<ProblemStatus> problems;

    @JsonPropertyDescription("What each kind of fault would do. It can lag behind the pods until the group is healthy.")
    public ProtectionStatus protection;

    @Size(max = 16)
    @JsonPropertyDescription(
            "The group's conditions. Their reasons are listed in docs/reference/status.md of Fusebox's repository.")
    public List<Condition> conditions = new ArrayList<>();

    /** Fields of another release, and fields with an unknown value, which replace those above when written. */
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

    /** States of a fuse. */
    public enum FuseState {
        Forming,
        Intact,
        Burnt
    }

    /** Numbers of members. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class MemberCounts {
        @Min(0)
        @Max(100_000)
        @JsonPropertyDescription("Pods that the selector matches and that are neither terminating nor finished.")
        public Integer selected;

        @Min(0)
        @Max(100_000)
        @JsonPropertyDescription("Selected pods whose agents are connected to the operator.")
        public Integer reporting;

        @Min(0)
        @Max(100_000)
        @JsonPropertyDescription("Members of this epoch that are connected to the operator, and show no problem, such"
                + " as a failure or an unfinished start.")
        public Integer healthy;

        @Min(0)
        @Max(100_000)
        @JsonPropertyDescription(
                "Members that were declared failed, and are not yet back, ending or gone. Counted up to 32.")
        public Integer suspected;
    }

    /** The most recent repair action. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class LastAction {
        @Size(max = 63)
        @JsonPropertyDescription("Restart, Evict, Delete, ForceDelete, Cordon, Taint or RemediationTemplate.")
        public String action;

        @Size(max = 63)
        @JsonPropertyDescription("UID of the pod that the repair was for.")
        public String podUID;

        @Size(max = 63)
        @JsonPropertyDescription("Done, TargetGone or Disobeyed.")
        public String result;

        @Size(max = 40)
        @JsonPropertyDescription("When it ended.")
        public String at;
    }
}
