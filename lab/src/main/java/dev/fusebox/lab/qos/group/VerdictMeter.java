package dev.fusebox.lab.qos.group;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.qos.metrics.DetectionTimes;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.watch.MemberNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Measures each member's verdicts about its peers. A verdict about a healthy peer is a mistake, which lasts until the
 * member reports the peer as recovered. A member's verdicts about itself are not counted.
 */
final class VerdictMeter implements LevelMeter {
    private final Optional<InjectedFailure> cause;
    private final Map<Pair, Long> standing = new HashMap<>();
    private final Map<Integer, Long> found = new HashMap<>();
    private long mistakes;
    private double mistakeNanos;
    private double upNanos;
    private long endNanos;

    private record Pair(int observer, int subject) {}

    VerdictMeter(Optional<InjectedFailure> cause) {
        this.cause = cause;
    }

    /** Turns existing wrong verdicts about the failing member into detections. */
    @Override
    public void faultBegan(long atNanos, Fault fault) {
        if (cause.filter(c -> c.isBegunBy(atNanos, fault)).isEmpty()) {
            return;
        }
        for (Pair pair : Set.copyOf(standing.keySet())) {
            if (explained(pair.subject(), atNanos)) {
                over(pair, atNanos);
                found.put(pair.observer(), atNanos);
            }
        }
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        switch (notice) {
            case Notice.MemberFailed failed -> {
                int subject = MemberNames.number(failed.verdict().subject());
                if (failed.verdict().kind() != VerdictKind.LEFT && subject != member) {
                    failed(atNanos, member, subject);
                }
            }
            case Notice.MemberRecovered recovered ->
                over(new Pair(member, MemberNames.number(recovered.subject())), atNanos);
            default -> {}
        }
    }

    private void failed(long atNanos, int observer, int subject) {
        if (explained(subject, atNanos)) {
            found.putIfAbsent(observer, atNanos);
        } else if (!explained(observer, atNanos)
                && standing.putIfAbsent(new Pair(observer, subject), atNanos) == null
                && atNanos >= GroupRun.WARM_UP_NANOS) {
            mistakes++;
        }
    }

    private void over(Pair pair, long atNanos) {
        Long since = standing.remove(pair);
        if (since != null && since >= GroupRun.WARM_UP_NANOS) {
            mistakeNanos += atNanos - since;
        }
    }

    private boolean explained(int member, long atNanos) {
        return cause.filter(c -> c.explains(member, atNanos)).isPresent();
    }

    @Override
    public void onEnd(long atNanos) {
        endNanos = atNanos;
        for (Pair pair : Set.copyOf(standing.keySet())) {
            over(pair, atNanos);
        }
        long watched = Math.max(0, atNanos - GroupRun.WARM_UP_NANOS);
        long lost = cause.map(c -> c.within(GroupRun.WARM_UP_NANOS, atNanos)).orElse(0L);
        int others = GroupRun.MEMBERS - 1;
        upNanos = (double) watched * GroupRun.MEMBERS * others - 2.0 * lost * others;
    }

    @Override
    public boolean sawEnough() {
        return detectedByAll() && cause.filter(InjectedFailure::isCrash).isPresent();
    }

    @Override
    public boolean failureApplies() {
        return cause.isPresent();
    }

    @Override
    public boolean detectedByAll() {
        return found.size() == GroupRun.MEMBERS - 1;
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

    @Override
    public void addTo(DetectionTimes times) {
        cause.ifPresent(c -> {
            for (int observer = 0; observer < GroupRun.MEMBERS; observer++) {
                if (observer != c.member()) {
                    times.add(found.getOrDefault(observer, endNanos) - c.down().startNanos(), 1);
                }
            }
        });
    }
}
