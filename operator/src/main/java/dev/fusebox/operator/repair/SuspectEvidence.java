package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.rules.Evidence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the last review of a group has found, for the {@link MarkPlanner}.
 *
 * @param evidence about each member that may have failed
 * @param others the running members that reach their peers, as far as the operator knows
 */
record SuspectEvidence(Map<PodFact, Evidence> evidence, List<PodFact> others) {
    static final SuspectEvidence NONE = new SuspectEvidence(Map.of(), List.of());

    static SuspectEvidence of(Map<PodFact, Evidence> suspects, GroupEvidence found) {
        Map<PodFact, Evidence> voted = new LinkedHashMap<>(suspects);
        voted.replaceAll(found::withVotes);
        return voted.isEmpty() ? NONE : new SuspectEvidence(voted, found.others);
    }
}
