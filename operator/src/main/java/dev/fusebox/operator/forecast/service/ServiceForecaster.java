package dev.fusebox.operator.forecast.service;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.forecast.job.JobForecaster;
import dev.fusebox.operator.forecast.setup.Consequence;
import dev.fusebox.operator.forecast.setup.GroupSetUp;
import dev.fusebox.operator.forecast.setup.GroupSetUp.Wrapping;
import dev.fusebox.operator.forecast.setup.Suggestions;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.proto.v1.Fate;

/**
 * Predicts what each kind of fault would do to a clustered service, such as a replicated database, for
 * {@code status.protection}. Unlike a job, a service goes on without a failed member. So each forecast has two parts:
 * what happens to the other members, which the spec's {@code fate} sets, and how the failed member is repaired. Pure.
 *
 * @param job the forecaster for jobs, which supplies what is the same for both, such as when a fault is noticed
 * @param repairs predicts the repair of the failed member
 */
public record ServiceForecaster(JobForecaster job, GroupSpec spec, GroupSetUp setUp, ServiceRepairs repairs) {
    private static final Consequence NO_AGENT =
            new Consequence(Outcome.UNNOTICED, "No pod has an agent, so Fusebox does nothing.", Suggestions.INJECT);
    private static final Consequence TOO_FEW =
            new Consequence(Outcome.UNNOTICED, "The group cannot form, because it has fewer members than minMembers.");
    private static final Consequence UNCHECKED_HANG = new Consequence(
            Outcome.REPORT,
            "It is reported if the traffic shows it. Without an application check, podAction does not apply.",
            Suggestions.CHECK_APPLICATION);
    private static final Consequence ONE_NODE = new Consequence(
            Outcome.REPORT, "All pods share that node, so no member is left to confirm its loss.", Suggestions.SPREAD);
    private static final Consequence UNSEEN_BAD_NODE =
            new Consequence(Outcome.UNNOTICED, "Without remediation.nodeConditions, only the pod counts as failed.");

    public Forecast of(Fault fault) {
        if (setUp.wrapping() == Wrapping.NO_AGENT) {
            return NO_AGENT.of(fault, JobForecaster.NEVER);
        }
        if (setUp.pods() < setUp.minMembers()) {
            return TOO_FEW.of(fault, JobForecaster.NEVER);
        }
        Forecast ofJob = job.of(fault);
        return switch (fault) {
            // When a container with devices can crash unwatched, the job's forecast warns of that, and applies here
            // too.
            case CRASH -> setUp.devicesUnwatched() ? ofJob : crash().of(fault, ofJob.noticed());
            case HANG -> hang(ofJob);
            case FROZEN_POD -> withoutMember().then(repairs.frozenPod()).of(fault, ofJob.noticed());
            case LOST_NODE ->
                (setUp.nodes() == 1 ? ONE_NODE : withoutMember().then(repairs.lostNode())).of(fault, ofJob.noticed());
            case BAD_NODE ->
                spec.remediation().nodeConditions().isEmpty()
                        ? UNSEEN_BAD_NODE.of(fault, JobForecaster.NEVER)
                        : withoutMember().then(repairs.badNode()).of(fault, "by nodeConditions");
            case DRAIN ->
                notified().and("The rest is up to the pod's controller.").of(fault, ofJob.noticed());
        };
    }

    /**
     * When a server crashes, its peers still reach its agent. So the repair that the spec sets in {@code podAction}
     * applies only if that agent itself reports the failure, and the forecast promises it only once the health check
     * that the agent runs against the server (the application check) is known to work.
     */
    private Consequence crash() {
        Consequence burn = burn();
        if (burn.outcome().recovers()) {
            return burn;
        }
        Consequence restarted = burn.and("The kubelet restarts the container.");
        if (spec.application().isEmpty()) {
            return restarted.then(new Consequence(
                    Outcome.REPORT,
                    "Without an application check or a lifeline, podAction does not apply.",
                    Suggestions.CHECK_APPLICATION));
        }
        return restarted.then(
                setUp.reports().checksPassed()
                        ? repairs.crash()
                        : Consequence.unknown(JobForecaster.CHECK_NOT_PASSED, ""));
    }

    /**
     * When the agents have a working application check, a hang fails it, and podAction applies. Otherwise the hang is
     * noticed only as it would be in a job, and the hung member is not repaired.
     */
    private Forecast hang(Forecast ofJob) {
        if (spec.application().filter(setUp.reports()::seeHangsBy).isPresent()
                && setUp.reports().checksPassed()) {
            Consequence burn = burn();
            return (burn.outcome().recovers() ? burn : burn.then(repairs.hang())).of(Fault.HANG, ofJob.noticed());
        }
        return switch (ofJob.outcome()) {
            case UNKNOWN -> ofJob;
            case REPORT -> uncheckedHang().of(Fault.HANG, ofJob.noticed());
            // Any other outcome means that a limit on hangs declares a failure, so the spec's fate applies.
            default -> burn().of(Fault.HANG, ofJob.noticed());
        };
    }

    private Consequence uncheckedHang() {
        return spec.application()
                .filter(check -> !setUp.reports().seeHangsBy(check))
                .map(check -> new Consequence(
                        Outcome.REPORT,
                        "It is reported if the traffic shows it. The check only connects, which a hung server passes.",
                        check.getTcpExpectCount() == 0 ? Suggestions.EXPECT_ANSWER : Suggestions.RENEW_AGENTS))
                .orElse(UNCHECKED_HANG);
    }

    /** Returns what the spec's {@code fate} does to the members once a failure has been declared, which is a burn. */
    private Consequence burn() {
        Consequence ofJob = job.burn();
        return switch (ofJob.outcome()) {
            case RESTART -> new Consequence(Outcome.RESTART, "The members restart in place.");
            case REPLACE -> new Consequence(Outcome.REPLACE, "Fusebox evicts the other members.");
            case UNKNOWN -> ofJob;
            default -> notified();
        };
    }

    /**
     * Returns what happens to the other members when one has become unreachable. Even if they restart, the outcome is
     * not a recovery, because their restart does not bring the unreachable member back.
     */
    private Consequence withoutMember() {
        Consequence burn = burn();
        return burn.outcome().recovers() ? new Consequence(Outcome.NOTIFY, burn.follows()) : burn;
    }

    private Consequence notified() {
        if (setUp.pods() == 1) {
            return new Consequence(Outcome.REPORT, "There is no other member to notify.");
        }
        if (spec.fate() == Fate.NONE) {
            return new Consequence(Outcome.REPORT, "Under fate None, only the status shows it.");
        }
        return new Consequence(
                Outcome.NOTIFY,
                spec.groupReadiness() ? "The pods leave their Service." : "The other members are notified.");
    }
}
