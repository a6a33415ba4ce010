package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.ArrayList;
import java.util.List;

/** What each kind of fault would do to a group's job. Its values are texts, so that a later release can add some. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ProtectionStatus {
    @Size(max = 253)
    @JsonPropertyDescription("The profile in force. Absent for a hand-written group.")
    public String profile;

    @Size(max = 8)
    @JsonPropertyDescription("Names of the containers whose command runs under fusebox-run. At most 8.")
    public List<@Size(max = 63) String> wrappedContainers = new ArrayList<>();

    @Size(max = 8)
    @JsonPropertyDescription("The agents' versions, distinct and sorted. At most 8.")
    public List<@Size(max = 63) String> agentVersions = new ArrayList<>();

    @Size(max = 16)
    @JsonPropertyDescription("One entry each for Crash, Hang, FrozenPod, LostNode, BadNode and Drain, in this order.")
    public List<Fault> faults = new ArrayList<>();

    /** What one kind of fault would do. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static final class Fault {
        @Size(max = 32)
        @JsonPropertyDescription("Crash, Hang, FrozenPod, LostNode, BadNode or Drain.")
        public String fault;

        @Size(max = 32)
        @JsonPropertyDescription(
                "Restart: programs start again in the same pods. Replace: pods are replaced without a person. Move: the node is closed, and the pod moves. Wait: recovery is left to a person, a controller or Kubernetes' own slow eviction. Notify: the members are notified, and no recovery is promised. Report: it is reported, and none is promised. Unnoticed: Fusebox does not diagnose it. Unknown: the operator cannot tell, as before the group's first pod.")
        public String outcome;

        @Size(max = 63)
        @JsonPropertyDescription("When the fault is noticed, such as: at once, after 10 s, never.")
        public String noticed;

        @Size(max = 256)
        @JsonPropertyDescription("What follows, in sentences.")
        public String follows;

        @Size(max = 256)
        @JsonPropertyDescription("A change that would improve the outcome. Absent if none is known.")
        public String improve;
    }
}
