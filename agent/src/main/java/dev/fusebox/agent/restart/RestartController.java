package dev.fusebox.agent.restart;

import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartOrder;
import dev.fusebox.agent.pod.RestartRule;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.OrderResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Restarts this pod's containers after a burn or on the operator's order: decides, records the restart on disk,
 * announces a leave, and exits with {@value #EXIT_CODE}. A restart that cannot be recorded does not happen. On the
 * loop's thread.
 */
public final class RestartController implements NoticeListener {
    /** The agent's exit code for which the pod's rule restarts all containers. */
    public static final int EXIT_CODE = 88;

    /** Minimum wait before the exit, so that outgoing messages can leave the process. */
    static final long MIN_FLUSH_NANOS = Nanos.ofMillis(50);

    /** Maximum wait before the exit: a dead peer never acknowledges. */
    static final long MAX_FLUSH_NANOS = Nanos.ofMillis(1_000);

    private static final long POLL_NANOS = Nanos.ofMillis(20);
    private static final Logger LOG = Logger.getLogger(RestartController.class.getName());

    private final MemberId self;
    private final boolean ruleOnPod;
    private final RestartStore store;
    private final Pod pod;
    private final RestartPlanner planner = new RestartPlanner();
    private final Map<RestartOutcome, Long> counts = new EnumMap<>(RestartOutcome.class);
    private boolean ending;
    private boolean terminating;
    private long endBegunNanos;

    /** The clock, timer and actions that the agent provides. */
    public interface Pod {
        /** Returns the monotonic time. */
        long nowNanos();

        /** Runs the action once after the delay. */
        void after(long nanos, Runnable action);

        /** Announces to peers that, in burnt epochs, the coming exit is not a failure. */
        void announceLeave();

        /** Returns whether all messages that must reach peers and operator have been sent. */
        boolean isFlushed();

        void answer(OrderResult result);

        /** Ends this process with {@link #EXIT_CODE}. */
        void end();
    }

    /**
     * Creates a controller that has not started.
     *
     * @param ruleOnPod whether the pod has a rule that restarts all containers on the exit code; without one, only the
     *     agent would restart
     */
    public RestartController(MemberId self, boolean ruleOnPod, RestartStore store, Pod pod) {
        this.self = self;
        this.ruleOnPod = ruleOnPod;
        this.store = store;
        this.pod = pod;
    }

    /** Resumes the restarts that an earlier session planned but did not execute. */
    public void start() {
        store.rules().forEach(planner::rules);
        List<GroupEpoch> planned = store.ledger().map(RestartLedger::planned).orElse(List.of());
        List<GroupEpoch> over = planned.stream()
                .filter(epoch -> !planner.plan(epoch, pod.nowNanos()))
                .toList();
        superseded(over);
        planned.forEach(epoch -> pod.after(waitNanos(), this::onTimer));
    }

    /** Returns the latest rules of all groups. */
    public Collection<PodRules> known() {
        return planner.all();
    }

    /** Returns whether a restart is planned or in progress. The application then cannot take part in a new epoch. */
    public boolean pending() {
        return planner.pending() || ending;
    }

    /** Returns the count of an outcome. Executed restarts are counted across sessions. */
    public long count(RestartOutcome outcome) {
        return switch (outcome) {
            case BURN -> store.ledger().map(RestartLedger::byFate).orElse(0L);
            case ORDER -> store.ledger().map(RestartLedger::byOrder).orElse(0L);
            default -> counts.getOrDefault(outcome, 0L);
        };
    }

    /** Cancels all restarts, because the pod is terminating. */
    public void terminating() {
        terminating = true;
        planner.stop();
    }

    /** Applies the pod rules of a group's newest roster. */
    public void rules(PodRules newest) {
        Collection<PodRules> before = planner.all();
        superseded(planner.rules(newest));
        saveIfChanged(before);
    }

    /** Forgets a removed group, and cancels its planned restarts. */
    public void removed(String group) {
        Collection<PodRules> before = planner.all();
        superseded(planner.removed(group));
        saveIfChanged(before);
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        if (notice instanceof Notice.FuseBurnt burnt) {
            burnt(burnt.groupEpoch(), burnt.cause().kind(), nowNanos);
        }
    }

    /** Plans the restart for a burnt epoch, unless this or an earlier session has dealt with that epoch. */
    public void burnt(GroupEpoch epoch, BurnCause.Kind cause, long nowNanos) {
        Optional<RestartLedger> ledger = store.ledger();
        if (terminating || ledger.filter(l -> l.epochs().contains(epoch)).isPresent()) {
            return;
        }
        if (ending) {
            ledger.ifPresent(l -> store.save(l.settling(List.of(epoch))));
        } else if (planner.burnt(epoch, cause, nowNanos)) {
            ledger.ifPresent(l -> store.save(l.planning(epoch)));
            pod.after(waitNanos(), this::onTimer);
        }
    }

    /** Handles the operator's restart order, and reports the result. */
    public void order(RestartOrder order) {
        Optional<RestartLedger> ledger = store.ledger();
        Optional<BootTime> now = store.now();
        RestartOrderDecision decision = terminating
                ? RestartOrderDecision.refused(RestartOutcome.REFUSED_ORDER, "the pod is terminating")
                : RestartOrderDecision.to(order, self, ruleOnPod, ledger, now.isPresent());
        if (decision.outcome() == OrderResult.Outcome.OBEYED) {
            RestartLedger obeyed = ending
                    ? ledger.orElseThrow().alsoObeyed(order.id())
                    : ledger.orElseThrow().obeyed(order.id(), now.orElseThrow());
            if (!store.save(obeyed)) {
                decision = RestartOrderDecision.refused(
                        RestartOutcome.NO_LEDGER, "the restart cannot be recorded; check --state-dir");
            }
        }
        pod.answer(OrderResult.newBuilder()
                .setId(order.id())
                .setOutcome(decision.outcome())
                .setDetail(decision.detail())
                .build());
        LOG.info("order " + order.id() + " to restart this pod's containers (" + order.reason() + "): "
                + decision.outcome() + (decision.detail().isEmpty() ? "" : ", " + decision.detail()));
        if (decision.outcome() == OrderResult.Outcome.OBEYED) {
            end();
        } else {
            count(decision.counted(), 1);
        }
    }

    /** A timer is set for the earliest restart. If that one is cancelled or refused, the next needs a new timer. */
    private void onTimer() {
        restartIfDue();
        if (planner.pending()) {
            pod.after(waitNanos(), this::onTimer);
        }
    }

    private void restartIfDue() {
        List<GroupEpoch> due = planner.pollDue(pod.nowNanos());
        if (due.isEmpty() || ending) {
            return;
        }
        List<GroupEpoch> refused = new ArrayList<>();
        for (GroupEpoch epoch : due) {
            Optional<RestartOutcome> refusal = refusal(planner.rule(epoch));
            if (refusal.isEmpty()) {
                // One restart covers all due and all planned epochs.
                restart(epoch, due);
                return;
            }
            refused.add(epoch);
            count(refusal.get(), 1);
            LOG.warning(epoch + " burnt, and this pod's containers are not restarted: " + why(refusal.get()));
        }
        store.ledger().ifPresent(l -> store.save(l.settling(refused)));
    }

    private Optional<RestartOutcome> refusal(RestartRule rule) {
        if (!rule.allowed()) {
            return Optional.of(RestartOutcome.NOT_ALLOWED);
        }
        if (!ruleOnPod) {
            return Optional.of(RestartOutcome.NO_RULE_ON_POD);
        }
        Optional<RestartLedger> ledger = store.ledger();
        Optional<BootTime> now = store.now();
        if (ledger.isEmpty() || now.isEmpty()) {
            return Optional.of(RestartOutcome.NO_LEDGER);
        }
        return ledger.get().within(rule.windowSeconds(), now.get()) < rule.maxActions()
                ? Optional.empty()
                : Optional.of(RestartOutcome.BUDGET);
    }

    private static String why(RestartOutcome refusal) {
        return switch (refusal) {
            case NOT_ALLOWED -> "the operator's last roster does not allow it; see the condition RemediationAllowed";
            case NO_RULE_ON_POD -> "the agent runs without --restart-in-place";
            case NO_LEDGER -> "the ledger of restarts cannot be read; check --state-dir";
            case BUDGET -> "the restarts that spec.remediation.maxActions allows within windowSeconds are used up";
            case BURN, ORDER, REPEATED, SUPERSEDED, REFUSED_ORDER -> refusal.name();
        };
    }

    private void restart(GroupEpoch epoch, List<GroupEpoch> due) {
        RestartLedger ledger = store.ledger().orElseThrow();
        List<GroupEpoch> served = new ArrayList<>(ledger.planned());
        due.stream().filter(e -> !served.contains(e)).forEach(served::add);
        if (!store.save(ledger.restarted(served, store.now().orElseThrow()))) {
            count(RestartOutcome.NO_LEDGER, 1);
            return;
        }
        LOG.info(epoch + " burnt: this pod's containers are restarted in place");
        end();
    }

    private void end() {
        if (ending) {
            return;
        }
        ending = true;
        planner.stop();
        endBegunNanos = pod.nowNanos();
        pod.announceLeave();
        pod.after(MIN_FLUSH_NANOS, this::exitWhenFlushed);
    }

    private void exitWhenFlushed() {
        if (terminating) {
            // The pod is terminating, which stops its containers anyway.
            return;
        }
        if (pod.isFlushed() || pod.nowNanos() - endBegunNanos >= MAX_FLUSH_NANOS) {
            pod.end();
        } else {
            pod.after(POLL_NANOS, this::exitWhenFlushed);
        }
    }

    private void superseded(List<GroupEpoch> epochs) {
        if (!epochs.isEmpty()) {
            count(RestartOutcome.SUPERSEDED, epochs.size());
            store.ledger().ifPresent(l -> store.save(l.dropping(epochs)));
        }
    }

    private void saveIfChanged(Collection<PodRules> before) {
        Collection<PodRules> after = planner.all();
        if (!after.equals(before)) {
            store.save(after);
        }
    }

    private long waitNanos() {
        return Math.max(0, planner.nextDeadlineNanos() - pod.nowNanos());
    }

    private void count(RestartOutcome outcome, long times) {
        counts.merge(outcome, times, Long::sum);
    }
}
