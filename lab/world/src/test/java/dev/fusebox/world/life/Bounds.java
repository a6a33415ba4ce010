package dev.fusebox.world.life;

import dev.fusebox.world.life.Fault.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What a job under Fusebox should reach in a life. lab/world/README.md lists the bounds. */
final class Bounds {
    private static final int SLACK_SECONDS = 180;
    private static final int OUTAGE_SLACK_SECONDS = 300;
    private static final int GROWTH_SECONDS = 60;
    private static final int BUG_SECONDS = 90 * 60;
    private static final double CLOSED_SHARE = 0.01;
    private static final double AVOIDED_SHARE = 0.05;

    /** The kinds of fault that strike at once, and in the same way each time. */
    private static final List<Kind> STEADY_KINDS =
            List.of(Kind.LOST_NODE, Kind.DRAIN, Kind.CRASH, Kind.HANG, Kind.OUT_OF_MEMORY);

    /** One bound, and whether the life has kept it. */
    record Bound(String name, boolean kept) {}

    private Bounds() {}

    /** Returns the bounds that the rivals of these lives can show. */
    static List<Bound> of(Lives lives) {
        if (!lives.has(Rival.FUSEBOX)) {
            return List.of();
        }
        Account ours = lives.of(Rival.FUSEBOX);
        Settings settings = lives.settings();
        double serverSeconds = (double) settings.allServers() * settings.seconds();
        List<Bound> bounds = new ArrayList<>(List.of(
                new Bound("every failure is told, and no rank runs twice", ours.violations.isEmpty()),
                new Bound("sound nodes stay open", ours.closedSeconds < CLOSED_SHARE * serverSeconds),
                new Bound("sound nodes are not avoided", ours.avoidedSeconds < AVOIDED_SHARE * serverSeconds),
                new Bound("a bug ends the job", ours.bugSeconds.orElse(Integer.MAX_VALUE) <= BUG_SECONDS)));
        if (lives.has(Rival.WITHOUT)) {
            bounds.add(new Bound("less time lost than without Fusebox", losesLessThan(Rival.WITHOUT, lives)));
            bounds.add(new Bound(
                    "a fault without the operator costs what it does without Fusebox", keepsUpInOutages(lives)));
        }
        if (lives.has(Rival.CHECKED)) {
            bounds.add(new Bound("less time lost than with a checker", losesLessThan(Rival.CHECKED, lives)));
        }
        for (SlownessReferee.Rule rule : SlownessReferee.Rule.values()) {
            bounds.add(new Bound(rule.text, ours.findings.stream().noneMatch(finding -> finding.rule() == rule)));
        }
        Account protectedPart = withOperator(Rival.FUSEBOX, lives);
        Account ideal = withOperator(Rival.IDEAL, lives);
        for (Kind kind : Kind.values()) {
            int times = kind == Kind.HANG || kind == Kind.GPU_HANGS || kind == Kind.DEAD_LINK ? 2 : 1;
            double allowed = ideal.meanSeconds(kind) + times * (settings.loadSeconds() + SLACK_SECONDS);
            bounds.add(new Bound("no call after " + kind.text(), protectedPart.callsAfter(kind) == 0));
            bounds.add(new Bound("cost of " + kind.text(), protectedPart.meanSeconds(kind) <= allowed));
        }
        for (Kind kind : STEADY_KINDS) {
            bounds.add(new Bound("last " + kind.text() + " costs what the first did", costStays(kind, lives)));
        }
        return bounds;
    }

    private static Account withOperator(Rival rival, Lives lives) {
        return lives.of(rival).after((kind, at) -> !lives.meetsOutage(kind, at));
    }

    /** Compares each such fault, with its calls for a person. If it hit no job of the twin, the least of its kind counts. */
    private static boolean keepsUpInOutages(Lives lives) {
        Account ours = lives.of(Rival.FUSEBOX).after(lives::meetsOutage);
        Account twin = lives.of(Rival.WITHOUT);
        return ours.losses.stream()
                .allMatch(loss -> loss.seconds() + personSeconds(ours, loss)
                        <= twin.secondsFor(loss) + personSeconds(twin, loss) + OUTAGE_SLACK_SECONDS);
    }

    private static long personSeconds(Account account, Account.Loss loss) {
        return account.after((kind, at) -> at == loss.at()).callsAfter(loss.kind()) * SimulatedJob.PERSON_SECONDS;
    }

    /**
     * Compares what the faults have cost beyond the ideal, which also waits when no spare is left. A fault that has
     * cost less than a start met a job that was already down, and is left out.
     */
    private static boolean costStays(Kind kind, Lives lives) {
        Account ideal = lives.of(Rival.IDEAL);
        double[] beyond = withOperator(Rival.FUSEBOX, lives)
                .of(kind)
                .filter(loss -> loss.seconds() >= lives.settings().loadSeconds())
                .sorted(Comparator.comparingInt(Account.Loss::at))
                .mapToDouble(loss -> loss.seconds() - ideal.secondsFor(loss))
                .toArray();
        return beyond.length == 0 || beyond[beyond.length - 1] <= beyond[0] + GROWTH_SECONDS;
    }

    private static boolean losesLessThan(Rival rival, Lives lives) {
        return lives.of(Rival.FUSEBOX).lostBefore(Integer.MAX_VALUE)
                <= lives.of(rival).lostBefore(Integer.MAX_VALUE);
    }
}
