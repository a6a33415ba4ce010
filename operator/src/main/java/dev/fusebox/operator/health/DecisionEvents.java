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
 * Turns the decisions of each evaluation into what people are told: of each case and action every reason once, however often it comes
 * and goes while the case is open. What each rule said goes to the log. Bounded by the open cases times the reasons that rules have. Not
 * thread-safe.
 */
public final class DecisionEvents {
    private static final Logger LOG = LoggerFactory.getLogger(DecisionEvents.class);

    private final Map<String, Set<String>> announced = new HashMap<>();

    /** What is new in these, the newest decisions about open cases; one that is not among them now may be again. */
    public List<HealthEvent> of(Collection<Decision> decisions) {
        return decisions.stream()
                .filter(decision -> !(decision.action() instanceof Action.None) && firstTime(decision))
                .flatMap(decision -> event(decision).stream())
                .toList();
    }

    /** Forgets all other cases: they are closed. */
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
            // What is allowed and no dry run is told by whoever carries it out.
            return decision.dryRun() ? Optional.of(new HealthEvent.DryRun(action)) : Optional.empty();
        }
        // Where nothing is ever to be done, it is no news that nothing is.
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
