package dev.fusebox.harness.cluster;

import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.CommandFailure;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;

/** Injects faults from inside a pod of the sample, with a program in its image. Works on any cluster. */
public record PodFaultInjector(ClusterAccess access, HostClock clock) implements FaultInjector {
    private static final Duration EXEC = Duration.ofSeconds(20);

    /** Prepares a Deployment of the sample for these faults. Call before it is created. */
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

    /** Returns the program's output. Its exit code is ignored then, because the fault may kill it with the pod. */
    private String exec(String word, String namespace, MemberPod victim) {
        Command.Result result = access.kubectl(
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
        if (!result.succeeded() && result.output().isBlank()) {
            throw new CommandFailure("pod " + victim.name() + " cannot break itself: "
                    + result.errors().strip());
        }
        return result.output();
    }
}
