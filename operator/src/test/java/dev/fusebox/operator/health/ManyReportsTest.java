package dev.fusebox.operator.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.MemberReport;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The memory and the work that the reports of a large group take. */
class ManyReportsTest {
    private static final GroupEpoch EPOCH =
            GroupEpoch.newBuilder().setGroup(VirtualCluster.KEY).setEpoch(1).build();

    private final VirtualCluster cluster = VirtualCluster.intact(30);
    private int passes;

    private List<MemberReport> stored(int reporter) {
        return cluster.agentStates.members(VirtualCluster.uid(reporter), EPOCH);
    }

    @Test
    void reportThatAMemberIsHealthyRemovesTheStoredSuspicion() {
        cluster.suspects(0, 1, 1);
        cluster.agentStates.report(
                VirtualCluster.uid(0),
                stored(0).getFirst().toBuilder()
                        .setState(MemberReport.State.HEALTHY)
                        .build());
        assertThat(stored(0)).isEmpty();
    }

    @Test
    void equalMemberReportsFromDifferentAgentsShareOneInstance() {
        cluster.accuse(0, 2, 1);
        cluster.accuse(1, 2, 1);
        assertThat(stored(0).getFirst()).isSameAs(stored(1).getFirst());
    }

    @Test
    void suspicionsAreAggregatedInOnePassOverTheMembers() {
        for (int subject = 0; subject < 10; subject++) {
            cluster.accuse(20, subject, 1);
            cluster.vote(20, subject, 1);
        }
        Set<String> members = new AbstractSet<>() {
            @Override
            public Iterator<String> iterator() {
                passes++;
                return cluster.pods.keySet().iterator();
            }

            @Override
            public boolean contains(Object uid) {
                return cluster.pods.containsKey(uid);
            }

            @Override
            public int size() {
                return cluster.pods.size();
            }
        };
        assertThat(new SuspicionAggregator(EPOCH, members, cluster.agentStates).all())
                .hasSize(10)
                .allMatch(suspicion -> suspicion.standing().size() == 1);
        assertThat(passes).isOne();
    }

    @Test
    void attachedAgentCountStaysRightAfterRepeatedAttachDetachAndForget() {
        cluster.attach(0);
        cluster.agentStates.detached(VirtualCluster.uid(1), 0);
        cluster.agentStates.forget(VirtualCluster.uid(1));
        cluster.agentStates.forget(VirtualCluster.uid(2));
        assertThat(cluster.agentStates.attachedCount()).isEqualTo(28);
    }
}
