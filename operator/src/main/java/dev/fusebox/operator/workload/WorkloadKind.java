package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.kubernetes.requests.Read;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The kinds of workloads. A TrainJob runs as a JobSet. */
public enum WorkloadKind {
    JOB("batch/v1", "Job"),
    JOB_SET("jobset.x-k8s.io/v1alpha2", "JobSet"),
    PYTORCH_JOB("kubeflow.org/v1", "PyTorchJob"),
    TF_JOB("kubeflow.org/v1", "TFJob"),
    JAX_JOB("kubeflow.org/v1", "JAXJob"),
    XGBOOST_JOB("kubeflow.org/v1", "XGBoostJob"),
    PADDLE_JOB("kubeflow.org/v1", "PaddleJob"),
    MPI_JOB("kubeflow.org/v2beta1", "MPIJob"),
    MPI_JOB_V1("kubeflow.org/v1", "MPIJob"),
    VOLCANO_JOB("batch.volcano.sh/v1alpha1", "Job"),
    STATEFUL_SET("apps/v1", "StatefulSet"),
    /** One replica of a LeaderWorkerSet. */
    LEADER_WORKER_SET("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet"),
    /** Pods that have the same values for a profile's groupBy keys. */
    GROUP_BY("", ""),
    /** Pods of any other controller. They get no group. */
    OTHER("", "");

    private final String apiVersion;
    private final String kind;

    WorkloadKind(String apiVersion, String kind) {
        this.apiVersion = apiVersion;
        this.kind = kind;
    }

    static WorkloadKind of(Owner owner) {
        return Stream.of(values())
                .filter(each -> each.isKnown() && each.kind.equals(owner.kind()))
                .filter(each -> each.apiVersion.equals(owner.apiVersion()))
                .findFirst()
                .orElse(OTHER);
    }

    /** Returns whether the workload is an object that the operator reads. */
    public boolean isKnown() {
        return !kind.isEmpty();
    }

    /** Returns the API path of a namespace's objects of this known kind. */
    public String path(String namespace) {
        return "/apis/" + apiVersion + "/namespaces/" + namespace + "/" + kind.toLowerCase(Locale.ROOT) + "s";
    }

    WorkloadAdapter adapter(JsonNode object) {
        return switch (this) {
            case JOB -> new JobAdapter(object);
            case JOB_SET -> new JobSetAdapter(object);
            case PYTORCH_JOB, TF_JOB, JAX_JOB, XGBOOST_JOB, PADDLE_JOB, MPI_JOB, MPI_JOB_V1 ->
                new KubeflowAdapter(this, object);
            case VOLCANO_JOB -> new VolcanoAdapter(object);
            case STATEFUL_SET -> new StatefulSetAdapter(object);
            case LEADER_WORKER_SET -> new LeaderWorkerSetAdapter(object);
            case GROUP_BY -> Membership::ofGroupBy;
            case OTHER -> workload -> Membership.ofUnknownKind();
        };
    }

    /** Returns the state of the run with that UID, from a read of the object of its name. */
    WorkloadState state(Read<JsonNode> read, String uid) {
        if (!isKnown() || read instanceof Read.Unknown<JsonNode>) {
            return WorkloadState.UNKNOWN;
        }
        // The pods of a Job have random names, so no new run waits for them.
        WorkloadState succeeded = this == JOB || this == JOB_SET ? WorkloadState.FINISHED : WorkloadState.REPLACED;
        return read.found()
                .filter(object -> !object.path("metadata").hasNonNull("deletionTimestamp"))
                .map(object -> object.at("/metadata/uid").asText().equals(uid)
                        ? adapter(object).state()
                        : succeeded)
                .orElse(WorkloadState.FINISHED);
    }

    /** Returns the labels that tell the pods of a controller's object from those of others. */
    List<String> keyLabels() {
        if (isKubeflow()) {
            return List.of("training.kubeflow.org/job-name", "training.kubeflow.org/operator-name");
        }
        return List.of(this == VOLCANO_JOB ? "volcano.sh/job-name" : "batch.kubernetes.io/controller-uid");
    }

    /** Returns the label that names a pod's template; empty if the kind has no roles. */
    String roleLabel() {
        return switch (this) {
            case JOB_SET -> "jobset.sigs.k8s.io/replicatedjob-name";
            case VOLCANO_JOB -> "volcano.sh/task-spec";
            case MPI_JOB -> "training.kubeflow.org/job-role";
            default -> isKubeflow() ? "training.kubeflow.org/replica-type" : "";
        };
    }

    boolean isKubeflow() {
        return apiVersion.startsWith("kubeflow.org/");
    }

    Owner reference(String name, String uid) {
        return new Owner(apiVersion, kind, name, uid);
    }
}
