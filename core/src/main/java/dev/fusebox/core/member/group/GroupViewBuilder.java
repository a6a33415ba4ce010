package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.member.Contact;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.ObserverView;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds snapshots of what a member sees in one epoch. */
record GroupViewBuilder(
        EpochFuse fuse, MembershipView members, VerdictEvaluator verdicts, Map<MemberId, SubjectMonitor> monitors) {
    GroupView at(long nowNanos) {
        List<MemberView> all = members.roster().members().stream()
                .map(member -> view(member, nowNanos))
                .toList();
        return new GroupView(
                fuse.groupEpoch(),
                members.roster().revision(),
                fuse.state(),
                fuse.cause(),
                all,
                Progress.UNKNOWN,
                members.roster().ringSeed());
    }

    List<ObserverView.Subject> subjects(long nowNanos) {
        List<ObserverView.Subject> subjects = new ArrayList<>();
        monitors.forEach((id, monitor) -> members.roster()
                .member(id)
                .ifPresent(member ->
                        subjects.add(new ObserverView.Subject(view(member, nowNanos), contact(monitor, nowNanos)))));
        return subjects;
    }

    /** Returns the notice of a burn, with what this member has seen of its subjects. */
    Notice.FuseBurnt burnt(BurnCause cause, long nowNanos) {
        long detectionNanos = cause.subjects().stream()
                .flatMap(subject -> verdicts.find(subject).stream())
                .mapToLong(s -> s.notices.suspectedForNanos(nowNanos))
                .max()
                .orElse(0);
        Optional<Contact> contact = cause.verdict()
                .filter(VerdictKind.UNREACHABLE::equals)
                .flatMap(kind -> cause.subjects().stream().findFirst())
                .map(monitors::get)
                .map(monitor -> contact(monitor, nowNanos));
        return new Notice.FuseBurnt(fuse.groupEpoch(), cause, detectionNanos, contact);
    }

    static Contact contact(SubjectMonitor monitor, long nowNanos) {
        Contact.Link link = switch (monitor.reachability()) {
            case REACHABLE -> Contact.Link.DIRECT;
            case INDIRECT_ONLY -> Contact.Link.INDIRECT;
            case UNRESPONSIVE -> Contact.Link.UNRESPONSIVE;
            case SILENT ->
                switch (monitor.cause()) {
                    case REFUSED -> Contact.Link.REFUSED;
                    case STALLED -> Contact.Link.UNRESPONSIVE;
                    case BAD_LINK, UNKNOWN -> Contact.Link.SILENT;
                };
        };
        return new Contact(link, Math.max(0, nowNanos - monitor.lastAliveNanos()));
    }

    private MemberView view(RosterMember member, long nowNanos) {
        MemberId id = member.id();
        Optional<Verdict> verdict = verdicts.verdict(id);
        int votes = verdicts.find(id).map(s -> s.count().votes()).orElse(0);
        int level = Optional.ofNullable(monitors.get(id))
                .map(monitor -> monitor.levelMilli(nowNanos))
                .orElse(0);
        return new MemberView(
                member,
                state(id, verdict, votes, nowNanos),
                members.hasLeft(id) && members.failedWithBurn(id)
                        ? fuse.cause().flatMap(BurnCause::verdict)
                        : verdict.map(Verdict::kind),
                level,
                votes,
                members.observersOf(id).size(),
                verdict.filter(Verdict::uncorroborated).isPresent(),
                verdicts.find(id)
                        .map(s -> List.copyOf(s.notices.blindObservers()))
                        .orElse(List.of()));
    }

    private MemberState state(MemberId id, Optional<Verdict> verdict, int votes, long nowNanos) {
        if (members.hasLeft(id)) {
            return members.failedWithBurn(id) ? MemberState.FAILED : MemberState.LEFT;
        }
        if (verdict.filter(v -> v.kind() != VerdictKind.LEFT).isPresent()) {
            return MemberState.FAILED;
        }
        if (!members.hasJoined(id)) {
            long graceNanos = members.roster().detection().startupGraceNanos();
            return nowNanos - members.sinceNanos(id) >= graceNanos ? MemberState.MISSING : MemberState.FORMING;
        }
        return votes > 0 ? MemberState.SUSPECTED : MemberState.HEALTHY;
    }
}
