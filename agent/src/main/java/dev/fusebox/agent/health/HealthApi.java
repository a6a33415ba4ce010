package dev.fusebox.agent.health;

import dev.fusebox.agent.count.Histogram;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.http.RequestHandler;
import dev.fusebox.agent.restart.RestartOutcome;
import dev.fusebox.core.member.GroupView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code /healthz}, {@code /readyz}, {@code /metrics}, {@code /v1/view} and {@code /prestop}. On the loop's thread. */
public final class HealthApi implements RequestHandler {
    private final AgentMetrics metrics;
    private final ViewRoute view;
    private final Agent agent;

    /** The agent's state and callbacks that the endpoints use. */
    public interface Agent {
        List<GroupView> views();

        int localHealth();

        boolean operatorAttached();

        /** Returns the number of progress reports from the application. */
        long progress();

        /** Returns the number of restart requests with this outcome. */
        long restarts(RestartOutcome outcome);

        /** Returns the number of successful application checks. */
        long checksSucceeded();

        /** Returns the number of failed application checks since the first success. */
        long checksMissed();

        /** Returns how long those checks took that ask the application. */
        Histogram checkDurations();

        /** Returns the remaining validity of this agent's certificate; empty without a certificate. */
        Optional<Duration> certificateLeft();

        /** Returns a one-line description of a problem of the agent itself; empty if the agent is healthy. */
        Optional<String> healthProblem();

        /** See {@link dev.fusebox.agent.readiness.Readiness#whyNotReady}. */
        Optional<String> whyNotReady(long awaitGroupSeconds);

        /** Returns whether the pod's preStop hook uses this endpoint. */
        boolean acceptsPrestop();

        /** Handles a {@code /prestop} request, which any pod may have sent. */
        void onPrestop();
    }

    public HealthApi(AgentMetrics metrics, ViewRoute view, Agent agent) {
        this.metrics = metrics;
        this.view = view;
        this.agent = agent;
    }

    @Override
    public void handle(Request request, HttpResponder responder) {
        if (request.is("GET", "healthz")) {
            answerProbe(agent.healthProblem(), responder);
        } else if (request.is("GET", "readyz")) {
            readyz(request.query().getOrDefault("awaitGroup", "0"), responder);
        } else if (request.is("GET", "metrics")) {
            responder.answer(200, "text/plain; version=0.0.4; charset=utf-8", metrics.page(agent));
        } else if (request.is("GET", "v1", "view")) {
            view.answer(responder);
        } else if (request.is("GET", "prestop")) {
            prestop(responder);
        } else {
            responder.error(404, "unknown path: use /healthz, /readyz, /metrics or /v1/view");
        }
    }

    private void readyz(String awaitGroup, HttpResponder responder) {
        if (awaitGroup.equals("always")) {
            answerProbe(agent.whyNotReady(Long.MAX_VALUE), responder);
        } else if (awaitGroup.matches("[0-9]{1,9}")) {
            answerProbe(agent.whyNotReady(Long.parseLong(awaitGroup)), responder);
        } else {
            responder.error(400, "awaitGroup must be a whole number of seconds, or always");
        }
    }

    private static void answerProbe(Optional<String> problem, HttpResponder responder) {
        responder.answer(problem.isEmpty() ? 200 : 503, "text/plain", problem.orElse("ok") + "\n");
    }

    private void prestop(HttpResponder responder) {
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
