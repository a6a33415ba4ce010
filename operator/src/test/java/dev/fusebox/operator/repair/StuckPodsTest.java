package dev.fusebox.operator.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pod with a grace period of 60 s was deleted, and has no replacement. */
class StuckPodsTest {
    private static Optional<Stall> stall(String ownerKind, Lease lease, int afterSeconds, Decision... decisions) {
        return stall(true, ownerKind, lease, afterSeconds, decisions);
    }

    private static Optional<Stall> stall(
            boolean supervised, String ownerKind, Lease lease, int afterSeconds, Decision... decisions) {
        CommandFact.Deletion deletion = new CommandFact.Deletion(Instant.EPOCH.plusSeconds(60), 60);
        PodFact pod = new TestingPod("u")
                .named("train-1")
                .on("gpu7")
                .ending(true)
                .owner(new Owner("v1", ownerKind, "train", "o"))
                .command(new CommandFact(supervised, true, false, Optional.of(deletion)))
                .fact();
        return StuckPods.stall(
                List.of(pod), List.of(decisions), node -> lease, Instant.EPOCH.plusSeconds(afterSeconds));
    }

    private static Decision forced(String uid, Optional<Reason> blockedBy) {
        return new Decision(uid, "train-1", new Action(Action.Kind.FORCE_DELETE, "train-1", uid, "gpu7"), blockedBy);
    }

    @Test
    void podWhoseForcedDeletionIsComingStallsTheGroupOnlyOnceItIsOverdue() {
        assertThat(stall("JobSet", Lease.EXPIRED, 359, forced("u", Optional.of(Reason.WITHIN_FENCE_TIME))))
                .isEmpty();
        assertThat(stall("LeaderWorkerSet", Lease.EXPIRED, 35, forced("u", Optional.of(Reason.NODE_STILL_READY))))
                .isEmpty();
        assertThat(stall("JobSet", Lease.EXPIRED, 359, forced("u", Optional.empty())))
                .isEmpty();
        assertThat(stall("JobSet", Lease.EXPIRED, 360, forced("u", Optional.empty())))
                .isPresent();
        assertThat(stall("JobSet", Lease.EXPIRED, 30, forced("other", Optional.empty())))
                .isPresent();
    }

    @Test
    void stallNamesTheRuleThatBlocksAForcedDeletion() {
        assertThat(stall("JobSet", Lease.EXPIRED, 30, forced("u", Optional.of(Reason.NO_QUORUM)))
                        .orElseThrow()
                        .message())
                .contains("forceDelete", Reason.NO_QUORUM.message());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Job", "JobSet", "LeaderWorkerSet", "PyTorchJob", "StatefulSet", ""})
    void podOnADeadNodeStallsTheGroupUnderAnyOwnerOnceThatHadTimeToReplaceIt(String kind) {
        assertThat(stall(kind, Lease.EXPIRED, 29)).isEmpty();

        Stall stall = stall(kind, Lease.EXPIRED, 30).orElseThrow();
        assertThat(stall.kind()).isEqualTo(Stall.Kind.REPLACEMENTS_CANNOT_START);
        assertThat(stall.message()).contains("train-1", "gpu7", kind, "remediation.replace");
    }

    @Test
    void stallOfAPodWithoutFuseboxRunSuggestsForceDelete() {
        assertThat(stall(false, "StatefulSet", Lease.EXPIRED, 30).orElseThrow().message())
                .contains("remediation.forceDelete");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FRESH", "HALF_EXPIRED", "UNKNOWN"})
    void podOnANodeThatMayBeAliveStallsTheGroupFiveMinutesAfterItsDeadline(Lease lease) {
        assertThat(stall("JobSet", lease, 359)).isEmpty();
        assertThat(stall("JobSet", lease, 360).orElseThrow().message())
                .contains("train-1", "finalizers")
                .doesNotContain("forceDelete");
    }
}
