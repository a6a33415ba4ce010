package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.api.v1alpha1.DetectionSpec;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupSpec;
import dev.fusebox.api.v1alpha1.PodSelector;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.LabelRequirement;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts a FailureGroup into a {@link GroupSpec}, without relying on the API server's validation. Pure. */
public final class SpecReader {
    /** The resume annotation may have any value; only this many characters are used. */
    private static final int MAX_RESUME = 256;

    private static final int MAX_HANG_SECONDS = 86_400;

    private SpecReader() {}

    /**
     * Returns the group's spec.
     *
     * @throws IllegalArgumentException if the spec is invalid; the message says what to change
     */
    public static GroupSpec spec(FailureGroup object) {
        FailureGroupSpec spec = object.getSpec();
        boolean incomplete = spec == null
                || spec.selector == null
                || spec.minMembers == null
                || spec.detection == null
                || spec.detection.heartbeatIntervalMilliseconds == null
                || spec.detection.phiThresholdMilli == null
                || spec.detection.observersPerMember == null
                || spec.detection.indirectProbes == null
                || spec.detection.suspicionTimeoutMilliseconds == null
                || spec.detection.startupGraceSeconds == null
                || spec.detection.detector == null
                || spec.detection.timeoutMilliseconds == null;
        if (incomplete) {
            throw new IllegalArgumentException("spec.selector, minMembers or a field of detection is missing");
        }
        Map<String, String> annotations = LabelsAndAnnotations.annotations(object.getMetadata());
        return new GroupSpec(
                object.getMetadata().getNamespace(),
                object.getMetadata().getName(),
                object.getMetadata().getUid(),
                Objects.requireNonNullElse(object.getMetadata().getGeneration(), 0L),
                selector(spec.selector),
                spec.minMembers,
                spec.minMembers > GroupSpec.DEFAULT_MIN_MEMBERS
                        || Boolean.TRUE.equals(spec.elastic)
                        || spec.minMembers == appliedMinMembers(annotations),
                detection(spec.detection),
                PolicyReader.named(spec.fate, Fate.NOTIFY),
                spec.onLeave == FailureGroupSpec.OnLeave.Burn,
                spec.reform != FailureGroupSpec.Reform.Manual,
                PolicyReader.policy(
                        spec.remediation, Unattended.of(annotations.getOrDefault(Unattended.ANNOTATION, ""))),
                ApplicationSpecReader.check(spec.detection.application),
                resume(annotations),
                "controller".equals(annotations.get(GroupSpec.RANKS)),
                "group".equals(annotations.get(GroupSpec.READINESS)),
                "connections".equals(annotations.get(GroupSpec.READINESS_BY)),
                Optional.empty());
    }

    /** Returns the workload's size that the operator has written into a created group; 0 for any other group. */
    private static int appliedMinMembers(Map<String, String> annotations) {
        return AppliedSettings.in(annotations).path("minMembers").asInt();
    }

    private static String resume(Map<String, String> annotations) {
        String token = annotations.getOrDefault(GroupSpec.RESUME, "");
        return token.substring(0, Math.min(MAX_RESUME, token.length()));
    }

    /** Returns the matching constant: {@code DryRun} in the CRD is {@code DRY_RUN} here and in the wire format. */
    static <E extends Enum<E>> E named(Class<E> type, Enum<?> written) {
        return Enum.valueOf(
                type, written.name().replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(Locale.ROOT));
    }

    static List<LabelRequirement> selector(PodSelector selector) {
        List<LabelRequirement> requirements = new ArrayList<>();
        if (selector.matchLabels != null) {
            selector.matchLabels.forEach((key, value) ->
                    requirements.add(new LabelRequirement(key, LabelRequirement.Operator.IN, List.of(value))));
        }
        if (selector.matchExpressions != null) {
            selector.matchExpressions.forEach(e -> requirements.add(new LabelRequirement(
                    e.key,
                    named(LabelRequirement.Operator.class, e.operator),
                    e.values == null ? List.of() : e.values)));
        }
        return requirements;
    }

    private static Detection detection(DetectionSpec spec) {
        Detection.Builder detection = Detection.newBuilder();
        if (spec.hang != null) {
            detection
                    .setHangReportAfterSeconds(hangSeconds("reportAfterSeconds", spec.hang.reportAfterSeconds))
                    .setHangBurnAfterSeconds(hangSeconds("burnAfterSeconds", spec.hang.burnAfterSeconds))
                    .setHangBurnWhenAllWaitAfterSeconds(
                            hangSeconds("burnWhenAllWaitAfterSeconds", spec.hang.burnWhenAllWaitAfterSeconds));
            Integer lifeless = spec.hang.burnWhenLifelessAfterSeconds;
            if (lifeless != null && lifeless != 0) {
                detection.setHangBurnWhenLifelessAfterSeconds(hangSeconds("burnWhenLifelessAfterSeconds", lifeless));
            }
        }
        if (spec.refusedTimeoutMilliseconds != null) {
            detection.setRefusedTimeoutMilliseconds(spec.refusedTimeoutMilliseconds);
        }
        return detection
                .setDetector(named(Detection.Detector.class, spec.detector))
                .setTimeoutMilliseconds(spec.timeoutMilliseconds)
                .setHeartbeatIntervalMilliseconds(spec.heartbeatIntervalMilliseconds)
                .setPhiThresholdMilli(spec.phiThresholdMilli)
                .setObserversPerMember(spec.observersPerMember)
                .setIndirectProbes(spec.indirectProbes)
                .setSuspicionTimeoutMilliseconds(spec.suspicionTimeoutMilliseconds)
                .setStartupGraceSeconds(spec.startupGraceSeconds)
                .setBurnOnLinkFailure(spec.onLinkFailure == DetectionSpec.OnLinkFailure.Burn)
                .setUnresponsiveTimeoutMilliseconds(Objects.requireNonNullElse(
                        spec.unresponsiveTimeoutMilliseconds, new DetectionSpec().unresponsiveTimeoutMilliseconds))
                .build();
    }

    private static int hangSeconds(String field, @Nullable Integer seconds) {
        if (seconds != null && (seconds < 1 || seconds > MAX_HANG_SECONDS)) {
            throw new IllegalArgumentException(
                    "spec.detection.hang." + field + " must be 1 to " + MAX_HANG_SECONDS + ", not " + seconds);
        }
        return Objects.requireNonNullElse(seconds, 0);
    }
}
