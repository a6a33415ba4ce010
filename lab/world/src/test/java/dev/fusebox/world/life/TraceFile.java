package dev.fusebox.world.life;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.fusebox.world.cluster.Slowness;
import dev.fusebox.world.life.Fault.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Reads a trace in the format of InfiniteHBD (Shou et al., arXiv 2502.03885). It says why a server was out of service,
 * and not what a program saw, so the kinds are model-labelled.
 */
final class TraceFile {
    /** The servers of the published trace. Those without a fault are not in the file. */
    private static final int SERVERS = 400;

    /** The descriptions of the faults with which a server still works. No description has two causes. */
    private static final Map<Slowness.Cause, String> SLOW = Map.of(
            Slowness.Cause.PCIE_WIDTH, ".*[Ww]idth low",
            Slowness.Cause.PORT_RATE, ".*Speed low",
            Slowness.Cause.HEAT, "GPU Temperature High",
            Slowness.Cause.P2P, ".*Bandwidth Low");

    private TraceFile() {}

    /** Returns the faults of as many drawn servers as the life has. Throws an IllegalArgumentException for a wrong file. */
    static List<Fault> read(Path path, Settings settings, SplittableRandom random) {
        List<JsonNode> events = events(path);
        List<String> servers = new ArrayList<>(events.stream()
                .map(event -> event.path("node_id").asText())
                .distinct()
                .sorted()
                .toList());
        servers.addAll(Collections.nCopies(Math.max(0, SERVERS - servers.size()), ""));
        if (servers.size() < settings.allServers()) {
            throw new IllegalArgumentException(
                    path + " has " + servers.size() + " servers, but the life needs " + settings.allServers());
        }
        Collections.shuffle(servers, random);
        SplittableRandom sizes = DrawnTrace.sizes(settings);
        List<Fault> faults = new ArrayList<>();
        Map<String, Deque<Integer>> open = new HashMap<>();
        for (JsonNode event : events) {
            int server = servers.indexOf(event.path("node_id").asText());
            int at = (int) Math.round(event.path("event_time").asDouble() * Settings.DAY);
            JsonNode type = event.path("fault_type");
            Deque<Integer> begun = open.computeIfAbsent(server + " " + type, first -> new ArrayDeque<>());
            if (server >= settings.allServers()) {
                continue;
            }
            if (isStart(event)) {
                begun.add(faults.size());
                Kind kind = kind(type).orElse(Kind.DRAIN);
                Optional<Slowness> slowness = slowCause(type).map(cause -> Slowness.draw(cause, sizes));
                faults.add(
                        new Fault(kind, server, at, Math.max(at, settings.seconds()), random.nextBoolean(), slowness));
            } else if (!begun.isEmpty()) {
                int index = begun.remove();
                faults.set(index, faults.get(index).endingAt(at));
            }
        }
        faults.removeIf(fault -> fault.start() >= settings.seconds());
        return faults;
    }

    private static List<JsonNode> events(Path path) {
        JsonNode file;
        try {
            file = new ObjectMapper().readTree(path.toFile());
        } catch (JacksonException wrong) {
            throw new IllegalArgumentException(path + " is not JSON", wrong);
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(path + " cannot be read", unreadable);
        }
        if (!file.isArray() || !file.valueStream().allMatch(TraceFile::isEvent)) {
            throw new IllegalArgumentException(
                    path
                            + " must be a list of events, each with node_id, event_time in days, and event_type fault_start or fault_end");
        }
        return file.valueStream()
                .sorted(Comparator.comparingDouble(
                        event -> event.path("event_time").asDouble()))
                .toList();
    }

    private static boolean isEvent(JsonNode event) {
        return !event.path("node_id").asText().isEmpty()
                && event.path("event_time").isNumber()
                && event.path("event_time").asDouble() >= 0
                && event.path("event_type").asText().matches("fault_(start|end)");
    }

    /** Returns a line that counts the faults whose class is not known, if there are any. They are played as drains. */
    static Optional<String> unknownClasses(Path path) {
        Map<String, Long> counts = events(path).stream()
                .filter(TraceFile::isStart)
                .map(event -> event.path("fault_type"))
                .filter(type -> kind(type).isEmpty())
                .collect(groupingBy(
                        type -> TextNode.valueOf(type.path("Class").asText()).toString(), TreeMap::new, counting()));
        long faults = counts.values().stream().mapToLong(Long::longValue).sum();
        return faults == 0
                ? Optional.empty()
                : Optional.of(path + ": faults of an unknown class are played as drains, the mildest fault: " + faults
                        + " in all, " + counts);
    }

    private static boolean isStart(JsonNode event) {
        return event.path("event_type").asText().equals("fault_start");
    }

    /** A fault that a program would not notice, such as that of a fan, is a drain. One of unknown cause crashes a rank once. */
    private static Optional<Kind> kind(JsonNode type) {
        String description = type.path("Desc").asText();
        if (slowCause(type).isPresent()) {
            return Optional.of(Kind.SLOW_NODE);
        }
        return switch (type.path("Class").asText()) {
            case "GPU" -> Optional.of(ofGpu(description));
            case "NIC", "Parameter Plane Cable" -> Optional.of(Kind.DEAD_LINK);
            case "File System" -> Optional.of(Kind.GPU_RAISES);
            case "Motherboard", "CPU", "System Crash", "Operating System", "Riser Card", "Software Tool" ->
                Optional.of(Kind.LOST_NODE);
            case "Unknown Error", "Other Failures" -> Optional.of(Kind.CRASH);
            case "Power Supply",
                    "Fan",
                    "Motherboard Battery",
                    "RAID Card",
                    "Firmware",
                    "Change",
                    "Test",
                    "Stress Test Failure",
                    "Training Task Troubleshooting" ->
                Optional.of(description.equals("Remote Optical Module Failure") ? Kind.DEAD_LINK : Kind.DRAIN);
            default -> Optional.empty();
        };
    }

    private static Optional<Slowness.Cause> slowCause(JsonNode type) {
        String description = type.path("Desc").asText();
        return SLOW.entrySet().stream()
                .filter(cause -> description.matches(cause.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static Kind ofGpu(String description) {
        if (description.contains("ECC")) {
            return Kind.GPU_ABORTS;
        }
        return switch (description) {
            case "nvidia-smi Timeout" -> Kind.GPU_HANGS;
            case "GPU Lost", "GPU device not found" -> Kind.GPU_LOST;
            default -> Kind.GPU_RAISES;
        };
    }
}
