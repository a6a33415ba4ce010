package dev.fusebox.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.EpochSteps;
import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.count.Histogram;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.http.StreamingBody;
import dev.fusebox.agent.restart.RestartOutcome;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthApiTest {
    private final TestingAgent agent = new TestingAgent();
    private final List<String> answers = new ArrayList<>();
    private final AgentCounters counts = new AgentCounters();
    private final HealthApi api = new HealthApi(
            new AgentMetrics("1", counts, new DetectionLatency()),
            new ViewRoute(new MemberId("self"), List::of, new EpochSteps(), () -> 0),
            agent);

    private void get(String path) {
        api.handle(new Request("GET", List.of(path), Map.of(), Map.of(), ""), new HttpResponder() {
            @Override
            public void answer(int status, String contentType, String body) {
                answers.add(status + " " + body);
            }

            @Override
            public StreamingBody stream(String contentType, StreamingBody.Listener listener) {
                throw new AssertionError("nothing here is endless");
            }

            @Override
            public void later(Runnable gone) {
                throw new AssertionError("all is known at once");
            }
        });
    }

    @Test
    void httpPreStopHookOnTheHealthPortIsPassedToTheAgent() {
        get("prestop");
        assertThat(answers).containsExactly("200 ok\n");
        assertThat(agent.terminations).isEqualTo(1);
    }

    @Test
    void disabledHttpPreStopHookAnswers404AndNamesTheExecHook() {
        agent.acceptsPrestop = false;
        get("prestop");
        assertThat(answers)
                .singleElement()
                .asString()
                .startsWith("404 ")
                .contains("/fusebox/bin/fusebox-run --prestop");
        assertThat(agent.terminations).isZero();
    }

    private List<String> series() {
        get("metrics");
        return answers.getLast()
                .lines()
                .filter(line -> line.startsWith("fusebox_"))
                .toList();
    }

    @Test
    void idleAgentExportsFewMetricSeriesAndAddsRareOnesOnFirstUse() {
        assertThat(series()).hasSize(25);

        agent.views = List.of(new GroupView(new GroupEpoch("g", 1), 1, FuseState.INTACT, Optional.empty(), List.of()));
        assertThat(series()).hasSize(29);

        counts.count(DropReason.OVERSIZED);
        assertThat(series()).hasSize(30).contains("fusebox_dropped_total{reason=\"oversized\"} 1");
    }

    @Test
    void agentExportsTheDashboardsCountersAsZeroFromTheStart() {
        assertThat(series())
                .contains(
                        "fusebox_own_stalls_total 0",
                        "fusebox_suspicions_total{outcome=\"confirmed\"} 0",
                        "fusebox_detection_latency_seconds_bucket{le=\"0.5\"} 0");
    }

    @Test
    void durationsOfChecksAreExportedOnceThereIsOne() {
        String name = "fusebox_application_check_duration_seconds";
        assertThat(series()).noneMatch(line -> line.startsWith(name));

        agent.checkDurations.add(250_000_000);
        agent.checkDurations.add(2_000_000_000);
        assertThat(series())
                .containsSequence(
                        name + "_bucket{le=\"0.1\"} 0",
                        name + "_bucket{le=\"1.0\"} 1",
                        name + "_bucket{le=\"+Inf\"} 2",
                        name + "_sum 2.25",
                        name + "_count 2");
    }

    private static final class TestingAgent implements HealthApi.Agent {
        private final Histogram checkDurations = new Histogram(List.of(0.1, 1.0));
        private boolean acceptsPrestop = true;
        private int terminations;
        private List<GroupView> views = List.of();

        @Override
        public List<GroupView> views() {
            return views;
        }

        @Override
        public int localHealth() {
            return 0;
        }

        @Override
        public boolean operatorAttached() {
            return false;
        }

        @Override
        public long progress() {
            return 0;
        }

        @Override
        public long restarts(RestartOutcome outcome) {
            return 0;
        }

        @Override
        public long checksSucceeded() {
            return 0;
        }

        @Override
        public long checksMissed() {
            return 0;
        }

        @Override
        public Histogram checkDurations() {
            return checkDurations;
        }

        @Override
        public Optional<Duration> certificateLeft() {
            return Optional.empty();
        }

        @Override
        public Optional<String> healthProblem() {
            return Optional.empty();
        }

        @Override
        public Optional<String> whyNotReady(long awaitGroupSeconds) {
            return Optional.empty();
        }

        @Override
        public boolean acceptsPrestop() {
            return acceptsPrestop;
        }

        @Override
        public void onPrestop() {
            terminations++;
        }
    }
}
