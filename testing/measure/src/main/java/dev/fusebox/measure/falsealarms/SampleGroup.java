package dev.fusebox.measure.falsealarms;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.Cleanup;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.observe.Alarm;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.GroupWatch;
import dev.fusebox.harness.observe.MemberView;
import dev.fusebox.measure.setup.ReservedCluster;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.LimitRangeBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The sample's group in its own namespace, watched from before its first pod. Closing it deletes the namespace. */
final class SampleGroup implements AutoCloseable {
    static final String AGENT = "fusebox-agent";

    static final String NAMESPACE = "fusebox-calm";
    private static final int LOG_SECONDS = 86_400;

    private final KubernetesClient client;
    private final SampleWorkload workload;
    private final GroupWatch watch;
    private final MemberView view;
    private final Cleanup cleanup;

    /** Deletes the namespace if an earlier run left it, and starts the watch. */
    SampleGroup(ReservedCluster fixture, SampleWorkload.Owner owner) {
        this.client = fixture.client();
        this.workload = new SampleWorkload(client, fixture.root(), NAMESPACE, owner);
        workload.delete();
        this.cleanup = new Cleanup(() -> client.namespaces().withName(NAMESPACE).delete());
        this.watch = new GroupWatch(client, NAMESPACE, SampleWorkload.NAME);
        this.view = new MemberView(client, NAMESPACE);
    }

    /** Adds a LimitRange with this default CPU request and limit. */
    void limit(String cpu) {
        Namespace namespace = new NamespaceBuilder()
                .withNewMetadata()
                .withName(NAMESPACE)
                .endMetadata()
                .build();
        LimitRange range = new LimitRangeBuilder()
                .withNewMetadata()
                .withName("cpu")
                .withNamespace(NAMESPACE)
                .endMetadata()
                .withNewSpec()
                .addNewLimit()
                .withType("Container")
                .addToDefault("cpu", new Quantity(cpu))
                .addToDefaultRequest("cpu", new Quantity(cpu))
                .endLimit()
                .endSpec()
                .build();
        client.resource(namespace).serverSideApply();
        client.resource(range).serverSideApply();
    }

    /** Starts its pods. */
    void start(int members, Consumer<HasMetadata> change) {
        workload.apply(members, change);
    }

    /** Returns a change that sets the agents' CPU request; an empty string keeps the sample's. */
    static Consumer<HasMetadata> agentCpu(String cpu) {
        return item -> {
            if (item instanceof Deployment deployment && !cpu.isEmpty()) {
                deployment.getSpec().getTemplate().getSpec().getInitContainers().stream()
                        .filter(container -> container.getName().equals(AGENT))
                        .forEach(container ->
                                container.getResources().getRequests().put("cpu", new Quantity(cpu)));
            }
        };
    }

    /** Makes the pods Guaranteed: each container's CPU request becomes its limit, and its memory limit its request. */
    static void guarantee(HasMetadata item) {
        if (item instanceof Deployment deployment) {
            PodSpec pod = deployment.getSpec().getTemplate().getSpec();
            // The application's own request, 10m, is too little to start Java.
            pod.getContainers().getFirst().getResources().getRequests().put("cpu", new Quantity("100m"));
            Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
                    .map(Container::getResources)
                    .forEach(resources -> {
                        resources.getLimits().put("cpu", resources.getRequests().get("cpu"));
                        resources.setRequests(resources.getLimits());
                    });
        }
    }

    /** The pods that are not being deleted. */
    List<MemberPod> pods() {
        return workload.pods();
    }

    GroupWatch watch() {
        return watch;
    }

    /** Returns the first state in which the group is intact; empty after the timeout. */
    Optional<GroupState> intact(int members, Duration timeout) {
        return watch.first(state -> state.isIntact(members), timeout);
    }

    long epoch() {
        return watch.newest().map(GroupState::epoch).orElse(0L);
    }

    /** Returns the alarms that the applications logged between two monotonic times. */
    List<Alarm> alarms(long fromNanos, long toNanos) {
        return Alarm.between(fromNanos, toNanos, view.logs(workload.pods(), LOG_SECONDS));
    }

    /** Returns the causes of all burns in the status, including burns that no application logged. */
    Set<String> incidents() {
        Set<String> causes = new TreeSet<>();
        watch.states().stream()
                .flatMap(state -> state.incidents().stream())
                .forEach(incident -> causes.add("epoch " + incident.epoch() + ": " + incident.cause()));
        return causes;
    }

    /** Saves each container's log as {@code FOLDER/POD.CONTAINER}. */
    void keepLogs(Path folder) {
        try {
            Files.createDirectories(folder);
            for (MemberPod pod : workload.pods()) {
                for (String container : List.of(AGENT, SampleWorkload.APPLICATION)) {
                    String log = client.pods()
                            .inNamespace(NAMESPACE)
                            .withName(pod.name())
                            .inContainer(container)
                            .getLog();
                    Files.writeString(folder.resolve(pod.name() + "." + container), log);
                }
            }
        } catch (IOException unwritable) {
            throw new CommandFailure("--logs " + folder + ": " + unwritable.getMessage(), unwritable);
        }
    }

    @Override
    public void close() {
        watch.close();
        cleanup.close();
        workload.delete();
    }
}
