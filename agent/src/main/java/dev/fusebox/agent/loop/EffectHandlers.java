package dev.fusebox.agent.loop;

import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.message.Evidence;
import java.util.List;
import java.util.function.Consumer;

/**
 * The handlers for a member's effects.
 *
 * @param peers sends to other members
 * @param store saves state; returns once the state would survive a crash of this process
 * @param listeners notified in this order, the application first
 * @param reports forwards this member's own evidence to the operator
 * @param counts increments a counter
 */
public record EffectHandlers(
        PeerLinks peers,
        Consumer<PersistedState> store,
        List<NoticeListener> listeners,
        Consumer<Evidence> reports,
        Consumer<MetricCounter> counts) {
    public EffectHandlers {
        listeners = List.copyOf(listeners);
    }
}
