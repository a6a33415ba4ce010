package dev.fusebox.agent.notice;

import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Logs one line for each transition, with group and epoch. */
public final class TransitionLog implements NoticeListener {
    private static final Logger LOG = Logger.getLogger(TransitionLog.class.getName());

    private final Supplier<List<Roster>> rosters;
    private final Predicate<MemberId> cannotConnect;

    /**
     * Creates the log.
     *
     * @param rosters the current rosters
     * @param cannotConnect whether this agent's attempts to connect to a member are failing
     */
    public TransitionLog(Supplier<List<Roster>> rosters, Predicate<MemberId> cannotConnect) {
        this.rosters = rosters;
        this.cannotConnect = cannotConnect;
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        switch (notice) {
            case Notice.MemberSuspected n ->
                log(Level.INFO, n, n.subject() + " suspected, " + n.votes() + " of " + n.observers() + " votes");
            case Notice.MemberRefuted n -> log(Level.INFO, n, n.subject() + " refuted");
            case Notice.MemberFailed n ->
                log(
                        Level.WARNING,
                        n,
                        n.verdict().subject() + " failed: " + n.verdict().kind() + " "
                                + n.verdict().detail());
            case Notice.MembersReported n -> log(Level.INFO, n, "failed together: " + n.subjects());
            case Notice.MemberLeft n -> log(Level.INFO, n, n.subject() + " left");
            case Notice.MemberRecovered n -> log(Level.INFO, n, n.subject() + " recovered");
            case Notice.MemberJoined n -> log(Level.INFO, n, n.subject() + " heard for the first time");
            case Notice.MemberMissing n -> log(Level.WARNING, n, missing(n.subject()));
            case Notice.LinkDegraded n ->
                log(
                        Level.WARNING,
                        n,
                        n.blindObservers().isEmpty()
                                ? "links to " + n.subject() + " well again"
                                : n.subject() + " not seen by " + n.blindObservers());
            case Notice.RosterAcknowledged n -> log(Level.INFO, n, "roster revision " + n.revision() + " in force");
            case Notice.HangDetected n ->
                log(Level.WARNING, n, "hang detected. " + n.hang().text());
            case Notice.HangEnded n ->
                log(Level.INFO, n, "hang ended after " + n.hang().millis() / 1_000 + " s");
            case Notice.RemovedFromGroup n ->
                log(
                        n.reason().planned() ? Level.INFO : Level.WARNING,
                        n,
                        "this member was removed (" + n.reason() + ") and no longer watches the group");
            case Notice.FuseIntact n -> log(Level.INFO, n, "fuse intact, revision " + n.revision());
            case Notice.FuseBurnt n ->
                log(
                        Level.WARNING,
                        n,
                        "fuse burnt: " + EventPrinter.describe(n.cause()) + ", subjects "
                                + n.cause().subjects() + ", " + Nanos.toMillis(n.detectionNanos())
                                + " ms after the first suspicion");
        }
    }

    private String missing(MemberId id) {
        Optional<RosterMember> member =
                rosters.get().stream().flatMap(r -> r.member(id).stream()).findFirst();
        String name = member.map(RosterMember::name).filter(n -> !n.isEmpty()).orElse(id.value());
        return cannotConnect.test(id)
                ? "no connection to " + name
                        + member.map(RosterMember::address)
                                .map(address -> ", TCP " + address.substring(address.lastIndexOf(':') + 1))
                                .orElse("")
                : name + " missing: never heard";
    }

    private static void log(Level level, Notice notice, String what) {
        LOG.log(level, () -> notice.groupEpoch() + " " + what);
    }
}
