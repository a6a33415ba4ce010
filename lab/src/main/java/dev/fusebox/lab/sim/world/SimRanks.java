package dev.fusebox.lab.sim.world;

import dev.fusebox.core.hang.RankSample;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.scenario.Job;
import dev.fusebox.lab.sim.watch.GroundTruth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plays a {@link Job} with several processes per member. Each device works off its queue in order, and an operation
 * ends when the devices of all its ranks have reached it. This models NCCL's streams; it is no evidence about GPUs.
 */
final class SimRanks {
    /** After a restart, the job needs this long to get back to the pause that was cut short. */
    private static final long REPLAY_NANOS = 10_000_000_000L;

    private final Job.Ranks layout;
    private final int worldSize;
    private final long tickNanos;
    private final RandomStream random;
    private final GroundTruth truth;
    private final List<Job.Pause> pausesToCome;
    private final List<SimRank> ranks = new ArrayList<>();
    /** Whether an operation on a broken link still ends for the other ranks. */
    private final boolean linksFailAtOneEnd;

    /** The silent pause that is under way and would end, and by how much restarts have delayed all pauses. */
    private Optional<Job.Pause> silence = Optional.empty();

    private long delayNanos;
    private long epoch = -1;
    private long playedNanos;
    private boolean hangs;

    SimRanks(Job job, int members, RandomStream random, GroundTruth truth) {
        this.layout = job.ranks().orElseThrow();
        this.worldSize = members * layout.perMember();
        this.tickNanos =
                job.stepNanos() / RankProgram.step(0, worldSize, layout).size();
        this.random = random;
        this.truth = truth;
        this.pausesToCome = new ArrayList<>(job.pauses());
        this.linksFailAtOneEnd = random.happens(0.5);
    }

    /** Returns the report about a member's processes at that time, which must not run backwards. */
    RankSample sample(int member, long currentEpoch, long nowNanos, long localNanos) {
        if (currentEpoch != epoch) {
            restart(currentEpoch, nowNanos);
        }
        while (playedNanos + tickNanos <= nowNanos) {
            playedNanos += tickNanos;
            planPauses();
            ranks.forEach(this::advanceDevice);
            ranks.forEach(rank -> rank.launch(playedNanos));
        }
        if (hangs || silence.isPresent()) {
            truth.causeBegins(nowNanos);
            truth.causeEnds(nowNanos);
            truth.disturbed(nowNanos);
        }
        List<SimRank> own = ranks.subList(member * layout.perMember(), (member + 1) * layout.perMember());
        return new RankSample(
                localNanos,
                worldSize,
                0,
                own.stream()
                        .map(rank -> rank.probe(layout.sideGroupNanos(), nowNanos))
                        .toList(),
                own.stream().mapToLong(rank -> rank.lifelessMillis(nowNanos)).min(),
                0);
    }

    private void restart(long newEpoch, long nowNanos) {
        epoch = newEpoch;
        playedNanos = nowNanos;
        hangs = false;
        silence.ifPresent(pause -> {
            pausesToCome.add(pause);
            delayNanos = nowNanos + REPLAY_NANOS - pause.atNanos();
        });
        silence = Optional.empty();
        ranks.clear();
        for (int rank = 0; rank < worldSize; rank++) {
            int depth = layout.queue() - (int) random.upTo(layout.queue() / 3);
            ranks.add(new SimRank(rank, RankProgram.step(rank, worldSize, layout), depth));
        }
    }

    private void planPauses() {
        silence = silence.filter(pause -> playedNanos < pause.atNanos() + delayNanos + pause.forNanos());
        List<Job.Pause> due = pausesToCome.stream()
                .filter(pause -> pause.atNanos() + delayNanos <= playedNanos)
                .toList();
        pausesToCome.removeAll(due);
        for (Job.Pause pause : due) {
            hangs |= pause.forNanos() == Job.Pause.FOREVER;
            if (pause.silent() && pause.forNanos() != Job.Pause.FOREVER) {
                silence = Optional.of(pause);
            }
            pause.members()
                    .forEach(member -> ranks.get(member * layout.perMember() + pause.process())
                            .plan(pause, random));
        }
    }

    private void advanceDevice(SimRank rank) {
        SimRank.Launch first = rank.queue.peek();
        if (first == null) {
            return;
        }
        RankProgram.Group group = first.call().group();
        // The first rank of a group acts for all of them.
        if (!ranks.get(group.first()).equals(rank)) {
            return;
        }
        List<SimRank> ready = new ArrayList<>();
        boolean brokenForGood = false;
        for (int index = 0; index < group.size(); index++) {
            SimRank peer = ranks.get(group.rank(index));
            SimRank.Launch other = peer.queue.peek();
            if (other == null
                    || other.sequence() != first.sequence()
                    || !other.call().equals(first.call())) {
                return;
            }
            brokenForGood |= other.stuckUntilNanos() >= Job.Pause.FOREVER;
            if (other.stuckUntilNanos() <= playedNanos) {
                ready.add(peer);
            }
        }
        if (ready.size() == group.size() || (brokenForGood && linksFailAtOneEnd)) {
            ready.forEach(peer -> peer.complete(playedNanos));
        }
    }
}
