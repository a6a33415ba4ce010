package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NewPodRules;
import dev.fusebox.operator.facts.NewPodRules.Placement;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadState;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The workload of a story. By default it is a Job that replaces single pods, and survives any number of evictions. */
final class StoryWorkload {
    String apiVersion = "v1";
    String kind = "Job";
    boolean wrapsCommands = true;
    int size = 3;
    WorkloadState state = WorkloadState.RUNNING;
    Optional<RunRules.NoGroup> noGroup = Optional.empty();
    boolean needsRanks;
    boolean hasBuiltInProfile;
    boolean watchedOnly;
    boolean forbidsRetry;
    boolean numbersPods = true;
    boolean holdsUpPeers;
    boolean failsAlone;
    boolean recreatesAllPods;
    boolean hasSpareRestart;
    boolean followsPeers;
    long evictionsLeft = Long.MAX_VALUE;
    long failuresLeft = Long.MAX_VALUE;
    long delaySeconds;
    Placement placement = Placement.FREE;
    final Set<Integer> fatalCodes = new HashSet<>();

    RunRules rules() {
        return new RunRules(
                noGroup,
                size,
                state,
                watchedOnly,
                forbidsRetry,
                holdsUpPeers,
                false,
                failsAlone,
                Set.copyOf(fatalCodes),
                recreatesAllPods,
                new NewPodRules(evictionsLeft, failuresLeft, hasSpareRestart, placement, delaySeconds, false),
                Optional.empty());
    }
}
