package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.ProtectionStatus;
import dev.fusebox.operator.facts.BuiltInProfile;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.rules.Reason;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Composes {@code status.protection}. Pure. */
final class ProtectionComposer {
    private ProtectionComposer() {}

    /**
     * Returns the protection. A new leader keeps the stored values until it has seen the pods and their agents.
     *
     * @param profile the name in the group's label; empty for a hand-written group
     */
    static ProtectionStatus protection(GroupState state, String profile, Optional<FailureGroupStatus> before) {
        Protection known = state.protection();
        Optional<ProtectionStatus> stored = before.map(status -> status.protection);
        ProtectionStatus protection = unknown();
        protection.profile = inForce(profile, state.remediation().policy().unattended());
        protection.agentVersions = stored.filter(_ -> known.agentVersions().isEmpty())
                .map(earlier -> earlier.agentVersions)
                .orElse(known.agentVersions());
        if (!known.forecasts().isEmpty()) {
            protection.wrappedContainers = known.wrappedContainers();
            protection.faults =
                    known.forecasts().stream().map(ProtectionComposer::fault).toList();
        } else if (stored.isPresent() && Objects.equals(before.orElseThrow().observedGeneration, state.generation())) {
            protection.wrappedContainers = stored.get().wrappedContainers;
            protection.faults = stored.get().faults;
        }
        return protection;
    }

    /** Returns the protection of a group whose pods the operator has not seen. */
    static ProtectionStatus unknown() {
        ProtectionStatus protection = new ProtectionStatus();
        protection.faults = Stream.of(Protection.Fault.values())
                .map(fault -> new Protection.Forecast(
                        fault,
                        Protection.Outcome.UNKNOWN,
                        "unknown",
                        "The operator has not seen enough of this group yet.",
                        ""))
                .map(ProtectionComposer::fault)
                .toList();
        return protection;
    }

    /** Where the built-in profile unattended is withheld, its groups get the settings of training. */
    private static @Nullable String inForce(String profile, Unattended unattended) {
        if (profile.equals(BuiltInProfile.UNATTENDED.text())
                && unattended.whyWithheld().isPresent()) {
            return BuiltInProfile.TRAINING.text();
        }
        return profile.isEmpty() ? null : profile;
    }

    private static ProtectionStatus.Fault fault(Protection.Forecast forecast) {
        ProtectionStatus.Fault fault = new ProtectionStatus.Fault();
        fault.fault = Reason.camelCase(forecast.fault().name());
        fault.outcome = Reason.camelCase(forecast.outcome().name());
        fault.noticed = forecast.noticed();
        fault.follows = forecast.follows();
        fault.improve = forecast.improve().isEmpty() ? null : forecast.improve();
        return fault;
    }
}
