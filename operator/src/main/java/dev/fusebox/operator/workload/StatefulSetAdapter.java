package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.LabelRequirement.Operator;
import java.util.List;

/** A StatefulSet. */
record StatefulSetAdapter(JsonNode object) implements WorkloadAdapter {
    /** The added label keeps out the pods of a Deployment or Job with the same labels. */
    @Override
    public Membership membership(Workload workload) {
        JsonNode spec = object.path("spec");
        return Membership.sized(
                Selector.in(spec).and("statefulset.kubernetes.io/pod-name", Operator.EXISTS, List.of()),
                Membership.replicas(spec));
    }

    /** The rolling update that adds the agent waits for each new pod under either policy. */
    @Override
    public boolean holdsUpPeers(String role, Workload workload) {
        return !object.at("/spec/podManagementPolicy").asText().equals("Parallel")
                || !workload.pods().stream().allMatch(WorkloadPod::injected);
    }

    @Override
    public JsonNode roleSpec(String role) {
        return object.path("spec");
    }
}
