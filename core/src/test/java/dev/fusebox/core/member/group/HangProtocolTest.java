package dev.fusebox.core.member.group;

import static dev.fusebox.core.member.group.GroupFixture.EPOCH;
import static dev.fusebox.core.member.group.GroupFixture.SELF;
import static dev.fusebox.core.member.group.GroupFixture.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.OwnActivity;
import dev.fusebox.core.hang.PauseHistory;
import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HangProtocolTest {
    private static Sample paused(int rank, int worldSize, long atNanos) {
        RankProcess process = new RankProcess(
                rank,
                100,
                RankProcess.State.WORKING,
                5_000,
                "train.py:1",
                RankProcess.Operation.NONE,
                RankProcess.Operation.NONE);
        List<RankSample.Entry> entries = List.of(new RankSample.Entry(process, Map.of("default_pg", 5_000L), 5_000));
        return new Sample(
                atNanos, List.of(), Optional.empty(), Optional.empty(), new RankSample(atNanos, worldSize, 0, entries));
    }

    /** In each of ten seconds, the coordinator takes one sample and receives 50 reports. */
    @ParameterizedTest
    @CsvSource({"64, 510", "65, 80", "250, 20", "1000, 10"})
    void coordinatorEvaluatesAPauseAtEachReportOfAMeshAndLessOftenTheLargerTheGroup(int size, long evaluations) {
        GroupFixture group = new GroupFixture(size);
        group.members.roster().members().forEach(member -> group.fuseTable.acknowledged(EPOCH, member.id()));
        group.fuseTable.form(EPOCH);
        HangProtocol coordinator = new HangProtocol(
                SELF, group.fuseTable.fuse(EPOCH).orElseThrow(), group.members, group.peers, group.out, cause -> {});
        OwnActivity other = new OwnActivity(m(1));

        for (int millis = 0; millis < 10_000; millis += 20) {
            long nowNanos = group.now + Nanos.ofMillis(millis);
            if (millis % 1_000 == 0) {
                coordinator.onSample(paused(0, size, nowNanos), nowNanos);
                other.update(paused(1, size, nowNanos), group.members.roster(), List.of(), false);
            }
            Activity report = other.report(PauseHistory.NONE, Diagnosis.NONE, nowNanos);
            coordinator.onReports(m(1), List.of(report), nowNanos);
        }

        assertThat(coordinator.evaluations()).isEqualTo(evaluations);
    }
}
