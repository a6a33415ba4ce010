package dev.fusebox.operator.workload;

import dev.fusebox.operator.roster.Unattended;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Withholds the replacements and new fields that a profile asks for, until administrator and operator are ready for
 * them.
 *
 * @param granted whether the chart's unattended.namespaces names the namespace
 * @param replicasKnowReplace whether all replicas of the operator know remediation.replace; empty if that is unknown
 * @param progressLimitIsKnown whether they and the definition know remediation.maxSecondsWithoutProgress; empty
 *     likewise
 */
public record ProfileGate(
        boolean granted,
        Supplier<Optional<Boolean>> replicasKnowReplace,
        Supplier<Optional<Boolean>> progressLimitIsKnown) {
    /** Returns the profile as it applies to a workload with these groups. A failed request changes no group. */
    Profile apply(Profile profile, List<ExistingGroup> groups) {
        boolean limitMustWait = profile.hasProgressLimit()
                && !progressLimitIsKnown.get().orElseGet(() -> groups.stream()
                        .anyMatch(ExistingGroup::hasProgressLimit));
        return gateReplacements(limitMustWait ? profile.withoutProgressLimit() : profile, groups);
    }

    private Profile gateReplacements(Profile profile, List<ExistingGroup> groups) {
        Profile allowed = profile.unattended() == Unattended.ACTIVE && !granted
                ? profile.withheld(Unattended.NOT_GRANTED)
                : profile;
        boolean mustWait = allowed.hasNewField()
                && !replicasKnowReplace.get().orElseGet(() -> groups.stream().anyMatch(ExistingGroup::hasNewField));
        return mustWait ? profile.withheld(Unattended.AWAITS_UPGRADE) : allowed;
    }
}
