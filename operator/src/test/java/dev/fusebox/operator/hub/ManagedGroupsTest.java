package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.LabelRequirement;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.epoch.Dismissals;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.GroupReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ManagedGroupsTest {
    private static final GroupSpec JOB = new TestingSpec().spec();
    private static final RestoredStatus NEW = RestoredStatus.of(new EpochState(0, Fuse.NONE));
    private static final AgentPush DISMISSAL = AgentPush.dismissal("a", JOB.key(), GroupRemoved.Reason.GROUP_DELETED);
    private static final PodFact POD = new TestingPod("a")
            .labels(Map.of("app", "cart"))
            .command(new CommandFact(true, true, false, Optional.empty()))
            .fact();
    private static final AgentHello HELLO = AgentHello.newBuilder()
            .setMember("a")
            .setNamespace(JOB.namespace())
            .addGroups(GroupReport.newBuilder()
                    .setGroupEpoch(GroupEpoch.newBuilder().setGroup(JOB.key()).setEpoch(7))
                    .setRevision(1)
                    .setFuse(FuseState.INTACT))
            .build();

    /** Returns the groups of a leader whose job runs in epoch 7. */
    private static ManagedGroups withRunningJob() {
        AgentStates agents = new AgentStates();
        ClusterFacts facts = new ClusterFacts();
        facts.pod(POD);
        agents.attached(HELLO, 0);
        ManagedGroups groups = new ManagedGroups(agents, facts);
        groups.put(JOB, RestoredStatus.of(new EpochState(7, Fuse.INTACT)), 0);
        groups.get(JOB.key()).orElseThrow().controller().evaluate(List.of(POD), Set.of(), 0, Instant.EPOCH);
        return groups;
    }

    @Test
    void deletedJobKeepsItsAgentsAndPassesItsEpochToANewGroupOfThatName() {
        ManagedGroups groups = withRunningJob();

        assertThat(groups.remove(JOB.key())).isEmpty();
        assertThat(groups.dismissals(HELLO)).isEmpty();
        assertThat(groups.put(new TestingSpec().uid("second").spec(), NEW, 0)).isEmpty();
        assertThat(groups.get(JOB.key()).orElseThrow().controller().epoch()).isEqualTo(7);
        assertThat(groups.podGone(POD)).isEmpty();
    }

    @Test
    void podOfADeletedJobIsToldOfItsOwnDeletionInItsEpoch() {
        ManagedGroups groups = withRunningJob();
        groups.remove(JOB.key());

        assertThat(groups.podGone(POD)).isEqualTo(Dismissals.podGone("a", JOB.key(), 7));
    }

    @Test
    void podOfADeletedJobIsDismissedWhenTheNewGroupDoesNotSelectIt() {
        ManagedGroups groups = withRunningJob();
        GroupSpec successor = new TestingSpec()
                .uid("second")
                .selector(List.of(new LabelRequirement("app", LabelRequirement.Operator.IN, List.of("other"))))
                .spec();

        assertThat(groups.put(successor, NEW, 0)).contains(DISMISSAL);
    }

    @Test
    void podOfADeletedJobIsDismissedWhenAGroupOfAnotherNameSelectsItLater() {
        ManagedGroups groups = withRunningJob();
        groups.remove(JOB.key());

        assertThat(groups.put(new TestingSpec().named("renamed").spec(), NEW, 0))
                .contains(DISMISSAL);
        assertThat(groups.dismissals(HELLO)).containsExactly(DISMISSAL);
    }

    @Test
    void podOfADeletedJobIsDismissedWhenAGroupOfAnotherNameSelectsItAlready() {
        ManagedGroups groups = withRunningJob();
        groups.put(new TestingSpec().named("renamed").spec(), NEW, 0);

        assertThat(groups.remove(JOB.key())).contains(DISMISSAL);
    }

    @Test
    void attachingAgentIsDismissedOnlyFromAGroupKnownToBeDeleted() {
        ManagedGroups groups = new ManagedGroups(new AgentStates(), new ClusterFacts());
        GroupSpec spec = new TestingSpec().spec();
        RestoredStatus stored = RestoredStatus.of(new EpochState(1, Fuse.INTACT));
        AgentHello hello = AgentHello.newBuilder()
                .setMember("a")
                .addGroups(GroupReport.newBuilder()
                        .setGroupEpoch(GroupEpoch.newBuilder().setGroup(spec.key())))
                .build();
        assertThat(groups.dismissals(hello)).isEmpty();

        groups.put(spec, stored, 0);
        groups.remove(spec.key());
        assertThat(groups.dismissals(hello))
                .containsExactly(AgentPush.dismissal("a", spec.key(), GroupRemoved.Reason.GROUP_DELETED));

        groups.put(spec, stored, 0);
        assertThat(groups.dismissals(hello)).isEmpty();
        groups.clear();
        assertThat(groups.dismissals(hello)).isEmpty();
    }
}
