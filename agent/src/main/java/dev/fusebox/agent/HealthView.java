package dev.fusebox.agent;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.check.ApplicationChecks;
import dev.fusebox.agent.count.Histogram;
import dev.fusebox.agent.health.HealthApi;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.agent.operator.OperatorLink;
import dev.fusebox.agent.readiness.Readiness;
import dev.fusebox.agent.restart.RestartController;
import dev.fusebox.agent.restart.RestartOutcome;
import dev.fusebox.core.member.GroupView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The data behind the health and metrics endpoints. Any response at all shows that the event loop is running. */
record HealthView(
        ProtocolLoop loop,
        Optional<OperatorLink> operator,
        StateStore store,
        ApplicationHealth application,
        boolean acceptsPrestop,
        RestartController restarts,
        ApplicationChecks checks,
        Readiness readiness,
        TlsCredentials credentials)
        implements HealthApi.Agent {
    @Override
    public List<GroupView> views() {
        return loop.views();
    }

    @Override
    public int localHealth() {
        return loop.localHealth();
    }

    @Override
    public boolean operatorAttached() {
        return operator.map(OperatorLink::attached).orElse(false);
    }

    @Override
    public long progress() {
        return application.progress();
    }

    @Override
    public long restarts(RestartOutcome outcome) {
        return restarts.count(outcome);
    }

    @Override
    public long checksSucceeded() {
        return checks.succeeded();
    }

    @Override
    public long checksMissed() {
        return checks.missed();
    }

    @Override
    public Histogram checkDurations() {
        return checks.durations();
    }

    @Override
    public Optional<Duration> certificateLeft() {
        return credentials.left();
    }

    @Override
    public Optional<String> healthProblem() {
        return store.healthy()
                ? Optional.empty()
                : Optional.of("the agent cannot save its state: see its log, and check the folder of --state-dir");
    }

    @Override
    public Optional<String> whyNotReady(long awaitGroupSeconds) {
        return readiness.whyNotReady(awaitGroupSeconds);
    }

    @Override
    public void onPrestop() {
        application.onNetworkPrestop();
    }
}
