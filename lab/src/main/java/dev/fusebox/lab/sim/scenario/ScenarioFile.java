package dev.fusebox.lab.sim.scenario;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.LearntLimit;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.lab.text.BadInput;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/** Parses a scenario. Invalid input throws a {@link BadInput} with the file, the line and what was expected. */
public final class ScenarioFile {
    private static final long MAX_BYTES = 1024 * 1024;

    /** The nesting limit. No valid scenario needs more than five levels. */
    private static final int DEEPEST = 20;

    private static final long DEFAULT_DURATION_NANOS = 60_000_000_000L;
    private static final Map<String, DetectorKind> DETECTORS =
            Arrays.stream(DetectorKind.values()).collect(Collectors.toUnmodifiableMap(DetectorKind::specName, d -> d));

    private final YamlSource source;

    private ScenarioFile(String file) {
        this.source = new YamlSource(file);
    }

    /** Reads the scenario from a file. */
    public static Scenario read(Path file) {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new BadInput(file + ":1: larger than 1 MiB");
            }
            return parse(file.toString(), Files.readString(file));
        } catch (NoSuchFileException missing) {
            throw new BadInput(file + ": no such file");
        } catch (MalformedInputException notText) {
            throw new BadInput(file + ":1: not UTF-8 text");
        } catch (IOException failure) {
            throw new BadInput(file + ": cannot be read: " + failure.getMessage());
        }
    }

    /** Parses the scenario from text; {@code file} names it in messages. */
    public static Scenario parse(String file, String text) {
        return new ScenarioFile(file).parse(text);
    }

    private Scenario parse(String text) {
        Node root = compose(text);
        YamlMapping top = new YamlMapping(source, root, "the scenario");
        int members = top.integer("members", 0, 2, Roster.MAX_MEMBERS);
        if (members == 0) {
            throw source.error(root, "the scenario needs \"members\"");
        }
        int nodes = top.integer("nodes", members, 1, Roster.MAX_MEMBERS);
        int zones = top.integer("zones", 1, 1, Roster.MAX_MEMBERS);
        long duration = top.duration("duration", DEFAULT_DURATION_NANOS);
        long startWithin = top.find("startWithin")
                .map(node -> startWithin(top, node, duration))
                .orElse(Scenario.TOGETHER_NANOS);
        DetectionSettings detection = top.find("detection").map(this::detection).orElse(DetectionSettings.DEFAULTS);
        Fate fate = top.word("fate", Map.of("None", Fate.NONE, "Notify", Fate.NOTIFY), Fate.NOTIFY);
        NetworkSettings network = top.find("network").map(this::network).orElse(NetworkSettings.DEFAULTS);
        List<Fault> faults = new ArrayList<>();
        top.find("faults").ifPresent(node -> {
            FaultReader reader = new FaultReader(source, members, duration);
            top.list(node, "faults", (n, key) -> faults.add(reader.read(n)));
            reader.end();
        });
        Optional<Job> job = top.find("job").map(new JobReader(source, members)::read);
        top.end();
        return new Scenario(
                source.file(), members, nodes, zones, duration, startWithin, detection, fate, network, faults, job);
    }

    private long startWithin(YamlMapping top, Node node, long durationNanos) {
        long nanos = top.duration(node, "startWithin");
        if (nanos >= durationNanos) {
            throw source.error(node, "startWithin must be shorter than the scenario, " + Durations.text(durationNanos));
        }
        return nanos;
    }

    private Node compose(String text) {
        try {
            LoadSettings settings =
                    LoadSettings.builder().setLabel(source.file()).build();
            checkDepth(new Parse(settings).parseString(text));
            return new Compose(settings)
                    .composeString(text)
                    .orElseThrow(() -> source.error(1, "the scenario needs \"members\""));
        } catch (MarkedYamlEngineException broken) {
            int line = broken.getProblemMark().map(m -> m.getLine() + 1).orElse(1);
            throw source.error(line, "not YAML: " + broken.getProblem());
        } catch (YamlEngineException broken) {
            throw source.error(
                    1,
                    "not YAML: "
                            + String.valueOf(broken.getMessage())
                                    .lines()
                                    .findFirst()
                                    .orElse(""));
        }
    }

    /** Rejects deep nesting, because the YAML composer recurses once per level. */
    private void checkDepth(Iterable<Event> events) {
        int depth = 0;
        for (Event event : events) {
            switch (event.getEventId()) {
                case MappingStart, SequenceStart -> depth++;
                case MappingEnd, SequenceEnd -> depth--;
                default -> {}
            }
            if (depth > DEEPEST) {
                int line = event.getStartMark().map(Mark::getLine).orElse(0) + 1;
                throw source.error(line, "nested more than " + DEEPEST + " levels deep");
            }
        }
    }

    private NetworkSettings network(Node node) {
        YamlMapping map = new YamlMapping(source, node, "network");
        NetworkSettings defaults = NetworkSettings.DEFAULTS;
        // Duplication and reordering imply datagrams, because streams do neither.
        boolean datagrams = map.has("duplicate") || map.has("reorder");
        NetworkSettings network = new NetworkSettings(
                map.duration("delay", defaults.delayNanos()),
                map.duration("jitter", defaults.jitterNanos()),
                map.probability("loss", 0),
                map.probability("duplicate", 0),
                map.probability("reorder", 0),
                map.word(
                        "links",
                        Map.of(
                                "datagram", NetworkSettings.Links.DATAGRAM,
                                "stream", NetworkSettings.Links.STREAM),
                        datagrams ? NetworkSettings.Links.DATAGRAM : defaults.links()));
        map.end();
        return network;
    }

    private DetectionSettings detection(Node node) {
        YamlMapping map = new YamlMapping(source, node, "detection");
        DetectionSettings defaults = DetectionSettings.DEFAULTS;
        DetectorKind detector = map.word("detector", DETECTORS, defaults.detector());
        try {
            DetectionSettings settings = new DetectionSettings(
                    detector,
                    any(map, "timeoutMilliseconds", defaults.timeoutMilliseconds()),
                    any(map, "heartbeatIntervalMilliseconds", defaults.heartbeatIntervalMilliseconds()),
                    any(map, "phiThresholdMilli", defaults.phiThresholdMilli()),
                    any(map, "observersPerMember", defaults.observersPerMember()),
                    any(map, "indirectProbes", defaults.indirectProbes()),
                    any(map, "suspicionTimeoutMilliseconds", defaults.suspicionTimeoutMilliseconds()),
                    any(map, "startupGraceSeconds", defaults.startupGraceSeconds()),
                    map.word("onLinkFailure", Map.of("Tolerate", false, "Burn", true), false),
                    any(map, "unresponsiveTimeoutMilliseconds", defaults.unresponsiveTimeoutMilliseconds()),
                    map.find("hang").map(this::hang).orElse(defaults.hang()));
            int refusedTimeout = any(map, "refusedTimeoutMilliseconds", settings.refusedTimeoutMilliseconds());
            map.end();
            return settings.withRefusedTimeout(refusedTimeout);
        } catch (IllegalArgumentException outOfRange) {
            throw source.error(node, String.valueOf(outOfRange.getMessage()));
        }
    }

    private HangSettings hang(Node node) {
        YamlMapping map = new YamlMapping(source, node, "hang");
        HangSettings settings = new HangSettings(
                any(map, "reportAfterSeconds", HangSettings.DEFAULTS.reportAfterSeconds()),
                any(map, "burnAfterSeconds", 0),
                any(map, "burnWhenAllWaitAfterSeconds", 0),
                any(map, "burnWhenLifelessAfterSeconds", 0),
                LearntLimit.NONE);
        map.end();
        return settings;
    }

    private static int any(YamlMapping map, String key, int otherwise) {
        return map.integer(key, otherwise, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
}
