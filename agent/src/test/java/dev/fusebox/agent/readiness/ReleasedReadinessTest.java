package dev.fusebox.agent.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.Recording;
import dev.fusebox.agent.readiness.Readiness.Rule;
import dev.fusebox.proto.v1.ReadinessRule.Basis;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReleasedReadinessTest {
    static List<Recording> recordings() throws IOException {
        return Recording.since("0.3.0");
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void readinessFileOfEachReleaseKeepsItsRules(Recording recording) {
        Map<String, Rule> meant = new HashMap<>(Map.of("team/g", new Rule(4, Basis.FUSE)));
        if (recording.isSince("0.6.0")) {
            meant.put("team/server", new Rule(2, Basis.FUSE_AND_CONNECTIONS));
        }

        assertThat(new ReadinessFile(Optional.of(recording.folder())).read()).isEqualTo(meant);
    }
}
