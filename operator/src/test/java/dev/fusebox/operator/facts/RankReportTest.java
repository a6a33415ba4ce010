package dev.fusebox.operator.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class RankReportTest {
    private static SupervisorOptions.Builder bound(int milliseconds) {
        return SupervisorOptions.newBuilder().setFenceBoundMilliseconds(milliseconds);
    }

    private static SupervisorReport report(SupervisorOptions.Builder options) {
        return SupervisorReport.newBuilder().setOptions(options).build();
    }

    @Test
    void podWithoutASupervisorsReportHasNoRankReport() {
        assertThat(RankReport.of(List.of())).isEmpty();
    }

    @Test
    void supervisorIsBelieved() {
        assertThat(RankReport.of(List.of(report(bound(0).setNeedsRank(true))))).contains(new RankReport(true, false));
        assertThat(RankReport.of(List.of(report(bound(0).setNeedsRank(false))))).contains(new RankReport(false, false));
        assertThat(RankReport.of(List.of(report(bound(90_000).setNeedsRank(false)))))
                .contains(new RankReport(false, true));
    }

    @Test
    void commandOfASupervisorThatDoesNotSayNeedsItsRankUnlessItStartsAlone() {
        assertThat(RankReport.of(List.of(report(bound(0))))).contains(new RankReport(true, false));
        assertThat(RankReport.of(List.of(report(bound(90_000))))).contains(new RankReport(false, true));
    }

    @Test
    void handWrittenSupervisorInTheSamePodDoesNotChangeTheReport() {
        assertThat(RankReport.of(List.of(report(bound(0)), report(bound(0).setNeedsRank(false)))))
                .contains(new RankReport(false, false));
    }
}
