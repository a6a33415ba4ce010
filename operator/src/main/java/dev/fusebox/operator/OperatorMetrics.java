package dev.fusebox.operator;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.fusebox.identity.CertificateRejection;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.ingest.DropReason;
import dev.fusebox.operator.kubernetes.GroupReconciler;
import dev.fusebox.operator.leader.Leadership;
import dev.fusebox.operator.loop.HubLoop;
import dev.fusebox.operator.repair.Result;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Metrics and probes of the operator's process. */
final class OperatorMetrics implements AutoCloseable {
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Counter dropped = Counter.builder()
            .name("fusebox_ingest_dropped_total")
            .help("Messages from agents that this replica dropped, by reason.")
            .labelNames("reason")
            .register(registry);
    private final Counter refused = Counter.builder()
            .name("fusebox_certificates_refused_total")
            .help("Connections that this replica refused because of the agent's certificate, by reason.")
            .labelNames("reason")
            .register(registry);
    private final Counter actions = Counter.builder()
            .name("fusebox_actions_total")
            .help("Repairs that have ended, by action and result.")
            .labelNames("action", "result")
            .register(registry);
    private final Counter blocked = Counter.builder()
            .name("fusebox_actions_blocked_total")
            .help("Repairs that a rule has held up, by reason. Each is an event ActionSkipped.")
            .labelNames("reason")
            .register(registry);
    private final HTTPServer metrics;
    private final HttpServer probes;

    /**
     * Starts serving metrics and probes.
     *
     * @param scrapers authorizes requests for metrics, which then need HTTPS because they carry a token; if empty, all
     *     requests are allowed, over HTTP
     * @param unready why {@code /readyz} fails; empty if it succeeds
     * @param unhealthy the same for {@code /healthz}
     */
    OperatorMetrics(
            int metricsPort,
            Optional<MetricsAuthorizer> scrapers,
            int probesPort,
            String version,
            Supplier<Optional<String>> unready,
            Supplier<Optional<String>> unhealthy)
            throws IOException {
        Info.builder()
                .name("fusebox_build_info")
                .help("Version of this operator.")
                .labelNames("version")
                .register(registry)
                .addLabelValues(version);
        HTTPServer.Builder served = HTTPServer.builder().port(metricsPort).registry(registry);
        scrapers.ifPresent(authorizer ->
                served.authenticator(authorizer).httpsConfigurator(MetricsTls.withNewCertificate(Instant.now())));
        metrics = served.buildAndStart();
        probes = HttpServer.create(new InetSocketAddress(probesPort), 16);
        probes.setExecutor(Executors.newSingleThreadExecutor(run -> {
            Thread thread = new Thread(run, "probes");
            thread.setDaemon(true);
            return thread;
        }));
        probes.createContext("/healthz", x -> answer(x, unhealthy.get()));
        probes.createContext("/readyz", x -> answer(x, unready.get()));
        probes.start();
    }

    int metricsPort() {
        return metrics.getPort();
    }

    int probesPort() {
        return probes.getAddress().getPort();
    }

    void dropped(String uid, DropReason reason) {
        dropped.labelValues(reason.text()).inc();
    }

    void refused(CertificateRejection reason) {
        refused.labelValues(reason.text()).inc();
    }

    /** Counts actions that were taken or blocked. */
    void count(HealthEvent event) {
        if (event instanceof HealthEvent.ActionTaken taken) {
            actions.labelValues(taken.action().name(), taken.result()).inc();
        } else if (event instanceof HealthEvent.LeftServices left) {
            actions.labelValues(left.mark().name(), "Done").inc();
        } else if (event instanceof HealthEvent.BackInServices back) {
            actions.labelValues(back.mark().name(), "Undone").inc();
        } else if (event instanceof HealthEvent.ActionSkipped skipped) {
            blocked.labelValues(skipped.reason()).inc();
        }
    }

    void watch(HubLoop loop, GroupReconciler groups, Leadership leadership) {
        Hub hub = loop.hub();
        HistoryMetrics.register(registry, hub.history());
        new ConditionMetrics(hub::all, groups::cached, leadership::hasTerm).register(registry);
        gauge(
                "fusebox_leader",
                "1 while this replica leads, otherwise 0.",
                List.of(),
                gauge -> gauge.call(leadership.isLeader() ? 1 : 0));
        gauge(
                "fusebox_leader_term",
                "Term in which this replica leads, or last led. It rises with each election.",
                List.of(),
                gauge -> gauge.call(leadership.term()));
        gauge(
                "fusebox_agents_attached",
                "Agents connected to this replica. Only the leader accepts agents.",
                List.of(),
                gauge -> gauge.call(hub.attachedAgents()));
        gauge(
                "fusebox_commands_without_group",
                "Commands under the label fusebox.dev/run that wait because no group selects their pod.",
                List.of("namespace"),
                gauge -> hub.commandsWithoutGroup().forEach((namespace, count) -> gauge.call(count, namespace)));
        CounterWithCallback.builder()
                .name("fusebox_status_writes_total")
                .help("Attempts to write a FailureGroup's status, apart from status.repairs.")
                .callback(counter -> counter.call(groups.writes()))
                .register(registry);
        gauge(
                "fusebox_group_members",
                "Members of all groups, by state: selected, reporting (connected to the operator), suspected or failed.",
                List.of("state"),
                g -> members(g, hub.all()));
        gauge(
                "fusebox_group_fuse",
                "Groups, by the state of their fuse: forming, intact, burnt, or none without an epoch.",
                List.of("state"),
                g -> fuses(g, hub.all()));
        gauge(
                "fusebox_failuregroup_members",
                "Members of the group, by state: selected, or healthy (those that count for the condition Ready).",
                List.of("namespace", "group", "state"),
                gauge -> hub.all().forEach(group -> {
                    gauge.call(group.selected().size(), namespace(group), name(group), "selected");
                    gauge.call(group.healthy(), namespace(group), name(group), "healthy");
                }));
        gauge(
                "fusebox_failuregroup_epoch",
                "The group's epoch. It rises each time the group forms again.",
                List.of("namespace", "group"),
                gauge -> hub.all().forEach(group -> gauge.call(group.epoch(), namespace(group), name(group))));
        gauge(
                "fusebox_failuregroup_incident_epoch",
                "The epoch of the newest incident, or 0. Absent if the last burn was only part of a job's stop.",
                List.of("namespace", "group"),
                gauge -> hub.all().forEach(group -> incidentEpoch(gauge, group)));
        gauge(
                "fusebox_failuregroup_marked_pods",
                "Pods of the group that Fusebox has marked unready.",
                List.of("namespace", "group"),
                gauge -> hub.all().forEach(group -> gauge.call(markedPods(group), namespace(group), name(group))));
        gauge(
                "fusebox_failuregroup_last_repair_timestamp_seconds",
                "When this leader last repaired the group, except by MarkUnready, in Unix time. Absent before that.",
                List.of("namespace", "group"),
                gauge -> hub.all().forEach(group -> lastRepair(gauge, group)));
        gauge(
                "fusebox_group_hang_seconds",
                "Time without progress in a hang that names a member, or that rank probes show; otherwise 0.",
                List.of("namespace", "group"),
                gauge -> hub.all()
                        .forEach(group -> gauge.call(
                                group.progress().getHangMilliseconds() / 1e3, namespace(group), name(group))));
        groupCounter(
                "fusebox_failuregroup_lost_member_seconds_total",
                "Duration of the group's interruptions, each multiplied by its members; 0 for a service. Rises when one ends.",
                hub,
                group -> group.isService() ? 0 : group.timeLost().memberSeconds());
        groupCounter(
                "fusebox_failuregroup_hung_seconds_total",
                "Duration of the group's reported hangs outside its interruptions. Rises when one ends.",
                hub,
                group -> group.timeLost().hangs().seconds());
        groupCounter(
                "fusebox_failuregroup_lifeless_pauses_total",
                "Pauses without a sign of life that outlasted burnWhenLifelessAfterSeconds, or else 120 s, and ended by themselves.",
                hub,
                group -> hub.lifelessPauses(group.key()));
        gauge(
                "fusebox_breaker_state",
                "2 while so many nodes fail at once that most repairs wait, otherwise 0.",
                List.of(),
                gauge -> gauge.call(hub.isBreakerOpen() ? 2 : 0));
        gauge(
                "fusebox_nodes_held",
                "Nodes that Fusebox has cordoned, tainted or given to a remediator, and not yet released.",
                List.of(),
                gauge -> gauge.call(hub.heldNodes()));
        gauge(
                "fusebox_bad_node",
                "1 for each node that Fusebox has closed as bad for that group.",
                List.of("node", "namespace", "group", "evidence"),
                gauge -> hub.badNodes().forEach((node, mark) -> {
                    String[] key = mark.group().split("/", 2);
                    gauge.call(1, node, key[0], key[1], mark.evidence());
                }));
        gauge(
                "fusebox_loop_lag_seconds",
                "Time since the operator's loop last ran. At 10 s, the liveness probe fails.",
                List.of(),
                gauge -> gauge.call(loop.lagNanos() * 1e-9));
    }

    private void groupCounter(String name, String help, Hub hub, ToLongFunction<GroupState> figure) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("namespace", "group")
                .callback(counter -> hub.all()
                        .forEach(group -> counter.call(figure.applyAsLong(group), namespace(group), name(group))))
                .register(registry);
    }

    private void gauge(String name, String help, List<String> labels, Consumer<GaugeWithCallback.Callback> callback) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(labels.toArray(String[]::new))
                .callback(callback)
                .register(registry);
    }

    @Override
    public void close() {
        metrics.stop();
        probes.stop(0);
    }

    private static String namespace(GroupState group) {
        return group.key().substring(0, group.key().indexOf('/'));
    }

    private static String name(GroupState group) {
        return group.key().substring(group.key().indexOf('/') + 1);
    }

    private static long markedPods(GroupState group) {
        return group.selected().stream().filter(pod -> pod.mark().isPresent()).count();
    }

    private static void lastRepair(GaugeWithCallback.Callback gauge, GroupState group) {
        group.remediation().done().stream()
                .filter(done -> done.result().equals(Result.DONE.outcome()))
                .findFirst()
                .ifPresent(done -> gauge.call(done.at().getEpochSecond(), namespace(group), name(group)));
    }

    /** Has no sample for a withdrawn incident, because an alert counts the changes of this value. */
    private static void incidentEpoch(GaugeWithCallback.Callback gauge, GroupState group) {
        Optional<Incident> newest = group.incidents().stream().findFirst();
        if (newest.filter(Incident::withdrawn).isEmpty()) {
            gauge.call(newest.map(Incident::epoch).orElse(0L), namespace(group), name(group));
        }
    }

    private static void members(GaugeWithCallback.Callback gauge, List<GroupState> groups) {
        long failed = groups.stream()
                .mapToLong(g ->
                        g.suspicions().stream().filter(Suspicion::hasVerdict).count())
                .sum();
        gauge.call(groups.stream().mapToLong(g -> g.selected().size()).sum(), "selected");
        gauge.call(groups.stream().mapToLong(GroupState::reporting).sum(), "reporting");
        gauge.call(failed, "failed");
        gauge.call(groups.stream().mapToLong(g -> g.suspicions().size()).sum() - failed, "suspected");
    }

    private static void fuses(GaugeWithCallback.Callback gauge, List<GroupState> groups) {
        for (Fuse fuse : Fuse.values()) {
            gauge.call(
                    groups.stream().filter(g -> g.fuse() == fuse).count(),
                    fuse.name().toLowerCase(Locale.ROOT));
        }
    }

    private static void answer(HttpExchange exchange, Optional<String> fault) throws IOException {
        byte[] body = (fault.orElse("ok") + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(fault.isEmpty() ? 200 : 503, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
