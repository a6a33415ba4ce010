package dev.fusebox.agent.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.LifeSign;
import dev.fusebox.core.hang.PauseHistory;
import dev.fusebox.core.hang.RankActivity;
import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.Sight;
import dev.fusebox.core.hang.Vitals;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.RankReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RankCodecTest {
    private static final String NAME = "n".repeat(RankProcess.MAX_NAME);
    private static final RankProcess PROCESS = new RankProcess(
            7_999,
            412,
            RankProcess.State.ELSEWHERE,
            9,
            "l".repeat(RankProcess.MAX_LOCATION),
            new RankProcess.Operation(NAME, NAME, 8, 812, NAME),
            new RankProcess.Operation("barrier", NAME, 0, 0, ""));
    private static final RankActivity RANKS =
            new RankActivity(8_000, 8, 3, 5, List.of(NAME), Collections.nCopies(8, PROCESS), Sight.CUDA_GRAPH, true);

    @Test
    void reportsOfAThousandMembersArriveWholeInMessagesThatFitIntoAFrame() {
        List<Activity> reports = Collections.nCopies(
                1_000,
                new Activity(
                        new MemberId("m"),
                        Activity.Signal.NONE,
                        0,
                        1,
                        1,
                        Activity.Role.WAITS,
                        false,
                        OptionalLong.empty(),
                        PauseHistory.NONE,
                        Diagnosis.NONE,
                        0,
                        false,
                        RANKS,
                        new Vitals(130_000, 7_200_000, 900_000, LifeSign.MARK)));
        List<Activity> received = new ArrayList<>();
        for (Message.ActivityReports message : Message.ActivityReports.split(new GroupEpoch("team/g", 1), reports)) {
            assertThat(HangCodec.encode(message).getSerializedSize()).isLessThan(48 * 1024);
            received.addAll(HangCodec.decode(HangCodec.encode(message)).reports());
        }
        assertThat(received).isEqualTo(reports);
    }

    @Test
    void stateOfALaterReleaseCountsAsUnknown() {
        RankReport.Builder wire = RankCodec.encode(RANKS).toBuilder();
        wire.setRanks(0, wire.getRanks(0).toBuilder().setStateValue(99));

        assertThat(RankCodec.decode(wire.build()).processes().getFirst().state())
                .isEqualTo(RankProcess.State.MOVING);
    }

    @Test
    void rankOutOfRangeIsRefused() {
        RankReport.Builder wire = RankCodec.encode(RANKS).toBuilder();
        wire.setRanks(0, wire.getRanks(0).toBuilder().setRank(-1));

        assertThatThrownBy(() -> RankCodec.decode(wire.build())).hasMessageContaining("rank is -1");
    }
}
