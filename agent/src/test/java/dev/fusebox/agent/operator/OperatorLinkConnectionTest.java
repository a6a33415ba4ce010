package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Refusal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** How an agent finds the leader, and connects again. */
class OperatorLinkConnectionTest extends OperatorLinkFixture {
    OperatorLinkConnectionTest() throws Exception {}

    @Test
    void agentRefusedByAFollowerConnectsToTheLeaderThatItNames() throws Exception {
        try (TestOperator leader = new TestOperator(0)) {
            attach(operator.address());
            operator.awaitAttached()
                    .onNext(OperatorMessage.newBuilder()
                            .setRefusal(Refusal.newBuilder()
                                    .setReason("not the leader")
                                    .setLeaderAddress(leader.address()))
                            .build());

            assertThat(leader.next().hasHello()).isTrue();
        }
    }

    @Test
    void agentLogsARepeatedRefusalByTheOperatorOnlyOnce() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(OperatorLink.class.getName());
        logger.setFilter(line -> lines.add(line.getMessage()));
        try {
            attach(operator.address());
            for (String reason : List.of("overloaded", "overloaded", "quarantined")) {
                operator.awaitAttached()
                        .onNext(OperatorMessage.newBuilder()
                                .setRefusal(Refusal.newBuilder().setReason(reason))
                                .build());
            }
            operator.awaitAttached();
        } finally {
            logger.setFilter(null);
        }

        assertThat(lines)
                .filteredOn(line -> line.startsWith("the operator refuses this agent"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("(overloaded)"),
                        line -> assertThat(line).contains("(quarantined)"));
        assertThat(lines).doesNotContain("attached to the operator");
    }

    @Test
    void agentReconnectsWhenTheOperatorEndsTheStream() throws Exception {
        attach(operator.address());
        operator.next();
        operator.awaitAttached().onCompleted();

        assertThat(nextOf(AgentMessage.BodyCase.HELLO).getHello().getMember()).isEqualTo("self");
    }

    @Test
    void agentThatStartsBeforeTheOperatorConnectsOnceItListens() throws Exception {
        int port = operator.port();
        operator.close();
        attach("127.0.0.1:" + port);
        try (TestOperator late = new TestOperator(port)) {
            assertThat(late.next().hasHello()).isTrue();
        }
    }
}
