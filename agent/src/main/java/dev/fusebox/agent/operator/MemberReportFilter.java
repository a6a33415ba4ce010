package dev.fusebox.agent.operator;

import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.proto.v1.MemberReport;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Chooses the member reports to send, so that the operator gets a bounded number about each member. An agent reports
 * the problems that it observes itself, and every later change of such a member.
 *
 * <p>Problems that all members learn of, such as adopted verdicts, are reported by {@value #WITNESSES} witnesses. After
 * a partition the operator believes the side with more reports. The witnesses are therefore the same for all subjects,
 * and each zone has its share of them. Not thread-safe.
 */
final class MemberReportFilter {
    /** In a group up to this size, all members are witnesses. */
    static final int WITNESSES = 64;

    private final AgentInfo agent;

    /** The members whose last report named a problem. Outlives a stream, so that the next one repeats those reports. */
    private final Map<GroupEpoch, Set<MemberId>> reported = new HashMap<>();

    private final Map<GroupEpoch, Boolean> witness = new HashMap<>();

    MemberReportFilter(AgentInfo agent) {
        this.agent = agent;
    }

    /** Returns whether to send the report, and if so records it as sent. */
    boolean admit(GroupEpoch in, MemberReport report) {
        MemberId subject = new MemberId(report.getSubject());
        Set<MemberId> subjects = reported.computeIfAbsent(in, epoch -> new HashSet<>());
        if (!namesProblem(report)) {
            return subjects.remove(subject);
        }
        if (witness.computeIfAbsent(in, this::isWitness) || isOwnObservation(in, report)) {
            subjects.add(subject);
        }
        return subjects.contains(subject);
    }

    /** Forgets the epochs that are not in these views, and chooses the witnesses again. */
    void retain(List<GroupView> views) {
        witness.clear();
        reported.keySet().retainAll(views.stream().map(GroupView::groupEpoch).toList());
        for (GroupView view : views) {
            Set<MemberId> subjects = reported.get(view.groupEpoch());
            // Removed members are kept while there is room: one that is added again has a report to take back.
            if (subjects != null && subjects.size() > Roster.MAX_MEMBERS) {
                subjects.retainAll(Set.copyOf(
                        view.members().stream().map(m -> m.member().id()).toList()));
            }
        }
    }

    private static boolean namesProblem(MemberReport report) {
        return report.getBlindObserversCount() > 0
                || (report.getState() != MemberReport.State.HEALTHY
                        && report.getState() != MemberReport.State.HAS_LEFT);
    }

    /** Only a subject's observers receive votes, so suspicions and bad links are own observations. */
    private boolean isOwnObservation(GroupEpoch in, MemberReport report) {
        return report.getState() == MemberReport.State.SUSPECTED
                || report.getBlindObserversCount() > 0
                || report.getUnconnected()
                || report.getSubject().equals(agent.self().getMember())
                || agent.ownStatements().stream()
                        .anyMatch(own -> own.groupEpoch().equals(in)
                                && own.subject().value().equals(report.getSubject()));
    }

    private boolean isWitness(GroupEpoch in) {
        List<String> byLocation = agent.views().stream()
                .filter(view -> view.groupEpoch().equals(in))
                .flatMap(view -> view.members().stream())
                .map(GroupView.MemberView::member)
                .sorted(Comparator.comparing(RosterMember::zone)
                        .thenComparing(RosterMember::node)
                        .thenComparing(RosterMember::id))
                .map(member -> member.id().value())
                .toList();
        int size = byLocation.size();
        int place = byLocation.indexOf(agent.self().getMember());
        return size <= WITNESSES || IntStream.range(0, WITNESSES).anyMatch(i -> i * size / WITNESSES == place);
    }
}
