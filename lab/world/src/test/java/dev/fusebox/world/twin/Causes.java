package dev.fusebox.world.twin;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the failed seeds by their faults. */
final class Causes {
    private Causes() {}

    /** Prints one line for each set of faults, the commonest first. */
    static <F extends Enum<F>> void print(Stream<List<F>> faultsOfSeeds) {
        Map<String, Long> counts = faultsOfSeeds.collect(
                Collectors.groupingBy(faults -> new TreeSet<>(faults).toString(), TreeMap::new, Collectors.counting()));
        counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .forEach(count -> System.out.println(count.getValue() + " failed with " + count.getKey()));
    }
}
