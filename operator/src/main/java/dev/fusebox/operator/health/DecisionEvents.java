package dev.fusebox.operator.health;

import dev.fusebox.operator.health.judgement.Action;
import dev.fusebox.operator.health.judgement.Decision;
import dev.fusebox.operator.health.judgement.RuleOutcome;
import dev.fusebox.operator.health.judgement.RuleReason;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns repair decisions into events. Each combination of case, action and reason is announced once while the case is
 * open, however often it recurs. The outcome of each rule goes to the log. Memory is bounded by open cases times rule
 * reasons. Not thread-safe.
 */
public final class DecisionEvents {
    private static final Logger LOG = LoggerFactory.getLogger(DecisionEvents.class);

    private final Map<String, Set<String>> announced = new HashMap<>();

    /** Returns events for the decisions not yet announced. Absent cases are remembered, because they may reappear. */
    public List<HealthEvent> of(Collection<Decision> decisions) {
        return decisions.stream()
                .filter(decision -> !(decision.action() instanceof Action.None) && firstTime(decision))
                .flatMap(decision -> event(decision).stream())
                .toList();
    }

    /** Forgets all cases that are not in {@code open}. */
    public void retain(Set<String> open) {
        announced.keySet().retainAll(open);
    }

    private boolean firstTime(Decision decision) {
        String reason = decision.blockedBy().map(RuleOutcome::reason).orElse("");
        return announced
                .computeIfAbsent(decision.caseUid(), uid -> new HashSet<>())
                .add(decision.action().name() + "/" + reason);
    }

    private static Optional<HealthEvent> event(Decision decision) {
        Action action = decision.action();
        LOG.info(
                "{}: {}",
                action,
                decision.outcomes().stream().map(DecisionEvents::text).collect(Collectors.joining("; ")));
        Optional<RuleOutcome> against = decision.blockedBy();
        if (against.isEmpty()) {
            // An allowed action that is no dry run is announced by the code that carries it out.
            return decision.dryRun() ? Optional.of(new HealthEvent.DryRun(action)) : Optional.empty();
        }
        // Mode Observe skips every action, so a skip is not worth an event.
        return against.filter(rule -> rule.why() != RuleReason.MODE_OBSERVE)
                .map(rule -> new HealthEvent.ActionSkipped(action, rule.reason(), rule.message()));
    }

    private static String text(RuleOutcome rule) {
        return rule.why().rule()
                + (rule.holds() ? " yes " : " NO ")
                + rule.reason()
                + (rule.message().isEmpty() ? "" : " (" + rule.message() + ")");
    }
}
