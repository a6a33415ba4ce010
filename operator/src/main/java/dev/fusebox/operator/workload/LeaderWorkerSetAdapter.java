package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;

/** One replica of a LeaderWorkerSet. */
record LeaderWorkerSetAdapter(JsonNode object) implements WorkloadAdapter {
    /** During a rolling update, only the pods know the size of their replica. */
    @Override
    public Membership membership(Workload workload) {
        return Membership.sized(
                Selector.of(workload.key().labels()), workload.first().replicaSize());
    }

    @Override
    public boolean recreatesAllPods(String role) {
        return object.at("/spec/leaderWorkerTemplate/restartPolicy").asText().startsWith("RecreateGroup");
    }

    @Override
    public boolean holdsUpPeers(String role, Workload workload) {
        return workload.pods().size() == 1
                && object.at("/spec/startupPolicy").asText().equals("LeaderReady");
    }

    @Override
    public JsonNode roleSpec(String role) {
        return object.path("spec");
    }
}
