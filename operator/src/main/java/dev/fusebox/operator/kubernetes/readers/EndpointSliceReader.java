package dev.fusebox.operator.kubernetes.readers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.ServiceEndpoints;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the EndpointSlices of a namespace. Pure. */
public final class EndpointSliceReader {
    private static final int MAX_SLICES = 2_000;

    private EndpointSliceReader() {}

    /** Returns the request that lists a namespace's slices. */
    public static String path(String namespace) {
        return "/apis/discovery.k8s.io/v1/namespaces/" + namespace + "/endpointslices?limit=" + MAX_SLICES;
    }

    /** Returns one entry for each Service in the answer to that request; empty if the namespace has too many slices. */
    public static Optional<List<ServiceEndpoints>> ofWholeList(JsonNode list) {
        Map<String, List<JsonNode>> byService = list.path("items")
                .valueStream()
                .collect(Collectors.groupingBy(slice -> slice.at("/metadata/labels")
                        .path("kubernetes.io/service-name")
                        .asText()));
        return Optional.of(byService.values().stream()
                        .map(EndpointSliceReader::service)
                        .toList())
                .filter(all -> list.at("/metadata/continue").asText().isEmpty());
    }

    /** Under publishNotReadyAddresses the condition ready is always true, so only serving shows a pod's readiness. */
    private static ServiceEndpoints service(List<JsonNode> slices) {
        Set<String> serving = new HashSet<>();
        Map<String, Set<Integer>> ports = new HashMap<>();
        for (JsonNode slice : slices) {
            for (JsonNode endpoint : slice.path("endpoints")) {
                String uid = endpoint.at("/targetRef/uid").asText();
                ports.computeIfAbsent(uid, first -> new HashSet<>()).addAll(tcpPorts(slice));
                if (endpoint.at("/conditions/serving").asBoolean(true)
                        && !endpoint.at("/conditions/terminating").asBoolean()) {
                    serving.add(uid);
                }
            }
        }
        return new ServiceEndpoints(ports, serving);
    }

    private static List<Integer> tcpPorts(JsonNode slice) {
        return slice.path("ports")
                .valueStream()
                .filter(port -> port.path("protocol").asText("TCP").equals("TCP")
                        && port.path("port").asInt() > 0)
                .map(port -> port.path("port").asInt())
                .toList();
    }
}
