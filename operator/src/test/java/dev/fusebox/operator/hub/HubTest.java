package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.proto.v1.AgentHello;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HubTest {
    private static final Moment NOW = new Moment(0, Instant.EPOCH, true, 0);
    private final Hub hub = new Hub(Grants.DEFAULT, NOW, effect -> {});

    private void attachAndDetach(String uid) {
        hub.receive(
                new HubInput.AgentAttached(
                        AgentHello.newBuilder().setMember(uid).build()),
                NOW);
        hub.receive(new HubInput.AgentDetached(uid), NOW);
    }

    @Test
    void hubNamesTheMembersOfGroupsAsNeededOnlyWhileAnAgentIsRefused() {
        GroupSpec spec = new TestingSpec().spec();
        hub.receive(new HubInput.RoleChanged(true), NOW);
        hub.receive(
                new HubInput.GroupRead(spec, RestoredStatus.of(new EpochState(0, Fuse.NONE)), Optional.empty()), NOW);
        hub.receive(
                new HubInput.PodChanged(
                        new TestingPod("member").labels(Map.of("app", "cart")).fact()),
                NOW);
        hub.receive(
                new HubInput.PodChanged(
                        new TestingPod("idle").labels(Map.of("app", "sweep")).fact()),
                NOW);
        assertThat(neededAfterSecond(1)).isEmpty();
        hub.receive(new HubInput.AgentOverLimit("member", 5_000), NOW);
        assertThat(neededAfterSecond(2)).isEqualTo(Map.of("member", spec.key()));
        attachAndDetach("member");
        assertThat(neededAfterSecond(3)).isEmpty();
    }

    private Map<String, String> neededAfterSecond(int second) {
        for (long tick = 0; tick < TickSchedule.TICKS_PER_SECOND; tick++) {
            hub.advance(new Moment(second * 1_000_000_000L + tick * TickSchedule.TICK_NANOS, Instant.EPOCH, true, 0));
        }
        return hub.neededAgents();
    }

    @Test
    void hubForgetsAnAgentWithoutAKnownPodWhenItDetaches() {
        attachAndDetach("stranger");
        assertThat(hub.remembers("stranger")).isFalse();
    }

    @Test
    void followerPublishesTheAuthoritiesOncePerNamespaceAndAgainWhenItLeads() {
        hub.receive(
                new HubInput.PodChanged(
                        new TestingPod("a").in("shop").certifiable(true).fact()),
                NOW);
        var asFollower = hub.namespaces();
        assertThat(asFollower).containsOnlyKeys("shop");
        assertThat(hub.certifiableNamespaces()).as("the notice of plain text").isEmpty();

        hub.receive(
                new HubInput.PodChanged(
                        new TestingPod("b").in("shop").certifiable(true).fact()),
                NOW);
        assertThat(hub.namespaces()).isEqualTo(asFollower);

        hub.receive(new HubInput.RoleChanged(true), NOW);
        assertThat(hub.namespaces()).containsOnlyKeys("shop").isNotEqualTo(asFollower);
    }

    @Test
    void hubRemembersADetachedAgentUntilItsPodIsDeleted() {
        hub.receive(new HubInput.PodChanged(new TestingPod("member").fact()), NOW);
        attachAndDetach("member");
        assertThat(hub.remembers("member")).isTrue();
        hub.receive(new HubInput.PodDeleted("member"), NOW);
        assertThat(hub.remembers("member")).isFalse();
    }
}
