package dev.fusebox.operator.workload;

import static dev.fusebox.operator.workload.WorkloadAdapter.has;
import static dev.fusebox.operator.workload.WorkloadAdapter.lists;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.roster.WorkloadState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A Job, or the template of one. */
record JobAdapter(JsonNode object) implements WorkloadAdapter {
    @Override
    public Membership membership(Workload workload) {
        Selector own = Selector.in(spec());
        return pods().isPresent()
                ? Membership.sized(own, pods().getAsInt())
                : Membership.impossible(
                        own,
                        Membership.Obstacle.NOT_TOGETHER,
                        "Its pods do not all run together, because it has more completions than parallelism. Make both equal, or remove Fusebox's labels from it.");
    }

    /** Returns the number of its pods; empty if they do not all run at the same time. */
    OptionalInt pods() {
        int parallelism = spec().path("parallelism").asInt(1);
        int completions = spec().path("completions").asInt(parallelism);
        return completions <= parallelism ? OptionalInt.of(completions) : OptionalInt.empty();
    }

    @Override
    public WorkloadState state() {
        if (has(object, "Failed", "FailureTarget")) {
            return WorkloadState.FAILED;
        }
        if (has(object, "Complete", "SuccessCriteriaMet")) {
            return WorkloadState.FINISHED;
        }
        if (spec().path("suspend").asBoolean()) {
            return WorkloadState.SUSPENDED;
        }
        return object.at("/status/failedIndexes").asText().isEmpty() ? WorkloadState.RUNNING : WorkloadState.SHRUNK;
    }

    @Override
    public boolean endsAlone(String role) {
        return spec().has("successPolicy");
    }

    @Override
    public boolean failsAlone(String role) {
        return spec().has("backoffLimitPerIndex") && !isZero("maxFailedIndexes");
    }

    @Override
    public boolean isFatal(String role, String container, int exitCode) {
        return List.of("FailJob", "FailIndex")
                .contains(ruleFor(container, exitCode).path("action").asText());
    }

    /** Returns the first rule of the podFailurePolicy that matches, or a missing node. */
    JsonNode ruleFor(String container, int exitCode) {
        return spec().at("/podFailurePolicy/rules")
                .valueStream()
                .filter(rule -> {
                    JsonNode codes = rule.path("onExitCodes");
                    return codes.isObject()
                            && codes.path("containerName").asText(container).equals(container)
                            && lists(codes.path("values"), exitCode)
                                    == codes.path("operator").asText().equals("In");
                })
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    @Override
    public boolean allowsRetry(String role) {
        return !isZero("backoffLimit") && !isZero("backoffLimitPerIndex");
    }

    /** Returns the reason with which the whole Job fails at the first failure of a pod; empty if it goes on. */
    Optional<String> reasonAtFirstFailure() {
        if (isZero("backoffLimit")) {
            return Optional.of("BackoffLimitExceeded");
        }
        return isZero("backoffLimitPerIndex") && isZero("maxFailedIndexes")
                ? Optional.of("MaxFailedIndexesExceeded")
                : Optional.empty();
    }

    private boolean isZero(String limit) {
        return spec().path(limit).asInt(1) == 0;
    }

    private JsonNode spec() {
        return object.path("spec");
    }
}
