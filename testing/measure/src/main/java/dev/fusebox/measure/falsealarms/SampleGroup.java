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

/** The sample's group in a namespace of its own, watched from before its first pod; the namespace goes when this is closed. */
final class SampleGroup implements AutoCloseable {
    static final String AGENT = "fusebox-agent";

    static final String NAMESPACE = "fusebox-calm";
    private static final int WHOLE_LOG_SECONDS = 86_400;

    private final KubernetesClient client;
    private final SampleWorkload workload;
    private final GroupWatch watch;
    private final MemberView view;
    private final Cleanup cleanup;

    /** None yet; a namespace of that name is removed first. */
    SampleGroup(ReservedCluster ground, SampleWorkload.Owner owner) {
        this.client = ground.client();
        this.workload = new SampleWorkload(client, ground.root(), NAMESPACE, owner);
        workload.delete();
        this.cleanup = new Cleanup(() -> client.namespaces().withName(NAMESPACE).delete());
        this.watch = new GroupWatch(client, NAMESPACE, SampleWorkload.NAME);
        this.view = new MemberView(client, NAMESPACE);
    }

    /** Gives containers that say nothing of their CPU so much of it, and no more. */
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

    /** Its agents ask for so much CPU; empty for what the sample says. */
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

    /** The first state in which it is whole; empty if that does not come in time. */
    Optional<GroupState> whole(int members, Duration patience) {
        return watch.first(state -> state.isWhole(members), patience);
    }

    long epoch() {
        return watch.newest().map(GroupState::epoch).orElse(0L);
    }

    /** Bad news that its applications heard between two times of the monotonic clock. */
    List<Alarm> troubles(long fromNanos, long toNanos) {
        return Alarm.between(fromNanos, toNanos, view.logs(workload.pods(), WHOLE_LOG_SECONDS));
    }

    /** The causes of all burns that the status has told of, also of those that no application lived to hear. */
    Set<String> incidents() {
        Set<String> causes = new TreeSet<>();
        watch.states().stream()
                .flatMap(state -> state.incidents().stream())
                .forEach(incident -> causes.add("epoch " + incident.epoch() + ": " + incident.cause()));
        return causes;
    }

    /** Writes what each container has said to {@code FOLDER/POD.CONTAINER}. */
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
