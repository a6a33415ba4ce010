package dev.fusebox.operator.workload;

import static dev.fusebox.operator.workload.WorkloadAdapter.has;
import static dev.fusebox.operator.workload.WorkloadAdapter.lists;
import static dev.fusebox.operator.workload.WorkloadAdapter.named;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.WorkloadState;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A JobSet, also that of a TrainJob. Its roles are its replicated jobs. */
record JobSetAdapter(JsonNode object) implements WorkloadAdapter {
    private static final String TRAIN_JOB_STEP = "trainer.kubeflow.org/trainjob-ancestor-step";

    @Override
    public Membership membership(Workload workload) {
        return Role.membership(workload, members(), jobs().size());
    }

    private List<Role> members() {
        return Role.together(roles(), role -> job(role.name()).pods().isPresent() && !isInitializer(role.name()));
    }

    @Override
    public List<Role> roles() {
        return jobs().valueStream().map(this::role).toList();
    }

    private Role role(JsonNode replicated) {
        String name = replicated.path("name").asText();
        boolean inOrder =
                object.at("/spec/startupPolicy/startupPolicyOrder").asText().equals("InOrder");
        return new Role(
                name,
                (long) Membership.replicas(replicated) * job(name).pods().orElse(0),
                replicated.at("/template/spec/template/metadata/labels"),
                inOrder ? name : replicated.path("dependsOn").valueStream().collect(Collectors.toSet()));
    }

    private boolean isInitializer(String role) {
        return job(role)
                .object()
                .at("/metadata/labels")
                .path(TRAIN_JOB_STEP)
                .asText()
                .endsWith("initializer");
    }

    @Override
    public WorkloadState state() {
        if (has(object, "Failed")) {
            return WorkloadState.FAILED;
        }
        if (has(object, "Completed")) {
            return WorkloadState.FINISHED;
        }
        return object.at("/spec/suspend").asBoolean() ? WorkloadState.SUSPENDED : WorkloadState.RUNNING;
    }

    @Override
    public boolean endsAlone(String role) {
        JsonNode policy = object.at("/spec/successPolicy");
        boolean severalJobs = members().size() > 1 || Membership.replicas(named(jobs(), role)) > 1;
        return job(role).endsAlone(role)
                || (policy.path("operator").asText().equals("Any") && targets(policy, role) && severalJobs)
                || needsOnlySome(role, name -> targets(policy, name))
                || jobs().valueStream()
                        .anyMatch(later -> needsOnlySome(
                                role,
                                name -> named(later.path("dependsOn"), name)
                                        .path("status")
                                        .asText()
                                        .equals("Complete")));
    }

    @Override
    public boolean failsAlone(String role) {
        return job(role).failsAlone(role);
    }

    private boolean needsOnlySome(String role, Predicate<String> needs) {
        return needs.test(role) && !members().stream().map(Role::name).allMatch(needs);
    }

    /** A JobSet that restarts after FailJob for nearly every code only wants all ranks to start again. */
    @Override
    public boolean isFatal(String role, String container, int exitCode) {
        JobAdapter job = job(role);
        return job.isFatal(role, container, exitCode)
                && (!restartsAfter(role, "PodFailurePolicy", 1)
                        || job.ruleFor(container, exitCode)
                                .at("/onExitCodes/operator")
                                .asText()
                                .equals("In"));
    }

    @Override
    public boolean recreatesAllPods(String role) {
        return !object.at("/spec/failurePolicy/restartStrategy").asText().equals("InPlaceRestart")
                && job(role)
                        .reasonAtFirstFailure()
                        .filter(reason -> restartsAfter(role, reason, 1))
                        .isPresent();
    }

    @Override
    public boolean allowsRetry(String role, String container) {
        boolean hasRestarts = object.at("/spec/failurePolicy/maxRestarts").asInt() > 0;
        return job(role)
                .reasonWithoutRetry(role, container)
                .map(reason -> actionsAfter(role, reason).stream()
                        .anyMatch(action -> isFreeRestart(action) || (hasRestarts && action.startsWith("Restart"))))
                .orElse(true);
    }

    @Override
    public Stream<ReplacementLimit> replacementLimits(String role, String container) {
        return job(role).failuresByReplacement(container).flatMap(failure -> limitsAfter(role, failure));
    }

    @Override
    public OptionalLong failuresSurvived(String role, String container) {
        return job(role)
                .failuresByFault(container)
                .flatMap(failure -> limitsAfter(role, failure))
                .mapToLong(ReplacementLimit::survived)
                .min();
    }

    /** When an eviction fails the Job, the JobSet creates new Jobs at once. The status of its Jobs is not read. */
    @Override
    public long delaySeconds(String role, String container, IndexFailures earlier) {
        JobAdapter job = job(role);
        return job.failuresByReplacement(container)
                        .anyMatch(failure -> failure.limit().survived() == 0)
                ? 0
                : job.delaySeconds(role, container, earlier);
    }

    @Override
    public boolean sharesDelay(String role) {
        return job(role).sharesDelay(role);
    }

    private Stream<ReplacementLimit> limitsAfter(String role, JobAdapter.Failure failure) {
        return failure.reason().isEmpty()
                ? Stream.of(failure.limit())
                : limitsAfter(actionsAfter(role, failure.reason()), failure.limit());
    }

    private Stream<ReplacementLimit> limitsAfter(List<String> actions, ReplacementLimit ofJob) {
        long runs = object.at("/spec/failurePolicy/maxRestarts").asLong() + 1;
        String doubt = actions.size() > 1 ? " This is the worst case of onJobFailureMessagePatterns." : "";
        return actions.stream()
                .filter(action -> !isFreeRestart(action))
                .map(action -> action.startsWith("Restart")
                        ? new ReplacementLimit(
                                (ofJob.survived() + 1) * runs - 1,
                                ofJob.why() + " Or raise failurePolicy.maxRestarts." + doubt)
                        : new ReplacementLimit(ofJob.survived(), ofJob.why() + doubt));
    }

    @Override
    public int spentRetries() {
        return object.at("/status/restartsCountTowardsMax").asInt();
    }

    @Override
    public boolean hasSpareRestart(String role) {
        return recreatesAllPods(role)
                && restartsAfter(role, job(role).reasonAtFirstFailure().orElseThrow(), 2);
    }

    @Override
    public JsonNode roleSpec(String role) {
        return named(jobs(), role);
    }

    /** Returns what the JobSet may do. A Job's message is not known ahead, so a rule with patterns may not apply. */
    private List<String> actionsAfter(String role, String reason) {
        List<String> actions = new ArrayList<>();
        for (JsonNode rule : object.at("/spec/failurePolicy/rules")) {
            JsonNode reasons = rule.path("onJobFailureReasons");
            if (targets(rule, role) && (reasons.isEmpty() || lists(reasons, reason))) {
                actions.add(rule.path("action").asText());
                if (rule.path("onJobFailureMessagePatterns").isEmpty()) {
                    return actions;
                }
            }
        }
        actions.add("RestartJobSet");
        return actions;
    }

    private static boolean isFreeRestart(String action) {
        return action.endsWith("IgnoreMaxRestarts");
    }

    /** Returns whether all Jobs are sure to restart so many times. The action RestartJob restarts only one. */
    private boolean restartsAfter(String role, String reason, int times) {
        boolean hasRestarts = spentRetries() + times
                <= object.at("/spec/failurePolicy/maxRestarts").asInt();
        return actionsAfter(role, reason).stream()
                .allMatch(action -> action.startsWith("RestartJobSet") && (hasRestarts || isFreeRestart(action)));
    }

    private static boolean targets(JsonNode policy, String role) {
        return policy.path("targetReplicatedJobs").isEmpty() || lists(policy.path("targetReplicatedJobs"), role);
    }

    private JobAdapter job(String role) {
        return new JobAdapter(named(jobs(), role).path("template"));
    }

    private JsonNode jobs() {
        return object.at("/spec/replicatedJobs");
    }
}
