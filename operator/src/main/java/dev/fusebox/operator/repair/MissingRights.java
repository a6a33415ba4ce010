package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.NodeAction;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the RBAC rights that the operator lacks, so that a group's status can warn of them before any member fails.
 * The warning has the form of a stall. For a right to repair, the condition {@code Stalled} shows it only once a repair
 * waits for that right.
 *
 * <p>A missing right to watch is reported on every group that depends on the watch. The rights to repair are optional
 * in the Helm chart, so a missing one is reported only on the groups in mode Enforce whose spec needs it. The operator
 * checks these with access reviews ({@link Task.Ask}), whose answers this class caches. Not thread-safe; time is an
 * argument.
 */
final class MissingRights {
    /** When a right was denied or its review failed, it is checked again this soon, so that a new grant is noticed. */
    private static final long RECHECK_UNCONFIRMED_NANOS = 60_000_000_000L;
    /** A right that was granted is checked again only rarely, because a forbidden repair also reveals its loss. */
    private static final long RECHECK_GRANTED_NANOS = 600_000_000_000L;

    /** The rights that the watches lack, each with the namespace whose groups need it, or "" if all groups do. */
    private Map<String, String> watches = Map.of();

    private final Map<Task.Ask, CachedReview> known = new HashMap<>();

    private final Grants grants;

    private record CachedReview(boolean missing, long untilNanos) {}

    MissingRights(Grants grants) {
        this.grants = grants;
    }

    /** Replaces the rights that the watches lack. */
    void watches(Map<String, String> missing) {
        watches = new TreeMap<>(missing);
    }

    /** Returns the next needed right that is due for an access review. */
    Optional<Task.Ask> due(Stream<Task.Ask> needs, long nowNanos) {
        Set<Task.Ask> wanted = needs.collect(Collectors.toSet());
        known.keySet().retainAll(wanted);
        return wanted.stream()
                .filter(ask ->
                        !known.containsKey(ask) || nowNanos - known.get(ask).untilNanos() >= 0)
                .findFirst();
    }

    /**
     * Records the answer to an access review. When any other request was forbidden, the rights have changed or were not
     * known, so all cached answers become due for a new review.
     */
    void ended(Task task, Result end, long nowNanos) {
        boolean refused = end.equals(Result.blocked(Reason.RIGHTS_MISSING));
        if (task instanceof Task.Ask ask) {
            known.put(
                    ask,
                    new CachedReview(
                            refused,
                            nowNanos + (end.equals(Result.DONE) ? RECHECK_GRANTED_NANOS : RECHECK_UNCONFIRMED_NANOS)));
        } else if (refused) {
            known.replaceAll((ask, was) -> new CachedReview(was.missing(), nowNanos));
        }
    }

    /** Returns whether the group cannot even be watched in full. */
    boolean lacksWatch(GroupSpec spec) {
        return watchesOf(spec.namespace()).findAny().isPresent();
    }

    /** Returns the stall to report on the group; empty if no right is missing. */
    Optional<Stall> stall(GroupSpec spec) {
        List<String> ofWatches = watchesOf(spec.namespace()).toList();
        List<Task.Ask> missing = needs(spec).filter(ask -> isMissing(ask, spec)).toList();
        if (ofWatches.isEmpty() && missing.isEmpty()) {
            return Optional.empty();
        }
        String message = ofWatches.isEmpty()
                ? "The operator may not " + list(missing, ", ", ask -> ask.verb() + " " + ask.resource())
                        + ". Upgrade its chart with --reset-then-reuse-values --set "
                        + list(missing, ",", Task.Ask::value)
                : "The operator's service account may not " + String.join(", ", ofWatches)
                        + ". Grant that right, as the chart's roles do.";
        return Optional.of(new Stall(Stall.Kind.RIGHTS_MISSING, message));
    }

    /**
     * Returns whether missing rights leave the group none of the actions that its spec names, so that its status can
     * say that no repair is possible.
     *
     * @param restartsInPlace whether some pod can be restarted by its agent, which needs no right to evict
     * @param mayActOnNodes whether the administrator lets groups of this namespace act on nodes
     */
    boolean barsEveryAction(GroupSpec spec, boolean restartsInPlace, boolean mayActOnNodes) {
        if (cannotWatch(spec)) {
            return true;
        }
        RemediationPolicy policy = spec.remediation();
        List<Task.Ask> onPods = onPods(spec, true).toList();
        boolean onNodes = policy.nodeAction() != NodeAction.NONE;
        boolean anyLeft = (policy.podAction() == PodAction.RESTART && restartsInPlace)
                || !onPods.stream().allMatch(ask -> isMissing(ask, spec))
                || (onNodes && mayActOnNodes && onNodes(spec).noneMatch(ask -> isMissing(ask, spec)));
        return policy.mode() == Mode.ENFORCE && (onNodes || !onPods.isEmpty()) && !anyLeft;
    }

    /** Returns the actions that the group's spec may call for, and for which a right is known to be missing. */
    Set<Action.Kind> forbidden(GroupSpec spec) {
        if (cannotWatch(spec)) {
            return Set.of(Action.Kind.values());
        }
        return wanted(spec)
                .filter(ask -> isMissing(ask, spec))
                .flatMap(ask -> switch (ask.resource()) {
                    case "pods/eviction" -> Stream.of(Action.Kind.MARK_UNREADY, Action.Kind.EVICT);
                    case "pods" -> Stream.of(Action.Kind.DELETE, Action.Kind.FORCE_DELETE);
                    default -> Stream.of(Action.Kind.onNodes(spec));
                })
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns whether a missing right to watch blocks every action, each of which needs its pod and its node. The right
     * to watch the nodes' Leases is an exception, because a pod that reports its own failure is repaired without them.
     */
    private boolean cannotWatch(GroupSpec spec) {
        return watchesOf(spec.namespace()).anyMatch(right -> !right.contains(" leases"));
    }

    private Stream<String> watchesOf(String namespace) {
        return watches.entrySet().stream()
                .filter(right -> right.getValue().isEmpty() || right.getValue().equals(namespace))
                .map(Map.Entry::getKey);
    }

    /** Returns whether RBAC denies the right, or the chart has given it to the operator only for other groups. */
    private boolean isMissing(Task.Ask right, GroupSpec spec) {
        Action.Kind kind = switch (right.resource()) {
            case "pods/eviction" -> Action.Kind.EVICT;
            case "pods" ->
                spec.remediation().podAction() == PodAction.DELETE ? Action.Kind.DELETE : Action.Kind.FORCE_DELETE;
            default -> Action.Kind.onNodes(spec);
        };
        return grants.withholds(spec, kind)
                || (known.containsKey(right) && known.get(right).missing());
    }

    private static String list(List<Task.Ask> asks, String between, Function<Task.Ask, String> text) {
        return asks.stream().map(text).distinct().collect(Collectors.joining(between));
    }

    /** Returns the optional rights that the group's spec needs.  */
    static Stream<Task.Ask> needs(GroupSpec spec) {
        return rights(spec, false);
    }

    /**
     * Returns the rights to review: those of {@link #needs}, and the right to evict under podAction Restart, which
     * falls back to an eviction when a pod cannot be restarted in place.
     */
    static Stream<Task.Ask> wanted(GroupSpec spec) {
        return rights(spec, true);
    }

    private static Stream<Task.Ask> rights(GroupSpec spec, boolean withFallback) {
        return spec.remediation().mode() == Mode.ENFORCE
                ? Stream.concat(onPods(spec, withFallback), onNodes(spec))
                : Stream.empty();
    }

    /** Returns one right for each kind of action on pods. */
    private static Stream<Task.Ask> onPods(GroupSpec spec, boolean withFallback) {
        Stream.Builder<Task.Ask> needs = Stream.builder();
        if (Grants.needsEviction(spec, withFallback)) {
            needs.add(new Task.Ask("create", "pods/eviction", spec.namespace(), "podActions.enabled=true"));
        }
        if (Grants.needsDeletion(spec)) {
            needs.add(new Task.Ask("delete", "pods", spec.namespace(), "podActions.enabled=true"));
        }
        return needs.build();
    }

    /** Returns all rights that the action on nodes needs. */
    private static Stream<Task.Ask> onNodes(GroupSpec spec) {
        Stream.Builder<Task.Ask> needs = Stream.builder();
        if (spec.remediation().nodeAction() != NodeAction.NONE) {
            String values = "nodeActions.enabled=true,nodeActions.namespaces={" + spec.namespace() + "}";
            needs.add(new Task.Ask("patch", "nodes", "", values));
        }
        String[] template = spec.remediation().template().split("/");
        // The spec names a RemediationTemplate as group/version/kind/name.
        if (template.length == 4) {
            String resource = template[2].toLowerCase(Locale.ROOT) + "s." + template[0];
            needs.add(new Task.Ask("get", resource, "", "nodeActions.templates={" + resource + "}"));
        }
        return needs.build();
    }
}
