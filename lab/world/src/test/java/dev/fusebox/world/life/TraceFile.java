package dev.fusebox.world.life;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import java.util.SplittableRandom;

/**
 * Reads a trace in the format of InfiniteHBD (Shou et al., arXiv 2502.03885). It says why a server was out of service,
 * and not what a program saw, so the kinds are model-labelled.
 */
final class TraceFile {
    /** The servers of the published trace. Those without a fault are not in the file. */
    private static final int SERVERS = 400;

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
            if (event.path("event_type").asText().equals("fault_start")) {
                begun.add(faults.size());
                Kind kind = kind(type.path("Class").asText(), type.path("Desc").asText());
                faults.add(new Fault(kind, server, at, Math.max(at, settings.seconds()), random.nextBoolean()));
            } else if (!begun.isEmpty()) {
                int index = begun.remove();
                Fault fault = faults.get(index);
                faults.set(index, new Fault(fault.kind(), server, fault.start(), at, fault.reboots()));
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

    /** A fault that a program would not notice, such as that of a fan, is a drain. One of unknown cause crashes a rank once. */
    static Kind kind(String part, String description) {
        if (description.matches(".*([Ww]idth|Speed) low|.*Bandwidth Low|GPU Temperature High")) {
            return Kind.SLOW_NODE;
        }
        return switch (part) {
            case "GPU" -> ofGpu(description);
            case "NIC", "Parameter Plane Cable" -> Kind.DEAD_LINK;
            case "File System" -> Kind.GPU_RAISES;
            case "Motherboard", "CPU", "System Crash", "Operating System", "Riser Card", "Software Tool" ->
                Kind.LOST_NODE;
            case "Unknown Error", "Other Failures" -> Kind.CRASH;
            default -> description.equals("Remote Optical Module Failure") ? Kind.DEAD_LINK : Kind.DRAIN;
        };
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
