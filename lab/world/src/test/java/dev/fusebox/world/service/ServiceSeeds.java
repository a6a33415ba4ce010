package dev.fusebox.world.service;

import dev.fusebox.world.service.referee.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Runs a range of seeds to its end, and prints each failed seed and a summary. */
final class ServiceSeeds {
    private ServiceSeeds() {}

    /** Runs the seeds {@code FIRST[-LAST]}, and returns those that have failed. A single seed prints its timelines. */
    static List<Integer> run(String range) {
        String[] ends = range.split("-", -1);
        List<Integer> seeds = IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                .boxed()
                .toList();
        List<Outcome> outcomes = seeds.parallelStream()
                .flatMap(seed -> play(seed, ends.length == 1).stream())
                .toList();
        List<Integer> failed = new ArrayList<>(seeds);
        outcomes.stream()
                .filter(outcome -> outcome.violations().isEmpty())
                .forEach(
                        outcome -> failed.remove(Integer.valueOf(outcome.story().seed())));
        System.out.printf(
                "%d seeds of services: %d failed, of which %d threw%n",
                seeds.size(), failed.size(), seeds.size() - outcomes.size());
        summarize(outcomes);
        return failed;
    }

    private static Optional<Outcome> play(int seed, boolean verbose) {
        Consumer<String> timelines = verbose ? System.out::println : timeline -> {};
        try {
            Outcome outcome = Outcome.of(Story.draw(seed), timelines);
            if (verbose || !outcome.violations().isEmpty()) {
                System.out.println(outcome);
            }
            return Optional.of(outcome);
        } catch (AssertionError defect) {
            timelines.accept(String.valueOf(defect.getMessage()));
            System.out.println("seed " + seed + " threw:");
            Optional.ofNullable(defect.getCause()).orElse(defect).printStackTrace(System.out);
            return Optional.empty();
        }
    }

    private static void summarize(List<Outcome> all) {
        count(all, "fared worse than the twin", Outcome::faresWorse);
        for (Rule rule : Rule.values()) {
            count(all, rule.name(), outcome -> outcome.breaks(rule));
        }
        System.out.printf(
                "%5d had repairs, %d in all, in %d hours of virtual time%n",
                all.stream().filter(outcome -> outcome.repairs() > 0).count(),
                all.stream().mapToInt(Outcome::repairs).sum(),
                all.stream().mapToInt(Outcome::seconds).sum() / 3_600);
        System.out.printf(
                "%5d had marks; %d requests failed in all, and %d in the twins%n",
                all.stream().filter(outcome -> outcome.marks() > 0).count(),
                all.stream().mapToInt(Outcome::failedRequests).sum(),
                all.stream().mapToInt(Outcome::twinsFailedRequests).sum());
        count(
                all,
                "failed under half as many requests as the twin",
                one -> 2 * one.failedRequests() < one.twinsFailedRequests());
        count(all, "failed more requests by a hang that the twin did not meet", Outcome::excusedByAFurtherHang);
        count(all, "had a quorum for over a minute longer than the twin", one -> one.quorumSecondsGained() > 60);

        count(all, "lost a quorum to a repair that had waited ten minutes", one -> one.quorumsAfterLongestDelay() > 0);
        count(all, "left a member unrepaired that hung during its start", Outcome::leftAHungStart);
    }

    private static void count(List<Outcome> all, String what, Predicate<Outcome> holds) {
        List<Integer> seeds =
                all.stream().filter(holds).map(one -> one.story().seed()).toList();
        String first = seeds.isEmpty() ? "" : ", first " + seeds.subList(0, Math.min(8, seeds.size()));
        System.out.printf("%5d %s%s%n", seeds.size(), what, first);
    }
}
