package dev.fusebox.core.hang;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts the evidence about a pause into words. */
record HangComposer(Roster roster) {
    private static final int MAX_IN_TEXT = 3;

    /** Describes members that were named by their traffic or steps. */
    Hang members(Blockers blockers, JobPause pause) {
        List<String> names = blockers.ids().stream().map(this::name).toList();
        Activity first = blockers.members().get(0).activity();
        String subject = names.size() == 1 ? " It is " : " " + names.get(0) + " is ";
        int waiting = pause.members().size() - names.size();
        long highestStep =
                JobPause.max(pause.members(), m -> m.activity().step().orElse(0));
        long step = first.step().orElse(highestStep);
        String activity = first.diagnosis().activity();
        String because =
                waiting + (waiting == 1 ? " member waits for " : " members wait for ") + String.join(", ", names) + "."
                        + (step < highestStep ? subject + "at step " + step + ", others at " + highestStep + "." : "")
                        + (activity.isEmpty() ? "" : subject + activity + ".");
        return new Hang(pause.millis(), blockers.ids(), because, first.diagnosis());
    }

    /** Describes ranks that were named by their probes. */
    Hang ranks(RankFinding finding, Blockers blockers, JobPause pause) {
        Set<Integer> named = finding.ranks();
        List<RankProcess> waiting = pause.processes().stream()
                .filter(p -> p.state() == RankProcess.State.WAITING && !named.contains(p.rank()))
                .toList();
        String because = "Rank "
                + finding.named().stream()
                        .limit(MAX_IN_TEXT)
                        .map(p -> identify(p, pause) + " " + doing(p))
                        .collect(Collectors.joining("; rank "))
                + (named.size() > MAX_IN_TEXT ? "; " + named.size() + " ranks hold up the job in all" : "")
                + "; " + waitIn(waiting) + ".";
        Diagnosis diagnosis = blockers.members().getFirst().activity().diagnosis();
        return new Hang(pause.millis(), blockers.ids(), because, diagnosis, processes(finding, blockers));
    }

    Hang allWait(JobPause pause) {
        List<RankProcess> all = pause.processes();
        String common =
                RankFinding.commonest(all, RankProcess::location).getFirst().location();
        List<RankProcess> odd =
                all.stream().filter(p -> !p.location().equals(common)).toList();
        String hint =
                all.size() > 2 && odd.size() == 1 && !odd.getFirst().location().isEmpty()
                        ? " Hint: only rank " + identify(odd.getFirst(), pause) + " is"
                                + in(odd.getFirst().location()) + "."
                        : "";
        return new Hang(pause.millis(), List.of(), "All " + waitIn(all) + "." + hint, Diagnosis.NONE);
    }

    /** Describes a pause of watched ranks in which none stands out. */
    static Hang nameless(JobPause pause) {
        List<RankProcess> waiting = pause.waiting();
        int all = pause.members().getFirst().ranks().worldSize();
        String because = waiting.isEmpty()
                ? "None of the " + all + " ranks shows a sign of life, and none is known to wait for another."
                : waitIn(waiting) + ". None of the " + all + " ranks stands out as the cause.";
        return new Hang(pause.millis(), List.of(), because, Diagnosis.NONE);
    }

    /** Returns the detail of a burn. A new leader recognises a stored hang by its first word. */
    static String burnDetail(Naming.Kind kind, Hang hang, Optional<BurnCause.Lifeless> lifeless) {
        String reason = switch (kind) {
            case NAMED -> "MemberHangs: ";
            case ALL_WAIT -> "AllRanksWait: ";
            case NAMELESS -> "JobHangs: ";
        };
        if (lifeless.isEmpty()) {
            return reason + hang.text();
        }
        String place = lifeless.get().place();
        boolean needless = kind == Naming.Kind.NAMED || place.equals(JobPause.UNKNOWN_PLACE);
        String silence = "No sign of life for " + lifeless.get().limitSeconds() + " s" + (needless ? "" : in(place));
        return reason + new Hang(hang.millis(), hang.members(), silence + ". " + hang.because(), Diagnosis.NONE).text();
    }

    Hang rendezvous(List<TimedActivity> joining, long millis) {
        Set<MemberId> arrived = joining.stream().map(TimedActivity::member).collect(Collectors.toSet());
        List<String> missing = roster.members().stream()
                .map(RosterMember::id)
                .filter(id -> !arrived.contains(id))
                .map(this::name)
                .toList();
        String because = "The job has not got through its rendezvous: " + arrived.size() + " of " + roster.size()
                + (arrived.size() == 1 ? " members waits in it." : " members wait in it.");
        if (!missing.isEmpty()) {
            because += " Not in it: " + missing.stream().limit(MAX_IN_TEXT).collect(Collectors.joining(", "))
                    + (missing.size() > MAX_IN_TEXT ? " and " + (missing.size() - MAX_IN_TEXT) + " more." : ".");
        }
        return new Hang(millis, List.of(), because, Diagnosis.NONE);
    }

    /** Gives each member an equal share of the list, so that each can diagnose a process of its own. */
    private static List<Hang.HungProcess> processes(RankFinding finding, Blockers blockers) {
        return blockers.members().stream()
                .flatMap(member -> finding.named().stream()
                        .filter(p -> member.ranks().processes().stream().anyMatch(own -> own.rank() == p.rank()))
                        .limit(Hang.MAX_PROCESSES / blockers.members().size())
                        .map(p -> new Hang.HungProcess(member.member(), p.rank(), p.pid(), p.location())))
                .toList();
    }

    private static String doing(RankProcess process) {
        return switch (process.state()) {
            case STOPPED -> "is stopped";
            case SILENT -> "does not answer, as when native code holds the interpreter's lock";
            case WAITING ->
                "makes another call than the others, `" + process.operation().name() + "`" + in(process.location());
            case WORKING, ELSEWHERE, MOVING ->
                process.location().isEmpty() ? "does not wait" : "is" + in(process.location());
        };
    }

    private static String waitIn(List<RankProcess> waiting) {
        List<RankProcess> most =
                RankFinding.commonest(waiting, p -> p.operation().name());
        String operation = in(most.getFirst().operation().name());
        return waiting.size()
                + (waiting.size() == 1 ? " rank waits" : " ranks wait")
                + (most.size() == waiting.size() || operation.isEmpty() ? "" : ", " + most.size() + " of them")
                + operation;
    }

    private static String in(String place) {
        return place.isEmpty() ? "" : " in `" + place + "`";
    }

    private String identify(RankProcess process, JobPause pause) {
        MemberId member = pause.membersOf(Set.of(process.rank())).getFirst().member();
        return process.rank() + " (" + name(member) + ", process " + process.pid() + ")";
    }

    String name(MemberId id) {
        return roster.member(id)
                .map(RosterMember::name)
                .filter(name -> !name.isEmpty())
                .orElse(id.value());
    }
}
