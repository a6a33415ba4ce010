package dev.fusebox.core.member.peer;

import dev.fusebox.core.roster.MemberId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Selects the helpers for an indirect probe, at random among members that are neither suspected nor failed. Members on
 * the requester's node come last, because they share its faults. Members on the subject's node are used only if there
 * are no others: without them, one bad link between two nodes would cause a verdict.
 */
public record ProbeHelperSelector(MemberId asker, MemberId subject, Map<MemberId, String> nodes) {
    /** Returns at most {@code wanted} helpers, in the order in which to ask them. */
    public List<MemberId> among(List<MemberId> others, Set<MemberId> distrusted, int wanted, RandomGenerator random) {
        String subjectNode = nodes.getOrDefault(subject, "");
        String ownNode = nodes.getOrDefault(asker, "");
        List<MemberId> elsewhere = new ArrayList<>();
        List<MemberId> here = new ArrayList<>();
        List<MemberId> beside = new ArrayList<>();
        for (MemberId other : others) {
            String node = nodes.getOrDefault(other, "");
            if (!other.equals(subject) && !distrusted.contains(other)) {
                (node.equals(subjectNode) ? beside : node.equals(ownNode) ? here : elsewhere).add(other);
            }
        }
        Collections.shuffle(elsewhere, Random.from(random));
        Collections.shuffle(here, Random.from(random));
        elsewhere.addAll(here);
        if (elsewhere.isEmpty()) {
            Collections.shuffle(beside, Random.from(random));
            elsewhere.addAll(beside);
        }
        return List.copyOf(elsewhere.subList(0, Math.min(wanted, elsewhere.size())));
    }
}
