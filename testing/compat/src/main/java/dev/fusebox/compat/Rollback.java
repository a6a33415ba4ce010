package dev.fusebox.compat;

import dev.fusebox.harness.cluster.Chart;
import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.SampleWorkload;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.PrintStream;
import java.time.Duration;
import java.util.stream.Stream;

/** Sets the fields that the earlier release does not know, and rolls back as docs/operate/upgrade.md says. */
record Rollback(ClusterAccess access, EarlierRelease earlier, PrintStream out) {
    private static final Duration KUBECTL = Duration.ofMinutes(1);

    /** Returns whether the earlier release leads the group again, without a burn or a restart of its own. */
    boolean check() {
        EarlierRelease.Group group = earlier.holder();
        setNewFields("0", "900", "true");
        setNewFields("null", "null", "null");
        long epoch = group.newest().epoch();
        access.chart().rollBack();
        EarlierRelease.await("the end of the newer operators", () -> operators().noneMatch(Pod::isMarkedForDeletion));
        // A calm group gets no status write, so only a change shows that the earlier release leads it.
        patch("{\"spec\":{\"remediation\":{\"maxActions\":2}}}");
        EarlierRelease.await(
                "a status of the earlier release",
                () -> isStatusCurrent() && group.newest().isIntact(EarlierRelease.HOLDERS));
        boolean passed = group.newest().epoch() == epoch && operatorRestarts() == 0;
        out.printf(
                "%s the rollback: epoch %d, now %d; %d restarts of the operator%n",
                passed ? "passed" : "FAILED", epoch, group.newest().epoch(), operatorRestarts());
        return passed;
    }

    private void setNewFields(String refusedTimeout, String allWait, String forceDelete) {
        patch("{\"spec\":{\"detection\":{\"refusedTimeoutMilliseconds\":" + refusedTimeout
                + ",\"hang\":{\"burnWhenAllWaitAfterSeconds\":" + allWait + "}},\"remediation\":{\"forceDelete\":"
                + forceDelete + "}}}");
    }

    private void patch(String patch) {
        String namespace = earlier.holder().workload().namespace();
        access.kubectl(
                        "--namespace",
                        namespace,
                        "patch",
                        "failuregroup",
                        SampleWorkload.NAME,
                        "--type=merge",
                        "-p",
                        patch)
                .run(KUBECTL);
    }

    private boolean isStatusCurrent() {
        GenericKubernetesResource group = earlier.holdersObject();
        Object observed = group.get("status", "observedGeneration");
        return observed instanceof Number number
                && number.longValue() == group.getMetadata().getGeneration();
    }

    private Stream<Pod> operators() {
        return access.client().pods().inNamespace(Chart.NAMESPACE).list().getItems().stream();
    }

    private int operatorRestarts() {
        return operators()
                .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                .mapToInt(container -> container.getRestartCount())
                .sum();
    }
}
