package dev.fusebox.world.twin;

import java.util.List;
import java.util.function.Consumer;

/**
 * How a server under Fusebox has fared against its twin. lab/world/README.md defines the verdicts.
 *
 * @param violations what the referees have found
 */
record ServerComparison(ServerPlot plot, Losses ours, Losses twin, List<String> violations) {
    /** A server is better or worse if one of its figures differs from its twin's by more than this. */
    private static final int SLACK = 15;

    /** The requests that have failed, and the lost replica-seconds. */
    record Losses(int requests, int seconds) {
        static Losses of(ServerSide side) {
            return new Losses(side.server.failedRequests(), side.server.lostSeconds());
        }
    }

    /** The last two are worse. */
    enum Verdict {
        BETTER,
        ALIKE,
        LOSES_CAPACITY,
        FAILS_REQUESTS
    }

    /** Runs both sides, and passes their timelines on. */
    static ServerComparison run(ServerPlot plot, Consumer<String> timelines) {
        try (ServerSide twin = new ServerSide(plot, plot.spec().withoutFusebox());
                ServerSide ours = new ServerSide(plot, plot.spec())) {
            twin.run();
            ours.run();
            ServerComparison result =
                    new ServerComparison(plot, Losses.of(ours), Losses.of(twin), ours.server.violations());
            timelines.accept(
                    result + "\nWithout Fusebox:" + twin.world.timeline() + "With Fusebox:" + ours.world.timeline());
            return result;
        }
    }

    /** A gain in one figure does not make up for a loss in the other. */
    Verdict verdict() {
        if (ours.requests > twin.requests + SLACK) {
            return Verdict.FAILS_REQUESTS;
        }
        if (ours.seconds > twin.seconds + SLACK) {
            return Verdict.LOSES_CAPACITY;
        }
        return ours.requests < twin.requests - SLACK || ours.seconds < twin.seconds - SLACK
                ? Verdict.BETTER
                : Verdict.ALIKE;
    }

    boolean passes() {
        return verdict().compareTo(Verdict.LOSES_CAPACITY) < 0 && violations.isEmpty();
    }

    @Override
    public String toString() {
        return "%s: %d failed requests against %d, %d lost seconds against %d, %s%s"
                .formatted(
                        verdict(),
                        ours.requests,
                        twin.requests,
                        ours.seconds,
                        twin.seconds,
                        plot,
                        violations.isEmpty() ? "" : " " + violations);
    }
}
