package dev.fusebox.operator.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.RemediationView.Stall;
import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.Owner;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.TestingPod;
import dev.fusebox.operator.rules.Lease;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pod with a grace period of 60 s was deleted, and has no replacement. */
class StuckPodsTest {
    private static Optional<Stall> stall(String ownerKind, Lease lease, int afterSeconds) {
        CommandFact.Deletion deletion = new CommandFact.Deletion(Instant.EPOCH.plusSeconds(60), 60);
        PodFact pod = new TestingPod("u")
                .named("train-1")
                .on("gpu7")
                .ending(true)
                .owner(new Owner("v1", ownerKind, "train", "o"))
                .command(new CommandFact(true, true, false, Optional.of(deletion)))
                .fact();
        return StuckPods.stall(List.of(pod), node -> lease, Instant.EPOCH.plusSeconds(afterSeconds));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Job", "JobSet", "LeaderWorkerSet", "PyTorchJob", "StatefulSet", ""})
    void podOnADeadNodeStallsTheGroupUnderAnyOwnerOnceThatHadTimeToReplaceIt(String kind) {
        assertThat(stall(kind, Lease.EXPIRED, 29)).isEmpty();

        Stall stall = stall(kind, Lease.EXPIRED, 30).orElseThrow();
        assertThat(stall.kind()).isEqualTo(Stall.Kind.REPLACEMENTS_CANNOT_START);
        assertThat(stall.message()).contains("train-1", "gpu7", kind, "forceDelete");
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
