package dev.fusebox.world.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Pod of a {@link ServicePod} in the API server, with the status that the kubelet of Kubernetes 1.37 writes. */
final class PodObject {
    static final String PODS = "/api/v1/namespaces/" + Service.NAME + "/pods/";

    /** The period in which the kubelet compares the stored status with its own. */
    private static final int RECONCILE_SECONDS = 10;

    final String path;

    /** Whether the server had to be killed at the pod's end. */
    boolean failed;

    private final Service service;
    private final ServicePod pod;

    /** The init container and the agent's, as far as the pod has them. */
    private final List<Container> initContainers;

    private final List<Container> containers;

    /** The status as the kubelet has last reported it. */
    private final ObjectNode own = (ObjectNode) Service.json("{}");

    private List<Object> reportedVersion = List.of();
    private boolean initialized;
    private boolean containersReady;
    private double watchResumesAt;
    private boolean ready;
    private Optional<Mark> mark = Optional.empty();
    private boolean deleted;
    private String finalPhase = "";

    PodObject(Service service, ServicePod pod) {
        this.service = service;
        this.pod = pod;
        path = PODS + pod.name;
        initContainers = Stream.concat(pod.init.stream(), pod.sidecar.stream().map(its -> its.container))
                .toList();
        containers = Stream.concat(pod.companion.stream(), Stream.of(pod.main.container))
                .toList();
    }

    boolean isReady() {
        return ready;
    }

    boolean isReadyButForAMark() {
        return ready || (mark.isPresent() && containersReady && pod.node.isReady());
    }

    Optional<Mark> mark() {
        return mark;
    }

    boolean hasAddress() {
        return own.has("podIP") && finalPhase.isEmpty();
    }

    boolean isDeleted() {
        return deleted;
    }

    boolean isPending() {
        return stored().at("/status/phase").asText().equals("Pending");
    }

    void create() {
        service.world.api.store(path, PodTemplate.pod(service, pod));
        service.world.log(pod + " is created on " + pod.node);
    }

    /** Sees each change of the stored object. */
    void onChange(JsonNode object) {
        if (!deleted && object.path("metadata").has("deletionTimestamp")) {
            deleted = true;
            service.world.log(pod + " terminates");
        }
        JsonNode condition = condition(object.path("status"), "Ready");
        Optional<Mark> before = mark;
        ready = condition.path("status").asText().equals("True");
        mark = Mark.of(condition.path("reason").asText()).filter(_ -> !ready);
        if (!mark.equals(before)) {
            mark.ifPresentOrElse(now -> service.marked(pod, now), () -> service.world.log(pod + " loses its mark"));
        }
    }

    /** Writes the status if it has changed, and the kubelet reaches the API server. */
    void report() {
        if (!pod.node.reachesApi()) {
            return;
        }
        List<Object> version = new ArrayList<>(List.of(pod.restarting));
        containers.forEach(container -> version.add(container.version()));
        initContainers.forEach(container -> version.add(container.version()));
        if (!version.equals(reportedVersion)) {
            reportedVersion = version;
            compose(own);
            write(this::restore);
        }
    }

    /** Undoes another writer's change of the condition Ready, once the kubelet's watch has shown it. */
    void reconcile() {
        if (!pod.node.reachesApi()) {
            watchResumesAt = service.now() + service.spec.setting().watchLagSeconds();
        } else if (pod.isDueEvery(RECONCILE_SECONDS)
                && service.now() >= watchResumesAt
                && !condition(stored().path("status"), "Ready").equals(condition(own, "Ready"))) {
            write(this::restore);
        }
    }

    /** Does what the node controller does when the node is no longer ready. It leaves a condition that is False. */
    void markNotReady() {
        if (ready) {
            write(status -> setCondition(status, "Ready", false));
        }
    }

    /** Reports the final phase, and then removes the object. */
    void finish() {
        if (finalPhase.isEmpty() && pod.node.reachesApi()) {
            finalPhase = failed || !pod.main.container.hasEverRun() ? "Failed" : "Succeeded";
            compose(own);
            write(this::restore);
            service.world.after(0.05, () -> service.world.api.remove(path));
        }
    }

    /** Replaces all that the kubelet owns, and keeps the conditions of other types. */
    private void restore(ObjectNode status) {
        List<JsonNode> foreign = status.path("conditions")
                .valueStream()
                .filter(each -> condition(own, each.path("type").asText()).isMissingNode())
                .toList();
        status.setAll(own.deepCopy());
        status.withArray("conditions").addAll(foreign);
    }

    private void compose(ObjectNode status) {
        Container main = pod.main.container;
        // A pod stays Initialized during a restart in place, although its phase returns to Pending.
        initialized |= initContainers.stream().allMatch(container -> container.ready);
        containersReady =
                Stream.concat(containers.stream(), initContainers.stream()).allMatch(container -> container.ready);
        boolean pending = !main.hasEverRun() || pod.init.filter(Container::runs).isPresent() || pod.isStranded();
        status.put("phase", finalPhase.isEmpty() ? pending ? "Pending" : "Running" : finalPhase);
        status.put("podIP", "m" + pod.host);
        if (!status.has("startTime")) {
            status.put("startTime", service.timestamp(service.now()));
        }
        setCondition(status, "Initialized", initialized);
        setCondition(status, "Ready", containersReady);
        setCondition(status, "ContainersReady", containersReady);
        setCondition(status, "PodScheduled", true);
        if (pod.sidecar.filter(Sidecar::restartsInPlace).isPresent()) {
            setCondition(status, "AllContainersRestarting", pod.restarting);
        }
        status.set("initContainerStatuses", statuses(initContainers));
        status.set("containerStatuses", statuses(containers));
        service.world.log("  " + pod + ": " + describe(status));
    }

    private JsonNode statuses(List<Container> some) {
        return Service.json(some.stream()
                .map(container -> container.json(!initContainers.isEmpty()))
                .collect(Collectors.joining(",", "[", "]")));
    }

    private String describe(JsonNode status) {
        return status.path("phase").asText()
                + (containersReady ? ", ready; " : "; ")
                + Stream.of("initContainerStatuses", "containerStatuses")
                        .flatMap(list -> status.path(list).valueStream())
                        .map(PodObject::describeContainer)
                        .collect(Collectors.joining(", "));
    }

    private static String describeContainer(JsonNode status) {
        String running = status.path("started").asBoolean() ? "started" : "running";
        return status.path("name").asText() + " "
                + status.path("state").findPath("reason").asText(running) + " #" + status.path("restartCount");
    }

    private static JsonNode condition(JsonNode status, String type) {
        return status.path("conditions")
                .valueStream()
                .filter(each -> each.path("type").asText().equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private void setCondition(ObjectNode status, String type, boolean holds) {
        ObjectNode condition = condition(status, type) instanceof ObjectNode found
                ? found
                : status.withArray("conditions").addObject().put("type", type);
        String value = holds ? "True" : "False";
        if (!condition.path("status").asText().equals(value)) {
            condition.put("status", value).put("lastTransitionTime", service.timestamp(service.now()));
        }
    }

    private void write(Consumer<ObjectNode> change) {
        ObjectNode object = stored().deepCopy();
        change.accept(object.withObject("/status"));
        service.world.api.model.insert(path, object);
    }

    private JsonNode stored() {
        return service.world.api.model.stored(path);
    }
}
