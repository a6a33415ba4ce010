package dev.fusebox.agent.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.Recording;
import dev.fusebox.agent.pod.ApplicationCheck;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartRule;
import dev.fusebox.core.roster.GroupEpoch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the agent of each release has kept about restarts of its pod. */
class ReleasedFilesTest {
    @ParameterizedTest
    @MethodSource("dev.fusebox.agent.Recording#all")
    void restartLedgerOfEachReleaseKeepsItsSpentBudget(Recording recording) {
        assertThat(new LedgerFile(recording.folder()).read())
                .contains(new RestartLedger(
                        List.of(new BootTime("b1", 5), new BootTime("b2", 9)),
                        List.of(new GroupEpoch("team/g", 7)),
                        List.of(new GroupEpoch("team/h", 2)),
                        List.of("17-1"),
                        1,
                        1));
    }

    @ParameterizedTest
    @MethodSource("dev.fusebox.agent.Recording#all")
    void rulesFileOfEachReleaseKeepsEveryKindOfCheck(Recording recording) {
        RestartRule rule = new RestartRule(true, 600_000, 1_000, 86_400);
        assertThat(new RulesFile(recording.folder()).read())
                .isEqualTo(Stream.of(
                                new ApplicationCheck.HttpGet("/healthz?full", 8_080),
                                new ApplicationCheck.TcpPort(1),
                                new ApplicationCheck.GrpcPort(65_535),
                                new ApplicationCheck.Progress())
                        .map(kind -> new PodRules(
                                new GroupEpoch("team/group", 7),
                                true,
                                rule,
                                Optional.of(new ApplicationCheck(kind, 1_000, 500, 3))))
                        .toList());
    }
}
