package dev.fusebox.operator.workload;

import static dev.fusebox.operator.workload.WorkloadAdapter.has;
import static dev.fusebox.operator.workload.WorkloadAdapter.lists;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.facts.WorkloadState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Job, or the template of one. */
record JobAdapter(JsonNode object) implements WorkloadAdapter {
    private static final int DEFAULT_BACKOFF_LIMIT = 6;

    /** The Job's controller waits this long after a failed pod, and twice as long after each further one. */
    private static final long FIRST_DELAY_SECONDS = 10;

    private static final long LONGEST_DELAY_SECONDS = 600;

    /** A limit, and the reason with which the Job fails beyond it. That is empty if only one index is given up. */
    record Failure(String reason, ReplacementLimit limit) {}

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

    /** A Job with more completions than parallelism runs fewer pods at its end. */
    @Override
    public List<Role> roles() {
        int left = spec().path("completions").asInt()
                - object.at("/status/succeeded").asInt();
        int running = pods().orElse(Math.min(spec().path("parallelism").asInt(1), left));
        return List.of(new Role("", running, spec().at("/template/metadata/labels"), ""));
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
        return firstRule(rule -> matchesExit(rule, container, exitCode));
    }

    private JsonNode firstRule(Predicate<JsonNode> matches) {
        return spec().at("/podFailurePolicy/rules")
                .valueStream()
                .filter(matches)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static boolean matchesExit(JsonNode rule, String container, int exitCode) {
        JsonNode codes = rule.path("onExitCodes");
        return codes.isObject()
                && codes.path("containerName").asText(container).equals(container)
                && lists(codes.path("values"), exitCode)
                        == codes.path("operator").asText().equals("In");
    }

    /** A JobSet is stored with an empty status, which its Job defaults to True. */
    private static boolean matchesDisruption(JsonNode rule) {
        return rule.path("onPodConditions")
                .valueStream()
                .anyMatch(each -> each.path("type").asText().equals("DisruptionTarget")
                        && List.of("", "True").contains(each.path("status").asText()));
    }

    @Override
    public Stream<ReplacementLimit> replacementLimits(String role, String container) {
        return failuresByReplacement(container).map(Failure::limit);
    }

    @Override
    public OptionalLong failuresSurvived(String role, String container) {
        return failuresByFault(container)
                .mapToLong(failure -> failure.limit().survived())
                .min();
    }

    /**
     * Without a limit for each index, all pods share one count, which a pod's success resets. The status shows that
     * count only in part, because it omits the failures that the podFailurePolicy ignores.
     */
    @Override
    public long delaySeconds(String role, String container, IndexFailures earlier) {
        JsonNode status = object.path("status");
        int lacking = status.path("active").asInt(Integer.MAX_VALUE) < pods().orElse(0) ? 1 : 0;
        int shared = status.path("succeeded").asInt() > 0 ? 0 : spentRetries() - lacking;
        int doublings = sharesDelay(role) ? Math.max(0, shared) : earlier.all();
        return (long) Math.min(LONGEST_DELAY_SECONDS, Math.scalb((double) FIRST_DELAY_SECONDS, doublings));
    }

    @Override
    public boolean sharesDelay(String role) {
        return !spec().has("backoffLimitPerIndex");
    }

    @Override
    public int spentRetries() {
        return spec().has("backoffLimitPerIndex")
                ? 0
                : object.at("/status/failed").asInt();
    }

    @Override
    public JsonNode roleSpec(String role) {
        return spec();
    }

    /** A pod on a dead node has no exit code, and one on a live node has that of a signal. */
    Stream<Failure> failuresByReplacement(String container) {
        Stream<JsonNode> onLiveNode = ReplacementLimit.EXIT_CODES.stream()
                .map(code -> firstRule(rule -> matchesDisruption(rule) || matchesExit(rule, container, code)));
        return Stream.concat(Stream.of(firstRule(JobAdapter::matchesDisruption)), onLiveNode)
                .flatMap(this::failuresUnder);
    }

    /**
     * A pod that its node has refused has no exit code, so it matches no rule. Under restartPolicy OnFailure, the Job
     * fails with the container restart that reaches backoffLimit.
     */
    Stream<Failure> failuresByFault(String container) {
        if (spec().at("/template/spec/restartPolicy").asText().equals("OnFailure")) {
            int restarts = spec().path("backoffLimit").asInt(DEFAULT_BACKOFF_LIMIT);
            return Stream.of(failure("BackoffLimitExceeded", Math.max(0, restarts - 1), "counts against backoffLimit"));
        }
        return Stream.concat(countedFailures(), failuresUnder(ruleFor(container, ReplacementLimit.KILLED)));
    }

    private Stream<Failure> failuresUnder(JsonNode rule) {
        return switch (rule.path("action").asText()) {
            case "Ignore" -> Stream.empty();
            case "FailJob" -> Stream.of(failure("PodFailurePolicy", 0, "matches a rule FailJob"));
            case "FailIndex" -> Stream.of(failure(reasonOfFailedIndex(), 0, "matches a rule FailIndex"));
            default -> countedFailures();
        };
    }

    private Stream<Failure> countedFailures() {
        JsonNode perIndex = spec().path("backoffLimitPerIndex");
        int total = spec().path("backoffLimit").asInt(perIndex.isNumber() ? Integer.MAX_VALUE : DEFAULT_BACKOFF_LIMIT);
        return Stream.of(
                        failure("BackoffLimitExceeded", total, "counts against backoffLimit"),
                        failure(
                                reasonOfFailedIndex(),
                                perIndex.asInt(Integer.MAX_VALUE),
                                "counts against backoffLimitPerIndex"))
                .filter(failure -> failure.limit().survived() < Integer.MAX_VALUE);
    }

    private String reasonOfFailedIndex() {
        return isZero("maxFailedIndexes") ? "MaxFailedIndexesExceeded" : "";
    }

    private static Failure failure(String reason, int survived, String effect) {
        String why = "A replaced pod " + effect + ". With restartPolicy Never, begin the Job's podFailurePolicy with"
                + " the rule {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}.";
        return new Failure(reason, new ReplacementLimit(survived, why));
    }

    @Override
    public boolean allowsRetry(String role, String container) {
        return reasonWithoutRetry(role, container).isEmpty();
    }

    /** Returns the reason with which the Job fails, at once or in the end, if it retries no failed pod. */
    Optional<String> reasonWithoutRetry(String role, String container) {
        boolean allAreFatal = IntStream.rangeClosed(1, 255).allMatch(code -> isFatal(role, container, code));
        if (allAreFatal && ruleFor(container, 1).path("action").asText().equals("FailJob")) {
            return Optional.of("PodFailurePolicy");
        }
        return reasonAtFirstFailure()
                .or(() -> Optional.of(isZero("maxFailedIndexes") ? "MaxFailedIndexesExceeded" : "FailedIndexes")
                        .filter(_ -> allAreFatal || isZero("backoffLimitPerIndex")));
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
