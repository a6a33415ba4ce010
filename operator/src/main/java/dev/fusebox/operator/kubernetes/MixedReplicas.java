package dev.fusebox.operator.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.status.StatusComposer;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link NewerFields} from replicas up to release 0.2.0, which can exit on a field that they do not know, and
 * from the CustomResourceDefinition of such a release, under which the API server refuses the whole status. A status gets
 * its first such field only while all replicas are known to run one image. The same holds for the {@link
 * LatestFields} and the definition of release 0.3.0. The fence is written only while all replicas run one
 * image, and the definition has it. Thread-safe.
 */
final class MixedReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(MixedReplicas.class);
    private static final long VALID_NANOS = 10_000_000_000L;
    /** Matches the version of an older release, and an image with it as the tag. */
    private static final Pattern OLDER_VERSION = Pattern.compile("(^|:)0\\.[12]\\.[^/]*$");
    /** Matches the path of a field that came with release 0.3.0. */
    private static final Pattern NEWER_PATH =
            Pattern.compile("\\.(runTime|processes|how|members|timeline|lastStep|resumedStep)\\b");

    private static final Pattern NOT_THE_FENCE = Pattern.compile("\\b(spec|status)\\.(?!(fence|recovery)\\b)\\w");

    private final Lock asking = new ReentrantLock();
    private volatile Optional<Answer> latest = Optional.empty();
    private volatile boolean definitionIsOlder;

    private enum Readers {
        ALIKE,
        /** A replica or the definition is of an older release. */
        OLDER,
        /** The definition lacks only the latest fields. */
        PREVIOUS_DEFINITION,
        /** The definition is that of release 0.4.0. */
        DEFINITION_WITHOUT_FENCE,
        /** The images differ, as during an upgrade to a later release. */
        DIFFERENT,
        /** The replicas cannot be listed. */
        UNKNOWN
    }

    private record Answer(Readers readers, long atNanos) {}

    /** Returns the status without what may not be written. Asks the API server only if the status has such a field. */
    FailureGroupStatus protect(
            FailureGroupStatus status, Optional<FailureGroupStatus> stored, KubernetesClient client, long nowNanos) {
        if (!NewerFields.areIn(status)) {
            return status;
        }
        Readers readers = cannotWait(status, stored)
                ? latest.map(Answer::readers).orElse(Readers.ALIKE)
                : readers(client, nowNanos);
        return switch (readers) {
            case ALIKE ->
                latest.isEmpty() && stored.map(known -> known.fence).isEmpty() ? withoutFence(status) : status;
            case DEFINITION_WITHOUT_FENCE -> withoutFence(status);
            case OLDER -> NewerFields.without(status);
            case PREVIOUS_DEFINITION -> LatestFields.without(status);
            case DIFFERENT, UNKNOWN -> withoutFence(likeStored(status, stored));
        };
    }

    private static FailureGroupStatus withoutFence(FailureGroupStatus original) {
        if (original.fence == null && original.recovery == null) {
            return original;
        }
        FailureGroupStatus status = StatusComposer.summary(original);
        status.fence = null;
        status.recovery = null;
        return status;
    }

    /** Every replica reads the stored fields already, and to remove them would erase the group's history. */
    private static FailureGroupStatus likeStored(FailureGroupStatus status, Optional<FailureGroupStatus> stored) {
        if (stored.filter(NewerFields::areIn).isEmpty()) {
            return NewerFields.without(status);
        }
        boolean first =
                LatestFields.areIn(status) && stored.filter(LatestFields::areIn).isEmpty();
        return first ? LatestFields.without(status) : status;
    }

    /** A restart waits for the write of its epoch, which gets no further request if the fields are stored already. */
    private boolean cannotWait(FailureGroupStatus status, Optional<FailureGroupStatus> stored) {
        return stored.filter(NewerFields::areIn).isPresent()
                && !StatusReader.life(stored).equals(StatusReader.life(Optional.of(status)))
                && latest.filter(known -> known.readers() == Readers.OLDER).isEmpty();
    }

    /** Learns from a refused write that the definition was rolled back, so that the next attempt stores the epoch. */
    void writeFailed(Exception fault, long nowNanos) {
        Stream.<Throwable>iterate(fault, Objects::nonNull, Throwable::getCause)
                .map(cause -> String.valueOf(cause.getMessage()))
                .filter(refusal -> refusal.contains("field not declared in schema"))
                .findFirst()
                .ifPresent(refusal -> {
                    definitionIsOlder = true;
                    latest = Optional.of(new Answer(definitionWithout(refusal), nowNanos));
                });
    }

    private static Readers definitionWithout(String paths) {
        if (NEWER_PATH.matcher(paths).find()) {
            return Readers.OLDER;
        }
        return NOT_THE_FENCE.matcher(paths).find() ? Readers.PREVIOUS_DEFINITION : Readers.DEFINITION_WITHOUT_FENCE;
    }

    /** The groups that burn together share one request. */
    private Readers readers(KubernetesClient client, long nowNanos) {
        asking.lock();
        try {
            if (latest.filter(known -> nowNanos - known.atNanos() < VALID_NANOS).isEmpty()) {
                latest = Optional.of(new Answer(ask(client), nowNanos));
            }
            return latest.orElseThrow().readers();
        } finally {
            asking.unlock();
        }
    }

    private Readers ask(KubernetesClient client) {
        try {
            List<String> missing = definitionIsOlder ? DefinitionCheck.missing(client) : List.of();
            if (!missing.isEmpty()) {
                return definitionWithout(String.join(" ", missing));
            }
            definitionIsOlder = false;
            return compare(live(client));
        } catch (KubernetesClientException | JsonProcessingException fault) {
            if (latest.filter(known -> known.readers() == Readers.UNKNOWN).isEmpty()) {
                LOG.warn(
                        "the operator cannot tell whether an older replica runs, so it adds no timelines, run time or hung ranks to a status that has none; it needs to list the pods of its own namespace: {}",
                        ErrorText.line(fault));
            }
            return Readers.UNKNOWN;
        }
    }

    static List<Pod> live(KubernetesClient client) {
        return client.pods().withLabel("app.kubernetes.io/name", "fusebox-operator").list().getItems().stream()
                .filter(pod -> !hasEnded(pod))
                .toList();
    }

    private static Readers compare(List<Pod> replicas) {
        if (runOneImage(replicas)) {
            return Readers.ALIKE;
        }
        return replicas.stream().anyMatch(pod -> isOlder(pod, OLDER_VERSION)) ? Readers.OLDER : Readers.DIFFERENT;
    }

    static boolean runOneImage(List<Pod> replicas) {
        return replicas.stream().flatMap(MixedReplicas::images).distinct().count() == 1;
    }

    static boolean isOlder(Pod pod, Pattern older) {
        String version = pod.getMetadata().getLabels().get("app.kubernetes.io/version");
        return version == null || Stream.concat(Stream.of(version), images(pod)).anyMatch(older.asPredicate());
    }

    private static Stream<String> images(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> container.getName().equals("operator"))
                .map(Container::getImage);
    }

    private static boolean hasEnded(Pod pod) {
        String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
        return "Failed".equals(phase) || "Succeeded".equals(phase);
    }
}
