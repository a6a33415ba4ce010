package dev.fusebox.agent.health;

import dev.fusebox.agent.count.Histogram;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.core.member.Notice;
import java.util.List;

/** Histogram of the time from the first suspicion to notifying the application. On the loop's thread. */
public final class DetectionLatency implements NoticeListener {
    private final Histogram latencies =
            new Histogram(List.of(0.05, 0.1, 0.25, 0.5, 0.75, 1.0, 1.5, 2.0, 3.0, 5.0, 10.0));

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        if (notice instanceof Notice.FuseBurnt burnt && burnt.detectionNanos() > 0) {
            latencies.add(burnt.detectionNanos());
        }
    }

    void writeTo(MetricsText text) {
        String name = "fusebox_detection_latency_seconds";
        text.head(name, "histogram", "Time from this agent's first suspicion of a member to the burn that it causes.");
        text.samples(name, latencies);
    }
}
