package dev.fusebox.world.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReportsTest {
    @ParameterizedTest
    @EnumSource(Report.class)
    void serviceInAReportedSituationBreaksNoRule(Report report) {
        StringBuilder timelines = new StringBuilder();

        Outcome outcome = Outcome.of(report.story, timelines::append);

        assertThat(outcome.violations()).as(timelines::toString).isEmpty();
    }
}
