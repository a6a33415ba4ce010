package dev.fusebox.operator.facts;

import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.List;
import java.util.Optional;

/**
 * What {@code fusebox-run} has found out about the command that it wraps. Only it reads the command line and sees the
 * command's variables, so the operator believes it.
 *
 * @param needsRank whether only Fusebox can give the command its rank
 * @param startsAlone whether the command steps aside by itself in a pod that never reaches the operator
 */
public record RankReport(boolean needsRank, boolean startsAlone) {
    /**
     * Reads the reports of one pod; empty if there are none. A supervisor of 0.6.0 says only whether its command starts
     * alone. When it does not, the command is taken to need its rank, because otherwise several could run as rank 0.
     */
    public static Optional<RankReport> of(List<SupervisorReport> reports) {
        if (reports.isEmpty()) {
            return Optional.empty();
        }
        List<SupervisorOptions> options =
                reports.stream().map(SupervisorReport::getOptions).toList();
        boolean startsAlone = options.stream().anyMatch(one -> one.getFenceBoundMilliseconds() != 0);
        boolean needsRank = options.stream()
                .filter(SupervisorOptions::hasNeedsRank)
                .map(SupervisorOptions::getNeedsRank)
                .reduce(Boolean::logicalOr)
                .orElse(!startsAlone);
        return Optional.of(new RankReport(needsRank, startsAlone));
    }
}
