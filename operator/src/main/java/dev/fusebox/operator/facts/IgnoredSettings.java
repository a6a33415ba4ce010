package dev.fusebox.operator.facts;

import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Settings of a group's spec that have no effect, all for the same cause. Such a spec is valid, because the group's
 * type shows only in its pods, and one profile can serve groups of several types.
 *
 * @param settings as the user wrote them, such as {@code podAction Evict}
 */
public record IgnoredSettings(Cause cause, List<String> settings) {
    /** Why the settings have no effect. */
    public enum Cause {
        /** The recovery table repairs the group's pods, and podAction does not. */
        REPLACE_IS_SET,
        /** They need commands under {@code fusebox-run}. */
        NOT_A_JOB,
        /** The pods' controller restarts them together, as a JobSet or LeaderWorkerSet does. */
        CONTROLLER_RESTARTS
    }

    /**
     * Finds the settings that have no effect in a group of that type. A setting at its default is passed over, because
     * the API server writes it into every spec.
     *
     * @param spec as it is stored
     */
    public static List<IgnoredSettings> of(GroupSpec spec, GroupType type, boolean controllerRestarts) {
        RemediationPolicy policy = spec.remediation();
        boolean replaces = policy.leavesPodsToRecovery(type);
        return Stream.of(
                        new IgnoredSettings(Cause.REPLACE_IS_SET, replaces ? ofPodAction(policy) : List.of()),
                        new IgnoredSettings(Cause.NOT_A_JOB, type.isJob() ? List.of() : ofJobs(spec)),
                        new IgnoredSettings(
                                Cause.CONTROLLER_RESTARTS,
                                controllerRestarts ? onLiveNodes(spec, replaces) : List.of()))
                .filter(found -> !found.settings.isEmpty())
                .toList();
    }

    private static List<String> ofPodAction(RemediationPolicy policy) {
        List<String> found = new ArrayList<>();
        addIf(policy.podAction() == PodAction.MARK_UNREADY, "podAction MarkUnready", found);
        addIf(policy.podAction() == PodAction.EVICT, "podAction Evict", found);
        addIf(policy.podAction() == PodAction.DELETE, "podAction Delete", found);
        addIf(policy.forceDelete(), "forceDelete", found);
        addIf(policy.actOnPeersOnly(), "actOnPeersOnly", found);
        return found;
    }

    private static List<String> ofJobs(GroupSpec spec) {
        Detection limits = spec.detection();
        int progressSeconds = spec.remediation().maxSecondsWithoutProgress();
        List<String> found = new ArrayList<>();
        addIf(limits.getHangBurnWhenAllWaitAfterSeconds() > 0, "burnWhenAllWaitAfterSeconds", found);
        addIf(limits.getHangBurnWhenLifelessAfterSeconds() > 0, "burnWhenLifelessAfterSeconds", found);
        addIf(
                progressSeconds != RemediationPolicy.DEFAULT.maxSecondsWithoutProgress(),
                "maxSecondsWithoutProgress",
                found);
        addIf(spec.remediation().unsavedWorkSeconds().isPresent(), "unsavedWorkSeconds", found);
        return found;
    }

    private static List<String> onLiveNodes(GroupSpec spec, boolean replaces) {
        List<String> found = new ArrayList<>();
        addIf(spec.fate() == Fate.RESTART_CONTAINERS, "fate RestartContainers", found);
        addIf(spec.fate() == Fate.RESTART_PODS, "fate RestartPods", found);
        addIf(spec.remediation().actOnPeersOnly() && !replaces, "actOnPeersOnly", found);
        return found;
    }

    private static void addIf(boolean isSet, String setting, List<String> found) {
        if (isSet) {
            found.add(setting);
        }
    }
}
