package dev.fusebox.e2e.it;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.harness.cluster.NoisyNeighbours;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One entry of pod-templates.yaml. */
record PodTemplate(String name, JsonNode entry) {
    static List<PodTemplate> all() {
        JsonNode file =
                Serialization.unmarshal(PodTemplate.class.getResourceAsStream("pod-templates.yaml"), JsonNode.class);
        return file.properties().stream()
                .map(entry -> new PodTemplate(entry.getKey(), entry.getValue()))
                .toList();
    }

    static PodTemplate named(String name) {
        return all().stream()
                .filter(template -> template.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    String skipReason() {
        return entry.path("skipped").asText();
    }

    boolean runs() {
        return entry.path("runs").asBoolean(true);
    }

    /** Returns the pod. It is labelled by its namespace, unless it opts out. */
    Pod pod(boolean labelled) {
        PodTemplateSpec template = Serialization.unmarshal(entry.toString(), PodTemplateSpec.class);
        String podName = name + (labelled ? "-labelled" : "-plain");
        Pod pod = new PodBuilder()
                .withMetadata(template.getMetadata())
                .editOrNewMetadata()
                .withName(podName)
                .addToLabels("app", podName)
                .addToLabels(labelled ? Map.of() : Map.of("fusebox.dev/inject", "false"))
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
        pod.getSpec().setTerminationGracePeriodSeconds(1L);
        Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .forEach(container -> {
                    container.setImage(NoisyNeighbours.IMAGE);
                    container.setImagePullPolicy("Never");
                    if (container.getCommand().isEmpty()) {
                        container.setCommand(List.of("sleep", "3600"));
                    }
                });
        return pod;
    }

    /** Returns the workload that creates the pod, or the pod itself. */
    HasMetadata workload(boolean labelled) {
        Pod pod = pod(labelled);
        String kind = entry.path("owner").asText();
        if (kind.isEmpty()) {
            return pod;
        }
        PodTemplateSpec template = new PodTemplateSpec(pod.getMetadata(), pod.getSpec());
        GenericKubernetesResource workload = new GenericKubernetesResource();
        workload.setKind(kind);
        workload.setApiVersion(kind.equals("Job") ? "batch/v1" : "apps/v1");
        workload.setMetadata(
                new ObjectMetaBuilder().withName(pod.getMetadata().getName()).build());
        workload.setAdditionalProperty(
                "spec",
                kind.equals("Job")
                        ? Map.of("template", template)
                        : Map.of(
                                "template",
                                template,
                                "selector",
                                Map.of("matchLabels", pod.getMetadata().getLabels())));
        return workload;
    }

    @Override
    public String toString() {
        return name;
    }
}
