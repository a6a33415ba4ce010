package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.api.v1alpha1.RemediationSpec;
import dev.fusebox.api.v1alpha1.TemplateReference;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.Unattended;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts {@code spec.remediation} into a {@link RemediationPolicy}. Absent fields get their defaults. Pure. */
final class PolicyReader {
    private static final Pattern PERCENT = Pattern.compile("(100|[1-9][0-9]?)%");
    private static final int MAX_UNHEALTHY = 1_000;

    private PolicyReader() {}

    /**
     * Returns the policy.
     *
     * @throws IllegalArgumentException if a value is invalid; the message says what to change
     */
    static RemediationPolicy policy(@Nullable RemediationSpec spec, Unattended unattended) {
        RemediationPolicy standard = RemediationPolicy.DEFAULT;
        if (spec == null) {
            return standard;
        }
        return new RemediationPolicy(
                named(spec.mode, standard.mode()),
                named(spec.podAction, standard.podAction()),
                given(spec.forceDelete, standard.forceDelete()),
                given(spec.replace, standard.replace()),
                given(spec.maxSecondsWithoutProgress, standard.maxSecondsWithoutProgress()),
                spec.unsavedWorkSeconds == null ? OptionalInt.empty() : OptionalInt.of(spec.unsavedWorkSeconds),
                given(spec.patienceSeconds, standard.patienceSeconds()),
                named(spec.nodeAction, standard.nodeAction()),
                template(spec.remediationTemplate),
                share(spec.maxUnhealthy),
                given(spec.restartDelayMilliseconds, standard.restartDelayMilliseconds()),
                given(spec.actOnPeersOnly, standard.actOnPeersOnly()),
                given(spec.maxActions, standard.maxActions()),
                given(spec.windowSeconds, standard.windowSeconds()),
                given(spec.minIntervalSeconds, standard.minIntervalSeconds()),
                given(spec.stormCooldownSeconds, standard.stormCooldownSeconds()),
                given(spec.healthyDelaySeconds, standard.healthyDelaySeconds()),
                given(spec.pauseRequests, List.of()),
                Stream.ofNullable(spec.nodeConditions)
                        .flatMap(List::stream)
                        .map(c -> c.type + "=" + c.status)
                        .collect(Collectors.toSet()),
                unattended);
    }

    private static <T> T given(@Nullable T value, T otherwise) {
        return value == null ? otherwise : value;
    }

    static <E extends Enum<E>> E named(@Nullable Enum<?> written, E otherwise) {
        return written == null ? otherwise : SpecReader.named(otherwise.getDeclaringClass(), written);
    }

    private static String template(@Nullable TemplateReference reference) {
        if (reference == null) {
            return "";
        }
        if (reference.apiVersion == null || reference.kind == null || reference.name == null) {
            throw new IllegalArgumentException("spec.remediation.remediationTemplate needs apiVersion, kind and name");
        }
        return reference.apiVersion + "/" + reference.kind + "/" + reference.name;
    }

    private static RemediationPolicy.CountOrPercent share(@Nullable IntOrString written) {
        if (written == null) {
            return RemediationPolicy.DEFAULT.maxUnhealthy();
        }
        if (written.getIntVal() != null && written.getIntVal() >= 1 && written.getIntVal() <= MAX_UNHEALTHY) {
            return new RemediationPolicy.CountOrPercent(written.getIntVal(), false);
        }
        Matcher percent = PERCENT.matcher(given(written.getStrVal(), ""));
        if (!percent.matches()) {
            throw new IllegalArgumentException(
                    "spec.remediation.maxUnhealthy must be a number from 1 to 1000, or a text from 1% to 100%");
        }
        return new RemediationPolicy.CountOrPercent(Integer.parseInt(percent.group(1)), true);
    }
}
