package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.workload.NamespaceView;
import dev.fusebox.operator.workload.Profile;
import dev.fusebox.operator.workload.Workload;
import dev.fusebox.operator.workload.WorkloadFinder;
import dev.fusebox.operator.workload.WorkloadPlan;
import dev.fusebox.operator.workload.WorkloadPlanner;
import dev.fusebox.operator.workload.WorkloadPod;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/** Asks the operator's own profiles and workload adapters what a labelled workload gets. */
final class LabelledWorkload {
    private static final String JOB =
            "{'spec':{'parallelism':%1$d,'completions':%1$d,'selector':{'matchLabels':{'app':'job'}},%2$s},'status':{'failed':%3$d,'active':%4$d}}";
    private static final String JOB_SET =
            "{'spec':{'failurePolicy':{%s},'replicatedJobs':[{'name':'worker','template':%s}]},'status':{'restartsCountTowardsMax':%d}}";
    private static final String POD_OF_A_JOB = """
        {'metadata':{'name':'m0','uid':'m0','namespace':'job','labels':{'app':'job'},'ownerReferences':
           [{'apiVersion':'batch/v1','kind':'Job','name':'job','uid':'owner-job','controller':true}]},
         'spec':{'containers':[{'name':'app'}]}}
        """;

    /**
     * What the controller has counted.
     *
     * @param failed the failed pods that count against a Job's limit
     * @param lacking the pods that it has yet to create
     * @param ofIndex the highest count of failures in the annotation of an index's latest pod
     */
    record Counts(int failed, int restarts, int lacking, int ofIndex) {}

    private LabelledWorkload() {}

    /** Returns the spec of the group that the operator creates under that built-in profile. */
    static JsonNode settings(String profile) {
        return settings(profile, Map.of());
    }

    /** Returns that spec under a FailureGroupProfile with these fields. */
    static JsonNode settingsUnderOwnProfile(String fields) {
        return settings("own", Map.of("own", Profile.of(parse("{" + fields + "}"))));
    }

    private static JsonNode settings(String profile, Map<String, Profile> own) {
        WorkloadPlan plan = planner(
                        profile,
                        own,
                        POD_OF_A_JOB,
                        object(SimOwner.JOB, 2, FailurePolicy.unlimited(SimOwner.JOB), new Counts(0, 0, 0, 0), false),
                        2,
                        0)
                .plan("m0");
        return ((WorkloadPlan.Create) plan.write().orElseThrow()).document().path("spec");
    }

    /** Returns the rules of the group's pods. A ReplicaSet has no adapter, so its group is written by hand. */
    static RunRules rules(SimGroup group, FailurePolicy policy, Counts counts, boolean volumes) {
        PodManifest first = new PodManifest(group, 0, OptionalInt.of(0));
        String object = object(group.owner, group.replicas, policy, counts, volumes);
        return group.owner == SimOwner.REPLICA_SET
                ? RunRules.NONE
                : Objects.requireNonNull(
                        planner("unattended", Map.of(), first.json(""), object, group.replicas, counts.ofIndex())
                                .rules(0, Optional.empty())
                                .get(first.uid()));
    }

    private static WorkloadPlanner planner(
            String profile, Map<String, Profile> own, String podJson, String objectJson, int size, int ofIndex) {
        Pod pod = ApiServer.convert(parse(podJson), Pod.class);
        pod.getMetadata().getLabels().put(WorkloadPod.GROUP, profile);
        pod.getMetadata().getAnnotations().put("leaderworkerset.sigs.k8s.io/size", String.valueOf(size));
        pod.getMetadata().getAnnotations().put("batch.kubernetes.io/job-index-failure-count", String.valueOf(ofIndex));
        NamespaceView view = new NamespaceView(
                List.of(WorkloadPod.of(pod, PodReader.fact(pod)).orElseThrow()), List.of());
        Workload workload = new WorkloadFinder(view, Read.Absent::new, () -> new Read.Found<>(own), true)
                .find()
                .getFirst();
        JsonNode object = parse(objectJson);
        object.withObjectProperty("metadata").put("uid", "owner-job");
        return new WorkloadPlanner(workload, view, new Read.Found<>(object), new Read.Absent<>());
    }

    private static String object(SimOwner owner, int size, FailurePolicy policy, Counts counts, boolean volumes) {
        String claims = "'volumeClaimTemplates':" + (volumes ? "[{}]" : "[]");
        return switch (owner) {
            case JOB -> JOB.formatted(size, policy.jobFields(), counts.failed(), size - counts.lacking());
            case JOB_SET, RESTARTING_JOB_SET ->
                JOB_SET.formatted(
                        policy.jobSetFields(), JOB.formatted(size, policy.jobFields(), 0, size), counts.restarts());
            case PYTORCH_JOB ->
                "{'spec':{'pytorchReplicaSpecs':{'Worker':{'replicas':%d,'restartPolicy':'OnFailure'}}}}"
                        .formatted(size);
            case LEADER_WORKER_SET ->
                "{'spec':{'leaderWorkerTemplate':{'restartPolicy':'RecreateGroupOnPodRestart'," + claims + "}}}";
            case STATEFUL_SET, REPLICA_SET ->
                "{'spec':{'replicas':%d,'podManagementPolicy':'Parallel','selector':{'matchLabels':{'app':'job'}},%s}}"
                        .formatted(size, claims);
        };
    }

    private static JsonNode parse(String json) {
        return ApiServerModel.parse(json.replace('\'', '"'));
    }
}
