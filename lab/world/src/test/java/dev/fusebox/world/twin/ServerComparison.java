package dev.fusebox.world.twin;

import dev.fusebox.world.cluster.ServerSpec;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * How a server under Fusebox has fared against its twin. lab/world/README.md defines the verdicts.
 *
 * @param laterSeconds the most that one replica has lost beyond the same replica of the twin
 * @param violations what the referees have found
 */
record ServerComparison(ServerPlot plot, Losses ours, Losses twin, int laterSeconds, List<String> violations) {
    /** A server is better or worse if one of its figures differs from its twin's by more than this. */
    private static final int SLACK = 15;

    private static final int PROMISED_SECONDS = 300;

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
            int later = IntStream.range(0, ServerSpec.REPLICAS)
                    .map(replica -> ours.server.lostSeconds(replica) - twin.server.lostSeconds(replica))
                    .max()
                    .orElseThrow();
            ServerComparison result =
                    new ServerComparison(plot, Losses.of(ours), Losses.of(twin), later, ours.server.violations());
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

    /** With both labels, each replica may lose one further load and five minutes. */
    boolean keepsThePromise() {
        return passes()
                || (violations.isEmpty()
                        && plot.spec().labels() == ServerSpec.Labels.BOTH
                        && laterSeconds <= plot.spec().loadSeconds() + PROMISED_SECONDS);
    }

    boolean passes() {
        return verdict().compareTo(Verdict.LOSES_CAPACITY) < 0 && violations.isEmpty();
    }

    @Override
    public String toString() {
        return "%s: %d failed requests against %d, %d lost seconds against %d (%+d for one replica), %s%s"
                .formatted(
                        verdict(),
                        ours.requests,
                        twin.requests,
                        ours.seconds,
                        twin.seconds,
                        laterSeconds,
                        plot,
                        violations.isEmpty() ? "" : " " + violations);
    }
}
