package dev.fusebox.operator.health.job.pace;

import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.Links;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares the links of a job's pods with each other. Many sound devices run below their maximum, so only peers can show
 * that a link is degraded.
 *
 * @param degraded by the pod's name, a sentence about one link that is worse than that of most pods with the same devices
 * @param compared the names of the pods that have peers to compare some link with
 * @param sound those of them whose links are all as good as the best peer's. That clears a node's record, so it takes more
 *     than a lack of evidence: most pods may be degraded, or a port may have gone down
 */
record LinkComparison(Map<String, String> degraded, Set<String> compared, Set<String> sound) {
    /** Of two pods, neither is the majority. */
    private static final int FEWEST_PODS = 3;

    /** Pods are comparable if they have equally many links of one kind and model. */
    private record Devices(Link.Kind kind, String model, int count) {}

    /** Takes the links by the pod's name. */
    static LinkComparison of(Map<String, Links> byPod) {
        Map<Devices, Map<String, List<Link>>> comparable = new LinkedHashMap<>();
        new TreeMap<>(byPod)
                .forEach((pod, links) -> byModel(links)
                        .forEach(ofModel -> comparable
                                .computeIfAbsent(
                                        new Devices(
                                                ofModel.getFirst().getKind(),
                                                ofModel.getFirst().getModel(),
                                                ofModel.size()),
                                        _ -> new TreeMap<>())
                                .put(pod, ofModel)));
        Map<String, String> degraded = new TreeMap<>();
        Set<String> compared = new HashSet<>();
        Set<String> doubtful = new HashSet<>();
        comparable.forEach((devices, pods) -> {
            if (pods.size() < FEWEST_PODS) {
                doubtful.addAll(pods.keySet());
                return;
            }
            compared.addAll(pods.keySet());
            for (int place = 0; place < devices.count; place++) {
                compare(pods, place, degraded, doubtful);
            }
        });
        return new LinkComparison(
                degraded,
                compared,
                compared.stream().filter(pod -> !doubtful.contains(pod)).collect(Collectors.toSet()));
    }

    /** Returns the links of each kind and model, the worst first. Addresses can differ between nodes, so they pair no links. */
    private static List<List<Link>> byModel(Links links) {
        return List.copyOf(links.getLinksList().stream()
                .filter(link -> link.getValue() > 0
                        && (link.getKind() == Link.Kind.PCIE_WIDTH || link.getKind() == Link.Kind.PORT_RATE))
                .sorted(Comparator.comparingInt(Link::getValue))
                .collect(Collectors.groupingBy(
                        link -> link.getKind() + " " + link.getModel(), TreeMap::new, Collectors.toList()))
                .values());
    }

    private static void compare(
            Map<String, List<Link>> pods, int place, Map<String, String> degraded, Set<String> doubtful) {
        int[] values = pods.values().stream()
                .mapToInt(links -> links.get(place).getValue())
                .sorted()
                .toArray();
        // More than half of the pods have at least this value.
        int common = values[(values.length - 1) / 2];
        pods.forEach((pod, links) -> {
            Link link = links.get(place);
            if (link.getValue() < values[values.length - 1]) {
                doubtful.add(pod);
            }
            if (link.getValue() < common) {
                degraded.putIfAbsent(pod, sentence(link, common));
            }
        });
    }

    private static String sentence(Link link, int common) {
        return link.getKind() == Link.Kind.PCIE_WIDTH
                ? "The PCIe link of device %s has width x%s, where most pods have x%s."
                        .formatted(link.getName(), link.getValue(), common)
                : "Port %s runs at %s Gbit/s, where most pods have %s."
                        .formatted(link.getName(), gigabits(link.getValue()), gigabits(common));
    }

    private static String gigabits(int megabits) {
        return BigDecimal.valueOf(megabits, 3).stripTrailingZeros().toPlainString();
    }
}
