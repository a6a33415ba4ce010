package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.GroupReport;
import org.junit.jupiter.api.Test;

class ManagedGroupsTest {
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
