package dev.fusebox.e2e.life;

import dev.fusebox.e2e.cluster.MemberPod;
import dev.fusebox.e2e.cluster.SampleWorkload;
import dev.fusebox.e2e.cluster.Site;
import dev.fusebox.e2e.command.Pause;
import java.time.Duration;
import java.util.List;

/** Applications that hang, which their kubelets do not notice. */
record ApplicationLife(Site site, Diary diary) {
    static final String NAMESPACE = "life-service";

    List<Happening> all() {
        return List.of(
                new Happening("hang during a pause", this::hangDuringPause),
                new Happening("database outage", this::outage));
    }

    private String hangDuringPause() {
        try (LivingGroup group = start()) {
            long epoch = group.newest().epoch();
            MemberPod victim = group.pods().getFirst();
            setPauses(group, "[\"an upgrade\"]");
            group.workload().hang(victim);
            Pause.sleep(Duration.ofSeconds(50));
            String said = said(group);
            // From now on, a repair of this pod is right.
            diary.nodeLost(victim.uid());
            long fromNanos = System.nanoTime();
            setPauses(group, "[]");
            return said + ", then " + PodLife.whole(group.awaitWhole(epoch + 1), fromNanos);
        }
    }

    /** All applications stop making progress, for longer than patience and storm together. */
    private String outage() {
        try (LivingGroup group = start()) {
            group.pods().forEach(group.workload()::hang);
            Pause.sleep(Duration.ofSeconds(110));
            return said(group);
        }
    }

    private static String said(LivingGroup group) {
        return "RemediationAllowed says \""
                + group.newest().condition("RemediationAllowed").message() + "\"";
    }

    private static void setPauses(LivingGroup group, String list) {
        group.kubectl(
                "patch",
                "failuregroup",
                SampleWorkload.NAME,
                "--type=merge",
                "--patch={\"spec\":{\"remediation\":{\"pauseRequests\":" + list + "}}}");
    }

    private LivingGroup start() {
        LivingGroup group =
                new LivingGroup(site, diary, NAMESPACE, SampleWorkload.Owner.DEPLOYMENT, 3, SampleWorkload::allowHang);
        group.awaitWhole(1);
        // A check counts only after the application's first progress.
        Pause.sleep(Duration.ofSeconds(15));
        return group;
    }
}
