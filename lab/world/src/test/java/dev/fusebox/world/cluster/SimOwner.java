package dev.fusebox.world.cluster;

/** The controller of a group's pods, as far as a repair can tell. */
public enum SimOwner {
    /** Replaces a pod as soon as it terminates. */
    REPLICA_SET("ReplicaSet", ""),
    /** Replaces a pod once it is gone. */
    PYTORCH_JOB("PyTorchJob", ",'training.kubeflow.org/job-name':'job','training.kubeflow.org/replica-type':'worker'"),
    /** Has a podFailurePolicy, so a finalizer keeps a pod until it has failed. A TrainJob is such a JobSet. */
    JOB_SET("Job", ",'jobset.sigs.k8s.io/jobset-name':'set','jobset.sigs.k8s.io/replicatedjob-name':'worker'"),
    /** Has {@code backoffLimit: 0}: deletes all pods when one terminates, and creates new ones once all are gone. */
    RESTARTING_JOB_SET(
            "Job", ",'jobset.sigs.k8s.io/jobset-name':'set','jobset.sigs.k8s.io/replicatedjob-name':'worker'"),
    /** Does the same. */
    LEADER_WORKER_SET(
            "StatefulSet", ",'leaderworkerset.sigs.k8s.io/name':'set','leaderworkerset.sigs.k8s.io/group-index':'0'"),
    /** An Indexed Job with a podFailurePolicy. */
    JOB("Job", ""),
    /** Replaces a pod once it is gone. */
    STATEFUL_SET("StatefulSet", "");

    final String kind;
    final String labels;

    SimOwner(String kind, String labels) {
        this.kind = kind;
        this.labels = labels;
    }

    public boolean recreatesAllPods() {
        return this == RESTARTING_JOB_SET || this == LEADER_WORKER_SET;
    }

    public boolean isJob() {
        return "Job".equals(kind);
    }

    boolean replacesFailedPods() {
        return this == JOB || this == JOB_SET;
    }

    String apiVersion() {
        return switch (this) {
            case JOB, JOB_SET, RESTARTING_JOB_SET -> "batch/v1";
            case PYTORCH_JOB -> "kubeflow.org/v1";
            case REPLICA_SET, STATEFUL_SET, LEADER_WORKER_SET -> "apps/v1";
        };
    }

    boolean reusesNames() {
        return this == PYTORCH_JOB || this == STATEFUL_SET || this == LEADER_WORKER_SET;
    }

    /** Returns whether the pods are meant to end. */
    public boolean finishes() {
        return replacesFailedPods() || this == RESTARTING_JOB_SET || this == PYTORCH_JOB;
    }

    String finalizers() {
        return replacesFailedPods() ? "'batch.kubernetes.io/job-tracking'" : "";
    }
}
