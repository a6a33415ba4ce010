package dev.fusebox.load.agents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Fuse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Five agents of the swarm and the operator's own hub and gateway, over real connections. */
class SwarmTest {
    /**
     * Silenced, because each agent logs when it attaches. This reference keeps the logger, and so its level, from being
     * garbage-collected.
     */
    private static final Logger AGENT_LOG = Logger.getLogger("dev.fusebox.agent");

    private static final int AGENTS = 5;
    private static final List<Member> MEMBERS =
            IntStream.range(0, AGENTS).mapToObj(TestingOperator::member).toList();

    @BeforeAll
    static void quiet() {
        AGENT_LOG.setLevel(Level.OFF);
    }

    @Test
    void simulatedAgentsFormAGroupAndFormTheNextEpochAfterABurn() throws Exception {
        Map<GroupEpoch, Long> verdicts = new ConcurrentHashMap<>();
        try (TestingOperator operator = new TestingOperator();
                Swarm swarm = new Swarm("operator:1", target -> operator.address(), 1)) {
            operator.leads(MEMBERS);
            swarm.add(TestingOperator.KEY, MEMBERS, 100);
            operator.awaitState(s -> s.epoch() == 1 && isIntact(s));

            swarm.burn(TestingOperator.KEY, 2, verdicts::put);
            GroupState burnt = operator.awaitState(s -> s.fuse() == Fuse.BURNT);
            operator.awaitState(s -> s.epoch() == 2 && isIntact(s));

            assertThat(burnt.epoch()).isEqualTo(1);
            assertThat(burnt.incidents()).hasSize(1);
            assertThat(verdicts).containsOnlyKeys(new GroupEpoch(TestingOperator.KEY, 1));
            assertThat(operator.refused()).isEmpty();
        }
    }

    @Test
    void simulatedBurnOpensACaseWithTheVotesOfAllSurvivors() throws Exception {
        try (TestingOperator operator = new TestingOperator();
                Swarm swarm = new Swarm("operator:1", target -> operator.address(), 2)) {
            operator.leads(MEMBERS);
            swarm.add(TestingOperator.KEY, MEMBERS, 100);
            operator.awaitState(s -> s.epoch() == 1 && isIntact(s));

            swarm.burn(TestingOperator.KEY, 0, (epoch, nanos) -> {});
            GroupState withCase = operator.awaitState(s -> !s.cases().isEmpty());

            assertThat(withCase.cases()).singleElement().satisfies(c -> {
                assertThat(c.uid()).isEqualTo("uid-0");
                assertThat(c.voters()).hasSize(AGENTS - 1);
            });
        }
    }

    @Test
    void newLeaderReportsAHealthyGroupOnlyAfterAllItsAgentsReattach() throws Exception {
        try (TestingOperator operator = new TestingOperator();
                Swarm swarm = new Swarm("operator:1", target -> operator.address(), 3)) {
            operator.leads(MEMBERS);
            swarm.add(TestingOperator.KEY, MEMBERS, 100);
            GroupState intact = operator.awaitState(s -> s.epoch() == 1 && isIntact(s));

            operator.restartAsLeader(intact.life());
            GroupState first = operator.awaitState(s -> true);

            assertThat(first.epoch()).isEqualTo(1);
            assertThat(first).matches(SwarmTest::isIntact);
            assertThat(operator.refused()).isEmpty();
        }
    }

    @Test
    void lostMemberIsLeftOutOfTheNextEpochAndRejoinsWhenItReturns() throws Exception {
        try (TestingOperator operator = new TestingOperator();
                Swarm swarm = new Swarm("operator:1", target -> operator.address(), 4)) {
            operator.leads(MEMBERS);
            swarm.add(TestingOperator.KEY, MEMBERS, 100);
            operator.awaitState(s -> s.epoch() == 1 && isIntact(s));

            swarm.group(TestingOperator.KEY).lose(MEMBERS.subList(0, 1));
            GroupState without = operator.awaitState(s -> s.epoch() == 2 && s.fuse() == Fuse.INTACT);
            swarm.group(TestingOperator.KEY).restore();
            operator.awaitState(s -> s.epoch() == 2 && s.healthy() == AGENTS);

            assertThat(without.roster()).hasSize(AGENTS - 1).doesNotContain("uid-0");
            assertThat(swarm.receivedBytes()).isPositive();
            assertThat(operator.refused()).isEmpty();
        }
    }

    private static boolean isIntact(GroupState state) {
        return state.fuse() == Fuse.INTACT && state.reporting() == AGENTS;
    }
}
