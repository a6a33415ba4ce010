package dev.fusebox.agent.health;

import dev.fusebox.agent.http.Handler;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.http.Responder;
import dev.fusebox.agent.restart.RestartOutcome;
import dev.fusebox.core.member.GroupView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code /healthz}, {@code /metrics} and {@code /prestop}. On the loop's thread. */
public final class HealthApi implements Handler {
    private final Metrics metrics;
    private final Agent agent;

    /** What it asks and tells. */
    public interface Agent {
        List<GroupView> views();

        int localHealth();

        boolean operatorAttached();

        /** How often the application said that it makes progress. */
        long progress();

        /** What became of reasons to restart this pod's containers. */
        long restarts(RestartOutcome outcome);

        /** Looks at the application that found it well. */
        long checksSucceeded();

        /** Looks that did not, since the first that did. */
        long checksMissed();

        /** How long this agent's certificate still holds; empty if it has none. */
        Optional<Duration> certificateLeft();

        /** What is wrong with this agent itself, in one line; empty if nothing is. */
        Optional<String> healthProblem();

        /** Whether the pod's preStop hook uses this endpoint. */
        boolean acceptsPrestop();

        /** The pod terminates, says a caller that may be any pod. */
        void onPrestop();
    }

    public HealthApi(Metrics metrics, Agent agent) {
        this.metrics = metrics;
        this.agent = agent;
    }

    @Override
    public void handle(Request request, Responder responder) {
        if (request.is("GET", "healthz")) {
            Optional<String> healthProblem = agent.healthProblem();
            responder.answer(healthProblem.isEmpty() ? 200 : 503, "text/plain", healthProblem.orElse("ok") + "\n");
        } else if (request.is("GET", "metrics")) {
            responder.answer(200, "text/plain; version=0.0.4; charset=utf-8", metrics.page(agent));
        } else if (request.is("GET", "prestop")) {
            prestop(responder);
        } else {
            responder.error(404, "nothing is here: see /healthz and /metrics");
        }
    }

    private void prestop(Responder responder) {
        if (agent.acceptsPrestop()) {
            agent.onPrestop();
            responder.answer(200, "text/plain", "ok\n");
        } else {
            responder.error(
                    404,
                    "this agent runs with --local-prestop: make the pod's preStop hook run"
                            + " \"/fusebox/bin/fusebox-run --prestop\" in the agent's container");
        }
    }
}
