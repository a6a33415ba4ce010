package dev.fusebox.operator.forecast;

import dev.fusebox.operator.health.ladder.Attempt;
import dev.fusebox.operator.health.ladder.Facts;
import dev.fusebox.operator.health.ladder.History;
import dev.fusebox.operator.health.ladder.Ladder;
import dev.fusebox.operator.health.ladder.Recovery;
import dev.fusebox.operator.health.ladder.Step;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks the ladder about faults that have not happened to that pod. Pure. */
record LadderQuestions(PodFact pod) {
    /** Returns whether the pod would stay if it were lost, because an eviction would end its workload. */
    boolean keepsLostPod() {
        Removal lost = new Removal(
                Removal.Ground.NO_ANSWER,
                new RemovalId(RemovalId.Kind.REPLACE, 1, RemovalId.rankOf(pod), 1),
                List.of());
        return decide(History.EMPTY, Optional.empty(), new Facts.HoldUp(Map.of(pod, lost), Map.of(), Optional.empty()))
                .orders()
                .noneMatch(order -> order.removal().isConfirmed());
    }

    /** Returns whether the pod would leave a node on which its predecessor had failed in the same way. */
    boolean leavesBadNode(Evictions evictions) {
        Set<Step> blocked = evictions.refusal().isPresent() ? Set.of(Step.NEW_POD, Step.ANOTHER_NODE) : Set.of();
        Attempt last = crash(2, Attempt.Suspect.of(pod));
        History history = History.EMPTY
                .with(crash(1, new Attempt.Suspect("", RemovalId.rankOf(pod), pod.node())))
                .with(last);
        Facts.Failed failed = new Facts.Failed(
                last, Optional.empty(), 0, false, Optional.of(new Facts.Site(pod, false, false, blocked)), 0);
        return decide(history, Optional.of(failed), Facts.HoldUp.NONE).step() == Step.ANOTHER_NODE;
    }

    /** Returns whether the new pod, which comes before another node, would use up the workload's last eviction. */
    boolean hasOneEvictionLeft() {
        return pod.command().rules().newPod().evictionsLeft() == 1;
    }

    private Recovery decide(History history, Optional<Facts.Failed> failed, Facts.HoldUp holdUp) {
        return Ladder.decide(new Facts(history, 2, Instant.EPOCH, List.of(pod), failed, holdUp, Set.of()));
    }

    private static Attempt crash(long epoch, Attempt.Suspect suspect) {
        return new Attempt(
                epoch, Instant.EPOCH, Attempt.End.FAILED, Attempt.Run.NONE, Attempt.Failure.NONE, Optional.of(suspect));
    }
}
