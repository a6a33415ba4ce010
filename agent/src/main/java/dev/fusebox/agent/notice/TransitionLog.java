package dev.fusebox.agent.notice;

import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.stream.Stream;

/**
 * Logs transitions, with group and epoch. In a small group each has a line. In a large group only those of the fuse do:
 * every member sees the transitions of all others, so these are summarized. On the loop's thread.
 */
public final class TransitionLog implements NoticeListener {
    private static final int MAX_DETAILED_MEMBERS = 64;
    private static final long SUMMARY_NANOS = Nanos.ofMillis(10_000);

    private final Supplier<List<Roster>> rosters;
    private final Predicate<MemberId> cannotConnect;
    private final DelayScheduler scheduler;
    private final BiConsumer<Level, String> lines;
    private final Map<String, EpochLog> byGroup = new HashMap<>();

    /** The state of the log for a group's latest epoch. */
    private static final class EpochLog {
        final GroupEpoch epoch;
        TransitionSummary summary = new TransitionSummary();
        boolean intact;

        /** The members whose failure the line about the burn has named. */
        List<MemberId> namedByBurn = List.of();

        Roster roster;

        /** It still has the name of a member that has just been removed. */
        Roster previousRoster;

        EpochLog(GroupEpoch epoch, Roster known) {
            this.epoch = epoch;
            roster = known;
            previousRoster = known;
        }

        void remember(Roster current) {
            if (current.revision() != roster.revision() || !current.groupEpoch().equals(roster.groupEpoch())) {
                previousRoster = roster;
                roster = current;
            }
        }
    }

    /**
     * Creates the log.
     *
     * @param rosters the current rosters
     * @param cannotConnect whether this agent's attempts to connect to a member are failing
     * @param lines writes a line
     */
    public TransitionLog(
            Supplier<List<Roster>> rosters,
            Predicate<MemberId> cannotConnect,
            DelayScheduler scheduler,
            BiConsumer<Level, String> lines) {
        this.rosters = rosters;
        this.cannotConnect = cannotConnect;
        this.scheduler = scheduler;
        this.lines = lines;
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        String group = notice.groupEpoch().group();
        Optional<Roster> roster = roster(notice);
        if (roster.isEmpty()) {
            logAlone(notice);
            byGroup.remove(group);
            return;
        }
        EpochLog log = byGroup.get(group);
        boolean firstRoster = log == null && notice instanceof Notice.RosterAcknowledged;
        if (log == null || !log.epoch.equals(notice.groupEpoch())) {
            log = new EpochLog(notice.groupEpoch(), log == null ? roster.get() : log.roster);
            byGroup.put(group, log);
        }
        log.remember(roster.get());
        log.intact |= notice instanceof Notice.FuseIntact;
        if (!log.intact
                && notice instanceof Notice.MemberJoined joined
                && roster.get()
                        .member(joined.subject())
                        .filter(RosterMember::isFounder)
                        .isPresent()) {
            // The line about the intact fuse stands for all of these.
            return;
        }
        if (firstRoster || roster.get().size() <= MAX_DETAILED_MEMBERS) {
            logAlone(notice);
        } else {
            summarize(log, notice);
        }
    }

    private Optional<Roster> roster(Notice notice) {
        return rosters.get().stream()
                .filter(roster ->
                        roster.groupEpoch().group().equals(notice.groupEpoch().group()))
                .findFirst();
    }

    private void summarize(EpochLog log, Notice notice) {
        switch (notice) {
            case Notice.MemberSuspected n -> add(log, Level.INFO, "suspected", n.subject());
            case Notice.MemberRefuted n -> add(log, Level.INFO, "suspicion refuted", n.subject());
            case Notice.MemberFailed n ->
                add(
                        log,
                        Level.WARNING,
                        "failed (" + n.verdict().kind() + ")",
                        n.verdict().subject());
            case Notice.MemberLeft n -> add(log, Level.INFO, "left", n.subject());
            case Notice.MemberRecovered n -> add(log, Level.INFO, "recovered", n.subject());
            case Notice.MemberJoined n -> add(log, Level.INFO, "joined", n.subject());
            case Notice.MemberMissing n ->
                add(log, Level.WARNING, cannotConnect.test(n.subject()) ? "no connection to" : "missing", n.subject());
            case Notice.LinkDegraded n ->
                add(
                        log,
                        Level.WARNING,
                        n.blindObservers().isEmpty() ? "links restored to" : "broken links to",
                        n.subject());
            case Notice.MembersReported n -> {}
            case Notice.RosterAcknowledged n -> {}
            case Notice.RemovedFromGroup n -> logAlone(n);
            case Notice.HangDetected n -> logAlone(n);
            case Notice.HangEnded n -> logAlone(n);
            case Notice.RestartHindered n -> logAlone(n);
            case Notice.FuseIntact n -> logAlone(n);
            case Notice.FuseBurnt n -> {
                n.cause()
                        .verdict()
                        .ifPresent(verdict -> log.namedByBurn = n.cause().subjects());
                logAlone(n);
            }
        }
    }

    private void add(EpochLog log, Level level, String what, MemberId subject) {
        if (log.summary.isEmpty()) {
            scheduler.after(SUMMARY_NANOS, () -> logSummary(log));
        }
        log.summary.add(level, what, subject);
    }

    private void logSummary(EpochLog log) {
        log.summary.remove(log.namedByBurn);
        if (!log.summary.isEmpty()) {
            lines.accept(log.summary.level(), log.epoch + " " + log.summary.text(this::name));
        }
        log.summary = new TransitionSummary();
    }

    private void logAlone(Notice notice) {
        switch (notice) {
            case Notice.MemberSuspected n ->
                log(Level.INFO, n, name(n.subject()) + " suspected, " + n.votes() + " of " + n.observers() + " votes");
            case Notice.MemberRefuted n -> log(Level.INFO, n, "suspicion of " + name(n.subject()) + " refuted");
            case Notice.MemberFailed n ->
                log(
                        Level.WARNING,
                        n,
                        name(n.verdict().subject()) + " failed: " + n.verdict().kind() + " "
                                + n.verdict().detail());
            case Notice.MembersReported n -> log(Level.INFO, n, "failed together: " + names(n.subjects()));
            case Notice.MemberLeft n -> log(Level.INFO, n, name(n.subject()) + " left");
            case Notice.MemberRecovered n -> log(Level.INFO, n, name(n.subject()) + " recovered");
            case Notice.MemberJoined n -> log(Level.INFO, n, name(n.subject()) + " heard for the first time");
            case Notice.MemberMissing n -> log(Level.WARNING, n, missing(n.subject()));
            case Notice.LinkDegraded n ->
                log(
                        Level.WARNING,
                        n,
                        n.blindObservers().isEmpty()
                                ? "links to " + name(n.subject()) + " restored"
                                : name(n.subject()) + " cannot be reached by " + names(n.blindObservers()));
            case Notice.RosterAcknowledged n -> log(Level.INFO, n, "roster revision " + n.revision() + " in force");
            case Notice.HangDetected n ->
                log(Level.WARNING, n, "hang detected. " + n.hang().text());
            case Notice.RestartHindered n -> log(Level.WARNING, n, n.hindrance().text());
            case Notice.HangEnded n ->
                log(Level.INFO, n, "hang ended after " + n.hang().millis() / 1_000 + " s");
            case Notice.RemovedFromGroup n ->
                log(
                        n.reason().planned() ? Level.INFO : Level.WARNING,
                        n,
                        "this member was removed (" + n.reason() + ") and no longer watches the group");
            case Notice.FuseIntact n ->
                log(
                        Level.INFO,
                        n,
                        "fuse intact, revision " + n.revision()
                                + roster(n)
                                        .map(r -> ", " + r.size() + " members")
                                        .orElse(""));
            case Notice.FuseBurnt n ->
                log(
                        Level.WARNING,
                        n,
                        "fuse burnt: "
                                + EventPrinter.describe(
                                        n.cause(), name(n.cause().origin())) + ", subjects "
                                + names(n.cause().subjects()) + ", " + Nanos.toMillis(n.detectionNanos())
                                + " ms after the first suspicion");
        }
    }

    /** Returns the name of the member's pod, or its id if no recent roster has a name for it. */
    private String name(MemberId id) {
        return byGroup.values().stream()
                .flatMap(log -> Stream.of(log.roster, log.previousRoster))
                .flatMap(roster -> roster.member(id).stream())
                .map(RosterMember::name)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(id.value());
    }

    private List<String> names(Collection<MemberId> ids) {
        return ids.stream().map(this::name).toList();
    }

    private String missing(MemberId id) {
        Optional<RosterMember> member =
                rosters.get().stream().flatMap(r -> r.member(id).stream()).findFirst();
        String name = name(id);
        return cannotConnect.test(id)
                ? "no connection to " + name
                        + member.map(RosterMember::address)
                                .map(address -> ", TCP " + address.substring(address.lastIndexOf(':') + 1))
                                .orElse("")
                : name + " missing: it did not answer within the startup grace period; check its agent's log";
    }

    private void log(Level level, Notice notice, String what) {
        lines.accept(level, notice.groupEpoch() + " " + what);
    }
}
