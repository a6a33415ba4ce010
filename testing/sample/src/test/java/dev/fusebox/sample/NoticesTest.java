package dev.fusebox.sample;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.client.Event;
import dev.fusebox.client.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class NoticesTest {
    private static final String M2 = "{\"id\":\"uid-2\",\"name\":\"trainer-2\",\"node\":\"node2\"}";
    private static final String CAUSE = "{\"kind\":\"Verdict\",\"verdict\":\"Unreachable\",\"subjects\":[" + M2
            + "],\"origin\":{\"id\":\"uid-1\"}}";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Notices notices = new Notices(new PrintStream(printed, true, StandardCharsets.UTF_8));

    @Test
    void sampleAppPrintsABurnEventWithItsCauseSubjectsAndOrigin() {
        hear("fuse-burnt", 41, "{\"group\":\"demo/trainer\",\"epoch\":17,\"cause\":" + CAUSE + "}");

        assertThat(lines())
                .containsExactly("told fuse-burnt 41 demo/trainer 17"
                        + " cause=Verdict verdict=Unreachable subjects=trainer-2 origin=uid-1");
    }

    @Test
    void sampleAppPrintsAMemberFailureWithTheMembersNameNodeAndVerdict() {
        hear("member-failed", 5, "{\"group\":\"g\",\"epoch\":1,\"member\":" + M2 + ",\"verdict\":\"Unreachable\"}");

        assertThat(lines()).containsExactly("told member-failed 5 g 1 member=trainer-2 node=node2 verdict=Unreachable");
    }

    @Test
    void sampleAppMarksABurnThatItLearntFromASnapshot() {
        String group = "{\"group\":\"g\",\"epoch\":3,\"fuse\":\"Burnt\",\"members\":[" + M2 + "]}";
        notices.hear(new Event("snapshot", Json.read(group), false, 9));
        notices.hear(new Event("fuse-burnt", Json.read(group), true, 9));

        assertThat(lines())
                .containsExactly("told snapshot 9 g 3 fuse=Burnt members=1", "told fuse-burnt 9 g 3 by=snapshot");
    }

    private void hear(String name, long heardNanos, String data) {
        notices.hear(new Event(name, Json.read(data), false, heardNanos));
    }

    private String[] lines() {
        return printed.toString(StandardCharsets.UTF_8).split("\n");
    }
}
