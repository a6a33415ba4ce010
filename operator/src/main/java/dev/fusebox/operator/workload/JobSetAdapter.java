package dev.fusebox.operator.workload;

import static dev.fusebox.operator.workload.WorkloadAdapter.has;
import static dev.fusebox.operator.workload.WorkloadAdapter.lists;
import static dev.fusebox.operator.workload.WorkloadAdapter.named;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.roster.WorkloadState;
import java.util.List;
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
        return Role.together(
                jobs().valueStream().map(this::role).toList(),
                role -> job(role.name()).pods().isPresent() && !isInitializer(role.name()));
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
                        .anyMatch(later -> needsOnlySome(role, name -> named(later.path("dependsOn"), name)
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
    public boolean allowsRetry(String role) {
        return job(role).allowsRetry(role)
                || object.at("/spec/failurePolicy/maxRestarts").asInt() > 0
                || recreatesAllPods(role);
    }

    @Override
    public Stream<ReplacementLimit> replacementLimits(String role, String container) {
        long runs = object.at("/spec/failurePolicy/maxRestarts").asLong() + 1;
        return job(role).failuresByReplacement(container).flatMap(failure -> {
            ReplacementLimit ofJob = failure.limit();
            String action = actionAfter(role, failure.reason());
            if (failure.reason().isEmpty() || !action.startsWith("Restart")) {
                return Stream.of(ofJob);
            }
            return action.endsWith("IgnoreMaxRestarts")
                    ? Stream.<ReplacementLimit>empty()
                    : Stream.of(new ReplacementLimit(
                            (ofJob.survived() + 1) * runs - 1, ofJob.why() + " Or raise failurePolicy.maxRestarts."));
        });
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

    private String actionAfter(String role, String reason) {
        return object.at("/spec/failurePolicy/rules")
                .valueStream()
                .filter(rule -> targets(rule, role)
                        && (rule.path("onJobFailureReasons").isEmpty()
                                || lists(rule.path("onJobFailureReasons"), reason)))
                .map(rule -> rule.path("action").asText())
                .findFirst()
                .orElse("RestartJobSet");
    }

    private boolean restartsAfter(String role, String reason, int times) {
        String action = actionAfter(role, reason);
        return action.equals("RestartJobSetAndIgnoreMaxRestarts")
                || (action.equals("RestartJobSet")
                        && spentRetries() + times
                                <= object.at("/spec/failurePolicy/maxRestarts").asInt());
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
