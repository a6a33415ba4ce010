package dev.fusebox.operator.health.suspicion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.proto.v1.CaseWatch;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProbeAssignmentsTest {
    private static final Map<String, PodFact> PODS = Map.of("a", pod("a"), "x", pod("x"));
    private static final Set<String> ALL = Set.of("b", "c");

    private final ProbeAssignments watches = new ProbeAssignments();

    private static PodFact pod(String uid) {
        return new TestingPod(uid).address("fd00::1").fact();
    }

    private static Case about(String uid, String... voters) {
        return new Case(
                uid,
                "cart-" + uid,
                "n1",
                "Unreachable",
                2,
                4,
                9_000,
                1,
                0,
                Instant.EPOCH,
                false,
                Stream.of(voters).map(v -> new Vote(v, "n2", "", true)).toList());
    }

    /** A group with these cases. */
    private static GroupState group(Case... open) {
        return new GroupState(
                "shop/cart",
                1,
                1,
                Fuse.INTACT,
                2,
                List.of(),
                List.of(),
                List.of(),
                0,
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                List.of(open),
                List.of(),
                "",
                RemediationView.EMPTY,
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

    private List<String> due(Set<String> attached, GroupState... groups) {
        for (int i = 0; i < groups.length; i++) {
            watches.update("shop/g" + i, groups[i].cases(), Map.of(), uid -> Optional.ofNullable(PODS.get(uid)));
        }
        return watches.due(attached::contains).stream()
                .map(push -> push.uid() + " probes "
                        + push.message().getCases().getSubjectsList().stream()
                                .map(CaseWatch.Subject::getMember)
                                .sorted()
                                .toList())
                .sorted()
                .toList();
    }

    @Test
    void eachVoterIsAskedOnceToKeepProbingTheFailedMember() {
        GroupState group = group(about("a", "b", "c"));
        assertThat(due(ALL, group)).containsExactly("b probes [a]", "c probes [a]");
        assertThat(due(ALL, group)).isEmpty();
    }

    @Test
    void votersAreAskedToStopProbingWhenTheFailureCaseCloses() {
        due(ALL, group(about("a", "b")));
        assertThat(due(ALL, group())).containsExactly("b probes []");
        assertThat(due(ALL, group())).isEmpty();
    }

    @Test
    void agentGetsOneProbeListMergedOverAllItsGroups() {
        assertThat(due(ALL, group(about("a", "b")), group(about("a", "b"), about("x", "b"))))
                .containsExactly("b probes [a, x]");
    }

    @Test
    void probeListIsSentEachTimeAnAgentReattaches() {
        GroupState group = group(about("a", "b"));
        assertThat(due(Set.of(), group)).isEmpty();
        watches.reattached("b");
        assertThat(due(ALL, group)).hasSize(1);
        watches.reattached("b");
        assertThat(due(ALL, group)).hasSize(1);
    }

    @Test
    void probeListCarriesThePeerAddressOfTheFailedMembersAgent() {
        watches.update("shop/cart", List.of(about("a", "b")), Map.of(), uid -> Optional.ofNullable(PODS.get(uid)));
        assertThat(watches.due(ALL::contains)
                        .get(0)
                        .message()
                        .getCases()
                        .getSubjects(0)
                        .getAddress())
                .isEqualTo("[fd00::1]:7946");
    }

    @Test
    void probeListsAreRecomputedOnlyForTheVotersOfAChangedGroup() {
        due(ALL, group(about("a", "b")), group(about("x", "c")));
        watches.update("shop/g0", List.of(about("a", "b")), Map.of(), uid -> Optional.ofNullable(PODS.get(uid)));
        watches.remove("shop/g1");
        List<String> visited = new ArrayList<>();
        assertThat(watches.due(visited::add)).extracting(AgentPush::uid).containsExactly("c");
        assertThat(visited).containsExactly("c");
    }
}
