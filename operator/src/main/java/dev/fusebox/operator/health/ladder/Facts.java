package dev.fusebox.operator.health.ladder;

import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * All that the ladder's decision rests on.
 *
 * @param pods the job's live pods, with their workload's rules
 * @param failed how the program has ended the current epoch, once all commands have ended
 * @param forbidden the steps that the group's settings exclude
 */
public record Facts(
        History history,
        long epoch,
        Instant now,
        List<PodFact> pods,
        Optional<Failed> failed,
        HoldUp holdUp,
        Set<Step> forbidden) {
    /**
     * A failure of the program.
     *
     * @param culprit the live pod whose command has caused it, with the command's own exit code or 0
     * @param firstRestart whether that pod's container had run only one command before, and this one was not killed
     * @param site where the attempt's suspect ran; empty once a step has been taken against it
     * @param userLimit the number of failures that the user's options allow; 0 for the default
     */
    public record Failed(
            Attempt attempt,
            Optional<PodFact> culprit,
            int exitCode,
            boolean firstRestart,
            Optional<Site> site,
            int userLimit) {}

    /**
     * The pod that alone has caused a failure.
     *
     * @param listedCondition whether its node has one of the group's nodeConditions
     * @param closed whether its node takes no new pods, while another could take this one
     * @param blocked the steps that the rules or the API server have refused
     */
    public record Site(PodFact pod, boolean listedCondition, boolean closed, Set<Step> blocked) {}

    /**
     * What keeps the job from working.
     *
     * @param lost the pods that do not answer
     * @param lifeless the pods whose command restart does not get going
     * @param waiting present while commands wait for an epoch, and none may still run
     */
    public record HoldUp(Map<PodFact, Removal> lost, Map<PodFact, RemovalId> lifeless, Optional<Waiting> waiting) {
        public static final HoldUp NONE = new HoldUp(Map.of(), Map.of(), Optional.empty());
    }

    /**
     * The commands' wait for an epoch.
     *
     * @param seconds without the times in which the clock stands
     * @param hasSurvivor whether a command of the last attempt is among them
     * @param blocker a pod on a live node that would have made the program time out, as a clause
     */
    public record Waiting(long seconds, boolean hasSurvivor, Optional<String> blocker) {}

    /** Returns whether the rules of all supervised pods say so. */
    boolean allRules(Predicate<RunRules> say) {
        return pods.stream()
                .map(PodFact::command)
                .filter(CommandFact::supervised)
                .map(CommandFact::rules)
                .allMatch(say);
    }
}
