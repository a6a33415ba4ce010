package dev.fusebox.operator.health.job.pace;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * Compares a job's last half hour with the hour before it, across restarts. While the job is slower, that hour stands
 * still, so that a slowdown never becomes usual by itself. Not thread-safe.
 */
final class PaceHistory {
    /** A job is slower if each of this many blocks is. A save or a start spoils only one or two. */
    static final int RECENT_BLOCKS = 6;

    private static final double SLOWER = 1.05;
    private static final int PAST_BLOCKS = 12;

    /** The fewest blocks whose median says something. */
    private static final int FEWEST_BLOCKS = 3;

    /** A job that shows this many backward passes in one block hardly ever shows none in another, unless it evaluates. */
    private static final int TRAINING_SAMPLES = 8;

    /** Both lists have the oldest block first. */
    private final List<Block> past = new ArrayList<>();

    private final List<Block> recent = new ArrayList<>();
    private Pace.Measure measure;
    private Optional<Pace.Slowdown> slowdown;
    private double lostSeconds;

    PaceHistory(Pace stored) {
        measure = stored.measure();
        stored.usualSeconds().ifPresent(this::assume);
        slowdown = stored.slowdown().filter(_ -> !past.isEmpty());
        lostSeconds = stored.lostSeconds();
    }

    /** Adds a block of a job with that many members. Returns false if it is no part of the job's usual work. */
    boolean add(Block block, int members, Instant now, String resumeHash) {
        // A job that reports steps may issue collectives long before its first step.
        if (block.unit().compareTo(measure.unit()) < 0) {
            return false;
        }
        if (block.unit() != measure.unit() || members != measure.members()) {
            past.clear();
            recent.clear();
            slowdown = Optional.empty();
        }
        // When the first blocks of a job had no backward pass, they were its set-up.
        boolean beginsToTrain = !measure.trains() && block.backwardSamples() >= TRAINING_SAMPLES;
        if (beginsToTrain && slowdown.isEmpty()) {
            past.removeIf(earlier -> earlier.backwardSamples() == 0);
            recent.removeIf(earlier -> earlier.backwardSamples() == 0);
        }
        measure = new Pace.Measure(block.unit(), members, measure.trains() || beginsToTrain);
        if (measure.trains() && block.backwardSamples() == 0) {
            return false;
        }
        recent.add(block);
        if (recent.size() > RECENT_BLOCKS) {
            Block oldest = recent.removeFirst();
            if (slowdown.isEmpty()) {
                past.add(oldest);
            }
        }
        if (past.size() > PAST_BLOCKS) {
            past.removeFirst();
        }
        usualSeconds()
                .ifPresent(usual -> slowdown =
                        slowdown.isPresent() ? continued(slowdown.get(), usual) : begun(usual, now, resumeHash));
        return true;
    }

    private Optional<Pace.Slowdown> begun(double usual, Instant now, String resumeHash) {
        if (!isSlowerThan(usual)) {
            return Optional.empty();
        }
        double pace = Block.median(recent);
        double lost = recent.stream().mapToLong(Block::work).sum() * (pace - usual);
        long lasted = (long) recent.stream().mapToDouble(Block::seconds).sum();
        lostSeconds += lost;
        return Optional.of(
                new Pace.Slowdown(now.minusSeconds(lasted).truncatedTo(ChronoUnit.SECONDS), pace, lost, resumeHash));
    }

    private Optional<Pace.Slowdown> continued(Pace.Slowdown known, double usual) {
        double pace = recent.size() < FEWEST_BLOCKS ? known.seconds() : Block.median(last(recent));
        if (pace < SLOWER * usual) {
            // The slow blocks must not become the usual pace.
            recent.subList(0, Math.max(0, recent.size() - FEWEST_BLOCKS)).clear();
            return Optional.empty();
        }
        Block newest = recent.getLast();
        double lost = newest.work() * Math.max(0, Math.min(pace, newest.pace()) - usual);
        lostSeconds += lost;
        return Optional.of(new Pace.Slowdown(known.since(), pace, known.lostSeconds() + lost, known.resumeHash()));
    }

    /** Makes the present pace the usual one. */
    void accept() {
        slowdown.ifPresent(accepted -> {
            past.clear();
            if (recent.size() < FEWEST_BLOCKS) {
                assume(accepted.seconds());
            } else {
                past.addAll(last(recent));
            }
            recent.clear();
        });
        slowdown = Optional.empty();
    }

    private void assume(double usual) {
        past.addAll(Collections.nCopies(PAST_BLOCKS, Block.standingFor(measure.unit(), usual)));
    }

    /** Returns whether the job has been slower than that pace for all of the last half hour. */
    boolean isSlowerThan(double pace) {
        return recent.size() == RECENT_BLOCKS && recent.stream().allMatch(block -> block.pace() >= SLOWER * pace);
    }

    /** Returns the pace just before the newest block; empty if the job has only begun. */
    OptionalDouble beforeNewestBlock() {
        List<Block> earlier = Stream.concat(past.stream(), recent.stream().limit(recent.size() - 1L))
                .toList();
        if (earlier.isEmpty()) {
            return OptionalDouble.empty();
        }
        // A leader that has taken over during a slowdown has no blocks of it.
        return OptionalDouble.of(slowdown.filter(_ -> recent.size() <= FEWEST_BLOCKS)
                .map(Pace.Slowdown::seconds)
                .orElseGet(() -> Block.median(last(earlier))));
    }

    private static List<Block> last(List<Block> blocks) {
        return blocks.subList(Math.max(0, blocks.size() - FEWEST_BLOCKS), blocks.size());
    }

    OptionalDouble usualSeconds() {
        return past.size() < FEWEST_BLOCKS ? OptionalDouble.empty() : OptionalDouble.of(Block.median(past));
    }

    /** Returns the rank that has the extra work which explains the last half hour, if there is one. */
    Optional<Integer> rankWithMoreWork() {
        return past.isEmpty() || recent.isEmpty() ? Optional.empty() : MoreWork.find(past, recent);
    }

    Pace.Measure measure() {
        return measure;
    }

    Optional<Pace.Slowdown> slowdown() {
        return slowdown;
    }

    double lostSeconds() {
        return lostSeconds;
    }
}
