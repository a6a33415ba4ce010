package dev.fusebox.lab.sim.world;

import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.scenario.Job;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.MemberNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Plays a {@link Job} step by step, and keeps the counters that the members' kernels would show. */
final class SimJob {
    static final long SAMPLE_NANOS = 1_000_000_000L;

    private static final long TICK_NANOS = 4_000_000L;
    private static final long MESSAGE_BYTES = 4_096;

    private final Job job;
    private final int size;
    private final RandomStream random;
    private final GroundTruth truth;
    private final List<Job.Pause> pausesToCome;
    private final PriorityQueue<Transfer> planned = new PriorityQueue<>(Comparator.comparingLong(Transfer::atNanos));
    /** What each member has sent, by receiver. */
    private final List<Map<Integer, Sent>> sent = new ArrayList<>();

    private long epoch;
    private long stepEndNanos;

    private record Transfer(long atNanos, int from, int to) {}

    private record Sent(long lastNanos, long messages) {}

    SimJob(Job job, int size, RandomStream random, GroundTruth truth) {
        this.job = job;
        this.size = size;
        this.random = random;
        this.truth = truth;
        this.pausesToCome = new ArrayList<>(job.pauses());
        IntStream.range(0, size).forEach(member -> sent.add(new TreeMap<>()));
    }

    /** Returns a member's connections at that time, which must not run backwards. */
    List<Sample.Connection> connections(int member, long currentEpoch, long nowNanos) {
        advance(currentEpoch, nowNanos);
        List<Sample.Connection> connections = new ArrayList<>();
        sent.get(member).forEach((peer, out) -> {
            Sent in = sent.get(peer).getOrDefault(member, new Sent(0, 0));
            connections.add(new Sample.Connection(
                    epoch * size + peer,
                    new MemberId(MemberNames.name(peer)),
                    ageMillis(out, nowNanos),
                    ageMillis(in, nowNanos),
                    out.messages() * MESSAGE_BYTES,
                    in.messages() * MESSAGE_BYTES,
                    out.messages() + in.messages(),
                    false,
                    false));
        });
        return connections;
    }

    private static long ageMillis(Sent last, long nowNanos) {
        return Nanos.toMillis((nowNanos / TICK_NANOS - last.lastNanos() / TICK_NANOS) * TICK_NANOS);
    }

    private void advance(long currentEpoch, long nowNanos) {
        if (currentEpoch != epoch) {
            epoch = currentEpoch;
            stepEndNanos = nowNanos;
            planned.clear();
            sent.forEach(Map::clear);
        }
        while (stepEndNanos <= nowNanos) {
            long[] computeNanos = computeTimes();
            stepEndNanos = switch (job.pattern()) {
                case ALL_REDUCE -> planAllReduce(computeNanos);
                case PIPELINE -> planPipeline(computeNanos);
                case SERVER -> planServer(computeNanos);
            };
        }
        while (!planned.isEmpty() && planned.element().atNanos() <= nowNanos) {
            Transfer done = planned.remove();
            sent.get(done.from())
                    .merge(
                            done.to(),
                            new Sent(done.atNanos(), 1),
                            (before, one) -> new Sent(one.lastNanos(), before.messages() + 1));
        }
        if (stepEndNanos >= Job.Pause.FOREVER) {
            // A hang is a cause for a burn; a pause that would have ended is none.
            truth.causeBegins(nowNanos);
            truth.causeEnds(nowNanos);
            truth.disturbed(nowNanos);
        }
    }

    private long[] computeTimes() {
        long[] nanos = new long[size];
        Arrays.setAll(nanos, member -> job.stepNanos() * 9 / 10 + random.upTo(job.stepNanos() / 5));
        List<Job.Pause> due = pausesToCome.stream()
                .filter(pause -> pause.atNanos() <= stepEndNanos)
                .toList();
        pausesToCome.removeAll(due);
        due.forEach(pause -> pause.members().forEach(member -> nanos[member] += pause.forNanos()));
        return nanos;
    }

    private long planAllReduce(long[] computeNanos) {
        long endNanos = stepEndNanos + Arrays.stream(computeNanos).max().orElseThrow() + TICK_NANOS;
        for (int member = 0; member < size; member++) {
            for (int neighbour : List.of((member + 1) % size, (member + size - 1) % size)) {
                planned.add(new Transfer(stepEndNanos + computeNanos[member], member, neighbour));
                // A member that waits answers its neighbour's announcement at once.
                planned.add(new Transfer(
                        stepEndNanos + Math.max(computeNanos[member], computeNanos[neighbour]), member, neighbour));
            }
            planned.add(new Transfer(endNanos, member, (member + 1) % size));
        }
        return endNanos;
    }

    private long planPipeline(long[] computeNanos) {
        long atNanos = stepEndNanos;
        for (int member = 0; member < size - 1; member++) {
            atNanos += computeNanos[member];
            planned.add(new Transfer(atNanos, member, member + 1));
        }
        atNanos += computeNanos[size - 1];
        for (int member = size - 1; member > 0; member--) {
            atNanos += 2 * TICK_NANOS;
            planned.add(new Transfer(atNanos, member, member - 1));
        }
        return atNanos;
    }

    private long planServer(long[] computeNanos) {
        long endNanos = stepEndNanos + Arrays.stream(computeNanos).max().orElseThrow();
        for (int client = 1; client < size; client++) {
            planned.add(new Transfer(stepEndNanos + computeNanos[client], client, 0));
            planned.add(new Transfer(endNanos, 0, client));
        }
        return endNanos;
    }
}
