package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CauseTest {
    @Test
    void burnCauseUsesTheVerdictAsItsReason() {
        Optional<Cause> cause = causeIn("""
                {"cause": {"kind": "Verdict", "verdict": "Unreachable", "detail": "3 votes", "uncorroborated": true,
                           "subjects": [{"id": "b", "name": "pod-b", "node": "n2"}], "origin": {"id": "a"}}}
                """);

        assertThat(cause)
                .contains(new Cause(
                        "Unreachable",
                        List.of(new MemberName("b", "pod-b", "n2")),
                        new MemberName("a", "", ""),
                        "3 votes",
                        true));
    }

    @Test
    void burnCauseWithoutAVerdictUsesItsKindAsReasonEvenIfUnknown() {
        assertThat(causeIn("{\"cause\": {\"kind\": \"Later\"}}"))
                .contains(new Cause("Later", List.of(), new MemberName("", "", ""), "", false));
    }

    @Test
    void eventWithoutACauseFieldHasNoBurnCause() {
        assertThat(causeIn("{\"group\": \"g\"}")).isEmpty();
    }

    private static Optional<Cause> causeIn(String data) {
        return new Event(Event.FUSE_BURNT, Json.read(data), false, 0).cause();
    }
}
