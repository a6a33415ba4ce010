package dev.fusebox.operator.health.suspicion;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.MemberReport.State;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Works out which members of a group are suspected or have failed, from the possibly conflicting reports of its agents.
 * An instance is a snapshot for the current epoch.
 *
 * <p>In a report, one member (the reporter) says that another (the subject) is suspected because it does not answer, is
 * missing because it has never answered, or has failed. The last is called a verdict. A member that was cut off reports
 * all others as failed when it reconnects. So a report counts only if there are no more reports against its reporter
 * than against its subject. The summary also lists the votes: each is one member's own observation that it cannot reach
 * the subject. The cost is linear in the number of reports and votes.
 */
public final class SuspicionAggregator {
    /** The reports of suspicions and verdicts, by subject and then by reporter. */
    private final Map<String, Map<String, MemberReport>> bySubject = new TreeMap<>();

    /** By subject, the members that should watch it but cannot see it. */
    private final Map<String, Set<String>> blind = new TreeMap<>();
    /** By subject, the reporters that have never heard from it. */
    private final Map<String, Set<String>> missedBy = new TreeMap<>();
    /** By subject, those of the reporters in {@link #missedBy} that try to connect to it and cannot. */
    private final Map<String, Set<String>> unconnectedFrom = new TreeMap<>();

    private final Map<String, Integer> verdictCounts = new HashMap<>();
    private final Map<String, List<Evidence>> votesBySubject = new HashMap<>();
    private final List<Suspicion> all = new ArrayList<>();

    public SuspicionAggregator(GroupEpoch groupEpoch, Collection<String> reporters, AgentStates agentStates) {
        for (String reporter : reporters) {
            for (MemberReport report : agentStates.members(reporter, groupEpoch)) {
                if (reporters.contains(report.getSubject())) {
                    add(reporter, report);
                }
            }
            for (Evidence vote : agentStates.votes(reporter, groupEpoch)) {
                votesBySubject
                        .computeIfAbsent(vote.getSubject(), s -> new ArrayList<>())
                        .add(vote);
            }
        }
        bySubject.forEach((subject, reports) -> {
            Map<String, MemberReport> counted = new HashMap<>(reports);
            counted.entrySet().removeIf(e -> !counts(e.getKey(), subject, e.getValue()));
            if (!counted.isEmpty()) {
                all.add(summary(subject, counted));
            }
        });
    }

    private void add(String reporter, MemberReport report) {
        State state = report.getState();
        if (state == State.FAILED) {
            verdictCounts.merge(report.getSubject(), 1, Integer::sum);
        }
        if (state == State.SUSPECTED || state == State.FAILED) {
            bySubject.computeIfAbsent(report.getSubject(), s -> new HashMap<>()).put(reporter, report);
        } else if (state == State.MISSING) {
            missedBy.computeIfAbsent(report.getSubject(), s -> new TreeSet<>()).add(reporter);
            if (report.getUnconnected()) {
                unconnectedFrom
                        .computeIfAbsent(report.getSubject(), s -> new TreeSet<>())
                        .add(reporter);
            }
        }
        if (report.getBlindObserversCount() > 0) {
            blind.computeIfAbsent(report.getSubject(), s -> new TreeSet<>()).addAll(report.getBlindObserversList());
        }
    }

    /** Returns one summary for each member with a report against it that counts. */
    public List<Suspicion> all() {
        return all;
    }

    /**
     * Returns whether a report counts. A verdict is weighed against verdicts only, because members repeat suspicions
     * that they merely received. A member's report about itself always counts.
     */
    private boolean counts(String reporter, String subject, MemberReport report) {
        boolean verdict = report.getState() == State.FAILED;
        return reporter.equals(subject)
                || (verdict
                        ? verdictsAgainst(reporter) <= verdictsAgainst(subject)
                        : reportsAgainst(reporter) <= reportsAgainst(subject));
    }

    /** Returns the members with a verdict that counts. */
    public Set<String> failed() {
        return all.stream().filter(Suspicion::hasVerdict).map(Suspicion::uid).collect(Collectors.toSet());
    }

    /** Returns the members declared failed only by reporters that have more verdicts against themselves. */
    public Set<String> discredited() {
        Set<String> failed = failed();
        return bySubject.keySet().stream()
                .filter(s -> verdictsAgainst(s) > 0 && !failed.contains(s))
                .collect(Collectors.toSet());
    }

    /** Returns the broken links: for each member, the peers that should watch it but cannot see it. */
    public Map<String, List<String>> blindLinks() {
        Map<String, List<String>> links = new TreeMap<>();
        blind.forEach((subject, observers) -> links.put(subject, List.copyOf(observers)));
        return links;
    }

    /**
     * Returns the members from which some reporter has never heard. When A tries to connect to B and cannot, each
     * reports the other as missing. B's report about A is then ignored, because B is the one that cannot be reached.
     */
    public List<MissingMember> missing() {
        return missedBy.entrySet().stream()
                .filter(missed -> missed.getValue().stream()
                        .anyMatch(by ->
                                !unconnectedFrom.getOrDefault(by, Set.of()).contains(missed.getKey())))
                .map(missed -> new MissingMember(missed.getKey(), unconnectedFrom.containsKey(missed.getKey())))
                .toList();
    }

    private int verdictsAgainst(String member) {
        return verdictCounts.getOrDefault(member, 0);
    }

    private int reportsAgainst(String reporter) {
        return bySubject.getOrDefault(reporter, Map.of()).size();
    }

    private Suspicion summary(String subject, Map<String, MemberReport> counted) {
        Collection<MemberReport> reports = counted.values();
        VerdictKind verdict = verdict(subject, counted);
        return new Suspicion(
                subject,
                verdict,
                reports.stream().mapToInt(MemberReport::getVotes).max().orElse(0),
                reports.stream().mapToInt(MemberReport::getObservers).max().orElse(0),
                reports.stream().mapToInt(MemberReport::getLevelMilli).max().orElse(0),
                reports.stream().filter(r -> r.getState() == State.FAILED).allMatch(MemberReport::getUncorroborated),
                votesBySubject.getOrDefault(subject, List.of()).stream()
                        .sorted(Comparator.comparing(Evidence::getObserver))
                        .toList());
    }

    /**
     * Chooses the verdict to show. Only the subject's own agent knows the state of its application, so
     * ApplicationFailed takes precedence over other verdicts only if the subject reports it.
     */
    private static VerdictKind verdict(String subject, Map<String, MemberReport> counted) {
        boolean byItself = Optional.ofNullable(counted.get(subject))
                .filter(r -> r.getState() == State.FAILED && r.getVerdict() == VerdictKind.APPLICATION_FAILED)
                .isPresent();
        Comparator<VerdictKind> preferred =
                Comparator.comparing(v -> byItself != (v == VerdictKind.APPLICATION_FAILED));
        return counted.values().stream()
                .filter(r -> r.getState() == State.FAILED)
                .map(r -> r.getVerdict() == VerdictKind.VERDICT_UNSPECIFIED ? VerdictKind.UNRECOGNIZED : r.getVerdict())
                .min(preferred.thenComparing(VerdictKind::name))
                .orElse(VerdictKind.VERDICT_UNSPECIFIED);
    }
}
