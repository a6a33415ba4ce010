package dev.fusebox.operator.workload.sync;

import dev.fusebox.operator.facts.Owner;
import java.util.stream.IntStream;

/** Stores workloads, and pods with the labels and owners that their controllers give them. Arguments are YAML. */
record TestingWorkloads(TestingNamespace ml) {
    static final String TRAINING = "fusebox.dev/group: training";
    static final String SERVING = "fusebox.dev/group: serving";
    static final String UNATTENDED = "fusebox.dev/group: unattended";
    static final String CUSTOM = "fusebox.dev/group: custom";
    static final String UNLABELLED = "team: a";
    static final String WITHOUT_AGENT = "spec: {initContainers: []}";
    static final String TERMINATING = "metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}";

    /** A pod template. Its pods have an agent, and the governing Service peers. */
    record Template(TestingNamespace ml, Owner owner, String labels, String annotations) {
        Template start(int pods) {
            IntStream.range(0, pods).forEach(index -> pod(owner.name() + "-" + index));
            return this;
        }

        void pod(String name) {
            ml.put("pods", name, """
                    metadata:
                      labels: {%s}
                      annotations: {%s}
                      ownerReferences: [{apiVersion: %s, kind: %s, name: '%s', uid: %s, controller: true}]
                    spec: {subdomain: peers, initContainers: [{name: fusebox-agent}], containers: [{name: main}]}
                    """.formatted(
                            labels, annotations, owner.apiVersion(), owner.kind(), owner.name(), owner.uid()));
        }
    }

    Template job(String name, String spec, String labels) {
        String uid = ml.put("jobs", name, "spec: {" + spec + "}");
        String own = "batch.kubernetes.io/controller-uid: " + uid;
        ml.edit("jobs", name, "spec: {selector: {matchLabels: {" + own + "}}}");
        return new Template(ml, new Owner("batch/v1", "Job", name, uid), own + ", " + labels, "");
    }

    /** Starts the Job train with two pods. */
    Template train(String labels) {
        return job("train", "parallelism: 2", labels).start(2);
    }

    Template statefulSet(String name, String spec, String labels) {
        String uid = ml.put("statefulsets", name, "spec: {selector: {matchLabels: {app: db}}, " + spec + "}");
        return new Template(
                ml,
                new Owner("apps/v1", "StatefulSet", name, uid),
                "app: db, statefulset.kubernetes.io/pod-name: any, " + labels,
                "");
    }

    Template pyTorchJob(String labels) {
        String uid = ml.put("pytorchjobs", "train", "spec: {pytorchReplicaSpecs: {Master: {}, Worker: {replicas: 3}}}");
        return new Template(
                ml,
                new Owner("kubeflow.org/v1", "PyTorchJob", "train", uid),
                "training.kubeflow.org/job-name: train, " + labels,
                "");
    }

    /** Returns the template of a replica of the LeaderWorkerSet serve. */
    Template replica(int index, int size) {
        return new Template(
                ml,
                new Owner("apps/v1", "StatefulSet", "serve-" + index, "uid-of-replica"),
                "leaderworkerset.sigs.k8s.io/name: serve, leaderworkerset.sigs.k8s.io/group-index: '" + index + "', "
                        + SERVING,
                "leaderworkerset.sigs.k8s.io/size: '" + size + "'");
    }

    /** Returns the template of a replicated job of the JobSet train. */
    Template role(String jobSetUid, String role, String labels) {
        return new Template(
                ml,
                new Owner("batch/v1", "Job", role, "uid-of-" + role),
                "jobset.sigs.k8s.io/jobset-name: train, jobset.sigs.k8s.io/jobset-uid: " + jobSetUid
                        + ", jobset.sigs.k8s.io/replicatedjob-name: " + role + ", " + labels,
                "");
    }

    /** Returns the template of an unknown controller, whose kind is also named Job. */
    Template foreign(String name, String labels) {
        return new Template(
                ml, new Owner("example.com/v1", "Job", name, ml.put("others", name, "spec: {}")), labels, "");
    }

    void customProfile(String spec) {
        ml.put("failuregroupprofiles", "custom", "spec: {" + spec + "}");
    }
}
