package dev.fusebox.operator.forecast;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.forecast.job.JobForecaster;
import dev.fusebox.operator.forecast.replica.ReplicaForecaster;
import dev.fusebox.operator.forecast.service.ServiceForecaster;
import dev.fusebox.operator.forecast.service.ServiceRepairs;
import dev.fusebox.operator.forecast.setup.Consequence;
import dev.fusebox.operator.forecast.setup.GroupSetUp;
import dev.fusebox.operator.forecast.setup.GroupSetUp.Wrapping;
import dev.fusebox.operator.forecast.setup.ObservedWork;
import dev.fusebox.operator.health.model.Protection.BlockedRepair;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.rules.Rehearsal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Has a group's faults predicted by the forecaster for its type. A recovery is promised only once a pod has reported.
 * Pure.
 *
 * @param spec of a group whose type is known
 */
record GroupForecast(GroupSpec spec, GroupSetUp setUp, Rehearsal rules, ObservedWork work) {
    /** Returns one forecast for each {@link Fault}, in the order of that enum. */
    List<Forecast> all() {
        JobForecaster job = new JobForecaster(spec, setUp, rules, work);
        Function<Fault, Forecast> ofType = switch (spec.type().orElseThrow()) {
            case CLUSTERED_SERVICE -> new ServiceForecaster(job, spec, setUp, repairs())::of;
            case DISTRIBUTED_JOB -> job::of;
            case MODEL_REPLICA -> new ReplicaForecaster(job, spec, setUp)::of;
        };
        return Stream.of(Fault.values()).map(ofType).map(this::onceStarted).toList();
    }

    /**
     * Returns the repairs that a service's spec asks for, but that the rules would never allow. When the group lacks
     * agents or members, none is listed, because the user has to solve that problem first.
     */
    List<BlockedRepair> blockedRepairs() {
        boolean forms = setUp.wrapping() != Wrapping.NO_AGENT && setUp.pods() >= spec.minMembers();
        return spec.isService() && forms ? repairs().blocked() : List.of();
    }

    private ServiceRepairs repairs() {
        return new ServiceRepairs(spec, setUp, rules);
    }

    /** When no pod has reported yet, replaces the promise of a recovery by the outcome Unknown. */
    private Forecast onceStarted(Forecast forecast) {
        return forecast.outcome().recovers() && !setUp.reports().started()
                ? Consequence.unknown("No pod has reported yet. Check again when the job runs.", "")
                        .of(forecast.fault(), JobForecaster.UNKNOWN)
                : forecast;
    }
}
