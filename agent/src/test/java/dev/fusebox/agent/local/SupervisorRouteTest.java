package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.http.StreamingBody;
import dev.fusebox.agent.supervisor.Supervision;
import dev.fusebox.agent.supervisor.TestingAgent;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SupervisorRouteTest {
    private static final Caller RUN = new Caller("run", true);

    private final TestingAgent agent = new TestingAgent();
    private final Supervision supervision = new Supervision(agent);
    private final SupervisorRoute route = new SupervisorRoute(supervision, () -> "no connection", agent.scheduler());

    private static final class Response implements HttpResponder, StreamingBody {
        private final List<String> lines = new ArrayList<>();
        private int status;
        private Runnable close = () -> {};

        @Override
        public void answer(int code, String contentType, String body) {
            status = code;
            lines.add(body);
        }

        @Override
        public StreamingBody stream(String contentType, Listener listener) {
            status = 200;
            close = listener::closed;
            return this;
        }

        @Override
        public void later(Runnable gone) {
            throw new AssertionError("the route answers at once");
        }

        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public void write(String text) {
            lines.add(text);
        }

        @Override
        public void end() {
            close.run();
        }
    }

    private Response post(Caller caller, String fields) {
        Response response = new Response();
        String body = "{" + fields.replace('\'', '"') + "}";
        route.answer(caller, new Request("POST", List.of("v1", "supervisor"), Map.of(), Map.of(), body), response);
        return response;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'state':'asleep'",
                "'state':'waiting','epoch':-1",
                "'state':'waiting','graceMilliseconds':'5s'",
                "'state':'waiting','group':'a\\u0007b'"
            })
    void reportWithAnInvalidFieldIsRefusedAndChangesNothing(String fields) {
        assertThat(post(RUN, fields).status).isEqualTo(400);
        assertThat(supervision.reports().getReportsList()).isEmpty();
    }

    @Test
    void renewalNamesTheHardLeaseAndItsEnd() {
        Response lease = post(RUN, "'state':'running','group':'ml/train','epoch':1,'hardLeaseMilliseconds':30000");

        assertThat(lease.lines.getFirst()).contains("\"hardLeaseMilliseconds\":30000,\"hardLeaseEndMilliseconds\":0");
    }

    @Test
    void eachRenewalSaysWhetherTheOperatorCountsNow() {
        supervision.advise(RunAdvice.newBuilder().setOperatorCounts(true).build());
        Response lease = post(RUN, "'state':'running','epoch':1");
        assertThat(lease.lines.getLast()).contains("\"operatorCounts\":true");

        supervision.advise(RunAdvice.newBuilder().setMayShrink(true).build());
        agent.runTimers();

        assertThat(lease.lines.getLast()).contains("advice").doesNotContain("operatorCounts");
    }

    @Test
    void reportFromAnotherClientThanTheSupervisorIsRefusedAndChangesNothing() {
        assertThat(post(new Caller("", false), "'state':'running'").status).isEqualTo(403);
        assertThat(supervision.reports().getReportsList()).isEmpty();
    }

    @Test
    void answerSaysWhyTheAgentIsNotAttached() {
        assertThat(post(RUN, "'state':'waiting'").lines.get(0)).contains("\"whyDetached\":\"no connection\"");
    }

    @Test
    void graceOfMoreThanADayCountsAsADay() {
        post(RUN, "'state':'waiting','graceMilliseconds':9000000000");

        assertThat(supervision.reports().getReports(0).getGraceMilliseconds()).isEqualTo(86_400_000);
    }

    @Test
    void leaseOfARunningCommandIsRenewedLineByLineUntilItsStreamCloses() {
        Response lease = post(RUN, "'state':'running','epoch':1");
        agent.runTimers();
        assertThat(lease.lines).hasSize(2).allMatch(line -> line.indexOf('\n') == line.length() - 1);

        lease.end();
        agent.runTimers();

        assertThat(lease.lines).hasSize(2);
    }

    @Test
    void numberOfOpenLeasesIsBounded() {
        Response first = post(RUN, "'state':'running'");
        for (int i = 1; i < SupervisorRoute.MAX_LEASES; i++) {
            post(RUN, "'state':'running'");
        }

        assertThat(post(RUN, "'state':'running'").status).isEqualTo(429);
        first.end();
        assertThat(post(RUN, "'state':'running'").status).isEqualTo(200);
    }

    @Test
    void onlyAnExplicitFalseTellsTheOperatorThatACommandNeedsNoRank() {
        String waiting = "'state':'waiting','saveWithinMilliseconds':0,'needsRank':";
        SupervisorOptions.Builder options = SupervisorOptions.newBuilder();

        post(RUN, waiting + "false");
        assertThat(supervision.reports().getReports(0).getOptions())
                .isEqualTo(options.setNeedsRank(false).build());
        post(RUN, waiting + "true");
        assertThat(supervision.reports().getReports(0).getOptions())
                .isEqualTo(options.setNeedsRank(true).build());
        post(RUN, waiting + "'perhaps'");
        assertThat(supervision.reports().getReports(0).getOptions())
                .isEqualTo(options.setNeedsRank(true).build());
    }

    @Test
    void statedOptionsReachTheOperatorAsShortPrintableTextAndUnstatedOnesStayAbsent() {
        post(RUN, "'state':'waiting'");
        assertThat(supervision.reports().getReports(0).hasOptions()).isFalse();

        post(
                RUN,
                "'state':'waiting','watchRanks':true,'saveWithinMilliseconds':90000,'restarts':true,'ignoredOptions':'a\\n"
                        + "b".repeat(600) + "'");
        assertThat(supervision.reports().getReports(0).getOptions())
                .isEqualTo(SupervisorOptions.newBuilder()
                        .setWatchRanks(true)
                        .setSaveWithinMilliseconds(90_000)
                        .setRestarts(true)
                        .setIgnored("a " + "b".repeat(498))
                        .build());
    }
}
