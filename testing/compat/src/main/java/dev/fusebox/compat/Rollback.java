package dev.fusebox.compat;

import dev.fusebox.harness.cluster.Chart;
import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.GroupState;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Fills spec and status with fields that the earlier release does not know, and rolls back as docs/operate/upgrade.md says. */
record Rollback(ClusterAccess access, EarlierRelease earlier, PrintStream out) {
    private static final Duration KUBECTL = Duration.ofMinutes(1);
    /** An operator lists its replicas at most this often, and gives no sign of it. */
    private static final Duration REPLICAS_ARE_LISTED = Duration.ofSeconds(10);

    /** Returns whether the earlier release leads the group again, without a burn or a restart of its own. */
    boolean check() {
        EarlierRelease.Group group = earlier.holder();
        awaitOperators("the end of the earlier operators", false);
        Pause.sleep(REPLICAS_ARE_LISTED);
        List<MemberPod> pods = group.workload().pods();
        burnAndReplace(pods.getFirst());
        EarlierRelease.await("a timeline and a run time in the status", () -> newStatusFields() == 2);
        setNewFields("0", "900", "true");
        setNewFields("null", "null", "null");
        long epoch = group.newest().epoch();
        access.chart().rollBack();
        awaitOperators("the end of the newer operators", true);
        // A calm group gets no status write, so only a change shows that the earlier release leads it.
        patch("{\"spec\":{\"remediation\":{\"maxActions\":2}}}");
        EarlierRelease.await(
                "a status of the earlier release",
                () -> isStatusCurrent() && group.newest().isIntact(EarlierRelease.HOLDERS));
        long epochAfter = group.newest().epoch();
        burnAndReplace(pods.getLast());
        int keptFields = definitionHasTimelines() ? 2 : 0;
        boolean passed = epochAfter == epoch && operatorRestarts() == 0 && newStatusFields() == keptFields;
        out.printf(
                "%s the rollback: epoch %d, then %d; %d restarts of the operator; %d newer fields in the status%n",
                passed ? "passed" : "FAILED", epoch, epochAfter, operatorRestarts(), newStatusFields());
        return passed;
    }

    /** Helm returns while one replica is unavailable, and so before the last one of the other release has ended. */
    private void awaitOperators(String what, boolean ofEarlierRelease) {
        EarlierRelease.await(what, () -> operators().allMatch(pod -> earlier.runsIn(pod) == ofEarlierRelease));
    }

    /** A deletion alone would not do: up to 0.2.0, an agent can miss it even under onLeave: Burn. */
    private void burnAndReplace(MemberPod pod) {
        EarlierRelease.Group group = earlier.holder();
        EarlierRelease.await(
                "a whole group", () -> isStatusCurrent() && group.newest().isIntact(EarlierRelease.HOLDERS));
        long epoch = group.newest().epoch();
        group.workload().hang(pod);
        EarlierRelease.await("a burn", () -> {
            GroupState state = group.newest();
            return state.epoch() > epoch || state.fuse().equals(GroupState.BURNT);
        });
        group.workload().deletePod(pod.name());
        EarlierRelease.intact(group, EarlierRelease.HOLDERS, epoch + 1);
    }

    private boolean definitionHasTimelines() {
        return access.kubectl("get", "crd", "failuregroups.fusebox.dev", "--output=json")
                .run(KUBECTL)
                .contains("\"timeline\"");
    }

    private long newStatusFields() {
        GenericKubernetesResource group = earlier.holdersObject();
        Object runTime = group.get("status", "runTime");
        Object timeline = group.get("status", "incidents", 0, "timeline");
        return Stream.of(runTime, timeline).filter(Objects::nonNull).count();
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
