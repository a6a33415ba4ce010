package dev.fusebox.measure.soak;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.Pause;
import java.time.Duration;
import java.util.List;

/** Applications that hang, which their kubelets do not notice. */
record ApplicationDisruptions(ClusterAccess access, EventLog eventLog) {
    static final String NAMESPACE = "life-service";

    List<Disruption> all() {
        return List.of(
                new Disruption("hang during a pause", this::hangDuringPause),
                new Disruption("database outage", this::outage));
    }

    private String hangDuringPause() {
        try (SoakGroup group = start()) {
            long epoch = group.newest().epoch();
            MemberPod victim = group.pods().getFirst();
            setPauses(group, "[\"an upgrade\"]");
            group.workload().hang(victim);
            Pause.sleep(Duration.ofSeconds(50));
            String blockReason = blockReason(group);
            // From now on, a repair of this pod is right.
            eventLog.nodeLost(victim.uid());
            long fromNanos = System.nanoTime();
            setPauses(group, "[]");
            return blockReason + ", then " + PodDisruptions.intact(group.awaitIntact(epoch + 1), fromNanos);
        }
    }

    /** All applications stop making progress, for longer than patience and storm together. */
    private String outage() {
        try (SoakGroup group = start()) {
            group.pods().forEach(group.workload()::hang);
            Pause.sleep(Duration.ofSeconds(110));
            return blockReason(group);
        }
    }

    private static String blockReason(SoakGroup group) {
        return "RemediationAllowed says \""
                + group.newest().condition("RemediationAllowed").message() + "\"";
    }

    private static void setPauses(SoakGroup group, String list) {
        group.kubectl(
                "patch",
                "failuregroup",
                SampleWorkload.NAME,
                "--type=merge",
                "--patch={\"spec\":{\"remediation\":{\"pauseRequests\":" + list + "}}}");
    }

    private SoakGroup start() {
        SoakGroup group = new SoakGroup(
                access, eventLog, NAMESPACE, SampleWorkload.Owner.DEPLOYMENT, 3, SampleWorkload::allowHang);
        group.awaitIntact(1);
        // A check counts only after the application's first progress.
        Pause.sleep(Duration.ofSeconds(15));
        return group;
    }
}
