package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.CaseReport;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When groups of different sizes are evaluated, and what they report at a limit. */
class LargeGroupsTest {
    private static final GroupSpec SPEC = new TestingSpec().spec();
    private static final long LATER_NANOS = 3_000_000_000L;

    private final ClusterFacts facts = new ClusterFacts();
    private final AgentStates agents = new AgentStates();
    private final ManagedGroups groups = new ManagedGroups(agents, facts);
    private final SizeLimits limits = new SizeLimits();

    private PodFact pod(int number) {
        PodFact pod = new TestingPod("p" + number)
                .named("cart-" + number)
                .labels(Map.of("app", "cart"))
                .fact();
        facts.pod(pod);
        return pod;
    }

    private ManagedGroup group(int pods) {
        for (int number = 0; number < pods; number++) {
            pod(number);
        }
        groups.put(SPEC, RestoredStatus.of(new EpochState(0, Fuse.NONE)), 0);
        return groups.drainDirty().getFirst();
    }

    private Optional<Stall> stall(ManagedGroup group) {
        group.controller().evaluate(group.pods(facts), Set.of(), 0, Instant.EPOCH);
        return limits.stall(group.state().orElseThrow());
    }

    @Test
    void smallGroupIsEvaluatedAfterEachAgentReport() {
        ManagedGroup group = group(ManagedGroups.SMALL_GROUP);
        groups.agentChanged("p0");
        assertThat(groups.drainDirty()).containsExactly(group);
    }

    @Test
    void largeGroupIsEvaluatedOnTheNextTickAfterAReportButAtOnceAfterAPodChange() {
        ManagedGroup group = group(ManagedGroups.SMALL_GROUP + 1);
        groups.agentChanged("p0");
        assertThat(groups.drainDirty()).isEmpty();
        groups.tick(new TickSchedule(), 0);
        assertThat(groups.drainDirty()).containsExactly(group);
        groups.podChanged(pod(0));
        assertThat(groups.drainDirty()).containsExactly(group);
    }

    @Test
    void reportsWaitForTheNextTickWhileACrowdOfGroupsIsInTrouble() {
        pod(0);
        addGroupsInTrouble(ManagedGroups.CROWD + 1);
        groups.tick(new TickSchedule(), 0);
        groups.drainDirty();
        groups.agentChanged("p0");
        assertThat(groups.drainDirty()).isEmpty();
        groups.tick(new TickSchedule(), 0);
        assertThat(groups.drainDirty()).hasSize(ManagedGroups.CROWD + 1);
    }

    @Test
    void groupThatStandsStillIsEvaluatedEverySecondButInACrowdOnceARound() {
        addGroupsInTrouble(ManagedGroups.CROWD);
        assertThat(evaluationsInARound(LATER_NANOS)).isEqualTo(5 * ManagedGroups.CROWD);
        addGroupsInTrouble(ManagedGroups.CROWD + 1);
        assertThat(evaluationsInARound(0)).isEqualTo(5 * (ManagedGroups.CROWD + 1));
        assertThat(evaluationsInARound(LATER_NANOS)).isEqualTo(ManagedGroups.CROWD + 1);
    }

    private void addGroupsInTrouble(int count) {
        for (int number = 0; number < count; number++) {
            GroupSpec spec = new TestingSpec().named("cart-" + number).spec();
            groups.put(spec, RestoredStatus.of(new EpochState(1, Fuse.BURNT)), 0);
        }
        groups.drainDirty().forEach(group -> group.judged(RemediationView.EMPTY));
    }

    private int evaluationsInARound(long nowNanos) {
        TickSchedule schedule = new TickSchedule();
        int evaluations = 0;
        for (int tick = 0; tick < TickSchedule.TICKS; tick++) {
            schedule.next();
            groups.tick(schedule, nowNanos);
            evaluations += groups.drainDirty().size();
        }
        return evaluations;
    }

    @Test
    void lookupOfAPodsGroupIsEmptyOnceThePodOrTheGroupIsRemoved() {
        ManagedGroup group = group(1);
        groups.podChanged(pod(1));
        groups.podGone(pod(0));
        assertThat(groups.of("p0")).isEmpty();
        assertThat(groups.of("p1")).containsExactly(group);
        groups.remove(SPEC.key());
        groups.podChanged(pod(2));
        assertThat(groups.podCount()).isZero();
        assertThat(groups.drainDirty()).isEmpty();
    }

    @Test
    void groupWithMorePodsThanTheMemberLimitIsStalled() {
        ManagedGroup group = group(GroupSpec.MAX_MEMBERS);
        assertThat(stall(group)).isEmpty();
        groups.podChanged(pod(GroupSpec.MAX_MEMBERS));
        assertThat(stall(group).map(Stall::kind)).contains(Stall.Kind.TOO_MANY_MEMBERS);
    }

    @Test
    void groupIsStalledWhileTheOperatorsAgentLimitKeepsOutOneOfItsAgents() {
        ManagedGroup group = group(3);
        limits.refused("p1", 77);
        assertThat(stall(group).map(Stall::kind)).contains(Stall.Kind.AGENT_LIMIT_REACHED);
        assertThat(stall(group).orElseThrow().message())
                .contains("limit of 77 agents", "cart-1")
                .doesNotContain("cart-0");
        limits.forget("p1");
        assertThat(stall(group)).isEmpty();
    }

    @Test
    void repeatedProbeResultDoesNotTriggerAGroupEvaluation() {
        ManagedGroup group = group(3);
        agents.attached(AgentHello.newBuilder().setMember("p0").build(), 0);
        AgentReports reports =
                new AgentReports(agents, facts, groups, new ExitQuestions(facts, effect -> {}), effect -> {});
        AgentMessage result = AgentMessage.newBuilder()
                .setProbed(CaseReport.newBuilder().setSubject("p1"))
                .build();
        reports.record("p0", result, 0);
        assertThat(groups.drainDirty()).containsExactly(group);
        reports.record("p0", result, 1);
        assertThat(groups.drainDirty()).isEmpty();
    }
}
