package dev.fusebox.agent.local;

import com.google.common.base.Ascii;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.wire.PrintableText;
import dev.fusebox.core.hang.LifeSign;
import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sight;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the body of {@code POST /v1/ranks}. Ignores unknown fields, so that a later fusebox-run can add some. */
final class RankReportReader {
    /** About 35 years, or as many operations. */
    private static final long MAX_NUMBER = 1L << 40;

    private static final int MAX_PORT = 65_535;
    private static final String LIFELESS = "lifelessMilliseconds";

    private RankReportReader() {}

    /** Throws {@link IllegalArgumentException} with one line for the client if the body is not valid. */
    static RankSample read(String body, long nowNanos) {
        Map<?, ?> report = object(Json.tree(body).orElse(""), "the body");
        List<RankSample.Entry> entries = new ArrayList<>();
        Set<Integer> worldSizes = new HashSet<>();
        long joiningMillis = 0;
        long timeoutMillis = 0;
        for (Map<?, ?> process : objects(report, "processes")) {
            timeoutMillis = Math.max(
                    timeoutMillis, Math.min(number(process, "timeoutMilliseconds", Long.MAX_VALUE), MAX_NUMBER));
            if (name(process, "state").equals("joining")) {
                joiningMillis = Math.max(joiningMillis, number(process, "mainStillMilliseconds", MAX_NUMBER));
            } else {
                worldSizes.add(ranks(process, "worldSize"));
                entries.add(entry(process));
            }
        }
        entries.sort(Comparator.comparingInt(entry -> entry.process().rank()));
        // Processes of several jobs make up no whole one.
        int worldSize = worldSizes.size() == 1 ? worldSizes.iterator().next() : 0;
        return new RankSample(
                nowNanos, worldSize, joiningMillis, entries, lifelessMillis(report), timeoutMillis, command(report));
    }

    private static RankSample.Command command(Map<?, ?> report) {
        return new RankSample.Command(
                choice(report, "sight", Sight.UNKNOWN),
                Boolean.parseBoolean(name(report, "serves")),
                choice(report, "sign", LifeSign.UNKNOWN),
                objects(report, "stores").stream()
                        .map(store -> (int) number(store, "port", MAX_PORT))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Reads a constant such as {@code CUDA_GRAPH} from {@code cudaGraph}. */
    private static <E extends Enum<E>> E choice(Map<?, ?> fields, String key, E otherwise) {
        String given = name(fields, key);
        return Arrays.stream(otherwise.getDeclaringClass().getEnumConstants())
                .filter(known -> Ascii.equalsIgnoreCase(known.name().replace("_", ""), given))
                .findFirst()
                .orElse(otherwise);
    }

    /** Returns the shortest time of the command and its processes. A process without one counts as alive. */
    private static OptionalLong lifelessMillis(Map<?, ?> report) {
        List<Map<?, ?>> parts = new ArrayList<>(objects(report, "processes"));
        if (report.containsKey(LIFELESS)) {
            parts.add(report);
        }
        return parts.stream().anyMatch(part -> part.containsKey(LIFELESS))
                ? parts.stream()
                        .mapToLong(part -> number(part, LIFELESS, MAX_NUMBER))
                        .min()
                : OptionalLong.empty();
    }

    private static RankSample.Entry entry(Map<?, ?> fields) {
        Map<String, Long> groups = new HashMap<>();
        for (Map<?, ?> group : objects(fields, "groups")) {
            groups.merge(name(group, "name"), number(group, "stillMilliseconds", MAX_NUMBER), Math::min);
        }

        RankProcess process = new RankProcess(
                ranks(fields, "rank"),
                (int) number(fields, "pid", Integer.MAX_VALUE),
                choice(fields, "state", RankProcess.State.MOVING),
                0,
                text(fields, "location", RankProcess.MAX_LOCATION),
                operation(fields, "operation"),
                operation(fields, "usual"));
        return new RankSample.Entry(
                process,
                groups,
                number(fields, "mainStillMilliseconds", MAX_NUMBER),
                Optional.ofNullable(fields.get("work")).map(work -> work(object(work, "work"))));
    }

    private static RankSample.Work work(Map<?, ?> fields) {
        long samples = number(fields, "samples", MAX_NUMBER);
        return new RankSample.Work(
                number(fields, "collectives", MAX_NUMBER),
                number(fields, "stillMilliseconds", MAX_NUMBER),
                samples,
                number(fields, "outside", samples),
                number(fields, "inBackward", MAX_NUMBER));
    }

    private static RankProcess.Operation operation(Map<?, ?> process, String key) {
        Map<?, ?> fields = object(field(process, key, Map.of()), key);
        return new RankProcess.Operation(
                name(fields, "name"),
                name(fields, "group"),
                ranks(fields, "groupSize"),
                number(fields, "sequence", MAX_NUMBER),
                name(fields, "shape"));
    }

    private static List<Map<?, ?>> objects(Map<?, ?> fields, String key) {
        if (field(fields, key, List.of()) instanceof List<?> list && list.size() <= RankSample.MAX_PROCESSES) {
            return list.stream()
                    .<Map<?, ?>>map(element -> object(element, "each of " + key))
                    .toList();
        }
        throw new IllegalArgumentException(key + " must be a list of at most " + RankSample.MAX_PROCESSES);
    }

    private static Map<?, ?> object(Object value, String what) {
        if (value instanceof Map<?, ?> fields) {
            return fields;
        }
        throw new IllegalArgumentException(what + " must be a JSON object");
    }

    private static int ranks(Map<?, ?> fields, String key) {
        return (int) number(fields, key, RankSample.MAX_WORLD_SIZE);
    }

    private static long number(Map<?, ?> fields, String key, long max) {
        return WholeNumber.parse(field(fields, key, "0").toString(), 0, max)
                .orElseThrow(() -> new IllegalArgumentException(key + " must be a whole number from 0 to " + max));
    }

    private static String name(Map<?, ?> fields, String key) {
        return text(fields, key, RankProcess.MAX_NAME);
    }

    private static String text(Map<?, ?> fields, String key, int maxLength) {
        return PrintableText.of(Ascii.truncate(field(fields, key, "").toString(), maxLength, ""));
    }

    private static Object field(Map<?, ?> fields, String key, Object otherwise) {
        Object value = fields.get(key);
        return value == null ? otherwise : value;
    }
}
