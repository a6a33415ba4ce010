package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the container that Fusebox wraps or watches with those that hold devices. A container with an extended
 * resource or a resource claim most likely runs the job, and the others serve it. Pure.
 */
final class DeviceContainers {
    private static final String ANNOTATE = "annotate the pod template " + ContainersReader.APPLICATION + ": ";

    private DeviceContainers() {}

    /** Returns what is wrong with the choice of the container, and whether one with devices has failed. */
    static List<PodDiagnosis> diagnoses(Pod pod, ContainersReader containers) {
        List<Container> holders = containers.workers().stream()
                .filter(DeviceContainers::holdsDevices)
                .toList();
        Optional<PodDiagnosis> failed = holders.stream()
                .flatMap(holder -> containers.failure(holder).stream()
                        .map(how -> "container " + holder.getName() + ", which holds the devices, has ended: " + how))
                .findFirst()
                .map(text -> new PodDiagnosis(Kind.DEVICE_CONTAINER_FAILED, text));
        List<String> names = holders.stream().map(Container::getName).toList();
        return Stream.concat(choice(pod, containers, names).stream(), failed.stream())
                .toList();
    }

    private static Optional<PodDiagnosis> choice(Pod pod, ContainersReader containers, List<String> holders) {
        if (containers.workers().size() < 2) {
            return Optional.empty();
        }
        List<String> supervised = containers.workers().stream()
                .filter(ContainersReader::isSupervised)
                .map(Container::getName)
                .toList();
        if (supervised.isEmpty()) {
            return containers
                    .application()
                    .filter(watched -> !holders.isEmpty() && !holders.contains(watched))
                    .map(watched -> new PodDiagnosis(
                            Kind.DEVICES_NOT_WATCHED,
                            "Fusebox watches another container than " + holders.getFirst()
                                    + ", which holds the devices, so a crash there burns no fuse; " + ANNOTATE
                                    + holders.getFirst()));
        }
        String wrapped = supervised.getFirst();
        boolean byLabel = containers.command().wrapped().isPresent();
        if (!holders.isEmpty() && Collections.disjoint(supervised, holders)) {
            return Optional.of(new PodDiagnosis(
                    Kind.DEVICES_NOT_WRAPPED,
                    "container " + holders.getFirst() + " holds the devices, but is not wrapped: " + wrapped
                            + " is. A crash of " + holders.getFirst() + " restarts nothing; "
                            + (byLabel ? ANNOTATE : "move fusebox-run to the command of ") + holders.getFirst()));
        }
        boolean named = wrapped.equals(
                LabelsAndAnnotations.annotations(pod.getMetadata()).get(ContainersReader.APPLICATION));
        return byLabel && !named && !holders.equals(List.of(wrapped))
                ? Optional.of(new PodDiagnosis(
                        Kind.WRAPPED_BY_GUESS,
                        "container " + wrapped + " is wrapped only because it is the first of several; name the job's"
                                + " container in the annotation " + ContainersReader.APPLICATION))
                : Optional.empty();
    }

    private static boolean holdsDevices(Container container) {
        ResourceRequirements resources = container.getResources();
        return resources != null
                && (!resources.getClaims().isEmpty()
                        || !devices(Stream.of(resources.getLimits(), resources.getRequests()))
                                .isEmpty());
    }

    /** Returns the sum of each extended resource in those amounts. */
    static Map<String, Long> devices(Stream<Map<String, Quantity>> amounts) {
        return amounts.flatMap(some -> some.entrySet().stream())
                .filter(amount -> isExtended(amount.getKey()) && !isZero(amount.getValue()))
                .collect(Collectors.toUnmodifiableMap(
                        amount -> amount.getKey().intern(),
                        amount -> amount.getValue().getNumericalAmount().longValue(),
                        Long::sum));
    }

    /** Kubernetes calls a resource extended if its name has a domain other than its own. */
    private static boolean isExtended(String resource) {
        return resource.contains("/") && !resource.contains("kubernetes.io/");
    }

    /** The API server stores each quantity in its canonical form. */
    private static boolean isZero(@Nullable Quantity amount) {
        return amount == null || "0".equals(amount.getAmount());
    }
}
