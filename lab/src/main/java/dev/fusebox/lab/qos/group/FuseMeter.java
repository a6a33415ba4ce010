package dev.fusebox.lab.qos.group;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.qos.metrics.DetectionTimes;
import dev.fusebox.lab.sim.scenario.Fault;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Measures the notifications of a group. A burn without a failure is a mistake if any member had reported the epoch as
 * intact. The mistake lasts until all members are intact in the same new epoch. A failure is detected when the last
 * live member is notified that the affected epoch burnt.
 */
final class FuseMeter implements LevelMeter {
    private static final long NONE = 0;
    private static final long NOT_WRONG = -1;

    private final Optional<InjectedFailure> cause;
    private final long[] intactIn = new long[GroupRun.MEMBERS];
    private final Set<Long> everIntact = new HashSet<>();
    private final Set<Long> burnt = new HashSet<>();
    private final Map<Integer, Long> notifiedAtNanos = new HashMap<>();
    private long failedEpoch = NONE;
    private long wrongSince = NOT_WRONG;
    private long mistakes;
    private double mistakeNanos;
    private double upNanos;
    private long endNanos;

    FuseMeter(Optional<InjectedFailure> cause) {
        this.cause = cause;
    }

    @Override
    public void faultBegan(long atNanos, Fault fault) {
        if (cause.filter(c -> c.isBegunBy(atNanos, fault)).isPresent()) {
            failedEpoch = Arrays.stream(intactIn).max().orElse(NONE);
            endMistake(atNanos);
        }
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        long epoch = notice.groupEpoch().epoch();
        switch (notice) {
            case Notice.FuseIntact intact -> {
                intactIn[member] = epoch;
                everIntact.add(epoch);
                if (Arrays.stream(intactIn).allMatch(in -> in == epoch)) {
                    endMistake(atNanos);
                }
            }
            case Notice.FuseBurnt burn -> {
                intactIn[member] = intactIn[member] == epoch ? NONE : intactIn[member];
                boolean explained = cause.filter(c -> c.explains(atNanos)).isPresent();
                if (explained && epoch == failedEpoch) {
                    notifiedAtNanos.putIfAbsent(member, atNanos);
                }
                if (everIntact.contains(epoch) && burnt.add(epoch) && !explained) {
                    beginMistake(atNanos);
                }
            }
            default -> {}
        }
    }

    private void beginMistake(long atNanos) {
        if (atNanos < GroupRun.WARM_UP_NANOS) {
            return;
        }
        mistakes++;
        wrongSince = wrongSince == NOT_WRONG ? atNanos : wrongSince;
    }

    private void endMistake(long atNanos) {
        if (wrongSince != NOT_WRONG) {
            mistakeNanos += atNanos - wrongSince;
            wrongSince = NOT_WRONG;
        }
    }

    @Override
    public void onEnd(long atNanos) {
        endNanos = atNanos;
        endMistake(atNanos);
        long lost = cause.map(c -> c.within(GroupRun.WARM_UP_NANOS, atNanos)).orElse(0L);
        upNanos = Math.max(0, atNanos - GroupRun.WARM_UP_NANOS - lost);
    }

    @Override
    public boolean sawEnough() {
        boolean crashed =
                failureApplies() && cause.filter(InjectedFailure::isCrash).isPresent();
        return crashed && detectedByAll();
    }

    @Override
    public boolean failureApplies() {
        return failedEpoch != NONE;
    }

    @Override
    public boolean detectedByAll() {
        int dead = cause.map(InjectedFailure::member).orElse(-1);
        for (int member = 0; member < GroupRun.MEMBERS; member++) {
            if (member != dead && !notifiedAtNanos.containsKey(member)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public long mistakes() {
        return mistakes;
    }

    @Override
    public double mistakeNanos() {
        return mistakeNanos;
    }

    @Override
    public double upNanos() {
        return upNanos;
    }

    /** Adds the time until the last member was notified. Adds nothing if the group was not intact at the failure. */
    @Override
    public void addTo(DetectionTimes times) {
        int dead = cause.map(InjectedFailure::member).orElse(-1);
        if (failureApplies()) {
            long last = notifiedAtNanos.entrySet().stream()
                    .filter(t -> t.getKey() != dead)
                    .mapToLong(Map.Entry::getValue)
                    .max()
                    .orElse(endNanos);
            long found = detectedByAll() ? last : endNanos;
            cause.ifPresent(c -> times.add(found - c.down().startNanos(), 1));
        }
    }
}
