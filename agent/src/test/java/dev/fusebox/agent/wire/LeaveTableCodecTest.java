package dev.fusebox.agent.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.LeaveTable;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.PeerMessage;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The wire format of relayed leaves. */
class LeaveTableCodecTest {
    private static Message table(int members, int count) {
        List<LeaveTable.Entry> entries = IntStream.range(0, members)
                .mapToObj(i -> new LeaveTable.Entry(-i, count))
                .toList();
        return new Message.Reliable(3, 0, new LeaveTable(new GroupEpoch("g", 1), entries));
    }

    @Test
    void largestTableFitsIntoAFrameAndSurvivesEncodingAndDecoding() throws InvalidProtocolBufferException {
        Message largest = table(Roster.MAX_MEMBERS, LeaveTable.MAX_COUNT);
        byte[] bytes = PeerCodec.encode(largest).toByteArray();

        assertThat(bytes.length).isLessThan(16 * 1_024);
        assertThat(PeerCodec.decode(PeerMessage.parseFrom(bytes))).contains(largest);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, LeaveTable.MAX_COUNT + 1})
    void tableWithACountOutOfRangeIsMalformed(int count) {
        assertThat(PeerCodec.decode(PeerCodec.encode(table(1, count)))).isEmpty();
    }

    @Test
    void tableWithMoreMembersThanAGroupIsMalformed() {
        assertThat(PeerCodec.decode(PeerCodec.encode(table(Roster.MAX_MEMBERS + 1, 1))))
                .isEmpty();
    }

    @Test
    void tableWithFewerCountsThanMembersIsMalformed() {
        PeerMessage.Builder frame = PeerCodec.encode(table(2, 1)).toBuilder();
        frame.getReliableBuilder().getLeaveBuilder().getTableBuilder().addMemberHashes(7);

        assertThat(PeerCodec.decode(frame.build())).isEmpty();
    }
}
