package dev.fusebox.operator.facts;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a group's pods are, and so which rules apply to them. Users do not set the type. Only {@link #of} finds it, and
 * other classes read it from {@link GroupSpec#type}.
 */
public enum GroupType {
    /** Servers that go on when one of them fails, such as a replicated database. */
    CLUSTERED_SERVICE("ClusteredService"),
    /** Commands that need each other to get on: they run under {@code fusebox-run}, or are meant to finish. */
    DISTRIBUTED_JOB("DistributedJob"),
    /** One replica of a model server without {@code fusebox-run}, as under the profile serving. */
    MODEL_REPLICA("ModelReplica");

    private final String text;

    GroupType(String text) {
        this.text = text;
    }

    /**
     * Finds the type of a group with these pods, of which there is at least one. When only some pods are meant to
     * finish, as when a backup's Job has the labels of its database, the group is still a service.
     *
     * @param supervised whether a pod has, or has had, a command under {@code fusebox-run}
     * @param mayFinish whether a pod's containers can complete without being restarted
     * @param serving whether the group has the readiness of the profile serving
     */
    public static <P> GroupType of(
            Collection<P> pods, Predicate<P> supervised, Predicate<P> mayFinish, boolean serving) {
        if (pods.stream().anyMatch(supervised)) {
            return DISTRIBUTED_JOB;
        }
        if (serving) {
            return MODEL_REPLICA;
        }
        return pods.stream().allMatch(mayFinish) ? DISTRIBUTED_JOB : CLUSTERED_SERVICE;
    }

    /**
     * Finds the type of a FailureGroup with these pods, of which there is at least one.
     *
     * @param reportsSupervisor whether a pod's agent has seen {@code fusebox-run}, which the pod's spec does not show
     *     when a script calls it
     */
    public static GroupType of(GroupSpec spec, Collection<PodFact> pods, Predicate<PodFact> reportsSupervisor) {
        return of(
                pods,
                reportsSupervisor.or(
                        pod -> pod.command().supervised() || pod.command().aside()),
                pod -> pod.containers().mayFinish(),
                spec.groupReadiness() && spec.readinessByConnections());
    }

    /** Reads {@code status.type}. A name that this release does not know counts as none. */
    public static Optional<GroupType> named(String text) {
        return Stream.of(values()).filter(type -> type.text.equals(text)).findFirst();
    }

    /** Returns the name that users see. */
    public String text() {
        return text;
    }

    public boolean isService() {
        return this == CLUSTERED_SERVICE;
    }

    public boolean isJob() {
        return this == DISTRIBUTED_JOB;
    }

    public boolean isReplica() {
        return this == MODEL_REPLICA;
    }
}
