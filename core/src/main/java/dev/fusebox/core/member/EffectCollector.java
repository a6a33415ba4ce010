package dev.fusebox.core.member;

import java.util.ArrayList;
import java.util.List;

/** Collects effects, in order. Not thread-safe. */
public final class EffectCollector {
    private List<Effect> effects = new ArrayList<>();

    public void add(Effect effect) {
        effects.add(effect);
    }

    public void publish(Notice notice) {
        effects.add(new Effect.Notify(notice));
    }

    public void count(MetricCounter counter) {
        effects.add(new Effect.Count(counter));
    }

    List<Effect> drain() {
        List<Effect> drained = effects;
        effects = new ArrayList<>();
        return drained;
    }
}
