package dev.fusebox.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fusebox.api.v1alpha1.DetectionSpec;
import dev.fusebox.api.v1alpha1.FailureGroupSpec;
import dev.fusebox.core.cut.LongestTimeout;
import dev.fusebox.operator.roster.Unattended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the built-in profiles with what the other programs assume of them. */
class BuiltInProfileTest {
    private static final String SUPERVISOR = "run/internal/options/label.go";

    /** A pod that starts without the operator waits only this long for the command of its predecessor to end. */
    @ParameterizedTest
    @ValueSource(strings = {Profile.TRAINING, Profile.UNATTENDED, Profile.SERVING})
    void noTimeoutOfABuiltInProfileExceedsWhatTheSupervisorAssumes(String name) throws IOException {
        String seconds = find(SUPERVISOR, "longestTimeout = (\\d+) \\* time.Second");
        Duration assumed = Duration.ofSeconds(Long.parseLong(seconds));
        Profile granted = Profile.builtIn(name);

        for (Profile profile : List.of(granted, new Profile(granted.spec(), Unattended.NOT_GRANTED))) {
            assertThat(longestTimeout(profile.settings(true))).isLessThanOrEqualTo(assumed);
            assertThat(longestTimeout(profile.settings(false))).isLessThanOrEqualTo(assumed);
        }
    }

    private static Duration longestTimeout(JsonNode settings) {
        DetectionSpec detection = new ObjectMapper().convertValue(settings, FailureGroupSpec.class).detection;
        return Duration.ofNanos(LongestTimeout.nanos(
                detection.heartbeatIntervalMilliseconds,
                detection.timeoutMilliseconds,
                detection.suspicionTimeoutMilliseconds,
                detection.unresponsiveTimeoutMilliseconds,
                Objects.requireNonNullElse(detection.refusedTimeoutMilliseconds, 0)));
    }

    /** Returns the first group of the pattern's first match in a file of the repository. */
    private static String find(String file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Path.of("..", file)))
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow(() -> new AssertionError(file + " has no match for " + pattern));
    }
}
