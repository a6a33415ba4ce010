package dev.fusebox.operator.workload;

import dev.fusebox.operator.roster.Owner;
import java.util.Locale;
import java.util.stream.Stream;

/** The kinds of workloads. A TrainJob runs as a JobSet. */
public enum WorkloadKind {
    JOB("batch/v1", "Job"),
    JOB_SET("jobset.x-k8s.io/v1alpha2", "JobSet"),
    PYTORCH_JOB("kubeflow.org/v1", "PyTorchJob"),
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

    Owner reference(String name, String uid) {
        return new Owner(apiVersion, kind, name, uid);
    }
}
