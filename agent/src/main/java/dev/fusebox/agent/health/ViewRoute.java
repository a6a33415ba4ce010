package dev.fusebox.agent.health;

import dev.fusebox.agent.application.EpochSteps;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.ObserverView;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Serves {@code GET /v1/view}. Any pod may call it, and it runs on the loop's thread, so each period has one rendering
 * and a limited number of answers.
 */
public final class ViewRoute implements NoticeListener {
    static final long PERIOD_NANOS = Nanos.ofMillis(100);
    static final int ANSWERS_PER_PERIOD = 20;

    private final MemberId self;
    private final Supplier<List<ObserverView>> views;
    private final EpochSteps steps;
    private final LongSupplier clock;
    /** The latest burn of each group. */
    private final Map<String, ObservedBurn> burns = new HashMap<>();

    private String body = "";
    private long renderedNanos;
    private int answers;

    /** Creates the route. The clock gives monotonic nanoseconds. */
    public ViewRoute(MemberId self, Supplier<List<ObserverView>> views, EpochSteps steps, LongSupplier clock) {
        this.self = self;
        this.views = views;
        this.steps = steps;
        this.clock = clock;
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        if (notice instanceof Notice.FuseBurnt burnt) {
            burns.put(burnt.groupEpoch().group(), new ObservedBurn(burnt, nowNanos, steps.last(burnt.groupEpoch())));
        } else if (notice instanceof Notice.RemovedFromGroup) {
            burns.remove(notice.groupEpoch().group());
        }
    }

    void answer(HttpResponder responder) {
        long nowNanos = clock.getAsLong();
        if (body.isEmpty() || nowNanos - renderedNanos >= PERIOD_NANOS) {
            body = ViewJson.render(self, views.get(), burns, nowNanos);
            renderedNanos = nowNanos;
            answers = 0;
        }
        if (++answers <= ANSWERS_PER_PERIOD) {
            responder.json(200, body);
        } else {
            responder.error(429, "this agent gets too many requests for /v1/view: ask again in 100 ms");
        }
    }
}
