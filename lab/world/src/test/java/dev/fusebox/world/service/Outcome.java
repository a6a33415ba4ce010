package dev.fusebox.world.service;

import dev.fusebox.world.service.referee.Rule;
import dev.fusebox.world.service.referee.ServiceReferee;
import dev.fusebox.world.service.referee.Violation;
import java.util.List;
import java.util.function.Consumer;

/**
 * What a story has shown.
 *
 * @param failedRequests the sum over its Services
 * @param seconds the length of the run
 * @param quorumSecondsGained how much longer the service has had its quorum than its twin
 * @param quorumsAfterLongestDelay see {@link ServiceReferee#quorumsAfterLongestDelay}
 */
record Outcome(
        Story story,
        List<Violation> violations,
        int repairs,
        int marks,
        int failedRequests,
        int twinsFailedRequests,
        int seconds,
        int quorumSecondsGained,
        int quorumsAfterLongestDelay,
        boolean leftAHungStart,
        boolean excusedByAFurtherHang) {

    /** Plays the story with Fusebox, then for as long without it, and passes on both timelines. */
    static Outcome of(Story story, Consumer<String> timelines) {
        try (ServiceRun run = new ServiceRun(story, true);
                ServiceRun twin = new ServiceRun(story, false)) {
            ServiceReferee referee = new ServiceReferee(run.service);
            try {
                run.runUntilSettled(referee::isWaiting);
                twin.runUntil(run.second());
            } catch (RuntimeException | AssertionError defect) {
                throw new AssertionError(story + run.timeline(), defect);
            }
            boolean excused = referee.compareRequests(twin.service, run.failedByHangsThatMissed(twin));
            int quorumSecondsGained = run.secondsWithQuorum() - twin.secondsWithQuorum();
            referee.compareEnds(twin.service, quorumSecondsGained);
            timelines.accept("without Fusebox:" + twin.timeline() + "\nwith Fusebox:" + run.timeline());
            return new Outcome(
                    story,
                    referee.violations(twin::hadQuorumAt),
                    referee.repairs(),
                    referee.marks(),
                    run.failedRequests(),
                    twin.failedRequests(),
                    run.second(),
                    quorumSecondsGained,
                    referee.quorumsAfterLongestDelay(),
                    referee.leftAHungStart(),
                    excused);
        }
    }

    boolean faresWorse() {
        return breaks(Rule.FAILS_REQUESTS) || breaks(Rule.LOSES_QUORUM_TIME) || breaks(Rule.STAYS_DOWN);
    }

    boolean breaks(Rule rule) {
        return violations.stream().anyMatch(violation -> violation.rule() == rule);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(
                "seed %d: %s%n  %s%n  %d repairs and %d marks in %d s; %d failed requests, and %d in the twin"
                        .formatted(
                                story.seed(),
                                story.faults(),
                                story.spec(),
                                repairs,
                                marks,
                                seconds,
                                failedRequests,
                                twinsFailedRequests));
        violations.forEach(violation -> text.append("\n  ").append(violation));
        return text.toString();
    }
}
