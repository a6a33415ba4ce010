package dev.fusebox.operator.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.RunOptions;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.Protection.Weakness;
import dev.fusebox.proto.v1.Fate;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtectionTrackerTest {
    private final TestingJob job = new TestingJob();

    @Test
    void protectionIsUnknownBeforeTheFirstPod() {
        job.pods.clear();
        assertThat(job.protection()).isEqualTo(Protection.UNKNOWN);
    }

    @Test
    void protectionStaysTheSameWhilePodsAndAgentsComeAndGo() {
        job.unattended().lastPod(pod -> pod.command(TestingJob.wrapped(new RunOptions("chief", true, true))));
        job.pods.forEach(pod -> job.attach(pod.uid(), "0.7.0"));
        Protection atRest = job.protection();
        assertThat(atRest.wrappedContainers()).containsExactly("chief", "train");

        PodFact drained = job.pods.removeLast();
        assertThat(job.protection()).as("intact without a pod").isEqualTo(atRest);
        job.fuse = Fuse.BURNT;
        job.pods.add(TestingPod.like(drained, "d").on("node-a").injected(false).fact());
        assertThat(job.protection()).as("burnt").isEqualTo(atRest);
        job.pods.clear();
        assertThat(job.protection()).as("without pods").isEqualTo(atRest);
    }

    @Test
    void versionsAreDistinctAndAnEarlierOneStaysUntilEveryAgentHasNamedItsOwn() {
        job.attach("a", "0.7.0");
        job.attach("b", "0.7.0");
        job.attach("c", "0.6.0");
        assertThat(job.protection().agentVersions()).containsExactly("0.6.0", "0.7.0");

        job.pods.add(TestingPod.like(job.pods.removeLast(), "d").fact());
        assertThat(job.protection().agentVersions()).containsExactly("0.6.0", "0.7.0");

        job.attach("d", "0.7.0");
        assertThat(job.protection().agentVersions()).containsExactly("0.7.0");
    }

    @Test
    void textThatIsNoVersionIsNotShown() {
        job.attach("a", "x".repeat(64));
        job.attach("b", "two words");
        assertThat(job.protection().agentVersions()).containsExactly("unknown");
    }

    @Test
    void limitOnReplacementsIsAGapOnlyIfTheGroupAsksForThem() {
        WorkloadGap readiness = new WorkloadGap(WorkloadGap.Kind.READINESS_NOT_APPLIED, "Why.");
        job.gaps = List.of(new WorkloadGap(WorkloadGap.Kind.ENDS_AT_FIRST_REPLACEMENT, "Why."), readiness);
        assertThat(job.protection().gaps()).containsExactly(readiness);
        assertThat(job.unattended().protection().gaps()).isEqualTo(job.gaps);
    }

    @Test
    void podsAreWeakOnlyForWhatTheSpecAsks() {
        job.allPods(pod -> pod.command(CommandFact.PLAIN).owner(Owner.NONE));
        assertThat(job.protection().weaknesses()).isEmpty();
        assertThat(job.unattended().protection().weaknesses())
                .containsOnly(Weakness.REPLACES_WITHOUT_WRAPPER, Weakness.REPLACES_WITHOUT_CONTROLLER);
    }

    @Test
    void missingRestartRuleIsAWeaknessOnlyIfTheFateOrTheRepairNeedsIt() {
        job.repairing(PodAction.RESTART);
        assertThat(job.protection().weaknesses()).doesNotContain(Weakness.NO_RESTART_RULE);
        job.lastPod(pod -> pod.restartsInPlace(false));
        assertThat(job.protection().weaknesses()).contains(Weakness.NO_RESTART_RULE);
        assertThat(job.unattended().protection().weaknesses()).doesNotContain(Weakness.NO_RESTART_RULE);
        job.spec.fate(Fate.RESTART_CONTAINERS);
        assertThat(job.protection().weaknesses()).contains(Weakness.NO_RESTART_RULE);
    }

    @Test
    void groupWithWrappedAndPlainCommandsIsPartlyWrapped() {
        job.lastPod(pod -> pod.command(CommandFact.PLAIN));
        assertThat(job.protection().weaknesses()).containsOnly(Weakness.PARTLY_WRAPPED);
    }
}
