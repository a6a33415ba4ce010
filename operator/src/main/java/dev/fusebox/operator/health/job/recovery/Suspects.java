package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.PodFact;
import java.util.List;
import java.util.Optional;

/**
 * The pods whose nodes a job's failure points to. A failure has none if all pods failed, or if the program ran out of
 * memory or asked for the restart.
 *
 * @param what the failure's name in the records of these nodes
 * @param pods one for each of a few nodes. Of the two at the ends of each broken link, only one has the fault
 */
public record Suspects(NodeRecord.What what, List<PodFact> pods) {
    public static final Suspects NONE = new Suspects(NodeRecord.What.CRASH, List.of());

    /**
     * Returns the first pod that has had an error of its own. A pod at the end of a broken link may be the sound one.
     */
    public Optional<PodFact> certain() {
        return pods.stream().findFirst().filter(_ -> what != NodeRecord.What.BROKEN_LINK);
    }
}
