package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.StreamingBody;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the way of a symptom to the operator, and of its blame to the supervisor. */
class CommandFailuresTest {
    private final List<CommandFailure> reported = new ArrayList<>();
    private final CommandFailures failures = new CommandFailures(reported::add);
    private final Responses responses = new Responses();

    static final class Responses implements HttpResponder {
        final List<String> all = new ArrayList<>();

        @Override
        public void answer(int status, String contentType, String body) {
            all.add(status + " " + body.strip().replace('"', '\''));
        }

        @Override
        public StreamingBody stream(String contentType, StreamingBody.Listener listener) {
            throw new AssertionError("no route here streams");
        }

        @Override
        public void later(Runnable gone) {
            throw new AssertionError("no route here waits");
        }
    }

    @Test
    void symptomReachesTheOperatorAndAnUnknownOneIsUnspecified() {
        for (String name : List.of("Killed", "Raised", "Exited", "LostPeer", "Printed", "Unrecognized", "")) {
            failures.report("g", Map.of("epoch", "4", "symptom", name), Optional.empty(), responses);
        }

        assertThat(reported)
                .extracting(CommandFailure::getSymptom)
                .containsExactly(
                        Symptom.KILLED,
                        Symptom.RAISED,
                        Symptom.EXITED,
                        Symptom.LOST_PEER,
                        Symptom.PRINTED,
                        Symptom.SYMPTOM_UNSPECIFIED,
                        Symptom.SYMPTOM_UNSPECIFIED);
    }

    @Test
    void decisiveLineLeavesThePodOnlyTogetherWithTheErrorLines() {
        for (String field : List.of("errorLines", "withheldLines", "noLines")) {
            Map<String, String> fields = Map.of("epoch", "4", field, "last", "decisiveLine", "secret\n\u001bword");
            failures.report("g", fields, Optional.empty(), responses);
        }

        assertThat(reported).extracting(CommandFailure::getDecisiveLine).containsExactly("secret  word", "", "");
        assertThat(reported)
                .extracting(CommandFailure::getTraits)
                .containsOnly(reported.getFirst().getTraits());
    }

    @Test
    void blameSaysWhetherThisMemberIsChargedUntilItLeavesTheGroup() {
        failures.put(
                "g",
                Blame.newBuilder().setEpoch(3).setCause("x\ny").addCharged("a").build());

        failures.serveBlame("g", new MemberId("a"), responses);
        failures.serveBlame("g", new MemberId("b"), responses);
        failures.remove("g");
        failures.serveBlame("g", new MemberId("a"), responses);

        assertThat(responses.all)
                .containsExactly(
                        "200 {'epoch':3,'cause':'x y','charged':true,'unsettled':false,'unclear':false}",
                        "200 {'epoch':3,'cause':'x y','charged':false,'unsettled':false,'unclear':false}",
                        "404 {'error':'the operator has weighed no failure of a command in this group'}");
    }
}
