package dev.fusebox.operator.workload;

import static dev.fusebox.operator.workload.WorkloadAdapter.has;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.facts.LabelRequirement.Operator;
import dev.fusebox.operator.facts.WorkloadState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A job of Kubeflow's training operator or MPI operator. Its roles are its replica types, in lower case. */
record KubeflowAdapter(WorkloadKind kind, JsonNode object) implements WorkloadAdapter {
    /** Under restartPolicy ExitCode, only the codes of signals are retried. */
    private static final int FIRST_SIGNAL_CODE = 128;

    @Override
    public Membership membership(Workload workload) {
        Selector all = Selector.of(workload.key().labels());
        return kind == WorkloadKind.MPI_JOB || kind == WorkloadKind.MPI_JOB_V1
                ? Membership.sized(
                        all.and(kind.roleLabel(), Operator.IN, List.of("worker")),
                        Membership.replicas(replicaSpec("worker")))
                : Membership.sized(all, Role.size(roles()));
    }

    @Override
    public List<Role> roles() {
        return replicaSpecs()
                .map(each -> new Role(
                        each.getKey().toLowerCase(Locale.ROOT),
                        Membership.replicas(each.getValue()),
                        each.getValue().at("/template/metadata/labels"),
                        ""))
                .toList();
    }

    @Override
    public WorkloadState state() {
        if (has(object, "Failed")) {
            return WorkloadState.FAILED;
        }
        if (has(object, "Succeeded")) {
            return WorkloadState.FINISHED;
        }
        return object.at("/spec/runPolicy/suspend").asBoolean() ? WorkloadState.SUSPENDED : WorkloadState.RUNNING;
    }

    /** Without a master, an elastic job succeeds with its first worker. */
    @Override
    public boolean endsAlone(String role) {
        return role.equals("master")
                || (replicaSpec("master").isMissingNode() && object.path("spec").has("elasticPolicy"));
    }

    @Override
    public boolean isFatal(String role, String container, int exitCode) {
        return restartPolicy(role).equals("ExitCode") && exitCode < FIRST_SIGNAL_CODE;
    }

    @Override
    public boolean allowsRetry(String role, String container) {
        return object.at("/spec/elasticPolicy/maxRestarts").asInt() > 0
                || (!restartPolicy(role).equals("Never")
                        && object.at("/spec/runPolicy/backoffLimit").asInt(1) > 0);
    }

    /** An evicted pod has the phase Failed before it is gone. */
    @Override
    public Stream<ReplacementLimit> replacementLimits(String role, String container) {
        if (restartPolicy(role).equals("Never")) {
            return Stream.of(
                    new ReplacementLimit(0, "Under restartPolicy Never, an evicted pod fails the job. Use OnFailure."));
        }
        return object.at("/spec/runPolicy/backoffLimit").asInt(1) == 0
                ? Stream.of(new ReplacementLimit(0, "Its runPolicy.backoffLimit allows no failed pod. Raise it."))
                : Stream.empty();
    }

    /** The job fails with the container restart that reaches backoffLimit. */
    @Override
    public OptionalLong failuresSurvived(String role, String container) {
        if (restartPolicy(role).equals("Never")) {
            return OptionalLong.of(0);
        }
        JsonNode limit = object.at("/spec/runPolicy/backoffLimit");
        return limit.isNumber() ? OptionalLong.of(Math.max(0, limit.asLong() - 1)) : OptionalLong.empty();
    }

    /** The workers' init container waits for the master's Service, which hides an unready pod. */
    @Override
    public boolean holdsUpPeers(String role, Workload workload) {
        return role.equals("master");
    }

    @Override
    public boolean isWatchedOnly() {
        return kind != WorkloadKind.PYTORCH_JOB;
    }

    @Override
    public JsonNode roleSpec(String role) {
        return replicaSpec(role);
    }

    private String restartPolicy(String role) {
        return replicaSpec(role).path("restartPolicy").asText();
    }

    private JsonNode replicaSpec(String role) {
        return replicaSpecs()
                .filter(each -> each.getKey().equalsIgnoreCase(role))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private Stream<Map.Entry<String, JsonNode>> replicaSpecs() {
        return object.path("spec")
                .propertyStream()
                .filter(field -> field.getKey().endsWith("ReplicaSpecs"))
                .flatMap(field -> field.getValue().propertyStream());
    }
}
