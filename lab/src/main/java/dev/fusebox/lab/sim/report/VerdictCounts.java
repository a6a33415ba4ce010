package dev.fusebox.lab.sim.report;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.TimeBounds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts verdicts, classified by the ground truth, as well as flaps, reported sets and degraded links. */
public final class VerdictCounts implements RunListener {
    private final GroundTruth truth;
    private final TimeBounds bounds;
    private final Map<Integer, Session> sessions = new HashMap<>();
    private final Set<VerdictKey> judged = new HashSet<>();
    private final Map<List<String>, Set<Integer>> cuts =
            new TreeMap<>(Comparator.comparing(set -> String.join(",", set)));
    private final TreeSet<String> links = new TreeSet<>();
    private final Map<Integer, Long> latestEpoch = new HashMap<>();
    private int aboutFaulty;
    private int healthyAboutHealthy;
    private int faultyAboutHealthy;
    private int flaps;

    private record VerdictKey(int observer, int subject, Session session, long epoch) {}

    /** Creates the counters. A verdict within the bounds after a fault is attributed to that fault. */
    public VerdictCounts(GroundTruth truth, TimeBounds bounds) {
        this.truth = truth;
        this.bounds = bounds;
    }

    @Override
    public void started(long atNanos, int member, Session session) {
        sessions.put(member, session);
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        switch (notice) {
            case Notice.MemberFailed failed -> {
                if (failed.verdict().kind() != VerdictKind.LEFT) {
                    failed(atNanos, member, failed);
                }
            }
            case Notice.RosterAcknowledged acknowledged ->
                latestEpoch.merge(member, acknowledged.groupEpoch().epoch(), Math::max);
            case Notice.MembersReported reported -> {
                List<String> set = reported.subjects().stream()
                        .map(MemberId::value)
                        .sorted()
                        .toList();
                cuts.computeIfAbsent(set, s -> new HashSet<>()).add(member);
            }
            case Notice.LinkDegraded degraded ->
                degraded.blindObservers().forEach(o -> links.add(o + " " + degraded.subject()));
            default -> {}
        }
    }

    private void failed(long atNanos, int observer, Notice.MemberFailed failed) {
        int subject = MemberNames.number(failed.verdict().subject());
        if (latestEpoch.getOrDefault(subject, 0L) > failed.groupEpoch().epoch()) {
            // The epoch has burnt and the subject is in a later one: the verdict is neither right nor wrong.
            return;
        }
        boolean faultySubject = faulty(subject, atNanos);
        if (faultySubject) {
            aboutFaulty++;
        } else if (faulty(observer, atNanos)) {
            faultyAboutHealthy++;
        } else {
            healthyAboutHealthy++;
        }
        Session session = sessions.getOrDefault(subject, new Session(1, 0));
        if (!judged.add(
                new VerdictKey(observer, subject, session, failed.groupEpoch().epoch()))) {
            flaps++;
        }
    }

    private boolean faulty(int member, long atNanos) {
        return truth.faulty(member, atNanos, bounds.promiseNanos());
    }

    public RunReport.Verdicts verdicts() {
        return new RunReport.Verdicts(aboutFaulty, healthyAboutHealthy, faultyAboutHealthy);
    }

    public int flaps() {
        return flaps;
    }

    public List<RunReport.Cut> cuts() {
        List<RunReport.Cut> found = new ArrayList<>();
        cuts.forEach((members, seenBy) -> found.add(new RunReport.Cut(members, seenBy.size())));
        return found;
    }

    public List<RunReport.BadLink> links() {
        return links.stream()
                .map(l -> l.split(" ", 2))
                .map(l -> new RunReport.BadLink(l[0], l[1]))
                .toList();
    }
}
