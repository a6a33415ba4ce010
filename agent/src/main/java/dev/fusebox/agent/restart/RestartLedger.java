package dev.fusebox.agent.restart;

import dev.fusebox.agent.pod.RestartRule;
import dev.fusebox.core.roster.GroupEpoch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The history of this pod's restarts, which must survive them. Immutable; each list has the newest entry last, and
 * drops the oldest.
 *
 * @param restarts the times of restarts, at most {@value RestartRule#MAX_ACTIONS}: no budget allows more
 * @param epochs burnt epochs whose restart was carried out or refused, at most {@value #MAX_EPOCHS}
 * @param planned burnt epochs with a planned restart, at most {@value #MAX_EPOCHS}
 * @param orders ids of obeyed orders, at most {@value #MAX_ORDERS}
 * @param byFate total number of restarts after a burn
 * @param byOrder total number of ordered restarts
 */
public record RestartLedger(
        List<BootTime> restarts,
        List<GroupEpoch> epochs,
        List<GroupEpoch> planned,
        List<String> orders,
        long byFate,
        long byOrder) {
    static final int MAX_EPOCHS = 256;
    static final int MAX_ORDERS = 256;

    /** The ledger of a pod that never restarted. */
    public static final RestartLedger EMPTY = new RestartLedger(List.of(), List.of(), List.of(), List.of(), 0, 0);

    public RestartLedger {
        restarts = newest(restarts, RestartRule.MAX_ACTIONS);
        epochs = newest(epochs, MAX_EPOCHS);
        planned = newest(planned, MAX_EPOCHS);
        orders = newest(orders, MAX_ORDERS);
        if (byFate < 0 || byOrder < 0) {
            throw new IllegalArgumentException("a ledger does not count below zero");
        }
    }

    /** Returns an upper bound for the number of restarts in the window that ends now. */
    long within(int windowSeconds, BootTime now) {
        return restarts.stream()
                .filter(at -> now.leastAgeMillis(at) < windowSeconds * 1_000L)
                .count();
    }

    RestartLedger planning(GroupEpoch burnt) {
        return planned.contains(burnt)
                ? this
                : new RestartLedger(restarts, epochs, and(planned, burnt), orders, byFate, byOrder);
    }

    RestartLedger dropping(Collection<GroupEpoch> dropped) {
        return new RestartLedger(restarts, epochs, without(planned, dropped), orders, byFate, byOrder);
    }

    /** Returns the ledger in which these epochs cause no restart any more. */
    RestartLedger settling(Collection<GroupEpoch> burnt) {
        List<GroupEpoch> all = new ArrayList<>(epochs);
        all.addAll(burnt);
        return new RestartLedger(restarts, all, without(planned, burnt), orders, byFate, byOrder);
    }

    /** Returns the ledger after one restart that covers all these epochs. */
    RestartLedger restarted(Collection<GroupEpoch> burnt, BootTime now) {
        List<GroupEpoch> all = new ArrayList<>(epochs);
        all.addAll(burnt);
        return new RestartLedger(and(restarts, now), all, without(planned, burnt), orders, byFate + 1, byOrder);
    }

    /** Returns the ledger after an ordered restart, which also covers all planned ones. */
    RestartLedger obeyed(String order, BootTime now) {
        List<GroupEpoch> all = new ArrayList<>(epochs);
        all.addAll(planned);
        return new RestartLedger(and(restarts, now), all, List.of(), and(orders, order), byFate, byOrder + 1);
    }

    /** Returns the ledger with an order that the restart in progress fulfils. */
    RestartLedger alsoObeyed(String order) {
        return new RestartLedger(restarts, epochs, planned, and(orders, order), byFate, byOrder);
    }

    private static <T> List<T> and(List<T> list, T one) {
        List<T> longer = new ArrayList<>(list);
        longer.add(one);
        return longer;
    }

    private static <T> List<T> without(List<T> list, Collection<T> some) {
        List<T> shorter = new ArrayList<>(list);
        shorter.removeAll(some);
        return shorter;
    }

    private static <T> List<T> newest(List<T> list, int max) {
        return List.copyOf(list.subList(Math.max(0, list.size() - max), list.size()));
    }
}
