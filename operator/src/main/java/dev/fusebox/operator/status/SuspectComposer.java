package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.SuspectStatus;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Composes {@code status.suspects} from the open cases. A pair with a broken link has no failed member. */
final class SuspectComposer {
    private static final int MAX_SUSPECTS = 32;

    private SuspectComposer() {}

    static List<SuspectStatus> suspects(GroupState state) {
        if (state.isPairWithBrokenLink()) {
            return List.of();
        }
        Map<String, Decision> decisions = state.remediation()
                .podsFirst()
                .collect(Collectors.toMap(Decision::podUid, Function.identity(), (first, second) -> first));
        return state.cases().stream()
                .limit(MAX_SUSPECTS)
                .map(open -> suspect(open, Optional.ofNullable(decisions.get(open.uid()))))
                .toList();
    }

    private static SuspectStatus suspect(Case open, Optional<Decision> decision) {
        SuspectStatus suspect = new SuspectStatus();
        suspect.podUID = open.uid();
        suspect.podName = open.name();
        suspect.nodeName = open.node();
        suspect.verdict = open.verdict();
        suspect.epoch = open.epoch();
        suspect.votes = open.votes();
        suspect.observers = open.observers();
        suspect.phiMilliAtVerdict = open.levelMilli();
        suspect.voters = open.uncorroborated() ? null : voters(open);
        suspect.since = open.since().truncatedTo(ChronoUnit.SECONDS).toString();
        suspect.action = decision.map(d -> d.action().name()).orElse(null);
        suspect.blockedBy =
                decision.flatMap(Decision::blockedBy).map(Reason::text).orElse(null);
        return suspect;
    }

    private static @Nullable List<SuspectStatus.Voter> voters(Case open) {
        List<SuspectStatus.Voter> counted = open.voters().stream()
                .filter(Vote::counts)
                .map(SuspectComposer::voter)
                .toList();
        return counted.isEmpty() ? null : counted;
    }

    private static SuspectStatus.Voter voter(Vote vote) {
        SuspectStatus.Voter voter = new SuspectStatus.Voter();
        voter.podUID = vote.observer();
        voter.nodeName = vote.node();
        voter.zone = vote.zone().isEmpty() ? null : vote.zone();
        return voter;
    }
}
