package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.scenario.Job;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.Violation;
import java.util.ArrayList;
import java.util.List;

/** A hang names only members and ranks that the scenario has paused by then. */
public final class HangNamesPausedMember implements Invariant, RunListener {
    private final Job job;
    private final List<Violation> violations = new ArrayList<>();

    public HangNamesPausedMember(Job job) {
        this.job = job;
    }

    @Override
    public String name() {
        return "hangNamesPausedMember";
    }

    @Override
    public List<Violation> violations() {
        return violations;
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        if (notice instanceof Notice.HangDetected detected) {
            detected.hang().members().stream()
                    .filter(named -> job.pauses().stream()
                            .noneMatch(pause -> pause.atNanos() <= atNanos
                                    && pause.members().contains(MemberNames.number(named))))
                    .forEach(named -> violations.add(new Violation(
                            name(),
                            atNanos,
                            MemberNames.name(member) + " was notified that " + named + " hangs, which never paused")));
            detected.hang().processes().stream()
                    .filter(named -> !hasPaused(named.rank(), atNanos))
                    .forEach(named -> violations.add(
                            new Violation(name(), atNanos, "rank " + named.rank() + " was named, which never paused")));
        }
    }

    private boolean hasPaused(int rank, long atNanos) {
        int perMember = job.ranks().orElseThrow().perMember();
        return job.pauses().stream()
                .anyMatch(pause -> pause.atNanos() <= atNanos
                        && pause.members().contains(rank / perMember)
                        && pause.process() == rank % perMember);
    }
}
