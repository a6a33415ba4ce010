package dev.fusebox.e2e.life;

import dev.fusebox.e2e.cluster.MemberPod;
import dev.fusebox.e2e.cluster.SampleWorkload;
import dev.fusebox.e2e.cluster.Site;
import dev.fusebox.e2e.command.CommandFailure;
import dev.fusebox.e2e.command.Pause;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Applications that hang, which their kubelets do not notice. */
record ApplicationLife(Site site, Diary diary) {
    static final String NAMESPACE = "life-service";
    private static final int HANG_PORT = 7999;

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
            hang(victim);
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
            group.pods().forEach(this::hang);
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
        LivingGroup group = new LivingGroup(
                site, diary, NAMESPACE, SampleWorkload.Owner.DEPLOYMENT, 3, ApplicationLife::reportProgress);
        group.awaitWhole(1);
        // A check counts only after the application's first progress.
        Pause.sleep(Duration.ofSeconds(15));
        return group;
    }

    private static void reportProgress(HasMetadata item) {
        if (item instanceof GenericKubernetesResource group) {
            Map<String, Object> spec = new HashMap<>(group.get("spec"));
            spec.put("detection", Map.of("application", Map.of("progress", Map.of())));
            group.setAdditionalProperty("spec", spec);
        }
        if (item instanceof Deployment deployment) {
            deployment
                    .getSpec()
                    .getTemplate()
                    .getSpec()
                    .getContainers()
                    .getFirst()
                    .getEnv()
                    .add(new EnvVar("SAMPLE_HANG_PORT", Integer.toString(HANG_PORT), null));
        }
    }

    private void hang(MemberPod pod) {
        String address = site.client()
                .pods()
                .inNamespace(NAMESPACE)
                .withName(pod.name())
                .require()
                .getStatus()
                .getPodIP();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, HANG_PORT), 3_000);
        } catch (IOException unreachable) {
            throw new CommandFailure("the application of " + pod.name() + " cannot be told to hang", unreachable);
        }
    }
}
