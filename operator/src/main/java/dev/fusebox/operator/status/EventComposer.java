package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.FailureGroupStatus.FuseState;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.VerdictKind;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Composes events for users from health events and from status changes: one per transition. Pure. */
public final class EventComposer {
    private EventComposer() {}

    /** Returns the event to show for a health event. */
    public static GroupEvent of(HealthEvent event) {
        return switch (event) {
            case HealthEvent.Suspected s ->
                new GroupEvent(
                        true,
                        EventReason.MEMBER_SUSPECTED,
                        "An observer cannot reach member " + s.name() + ". It has not been declared failed.");
            case HealthEvent.Failed f -> new GroupEvent(true, EventReason.MEMBER_UNREACHABLE, verdict(f.opened()));
            case HealthEvent.Recovered r ->
                new GroupEvent(
                        false,
                        EventReason.MEMBER_RECOVERED,
                        "Member " + r.closed().name() + " is back in the group.");
            case HealthEvent.Waits w ->
                new GroupEvent(false, EventReason.WAITS_FOR_MEMBERS, "Still waiting for " + w.what() + ".");
            case HealthEvent.Ended e ->
                new GroupEvent(
                        true,
                        EventReason.MEMBER_FAILED,
                        "Pod " + e.name() + " has failed" + because(e.how()) + " Check its log.");
            case HealthEvent.SteppedAside s -> new GroupEvent(true, EventReason.STEPPED_ASIDE, s.what());
            case HealthEvent.Left l ->
                new GroupEvent(false, EventReason.MEMBER_LEFT, "Member " + l.name() + " left as planned.");
            case HealthEvent.ActionPlanned p ->
                new GroupEvent(
                        false,
                        EventReason.ACTION_PLANNED,
                        what(p.action()) + " is planned" + because(p.why()),
                        pod(p.action()));
            case HealthEvent.ActionTaken t ->
                new GroupEvent(
                        false,
                        EventReason.ACTION_TAKEN,
                        what(t.action()) + " has ended (" + t.result() + ")" + because(t.detail()),
                        pod(t.action()));
            case HealthEvent.ActionSkipped k ->
                new GroupEvent(
                        false,
                        EventReason.ACTION_SKIPPED,
                        what(k.action()) + " is blocked (" + k.reason() + ")" + because(k.detail()));
            case HealthEvent.DryRun d ->
                new GroupEvent(
                        false, EventReason.DRY_RUN_ACTION, what(d.action()) + " would be carried out in mode Enforce.");
            case HealthEvent.LeftServices left ->
                new GroupEvent(
                        true,
                        EventReason.POD_LEFT_SERVICES,
                        "Pod " + left.mark().object() + " is marked unready, so its Services send it no new connections"
                                + because(left.why()) + " It returns when it has recovered.",
                        pod(left.mark()));
            case HealthEvent.BackInServices back ->
                new GroupEvent(
                        false,
                        EventReason.POD_BACK_IN_SERVICES,
                        "Pod " + back.mark().object() + " is back in its Services after " + back.seconds() + " s.",
                        pod(back.mark()));
            case HealthEvent.NodeCordoned n ->
                node(
                        true,
                        EventReason.NODE_CORDONED,
                        n.node(),
                        n.nodeUid(),
                        " is closed to new pods" + because(n.why()));
            case HealthEvent.NodeUncordoned n ->
                node(
                        false,
                        EventReason.NODE_UNCORDONED,
                        n.node(),
                        n.nodeUid(),
                        " is no longer held by Fusebox" + because(n.why()));
            case HealthEvent.ReporterQuarantined q ->
                new GroupEvent(
                        true,
                        EventReason.REPORTER_QUARANTINED,
                        "The operator has disconnected pod " + q.name() + because(q.why()));
        };
    }

    private static String verdict(Case failed) {
        if (failed.is(VerdictKind.ISOLATED)) {
            return "Member " + failed.name() + " on node " + failed.node() + " hears too few of its peers (Isolated)."
                    + " Either it or they are cut off; kubectl fusebox why names the pod that failed.";
        }
        if (failed.is(VerdictKind.UNREACHABLE) && failed.observers() == 1) {
            return "Member " + failed.name() + " on node " + failed.node() + " does not answer its only observer"
                    + " (Unreachable). Either it or their link has failed; kubectl fusebox why says which.";
        }
        String votes = failed.votes() == 0 ? "" : ", " + failed.votes() + " of " + failed.observers() + " votes";
        return "Member " + failed.name() + " on node " + failed.node() + " was declared failed (" + failed.verdict()
                + votes + "). Check the pod and its node.";
    }

    private static GroupEvent node(boolean warning, String reason, String node, String uid, String predicate) {
        return new GroupEvent(
                warning, reason, "Node " + node + predicate, Optional.of(new GroupEvent.Target("Node", node, uid)));
    }

    private static Optional<GroupEvent.Target> pod(Action action) {
        return action.isOnNode()
                ? Optional.empty()
                : Optional.of(new GroupEvent.Target("Pod", action.object(), action.uid()));
    }

    private static String what(Action action) {
        return action.name() + " of " + (action.isOnNode() ? "node " : "pod " + action.object() + " on node ")
                + action.node();
    }

    /** Ends a sentence, with the explanation if there is one. */
    private static String because(String text) {
        return text.isEmpty() ? "." : ": " + text + ".";
    }

    /** Returns the events for the change from one status to the next. */
    public static List<GroupEvent> between(Optional<FailureGroupStatus> before, FailureGroupStatus after) {
        FailureGroupStatus old = before.orElseGet(FailureGroupStatus::new);
        List<GroupEvent> events = new ArrayList<>();
        boolean newLife = !Objects.equals(old.epoch, after.epoch) || old.fuse != after.fuse;
        // After an outage of the API server, the group may be intact again by the time its burn is written.
        after.incidents.stream()
                .limit(1)
                .filter(newest -> old.incidents.stream().noneMatch(i -> i.id.equals(newest.id)))
                .forEach(newest ->
                        events.add(new GroupEvent(true, EventReason.FUSE_BURNT, IncidentComposer.burnt(newest.cause))));
        after.incidents.stream()
                .limit(1)
                .filter(newest -> old.incidents.stream()
                        .anyMatch(i -> i.id.equals(newest.id) && !Objects.equals(i.cause, newest.cause)))
                .forEach(newest -> events.add(new GroupEvent(
                        true,
                        EventReason.CAUSE_REVISED,
                        "Later reports change the cause of the burn in epoch " + newest.epoch + ": " + newest.cause
                                + ".")));
        if (newLife && after.fuse == FuseState.Intact && after.epoch > 1) {
            String healthy =
                    after.members.healthy + (after.members.healthy == 1 ? " healthy member" : " healthy members");
            events.add(new GroupEvent(
                    false, EventReason.GROUP_REFORMED, "The group is intact again, with " + healthy + "."));
        }
        began(old, after, ConditionReason.LINKS_HEALTHY, c -> c.getStatus().equals("False"))
                .ifPresent(c -> events.add(new GroupEvent(true, EventReason.LINK_DEGRADED, c.getMessage())));
        began(
                        old,
                        after,
                        ConditionReason.APPLICATION_PROGRESSING,
                        c -> c.getReason().equals(ConditionReason.MEMBER_HANGS))
                .ifPresent(c -> events.add(new GroupEvent(true, c.getReason(), c.getMessage())));
        // The condition loses its reason in each pause and restart, so the pace itself is compared. When a suspect's
        // pod
        // has left, the job counts as slower for some more minutes, and that is no news.
        Optional<String> known = SlowdownText.of(old.pace).map(SlowdownText::reason);
        SlowdownText.of(after.pace)
                .filter(text -> known.stream().allMatch(ConditionReason.JOB_SLOWER::equals)
                        && !known.equals(Optional.of(text.reason())))
                .ifPresent(text -> events.add(new GroupEvent(true, text.reason(), text.message())));
        began(old, after, ConditionReason.STORM_ACTIVE, c -> c.getStatus().equals("True"))
                .ifPresent(c -> events.add(new GroupEvent(true, EventReason.STORM_STARTED, c.getMessage())));
        began(old, after, ConditionReason.REMEDIATION_ALLOWED, EventComposer::spent)
                .ifPresent(c -> events.add(new GroupEvent(true, EventReason.BUDGET_EXHAUSTED, c.getMessage())));
        ignoredOptions(after)
                .filter(text -> !ignoredOptions(old).equals(Optional.of(text)))
                .ifPresent(text -> events.add(new GroupEvent(true, ProblemReason.OPTION_IGNORED, text)));
        return events;
    }

    private static Optional<String> ignoredOptions(FailureGroupStatus status) {
        return Stream.ofNullable(status.problems)
                .flatMap(List::stream)
                .filter(problem -> ProblemReason.OPTION_IGNORED.equals(problem.reason))
                .map(problem -> problem.message + " " + problem.remedy)
                .findFirst();
    }

    /** Returns the event for a group that has become invalid, or is now invalid for another cause. */
    public static Optional<GroupEvent> invalid(Optional<FailureGroupStatus> before, FailureGroupStatus after) {
        Optional<String> reported =
                before.flatMap(old -> condition(old, ConditionReason.STALLED)).map(Condition::getMessage);
        return InvalidSpec.stalled(after)
                .filter(c -> !reported.equals(Optional.of(c.getMessage())))
                .map(c -> new GroupEvent(true, c.getReason(), c.getMessage()));
    }

    private static boolean spent(Condition allowed) {
        return allowed.getReason().equals(Reason.BUDGET_EXHAUSTED.text());
    }

    /** Returns the condition if it matches in the later status and did not match in the earlier one. */
    private static Optional<Condition> began(
            FailureGroupStatus old, FailureGroupStatus after, String type, Predicate<Condition> so) {
        boolean before = condition(old, type).filter(so).isPresent();
        return before ? Optional.empty() : condition(after, type).filter(so);
    }

    private static Optional<Condition> condition(FailureGroupStatus status, String type) {
        return status.conditions.stream().filter(c -> c.getType().equals(type)).findFirst();
    }
}
