package dev.fusebox.operator.kubernetes.releases;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.kubernetes.readers.StatusReader;
import dev.fusebox.operator.kubernetes.requests.ErrorText;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the fields of a {@link Release} from older replicas, which up to 0.2.0 can exit on a field that they do not
 * know, and from an older CustomResourceDefinition, under which the API server refuses the whole status. A status gets
 * its first field of a release only while all replicas are known to run one image. Thread-safe.
 */
public final class MixedReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(MixedReplicas.class);
    private static final long VALID_NANOS = 10_000_000_000L;

    private final Lock asking = new ReentrantLock();
    private volatile Optional<Answer> latest = Optional.empty();
    private volatile boolean definitionIsOlder;

    private sealed interface Readers {}

    /** A replica or the definition is older than that release. */
    private record Before(Release release) implements Readers {}

    private enum Images implements Readers {
        ALIKE,
        /** The images differ, as during an upgrade to a later release. */
        DIFFERENT,
        /** The replicas cannot be listed. */
        UNKNOWN
    }

    private record Answer(Readers readers, long atNanos) {}

    /** Returns the status without what may not be written. Asks the API server only if the status has such a field. */
    public FailureGroupStatus protect(
            FailureGroupStatus status, Optional<FailureGroupStatus> stored, KubernetesClient client, long nowNanos) {
        if (!Release.anyIsIn(status)) {
            return status;
        }
        Readers readers = cannotWait(status, stored)
                ? latest.map(Answer::readers).orElse(Images.ALIKE)
                : readers(client, nowNanos);
        if (readers instanceof Before older) {
            return older.release().removeFrom(status);
        }
        if (readers != Images.ALIKE) {
            return likeStored(status, stored);
        }
        // Without any answer, only stored fields show that the replicas and the definition know their release.
        return latest.isPresent()
                ? status
                : without(status, Release.V0_5, release -> stored.filter(release::isIn)
                        .isEmpty());
    }

    /** Every replica reads the stored fields already, and to remove them would erase the group's history. */
    private static FailureGroupStatus likeStored(FailureGroupStatus status, Optional<FailureGroupStatus> stored) {
        if (stored.filter(Release::anyIsIn).isEmpty()) {
            return Release.V0_3.removeFrom(status);
        }
        return without(status, Release.V0_4, release -> !release.isKeptIn(stored.orElseThrow()));
    }

    /** Returns the status without the fields of each release from {@code first} on that is withheld. */
    private static FailureGroupStatus without(FailureGroupStatus status, Release first, Predicate<Release> withheld) {
        FailureGroupStatus rest = status;
        for (Release release : Release.values()) {
            if (release.compareTo(first) >= 0 && release.isIn(status) && withheld.test(release)) {
                rest = release.removeOwnFrom(rest);
            }
        }
        return rest;
    }

    /** A restart waits for the write of its epoch, which gets no further request if the fields are stored already. */
    private boolean cannotWait(FailureGroupStatus status, Optional<FailureGroupStatus> stored) {
        return stored.filter(Release::anyIsIn).isPresent()
                && !StatusReader.life(stored).equals(StatusReader.life(Optional.of(status)))
                && latest.filter(known -> known.readers().equals(new Before(Release.V0_3)))
                        .isEmpty();
    }

    /** Learns from a refused write that the definition was rolled back, so that the next attempt stores the epoch. */
    public void writeFailed(Exception fault, long nowNanos) {
        Stream.<Throwable>iterate(fault, Objects::nonNull, Throwable::getCause)
                .map(cause -> String.valueOf(cause.getMessage()))
                .filter(refusal -> refusal.contains("field not declared in schema"))
                .findFirst()
                .ifPresent(refusal -> {
                    definitionIsOlder = true;
                    latest = Optional.of(new Answer(new Before(Release.oldestNamedIn(refusal)), nowNanos));
                });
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
                return new Before(Release.oldestNamedIn(String.join(" ", missing)));
            }
            definitionIsOlder = false;
            return compare(live(client));
        } catch (KubernetesClientException | JsonProcessingException fault) {
            if (latest.filter(known -> known.readers() == Images.UNKNOWN).isEmpty()) {
                LOG.warn(
                        "the operator cannot tell whether an older replica runs, so it adds no timelines, run time or hung ranks to a status that has none; it needs to list the pods of its own namespace: {}",
                        ErrorText.line(fault));
            }
            return Images.UNKNOWN;
        }
    }

    static List<Pod> live(KubernetesClient client) {
        return client.pods().withLabel("app.kubernetes.io/name", "fusebox-operator").list().getItems().stream()
                .filter(pod -> !hasEnded(pod))
                .toList();
    }

    private static Readers compare(List<Pod> replicas) {
        if (runOneImage(replicas)) {
            return Images.ALIKE;
        }
        return replicas.stream().anyMatch(pod -> isOlder(pod, Release.V0_3))
                ? new Before(Release.V0_3)
                : Images.DIFFERENT;
    }

    static boolean runOneImage(List<Pod> replicas) {
        return replicas.stream().flatMap(MixedReplicas::images).distinct().count() == 1;
    }

    static boolean isOlder(Pod pod, Release release) {
        String version = pod.getMetadata().getLabels().get("app.kubernetes.io/version");
        return version == null || Stream.concat(Stream.of(version), images(pod)).anyMatch(release::isLaterThan);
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
