package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.FailingEpoch.burnsAndReports;
import static dev.fusebox.operator.health.FailingEpoch.burnsByVerdict;
import static dev.fusebox.operator.health.FailingEpoch.declaredFailed;
import static dev.fusebox.operator.health.FailingEpoch.deleted;
import static dev.fusebox.operator.health.FailingEpoch.failure;
import static dev.fusebox.operator.health.FailingEpoch.reports;
import static dev.fusebox.operator.health.FailingEpoch.signals;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.CommandFailure.Symptom.EXITED;
import static dev.fusebox.proto.v1.CommandFailure.Symptom.KILLED;
import static dev.fusebox.proto.v1.CommandFailure.Symptom.LOST_PEER;
import static dev.fusebox.proto.v1.CommandFailure.Symptom.PRINTED;
import static dev.fusebox.proto.v1.CommandFailure.Symptom.RAISED;
import static dev.fusebox.proto.v1.VerdictKind.APPLICATION_FAILED;
import static dev.fusebox.proto.v1.VerdictKind.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.status.EventComposer;
import dev.fusebox.operator.status.GroupEvent;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.Roster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that an incident names the cause of an epoch's failures, and that only the cause is charged. */
class BlameTest {
    private static final String OUT_OF_MEMORY = "torch.OutOfMemoryError: CUDA out of memory";

    /** What the incident says about the cause, which is always cart-2. */
    enum Shown {
        WITH_ITS_ERROR,
        WITHOUT_AN_ERROR,
        AS_A_LOST_POD
    }

    record Row(String name, String kind, Shown shown, List<Consumer<FailingEpoch>> evidence) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Row> commandFails() {
        return Stream.of(
                row(
                        "out of memory after a harmless traceback",
                        "Signal",
                        Shown.WITH_ITS_ERROR,
                        reports(0, harmless(5_000)),
                        burnsAndReports(2, failure(RAISED, 1, 100, OUT_OF_MEMORY))),
                row(
                        "an exception that is printed after a save",
                        "CommandFailed",
                        Shown.WITH_ITS_ERROR,
                        burnsAndReports(0, victim(3_000)),
                        reports(1, victim(2_900)),
                        reports(2, failure(RAISED, 1, 0, "ValueError: bad batch"))),
                row(
                        "SIGKILL, and a victim with an unknown error",
                        "CommandFailed",
                        Shown.WITH_ITS_ERROR,
                        burnsAndReports(0, failure(RAISED, 1, 300, "MeshError: gone")),
                        reports(2, failure(KILLED, 137, 50, "Killed"))),
                row(
                        "a segmentation fault, a victim and a bystander",
                        "CommandFailed",
                        Shown.WITH_ITS_ERROR,
                        reports(1, harmless(400)),
                        burnsAndReports(0, victim(300)),
                        reports(2, failure(KILLED, 139, 50, ""))),
                row(
                        "a rank dies under a launcher that has to be ended",
                        "CommandFailed",
                        Shown.WITH_ITS_ERROR,
                        burnsAndReports(0, victim(1_400)),
                        reports(2, failure(EXITED, 0, 0, "closing signal"))),
                row(
                        "an exit without a word",
                        "CommandFailed",
                        Shown.WITH_ITS_ERROR,
                        reports(1, harmless(8_000)),
                        burnsAndReports(0, victim(200)),
                        reports(2, failure(EXITED, 3, 50, ""))),
                row(
                        "an exception, and a hang at the exit",
                        "ConnectionsClosed",
                        Shown.WITH_ITS_ERROR,
                        reports(1, harmless(900)),
                        burnsAndReports(0, victimOf(2, 500)),
                        reports(2, failure(PRINTED, 0, 400, OUT_OF_MEMORY))),
                row(
                        "a rank dies, and its sibling fails like the victims",
                        "ConnectionsClosed",
                        Shown.WITH_ITS_ERROR,
                        burnsAndReports(0, victimOf(1, 600)),
                        reports(1, victimOf(2, 500)),
                        reports(2, victimOf(2, 400))),
                row(
                        "a sibling's error hides the exception, and one victim names another",
                        "ConnectionsClosed",
                        Shown.WITH_ITS_ERROR,
                        burnsAndReports(0, victimOf(1, 400)),
                        reports(1, victimOf(1, 500)),
                        reports(2, victimOf(2, 600))),
                row(
                        "a rank dies unseen, and the victims fall in a chain",
                        "ConnectionsClosed",
                        Shown.WITHOUT_AN_ERROR,
                        burnsAndReports(0, victimOf(1, 600)),
                        reports(1, victimOf(2, 500))),
                row(
                        "one victim's error is unknown, and another names the cause",
                        "CommandFailed",
                        Shown.WITH_ITS_ERROR,
                        burnsAndReports(0, failure(EXITED, 1, 600, "")),
                        reports(1, victimOf(2, 500)),
                        reports(2, failure(RAISED, 1, 400, OUT_OF_MEMORY))),
                row(
                        "a victim's own lifeline burns the fuse",
                        "CommandFailed",
                        Shown.WITH_ITS_ERROR,
                        burnsByVerdict(0, APPLICATION_FAILED),
                        reports(0, victim(300)),
                        reports(2, failure(RAISED, 1, 100, OUT_OF_MEMORY))),
                row(
                        "a victim's pod is deleted after the failure",
                        "CommandFailed",
                        Shown.WITH_ITS_ERROR,
                        burnsAndReports(0, victim(900)),
                        deleted(1),
                        reports(2, failure(RAISED, 1, 800, OUT_OF_MEMORY))));
    }

    static Stream<Row> podIsLost() {
        return Stream.of(
                row(
                        "a pod is deleted, and the watch is late",
                        "Left",
                        Shown.AS_A_LOST_POD,
                        burnsAndReports(0, victim(900)),
                        reports(1, harmless(1_000)),
                        deleted(2)),
                row(
                        "a pod's replacement burns the fuse",
                        "Left",
                        Shown.AS_A_LOST_POD,
                        signals(1, "a member joined"),
                        reports(0, victimOf(2, 900)),
                        deleted(2)),
                row(
                        "a pod is killed",
                        "Unreachable",
                        Shown.AS_A_LOST_POD,
                        burnsAndReports(0, failure(EXITED, 1, 400, "")),
                        declaredFailed(2, UNREACHABLE)),
                row(
                        "a node is cut off, and collectives time out",
                        "Unreachable",
                        Shown.AS_A_LOST_POD,
                        burnsAndReports(0, timeout(400)),
                        reports(2, timeout(300)),
                        declaredFailed(2, UNREACHABLE)),
                row(
                        "a supervisor is killed",
                        "ApplicationFailed",
                        Shown.AS_A_LOST_POD,
                        burnsAndReports(0, victim(400)),
                        declaredFailed(2, APPLICATION_FAILED)),
                row(
                        "a pod is frozen, and a bystander has a traceback",
                        "Unreachable",
                        Shown.AS_A_LOST_POD,
                        reports(0, harmless(4_000)),
                        burnsByVerdict(2, UNREACHABLE)));
    }

    @ParameterizedTest
    @MethodSource({"commandFails", "podIsLost"})
    void incidentNamesTheCauseAndOnlyItIsChargedInEveryOrderOfArrival(Row row) {
        orders(row.evidence()).forEach(order -> {
            FailingEpoch epoch = after(order);
            Roster roster = epoch.reform();
            IncidentStatus incident = epoch.incident();

            assertThat(roster.getGroupEpoch().getEpoch()).isEqualTo(2);
            assertThat(incident.cause).startsWith(row.kind() + " cart-2").doesNotContain("cart-0", "cart-1");
            assertThat(incident.podUIDs).containsExactly(uid(2));
            String named = row.shown() == Shown.WITH_ITS_ERROR ? "cart-2" : "";
            assertThat(incident.firstError == null ? "" : incident.firstError.pod)
                    .isEqualTo(named);
            assertThat(roster.getFirstError().getPodName()).isEqualTo(named);
            assertThat(roster.getBlame().getChargedList())
                    .isEqualTo(row.shown() == Shown.AS_A_LOST_POD ? List.of() : List.of(uid(2)));
            assertThat(roster.getBlame().getUnsettled()).isEqualTo(row.shown() == Shown.WITHOUT_AN_ERROR);
        });
    }

    @Test
    void unknownErrorAfterADeletionIsNotCharged() {
        FailingEpoch epoch = after(List.of(deleted(2), e -> e.cluster.run(3_000)));
        new FailingEpoch(epoch.cluster).after(List.of(burnsAndReports(0, failure(EXITED, 1, 50, ""))));

        assertThat(epoch.incident().cause).startsWith("Left cart-2 (its pod was deleted");
        assertThat(epoch.reform().getBlame().getChargedList()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, Left cart-2", "true, Unclear"})
    void lossThatShowsLateIsTheCauseUnlessItsPodHasToldOfTheBurn(boolean told, String cause) {
        FailingEpoch epoch = new FailingEpoch(VirtualCluster.intact(3));
        epoch.notified = told ? List.of(0, 1, 2) : List.of(0, 1);
        epoch.after(List.of(
                burnsAndReports(0, victim(300)), reports(1, victim(200)), e -> e.cluster.run(9_000), deleted(2)));

        assertThat(epoch.incident().cause).startsWith(cause);
    }

    @Test
    void failureLongAfterADeletionIsCharged() {
        FailingEpoch epoch = after(List.of(deleted(2), e -> e.cluster.run(31_000)));
        new FailingEpoch(epoch.cluster).after(List.of(burnsAndReports(0, failure(EXITED, 1, 50, ""))));

        assertThat(epoch.reform().getBlame().getChargedList()).containsExactly(uid(0));
    }

    @Test
    void exceptionThatAllRaiseIsChargedToAll() {
        Blame blame = after(List.of(
                        burnsAndReports(0, failure(RAISED, 1, 10, "[rank0]: KeyError: 'lr'")),
                        reports(1, failure(RAISED, 1, 20, "[rank1]: KeyError: 'lr'")),
                        reports(2, failure(RAISED, 1, 30, "[rank2]: KeyError: 'lr'"))))
                .reform()
                .getBlame();

        assertThat(blame.getChargedList()).containsExactlyInAnyOrder(uid(0), uid(1), uid(2));
        assertThat(blame.getUnclear()).isFalse();
    }

    @Test
    void twoDifferentErrorsAtOnceAreUnclearAndBothAreShown() {
        FailingEpoch epoch = after(List.of(
                burnsAndReports(0, failure(RAISED, 1, 200, "KeyError: a")),
                reports(1, failure(RAISED, 2, 100, "OSError: b"))));

        assertUnclear(epoch, "cart-0 ended with exit code 1: KeyError: a; cart-1 ended with exit code 2: OSError: b");
    }

    @Test
    void silentExitJustAfterAnotherPodsTracebackIsUnclear() {
        FailingEpoch epoch = after(List.of(
                burnsAndReports(0, failure(EXITED, 1, 50, "")), reports(1, failure(PRINTED, 0, 300, "OSError: b"))));

        assertUnclear(epoch, "cart-0 ended with exit code 1; cart-1 printed earlier: OSError: b");
        assertThat(epoch.incident().firstError.pod).isEqualTo("cart-0");
    }

    @Test
    void timeoutThatTakesTheOthersDownIsUnclearAndNoFirstError() {
        FailingEpoch epoch = after(List.of(burnsAndReports(0, timeout(500)), reports(1, victimOf(0, 400))));

        assertUnclear(
                epoch,
                "cart-0 lost a peer: RuntimeError: Timed out; "
                        + "cart-1 lost a peer: RuntimeError: Connection closed by peer [198.19.0.0]:7");
        assertThat(epoch.incident().firstError).isNull();
    }

    @Test
    void reportAfterTheNextEpochHasBegunCorrectsTheIncidentWithAnEvent() {
        FailingEpoch epoch = after(List.of(burnsAndReports(0, victim(300))));
        assertThat(epoch.reform().getGroupEpoch().getEpoch()).isEqualTo(2);
        Optional<FailureGroupStatus> before =
                Optional.of(StatusComposer.compose(epoch.cluster.state(), Optional.empty(), Instant.EPOCH));

        epoch.after(List.of(reports(2, failure(RAISED, 1, 100, OUT_OF_MEMORY))));

        FailureGroupStatus status = StatusComposer.compose(epoch.cluster.state(), before, Instant.EPOCH);
        assertThat(status.incidents.getFirst().firstError.errorLines).isEqualTo(OUT_OF_MEMORY);
        assertThat(EventComposer.between(before, status))
                .extracting(GroupEvent::message)
                .containsExactly("Later reports change the cause of the burn in epoch 1: CommandFailed cart-2"
                        + " (it ended with exit code 1: " + OUT_OF_MEMORY + ").");
    }

    private static void assertUnclear(FailingEpoch epoch, String both) {
        assertThat(epoch.reform().getBlame())
                .isEqualTo(Blame.newBuilder()
                        .setEpoch(1)
                        .setCause("Unclear (" + both + ")")
                        .setUnclear(true)
                        .setUnsettled(true)
                        .build());
        assertThat(epoch.incident().cause).isEqualTo("Unclear (" + both + ")");
    }

    private static FailingEpoch after(List<Consumer<FailingEpoch>> evidence) {
        return new FailingEpoch(VirtualCluster.intact(3)).after(evidence);
    }

    @SafeVarargs
    private static Row row(String name, String kind, Shown shown, Consumer<FailingEpoch>... evidence) {
        List<Consumer<FailingEpoch>> pieces = new ArrayList<>();
        for (Consumer<FailingEpoch> piece : evidence) {
            pieces.add(piece);
        }
        return new Row(name, kind, shown, pieces);
    }

    private static CommandFailure.Builder harmless(int agoMilliseconds) {
        return failure(PRINTED, 0, agoMilliseconds, "OSError: [Errno 16] Device or resource busy");
    }

    private static CommandFailure.Builder victim(int agoMilliseconds) {
        return failure(LOST_PEER, 1, agoMilliseconds, "RuntimeError: Connection reset by peer");
    }

    private static CommandFailure.Builder victimOf(int peer, int agoMilliseconds) {
        String line = "RuntimeError: [/gloo/pair.cc:561] Connection closed by peer [198.19.0." + peer + "]:7";
        return failure(LOST_PEER, 1, agoMilliseconds, line);
    }

    private static CommandFailure.Builder timeout(int agoMilliseconds) {
        return failure(LOST_PEER, 1, agoMilliseconds, "RuntimeError: Timed out");
    }

    private static <T> Stream<List<T>> orders(List<T> items) {
        if (items.isEmpty()) {
            return Stream.of(List.of());
        }
        return IntStream.range(0, items.size()).boxed().flatMap(index -> {
            List<T> rest = new ArrayList<>(items);
            T first = rest.remove(index.intValue());
            return orders(rest)
                    .map(order ->
                            Stream.concat(Stream.of(first), order.stream()).toList());
        });
    }

    private static Consumer<FailingEpoch> progress(ProgressReport.State state, int thenMilliseconds) {
        return e -> {
            e.cluster.controller.progressReported(
                    ProgressReport.newBuilder()
                            .setGroupEpoch(GroupEpoch.newBuilder().setEpoch(1))
                            .setState(state)
                            .addHungMembers(uid(2))
                            .build(),
                    e.cluster.nowNanos);
            e.cluster.run(thenMilliseconds);
        };
    }

    @ParameterizedTest
    @CsvSource({
        "MEMBER_HANGS, 0, MemberHangs cart-2, Hung",
        "PROGRESSING, 0, Signal cart-0, Crashed",
        "MEMBER_HANGS, 2, Signal cart-2, Crashed"
    })
    void hangIsTheCauseIfItIsStillReportedWhenAnotherMemberFails(
            ProgressReport.State latest, int failing, String cause, String how) {
        FailingEpoch epoch =
                after(List.of(progress(ProgressReport.State.MEMBER_HANGS, 60_000), progress(latest, 5_000)));
        new FailingEpoch(epoch.cluster)
                .after(List.of(burnsAndReports(failing, failure(RAISED, 1, 50, "MeshError: late"))));

        assertThat(epoch.incident().cause).startsWith(cause);
        assertThat(epoch.incident().how).isEqualTo(how);
    }

    @ParameterizedTest
    @CsvSource({"1000, false, true", "60000, false, false", "1000, true, false"})
    void endOfAContainerExplainsOnlyABurnThatFollowsSoonAndHasNoFirstError(
            int millisecondsBefore, boolean hasFirstError, boolean explains) {
        String end = "container proxy ended in run 1: OOMKilled";
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.pods.computeIfPresent(
                uid(2), (uid, pod) -> pod.withDiagnosis(PodDiagnosis.Kind.CONTAINER_ENDED, Optional.of(end)));
        cluster.run(0);
        cluster.run(millisecondsBefore);
        FailingEpoch epoch = new FailingEpoch(cluster).after(List.of(FailingEpoch.signals(2, "an exit")));
        if (hasFirstError) {
            epoch.after(List.of(reports(2, failure(RAISED, 1, 50, OUT_OF_MEMORY).setBurntFuse(true))));
        }

        assertThat(epoch.incident().cause).startsWith("Signal cart-2");
        assertThat(epoch.incident().cause.contains(end)).isEqualTo(explains);
    }
}
