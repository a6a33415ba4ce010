package dev.fusebox.operator.workload;

import java.util.Map;

/**
 * How often the earlier pods of a Job's index have failed. A Job with {@code backoffLimitPerIndex} writes both numbers
 * into the annotations of each new pod, and keeps them nowhere else.
 *
 * @param counted the failures that count against that limit
 * @param ignored those that its podFailurePolicy ignores. They lengthen the Job's back-off all the same
 */
record IndexFailures(int counted, int ignored) {
    static final IndexFailures NONE = new IndexFailures(0, 0);

    static IndexFailures in(Map<String, String> annotations) {
        IndexFailures read = new IndexFailures(
                WorkloadPod.number(annotations.getOrDefault("batch.kubernetes.io/job-index-failure-count", "")),
                WorkloadPod.number(
                        annotations.getOrDefault("batch.kubernetes.io/job-index-ignored-failure-count", "")));
        return read.all() == 0 ? NONE : read;
    }

    int all() {
        return counted + ignored;
    }
}
