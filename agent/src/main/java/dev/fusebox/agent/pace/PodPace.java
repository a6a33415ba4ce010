package dev.fusebox.agent.pace;

import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.Links;
import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.RankWork;
import dev.fusebox.proto.v1.WorkCount;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps the pod's counts of work and its latest links, and makes the reports about both. On the loop's thread. */
public final class PodPace {
    /** The job works if a count has risen this recently. */
    private static final long WORKING_MILLIS = 10_000;

    /** Links that no report has taken within this time may have changed. */
    private static final long LINKS_NANOS = Nanos.ofMillis(60_000);

    private static final long MAX_TOTAL = (1L << 53) - 1;

    private Optional<WorkCount> steps = Optional.empty();
    private OptionalLong lastStep = OptionalLong.empty();
    private Map<Integer, RankWork> ranks = Map.of();
    private Optional<Links> links = Optional.empty();
    /** When the links were read, until a report has taken them. */
    private OptionalLong unsentLinksNanos = OptionalLong.empty();

    /** Takes the pod's step. Only a rise counts, so a step that begins anew does no harm. */
    public void onStep(long number, long nowNanos) {
        long rise = number - lastStep.orElse(number);
        lastStep = OptionalLong.of(number);
        if (rise > 0) {
            // A total that overflows begins anew.
            long total = (steps.map(WorkCount::getTotal).orElse(0L) + rise) & MAX_TOTAL;
            steps = Optional.of(count(total, Nanos.toMillis(nowNanos)));
        }
    }

    /** Replaces the ranks. A process without counters is left out. */
    public void onRanks(RankSample sample) {
        Map<Integer, RankWork> current = new TreeMap<>();
        for (RankSample.Entry entry : sample.entries()) {
            int rank = entry.process().rank();
            entry.work().ifPresent(work -> current.putIfAbsent(rank, encode(rank, work, sample.atNanos())));
        }
        ranks = current;
    }

    /** Forgets the ranks, and the way to the step at which the application resumes. */
    public void restarted() {
        lastStep = OptionalLong.empty();
        ranks = Map.of();
    }

    /** Takes links whose reading began at that time. */
    public void onLinks(Links read, long atNanos) {
        links = Optional.of(read);
        unsentLinksNanos = OptionalLong.of(atNanos);
    }

    /** Returns the links as they were last read; empty until the job has worked. */
    public Optional<Links> links() {
        return links;
    }

    boolean isWorking(long nowNanos) {
        return Stream.concat(steps.stream(), ranks.values().stream().map(RankWork::getCollectives))
                .anyMatch(count -> Nanos.toMillis(nowNanos) - count.getAtMilliseconds() <= WORKING_MILLIS);
    }

    /** Returns the report, if there is any count. Each reading of the links is in at most one report. */
    public Optional<PaceReport> takeReport(long nowNanos) {
        if (steps.isEmpty() && ranks.isEmpty()) {
            return Optional.empty();
        }
        PaceReport.Builder report = PaceReport.newBuilder().addAllRanks(ranks.values());
        steps.ifPresent(report::setSteps);
        if (unsentLinksNanos.isPresent()
                && nowNanos - unsentLinksNanos.getAsLong() <= LINKS_NANOS
                && isWorking(nowNanos)) {
            links.ifPresent(report::setLinks);
            unsentLinksNanos = OptionalLong.empty();
        }
        return Optional.of(report.build());
    }

    private RankWork encode(int rank, RankSample.Work work, long reportedNanos) {
        // An unchanged total keeps its time, which the delays of the reports would otherwise move back and forth.
        WorkCount collectives = Optional.ofNullable(ranks.get(rank))
                .map(RankWork::getCollectives)
                .filter(before -> before.getTotal() == work.collectives())
                .orElseGet(() -> count(work.collectives(), Nanos.toMillis(reportedNanos) - work.stillMillis()));
        return RankWork.newBuilder()
                .setRank(rank)
                .setCollectives(collectives)
                .setSamples(work.samples())
                .setSamplesOutside(work.outside())
                .setSamplesInBackward(work.inBackward())
                .build();
    }

    private static WorkCount count(long total, long atMillis) {
        return WorkCount.newBuilder()
                .setTotal(total)
                .setAtMilliseconds(atMillis)
                .build();
    }
}
