package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.StoredIncidents;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Startup;
import dev.fusebox.proto.v1.ProgressReport;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** Groups of two members, a and b, as tests of the status need them. */
public final class Groups {
    static final Instant EARLY = Instant.parse("2026-01-01T00:00:00Z");
    static final Instant LATE = Instant.parse("2026-01-01T01:00:00Z");
    public static final PodFact A = pod("a", true);
    static final PodFact B = pod("b", true);
    static final Case CASE = of("a");
    static final Incident INCIDENT =
            StoredIncidents.of(1, "Unreachable pod-a", List.of("a"), 1, Optional.of(430), EARLY);

    private Groups() {}

    static Case of(String uid) {
        return new Case(uid, "pod-" + uid, "n1", "Unreachable", 3, 4, 9_000, 1, 0, EARLY, false, List.of());
    }

    static PodFact pod(String uid, boolean injected) {
        return new TestingPod(uid).named("pod-" + uid).injected(injected).fact();
    }

    public static GroupState state(long epoch, Fuse fuse, List<PodFact> pods, List<Case> open, RemediationView view) {
        List<String> roster =
                pods.stream().filter(PodFact::injected).map(PodFact::uid).toList();
        List<Incident> incidents = fuse == Fuse.BURNT ? List.of(INCIDENT) : List.of();
        return new GroupState(
                "shop/g",
                4,
                epoch,
                fuse,
                2,
                pods,
                roster,
                roster,
                roster.size(),
                List.of(),
                List.of(),
                Map.of(),
                incidents,
                open,
                List.of(),
                "",
                view,
                List.of(),
                List.of(),
                TimeLost.NONE,
                ProgressReport.getDefaultInstance(),
                Protection.UNKNOWN,
                Optional.empty(),
                Attempts.EMPTY,
                Availability.FULL,
                Optional.empty(),
                List.of(),
                Pace.UNKNOWN);
    }

    /** In that epoch, which burnt because of a. */
    static GroupState burntIn(long epoch) {
        GroupState state = state(epoch, Fuse.BURNT, List.of(A, B), List.of(), RemediationView.EMPTY);
        return with(
                2,
                List.of(StoredIncidents.of(epoch, "Unreachable pod-a", List.of("a"), 2, Optional.of(430), EARLY)),
                state);
    }

    /** The state that follows on that burn. */
    static GroupState after(GroupState burnt, GroupState state) {
        return with(state.minMembers(), burnt.incidents(), state);
    }

    static GroupState after(Incident burn, GroupState state) {
        return with(state.minMembers(), List.of(burn), state);
    }

    static GroupState wanting(int minMembers, GroupState state) {
        return with(minMembers, state.incidents(), state);
    }

    /** Returns the state with one more selected pod, which is no member. */
    static GroupState withPod(PodFact pod, GroupState state) {
        List<PodFact> selected =
                Stream.concat(state.selected().stream(), Stream.of(pod)).toList();
        return with(state.minMembers(), state.incidents(), selected, state);
    }

    private static GroupState with(int minMembers, List<Incident> incidents, GroupState state) {
        return with(minMembers, incidents, state.selected(), state);
    }

    private static GroupState with(int minMembers, List<Incident> incidents, List<PodFact> selected, GroupState state) {
        return new GroupState(
                state.key(),
                state.generation(),
                state.epoch(),
                state.fuse(),
                minMembers,
                selected,
                state.roster(),
                state.present(),
                state.reporting(),
                state.missing(),
                state.suspicions(),
                state.blindLinks(),
                incidents,
                state.cases(),
                state.replacements(),
                state.waitingFor(),
                state.remediation(),
                List.of(),
                List.of(),
                TimeLost.NONE,
                ProgressReport.getDefaultInstance(),
                Protection.UNKNOWN,
                Optional.empty(),
                Attempts.EMPTY,
                Availability.FULL,
                Optional.empty(),
                List.of(),
                Pace.UNKNOWN);
    }

    /** Returns an intact group in which only the agent of a reaches the operator, and with these starting pods. */
    static GroupState withSilentAgent(Map<String, Startup> startups, RemediationView view) {
        return new GroupState(
                "shop/g",
                4,
                1,
                Fuse.INTACT,
                2,
                List.of(A, B),
                List.of("a"),
                List.of("a"),
                1,
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                "",
                view,
                List.of(),
                List.of(),
                TimeLost.NONE,
                ProgressReport.getDefaultInstance(),
                Protection.UNKNOWN,
                Optional.empty(),
                Attempts.EMPTY,
                new Availability(startups, OptionalInt.of(2), false, 0, 2, Set.of()),
                Optional.empty(),
                List.of(),
                Pace.UNKNOWN);
    }

    /** Returns a group that member a burnt in epoch 1, with the case still open. */
    static GroupState burnt(RemediationView view) {
        return state(1, Fuse.BURNT, List.of(A, B), List.of(CASE), view);
    }

    static RemediationPolicy policy(Mode mode, String... pauses) {
        return new TestingPolicy(mode).paused(pauses).policy();
    }

    static RemediationView view(Mode mode, Decision... decisions) {
        return new RemediationView(
                policy(mode), List.of(decisions), Set.of(), Stalls.NONE, List.of(), List.of(), List.of(), false);
    }

    static RemediationView stalled(RemediationView.Stall.Kind kind, String message) {
        return new RemediationView(
                policy(Mode.ENFORCE),
                List.of(),
                Set.of(),
                Stalls.NONE.with(
                        Stalls.Source.BLOCKED_ACTION, () -> Optional.of(new RemediationView.Stall(kind, message))),
                List.of(),
                List.of(),
                List.of(),
                false);
    }

    static Action restart(String uid) {
        return new Action(Action.Kind.RESTART, "pod-" + uid, uid, "n1");
    }

    static Decision allows(String uid) {
        return new Decision(uid, "pod-" + uid, restart(uid), Optional.empty());
    }

    static Decision blocks(String uid, String reason) {
        return blocks(uid, Action.Kind.RESTART, reason);
    }

    static Decision blocks(String uid, Action.Kind kind, String reason) {
        Reason named = Stream.of(Reason.values())
                .filter(each -> each.text().equals(reason))
                .findFirst()
                .orElseThrow();
        return new Decision(uid, "pod-" + uid, new Action(kind, "pod-" + uid, uid, "n1"), Optional.of(named));
    }

    static FailureGroupStatus first(GroupState state) {
        return StatusComposer.compose(state, Optional.empty(), EARLY);
    }

    static FailureGroupStatus next(GroupState state, FailureGroupStatus before) {
        return StatusComposer.compose(state, Optional.of(before), LATE);
    }

    static Condition condition(FailureGroupStatus status, String type) {
        return status.conditions.stream()
                .filter(c -> c.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }
}
