package dev.fusebox.agent.health;

import static dev.fusebox.agent.health.MetricsText.label;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.local.GroupJson;
import dev.fusebox.agent.restart.RestartOutcome;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.MetricCounter;
import java.util.List;
import java.util.Locale;

/**
 * This agent's metrics. Every pod has them, so the series of rare events are left out while they are zero. Counters that
 * the chart's dashboard or alerts read are always there, because {@code increase()} misses the first value of a series.
 */
public final class AgentMetrics {
    private static final String DROPPED_PREFIX = "DROPPED_";

    private final String version;
    private final AgentCounters counts;
    private final DetectionLatency latency;

    public AgentMetrics(String version, AgentCounters counts, DetectionLatency latency) {
        this.version = version;
        this.counts = counts;
        this.latency = latency;
    }

    /** Renders the current metrics. On the loop's thread. */
    String page(HealthApi.Agent agent) {
        MetricsText text = new MetricsText();
        text.head("fusebox_build_info", "gauge", "Version of this agent.");
        text.sample("fusebox_build_info", label("component", "agent") + "," + label("version", version), 1);
        counter(text, "heartbeats_sent", "Heartbeats sent.", MetricCounter.HEARTBEATS_SENT);
        counter(text, "heartbeats_received", "Heartbeats received.", MetricCounter.HEARTBEATS_RECEIVED);
        text.head(
                "fusebox_suspicions_total",
                "counter",
                "Suspicions of other members, by outcome: raised, refuted or confirmed.");
        suspicions(text, "raised", MetricCounter.SUSPICIONS_RAISED);
        suspicions(text, "refuted", MetricCounter.SUSPICIONS_REFUTED);
        suspicions(text, "confirmed", MetricCounter.SUSPICIONS_CONFIRMED);
        counter(text, "own_stalls", "Stalls of 1 s or more, as for lack of CPU.", MetricCounter.OWN_STALLS);
        rare(text, "fusebox_probe_rounds_total", "Probe rounds begun.", counts.of(MetricCounter.PROBE_ROUNDS));
        rare(
                text,
                "fusebox_retransmissions_total",
                "Messages sent again because they were not acknowledged.",
                counts.of(MetricCounter.RETRANSMISSIONS));
        rare(
                text,
                "fusebox_streams_renewed_total",
                "Streams to other members that were replaced because they were silent.",
                counts.of(MetricCounter.STREAMS_RENEWED));
        rare(
                text,
                "fusebox_lifeless_pauses_total",
                "Pauses without a sign of life that outlasted burnWhenLifelessAfterSeconds, or 120 s without it, and ended by themselves.",
                counts.of(MetricCounter.LIFELESS_PAUSES));
        drops(text);
        text.single(
                "fusebox_local_health_score",
                "gauge",
                "This agent's own health, from 0 (best) to 8.",
                agent.localHealth());
        text.single(
                "fusebox_operator_attached",
                "gauge",
                "1 while this agent is connected to the operator, otherwise 0.",
                agent.operatorAttached() ? 1 : 0);
        agent.certificateLeft()
                .ifPresent(left -> text.single(
                        "fusebox_certificate_expiry_seconds",
                        "gauge",
                        "Seconds until this agent's certificate expires. One from the operator is renewed at about half its lifetime.",
                        left.toSeconds()));
        rare(text, "fusebox_application_progress_total", "Progress reports from the application.", agent.progress());
        restarts(text, agent);
        String checks = "fusebox_application_checks_total";
        text.head(checks, "counter", "Application checks, counted from the first success.");
        if (agent.checksSucceeded() + agent.checksMissed() > 0) {
            text.sample(checks, label("outcome", "well"), agent.checksSucceeded());
            text.sample(checks, label("outcome", "miss"), agent.checksMissed());
        }
        String durations = "fusebox_application_check_duration_seconds";
        text.head(durations, "histogram", "Time that application checks took, counted from the first success.");
        if (agent.checkDurations().count() > 0) {
            text.samples(durations, agent.checkDurations());
        }
        groups(text, agent.views());
        latency.writeTo(text);
        return text.toString();
    }

    private void counter(MetricsText text, String name, String help, MetricCounter counter) {
        text.single("fusebox_" + name + "_total", "counter", help, counts.of(counter));
    }

    private static void rare(MetricsText text, String name, String help, long value) {
        text.head(name, "counter", help);
        text.sampleUnlessZero(name, "", value);
    }

    private void suspicions(MetricsText text, String outcome, MetricCounter counter) {
        text.sample("fusebox_suspicions_total", label("outcome", outcome), counts.of(counter));
    }

    private void drops(MetricsText text) {
        String name = "fusebox_dropped_total";
        text.head(name, "counter", "Messages, streams and writes that this agent dropped, by reason.");
        for (MetricCounter counter : MetricCounter.values()) {
            if (counter.name().startsWith(DROPPED_PREFIX)) {
                text.sampleUnlessZero(
                        name, reason(counter.name().substring(DROPPED_PREFIX.length())), counts.of(counter));
            }
        }
        for (DropReason drop : DropReason.values()) {
            text.sampleUnlessZero(name, reason(drop.name()), counts.of(drop));
        }
    }

    private static void restarts(MetricsText text, HealthApi.Agent agent) {
        String name = "fusebox_restarts_total";
        text.head(name, "counter", "Restarts in place, by outcome. Only those with burn or order were carried out.");
        for (RestartOutcome outcome : RestartOutcome.values()) {
            // An alert on restarts that were carried out must see the first one.
            if (outcome == RestartOutcome.BURN || outcome == RestartOutcome.ORDER || agent.restarts(outcome) > 0) {
                text.sample(name, label("outcome", outcome.name().toLowerCase(Locale.ROOT)), agent.restarts(outcome));
            }
        }
    }

    private static String reason(String name) {
        return label("reason", name.toLowerCase(Locale.ROOT));
    }

    private static void groups(MetricsText text, List<GroupView> views) {
        text.head("fusebox_group_fuse", "gauge", "1 for the state that the group's fuse is in, 0 for the others.");
        for (GroupView view : views) {
            for (FuseState state : FuseState.values()) {
                text.sample("fusebox_group_fuse", labels(view, GroupJson.apiName(state)), view.fuse() == state ? 1 : 0);
            }
        }
        text.head("fusebox_group_members", "gauge", "Members by state, as this agent sees them.");
        for (GroupView view : views) {
            for (MemberState state : MemberState.values()) {
                long members =
                        view.members().stream().filter(m -> m.state() == state).count();
                if (members > 0 || state == MemberState.HEALTHY) {
                    text.sample("fusebox_group_members", labels(view, GroupJson.apiName(state)), members);
                }
            }
        }
    }

    private static String labels(GroupView view, String state) {
        return label("group", view.groupEpoch().group()) + "," + label("state", state);
    }
}
