package dev.fusebox.operator.forecast.replica;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.forecast.job.JobForecaster;
import dev.fusebox.operator.forecast.setup.Consequence;
import dev.fusebox.operator.forecast.setup.GroupSetUp;
import dev.fusebox.operator.forecast.setup.Suggestions;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Rehearsal.Scene;
import java.util.Optional;

/**
 * Forecasts the faults of one replica of a model server that runs without {@code fusebox-run}. Its user wants to know
 * when requests stop going to the replica, and whether it returns without a person. Pure.
 *
 * @param job forecasts the group as a job. That result stands where the spec asks for more than a notification, as by
 *     podAction, unless {@code remediation.replace} takes precedence
 */
public record ReplicaForecaster(JobForecaster job, GroupSpec spec, GroupSetUp setUp) {
    private static final String LEAVES = "The replica leaves its Service while its server waits for that pod.";

    public Forecast of(Fault fault) {
        Forecast asJob = job.of(fault);
        Optional<Consequence> notified = switch (fault) {
            case CRASH, DRAIN ->
                Optional.of(new Consequence(
                        Outcome.NOTIFY,
                        "The replica leaves its Service. The rest is up to the pod's controller.",
                        asJob.improve()));
            case FROZEN_POD -> Optional.of(frozenPod());
            case LOST_NODE -> Optional.of(lostNode());
            case HANG, BAD_NODE -> Optional.empty();
        };
        return notified.filter(own ->
                        asJob.outcome() == Outcome.NOTIFY || (fault == Fault.LOST_NODE && replaces(Scene.LOST_NODE)))
                .map(own -> own.of(fault, asJob.noticed()))
                .orElse(asJob);
    }

    /** The outcome promises no new pod, because a frozen leader and an idle replica get none. */
    private Consequence frozenPod() {
        String repair =
                replaces(Scene.FROZEN_POD) ? " If that lasts as long as its last load took, Fusebox replaces it." : "";
        return new Consequence(Outcome.NOTIFY, LEAVES + repair + " A frozen leader is left to its own probes.");
    }

    /** No agent can make a pod unready whose kubelet is gone, so only the mark takes a lost leader out early. */
    private Consequence lostNode() {
        Optional<String> marked = Optional.of(" A lost leader leaves it at once.")
                .filter(_ -> job.rules().marks(Scene.LOST_NODE));
        if (!replaces(Scene.LOST_NODE)) {
            return new Consequence(
                    Outcome.WAIT,
                    LEAVES + marked.orElse(" A lost leader gets requests for about 50 s, until Kubernetes notices.")
                            + " The replica does not return until its node does, or a person removes the node.",
                    Suggestions.replace(spec, setUp, obstacle(Scene.LOST_NODE)));
        }
        String follows = setUp.nodes() == 1
                ? "All pods share that node. New ones come after about 6 minutes, once Kubernetes evicts them."
                : LEAVES + marked.orElse(" A lost leader gets requests for up to 20 s, until Fusebox evicts it.")
                        + " After about a minute, new pods load the model by themselves.";
        return job.replaced(follows).unless(job.tiedToNode());
    }

    private boolean replaces(Scene scene) {
        return setUp.isReplaceable(spec) && spec.reformsAutomatically() && job.acts(obstacle(scene));
    }

    private Optional<Reason> obstacle(Scene scene) {
        return job.rules().againstReplacing(scene).or(setUp.evictions()::obstacle);
    }
}
