package dev.fusebox.harness.cluster;

import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.CommandFailure;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;

/** FaultInjector that a pod of the sample causes itself, on any cluster: by a program in its image. */
public record PodFaultInjector(ClusterAccess site, HostClock clock) implements FaultInjector {
    private static final Duration EXEC = Duration.ofSeconds(20);

    /** Makes that possible in a Deployment of the sample, before it is created. */
    public static void allow(HasMetadata item) {
        if (item instanceof Deployment deployment) {
            deployment.getSpec().getTemplate().getSpec().setShareProcessNamespace(true);
        }
    }

    @Override
    public FaultTime inject(FaultKind fault, String namespace, MemberPod victim) {
        String began = exec(fault.word(), namespace, victim);
        try {
            long atNanos = clock.monotonic(Long.parseLong(began.strip()));
            return new FaultTime(atNanos, atNanos);
        } catch (NumberFormatException unknown) {
            throw new CommandFailure("pod " + victim.name() + " did not say when it broke: " + began.strip(), unknown);
        }
    }

    @Override
    public void heal(FaultKind fault, String namespace, MemberPod victim) {
        if (fault == FaultKind.HANG) {
            exec("heal", namespace, victim);
        }
    }

    /** What it printed: it may be killed with its pod. */
    private String exec(String word, String namespace, MemberPod victim) {
        Command.Ending ending = site.kubectl(
                        "-n",
                        namespace,
                        "exec",
                        victim.name(),
                        "-c",
                        SampleWorkload.APPLICATION,
                        "--",
                        "/fusebox/bin/break",
                        word)
                .end(EXEC);
        if (!ending.succeeded() && ending.output().isBlank()) {
            throw new CommandFailure("pod " + victim.name() + " cannot break itself: "
                    + ending.errors().strip());
        }
        return ending.output();
    }
}
