package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingWorkloads.TRAINING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NewPodRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the rules of a Job's pods say about its back-off, and about the failures that it has left. */
class JobBackoffTest {
    private static final String WRAPPED =
            "spec: {containers: [{name: main, command: [fusebox-run], env: [{name: FUSEBOX_RUN_OPTIONS}]}]}";

    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    private TestingWorkloads.Template start(String limit) {
        TestingWorkloads.Template template =
                workloads.job("train", "parallelism: 2, " + limit, TRAINING).start(2);
        ml.editPods("", WRAPPED);
        return template;
    }

    private void countFailuresOfSecondPod(int counted, int ignored) {
        ml.editPods("train-1", """
                metadata:
                  finalizers: [batch.kubernetes.io/job-tracking]
                  annotations:
                    batch.kubernetes.io/job-index-failure-count: '%d'
                    batch.kubernetes.io/job-index-ignored-failure-count: '%d'
                """.formatted(counted, ignored));
    }

    private NewPodRules rules(String pod) {
        ml.run(10);
        return ml.rules(pod).newPod();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 10, 25", "0, 3, 80, 25", "2, 2, 160, 23", "1, 999999999, 600, 24"})
    void delayOfAnIndexDoublesWithBothCountsAndItsLimitFallsWithOne(int counted, int ignored, long delay, long left) {
        start("backoffLimitPerIndex: 25");
        countFailuresOfSecondPod(counted, ignored);
        assertThat(rules("train-1"))
                .extracting(NewPodRules::delaySeconds, NewPodRules::failuresLeft, NewPodRules::sharesDelay)
                .containsExactly(delay, left, false);
        assertThat(rules("train-0").delaySeconds()).isEqualTo(10);
    }

    @Test
    void survivorHasTheDelayOfAFailedPodUntilItsSuccessorExists() {
        TestingWorkloads.Template template = start("backoffLimitPerIndex: 25");
        countFailuresOfSecondPod(0, 3);
        ml.run(10);
        ml.editPods("train-1", "status: {phase: Failed}");
        assertThat(rules("train-0").delaySeconds()).isEqualTo(80);
        template.pod("train-2");
        ml.editPods("train-2", WRAPPED);
        assertThat(rules("train-0").delaySeconds()).isEqualTo(10);
    }

    @Test
    void survivorsOwnHistoryDoesNotDelayAPodThatHasFailedForTheFirstTime() {
        start("backoffLimitPerIndex: 25");
        countFailuresOfSecondPod(0, 3);
        ml.run(10);
        ml.editPods("train-0", "status: {phase: Failed}");
        assertThat(rules("train-1").delaySeconds()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        active: 2                          | 10 | 6
        active: 2, failed: 3               | 80 | 3
        active: 1, failed: 3               | 40 | 3
        active: 1, failed: 3, succeeded: 1 | 10 | 3
        """)
    void sharedDelayFollowsTheStatusOfTheJob(String status, long delay, long left) {
        start("backoffLimit: 6");
        ml.edit("jobs", "train", "status: {" + status + "}");
        assertThat(rules("train-0"))
                .extracting(NewPodRules::delaySeconds, NewPodRules::failuresLeft, NewPodRules::sharesDelay)
                .containsExactly(delay, left, true);
    }
}
