package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.MemberReport;
import org.junit.jupiter.api.Test;

class ReportQueueTest {
    @Test
    void reportQueueIsBoundedAndKeepsOnlyTheLatestReportPerTopic() {
        int[] dropped = {0};
        ReportQueue uplink = new ReportQueue(() -> dropped[0]++);
        for (int i = 0; i < ReportQueue.MAX_WAITING + 5; i++) {
            uplink.put(
                    new ReportQueue.Topic.OfMember(new GroupEpoch("team/g", 2), new MemberId("m" + i)),
                    AgentMessage.newBuilder()
                            .setMember(MemberReport.newBuilder().setVotes(i))
                            .build());
        }
        assertThat(dropped[0]).isEqualTo(5);
        assertThat(uplink.poll().orElseThrow().getMember().getVotes()).isEqualTo(5);
        uplink.clear();
        uplink.put(new ReportQueue.Topic.Idle(), AgentMessage.getDefaultInstance());
        uplink.put(new ReportQueue.Topic.Idle(), AgentMessage.getDefaultInstance());
        assertThat(uplink.poll()).isPresent();
        assertThat(uplink.poll()).isEmpty();
    }
}
