package dev.fusebox.core.hang;

import dev.fusebox.core.hang.RankProcess.Operation;
import dev.fusebox.core.hang.RankProcess.State;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The ranks that a paused job waits for: the hung rank is the one that does not wait. Counts of operations or steps
 * are never compared, because each CPU runs ahead of its device until its queue is full. Takes linear time.
 *
 * @param named empty if the evidence points at no rank
 */
record RankFinding(Kind kind, List<RankProcess> named) {
    enum Kind {
        /** Some rank is missing, or its probe cannot tell whether it waits. */
        UNKNOWN,
        NONE_WAITS,
        /** Some ranks wait, but no minority stands out. */
        UNCLEAR,
        ALL_WAIT,
        /** The named ranks do not wait, or do not answer. */
        ABSENT,
        /** The named ranks wait in an operation that the others do not call. */
        DIVERGED
    }

    private record Place(String group, int groupSize, long sequence) {}

    /** Applies the rules, strongest first. */
    static RankFinding among(List<RankProcess> all, int worldSize) {
        BitSet ranks = new BitSet();
        all.forEach(process -> ranks.set(process.rank()));
        if (ranks.nextClearBit(0) != worldSize || !in(all, State.MOVING).isEmpty()) {
            return unnamed(Kind.UNKNOWN);
        }
        List<RankProcess> waiting = in(all, State.WAITING);
        if (waiting.isEmpty()) {
            return unnamed(Kind.NONE_WAITS);
        }
        List<RankProcess> absent = where(all, p -> p.state() == State.WORKING || p.state() == State.STOPPED);
        if (!absent.isEmpty()) {
            return 2 * waiting.size() >= all.size() ? new RankFinding(Kind.ABSENT, absent) : unnamed(Kind.UNCLEAR);
        }
        Map<Place, List<RankProcess>> places = byPlace(waiting);
        List<RankProcess> diverged = new ArrayList<>();
        places.forEach((place, there) -> diverged.addAll(minority(there, place.groupSize())));
        if (!diverged.isEmpty()) {
            return new RankFinding(Kind.DIVERGED, diverged);
        }
        if (waiting.size() == all.size()) {
            return skipper(all);
        }
        List<RankProcess> rest = where(all, p -> p.state() != State.WAITING);
        boolean fewSilent =
                rest.size() <= waiting.size() && in(rest, State.SILENT).size() == rest.size();
        return rest.size() == 1 || fewSilent ? inDoubt(rest, waiting, places) : unnamed(Kind.UNCLEAR);
    }

    static RankFinding unnamed(Kind kind) {
        return new RankFinding(kind, List.of());
    }

    /** Returns the largest set of processes with the same key; the first of several. */
    static List<RankProcess> commonest(List<RankProcess> processes, Function<RankProcess, Object> key) {
        return processes.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /** Returns whether both findings say the same about the same ranks. */
    boolean agreesWith(RankFinding other) {
        return kind == other.kind && ranks().equals(other.ranks());
    }

    Set<Integer> ranks() {
        return named.stream().map(RankProcess::rank).collect(Collectors.toSet());
    }

    /** Judges the ranks that are not known to wait: silent ones, or a single one with an operation of its own open. */
    private static RankFinding inDoubt(
            List<RankProcess> rest, List<RankProcess> waiting, Map<Place, List<RankProcess>> places) {
        // A collective that all its ranks have called is stuck in a device or a link, which explains the pause.
        boolean stuck = places.entrySet().stream()
                .anyMatch(place -> place.getValue().size() == place.getKey().groupSize());
        RankProcess last = rest.getFirst();
        Operation awaited = waiting.getFirst().operation();
        boolean missed = last.state() == State.SILENT
                || (waiting.stream().allMatch(p -> p.operation().isLike(awaited))
                        && !last.operation().group().equals(awaited.group()));
        return missed && !stuck ? new RankFinding(Kind.ABSENT, rest) : unnamed(Kind.UNCLEAR);
    }

    /**
     * Names the rank that has left out the collective in which all others wait. Being alone proves nothing: so is a
     * rank whose partner has left out their common operation. Only the rank's own history tells the two apart.
     */
    private static RankFinding skipper(List<RankProcess> all) {
        List<RankProcess> unusual = where(all, p -> !p.usual().name().isEmpty());
        boolean skipped = unusual.size() == 1
                && where(all, p -> !p.operation().isLike(unusual.getFirst().usual()))
                        .equals(unusual);
        return skipped ? new RankFinding(Kind.DIVERGED, unusual) : unnamed(Kind.ALL_WAIT);
    }

    /** Returns the ranks that call something else than the majority of their process group. */
    private static List<RankProcess> minority(List<RankProcess> there, int groupSize) {
        List<RankProcess> most = commonest(there, RankProcess::operation);
        return 2 * most.size() > Math.max(groupSize, there.size())
                ? where(there, p -> !p.operation().equals(most.getFirst().operation()))
                : List.of();
    }

    private static Map<Place, List<RankProcess>> byPlace(List<RankProcess> waiting) {
        Map<Place, List<RankProcess>> places = new LinkedHashMap<>();
        for (RankProcess process : waiting) {
            Operation operation = process.operation();
            if (operation.isCollective()) {
                Place place = new Place(operation.group(), operation.groupSize(), operation.sequence());
                places.computeIfAbsent(place, _ -> new ArrayList<>()).add(process);
            }
        }
        return places;
    }

    private static List<RankProcess> in(List<RankProcess> processes, State state) {
        return where(processes, process -> process.state() == state);
    }

    private static List<RankProcess> where(List<RankProcess> processes, Predicate<RankProcess> condition) {
        return processes.stream().filter(condition).toList();
    }
}
