package dev.fusebox.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupSpec;
import dev.fusebox.api.v1alpha1.PodSelector;
import dev.fusebox.core.cut.LongestTimeout;
import dev.fusebox.operator.facts.BuiltInProfile;
import dev.fusebox.operator.facts.PatientTimeouts;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import dev.fusebox.proto.v1.Detection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the built-in profiles with what the other programs assume of them. */
class BuiltInProfileTest {
    private static final String SUPERVISOR = "run/internal/options/label.go";
    private static final String DEFINITION = "api/src/main/crd/failuregroupprofiles.fusebox.dev.yaml";
    private static final List<String> ALL =
            Stream.of(BuiltInProfile.values()).map(BuiltInProfile::text).toList();
    private static final List<String> RESERVED = Stream.of(BuiltInProfile.values())
            .filter(BuiltInProfile::isReserved)
            .map(BuiltInProfile::text)
            .toList();

    /** The plugin takes its list from the supervisor. */
    @Test
    void supervisorAndDefinitionKnowExactlyTheBuiltInProfiles() throws IOException {
        assertThat(names(find(SUPERVISOR, "BuiltInProfiles = (.*)").getFirst())).hasSameElementsAs(ALL);
        assertThat(names(find(DEFINITION, "(?s)extends:.*?enum:((\\s+- \\S+)+)").getFirst()))
                .hasSameElementsAs(ALL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        api/src/main/crd/failuregroupprofiles.fusebox.dev.yaml; metadata.name in (.*)]
        helm/fusebox/templates/injection.yaml;                  [pP]rofile in (.*?)]
        plugin/internal/inject/labels.go;                       func isReserved(.*)
        """)
    void definitionChartAndPluginListExactlyTheReservedNames(String file, String list) throws IOException {
        assertThat(find(file, list)).allSatisfy(text -> assertThat(names(text)).hasSameElementsAs(RESERVED));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "helm/fusebox/templates/injection.yaml",
                "helm/fusebox/templates/_pod_labels.tpl",
                "plugin/internal/inject/agent.go",
                "plugin/internal/inject/labels.go"
            })
    void injectionComparesAProfileOnlyWithBuiltInNames(String file) throws IOException {
        assertThat(find(file, "profile(?:\\(\\))? [=!]= ['\"](\\w+)")).isSubsetOf(ALL);
    }

    @Test
    void supervisorAndOperatorAssumeTheSameLongestTimeout() throws IOException {
        assertThat(find(SUPERVISOR, "longestTimeout = (\\d+) \\* time.Second"))
                .containsExactly(String.valueOf(BuiltInProfile.LONGEST_TIMEOUT_SECONDS));
    }

    /** A pod that starts without the operator waits only this long for the command of its predecessor to end. */
    @ParameterizedTest
    @EnumSource
    void noTimeoutOfABuiltInProfileExceedsWhatTheSupervisorAssumes(BuiltInProfile builtIn) {
        Duration assumed = Duration.ofSeconds(BuiltInProfile.LONGEST_TIMEOUT_SECONDS);
        Profile granted = Profile.builtIn(builtIn);

        for (Profile profile : List.of(granted, granted.withoutGrant())) {
            assertThat(longestTimeout(supervised(profile.settings(), true))).isLessThanOrEqualTo(assumed);
            assertThat(longestTimeout(supervised(profile.settings(), false))).isLessThanOrEqualTo(assumed);
        }
    }

    @Test
    void hostsOfMembersAndAGroupWithoutSettingsGetTheTimeoutsOfTraining() throws IOException {
        Detection training = supervised(Profile.builtIn(BuiltInProfile.TRAINING).settings(), false);

        assertThat(supervised(new ObjectMapper().createObjectNode(), false)).isEqualTo(training);
        assertThat(find("run/internal/standalone/agent.go", "TimeoutMilliseconds\": +(\\d+)"))
                .map(Integer::valueOf)
                .containsExactly(
                        training.getSuspicionTimeoutMilliseconds(),
                        training.getUnresponsiveTimeoutMilliseconds(),
                        training.getRefusedTimeoutMilliseconds());
    }

    /** The table is not the work of tools/generate, because the settings are computed. */
    @Test
    void manualHasTheSettingsOfEachBuiltInProfile() throws IOException {
        Path file = Path.of("../docs/reference/profiles.md");
        String page = Files.readString(file);
        String marker = "<!-- generated by BuiltInProfileTest -->";
        assertThat(page).contains(marker);
        int from = page.indexOf(marker) + marker.length();
        String filled = page.substring(0, from) + "\n\n" + settingsTable() + "\n"
                + page.substring(page.indexOf("<!-- end -->", from));

        if (Boolean.getBoolean("fusebox.crd.write")) {
            Files.writeString(file, filled);
        }

        assertThat(Files.readString(file))
                .as("run this test with -Dfusebox.crd.write=true")
                .isEqualTo(filled);
    }

    private static String settingsTable() {
        Map<String, Map<BuiltInProfile, String>> byField = new TreeMap<>();
        for (BuiltInProfile builtIn : BuiltInProfile.values()) {
            Profile profile = Profile.builtIn(builtIn);
            JsonNode settings = profile.settings()
                    .put("readiness", profile.readiness())
                    .put("keepAfterEndSeconds", profile.keepAfterEndSeconds());
            forEachLeaf(
                    "",
                    settings,
                    (field, value) -> byField.computeIfAbsent(field, _ -> new EnumMap<>(BuiltInProfile.class))
                            .put(builtIn, "`" + value + "` "));
        }
        StringBuilder table = new StringBuilder("| field | `" + String.join("` | `", ALL) + "` |\n");
        table.repeat("|---", ALL.size() + 1).append("|\n");
        byField.forEach((field, values) -> {
            table.append("| `").append(field).append("` ");
            Stream.of(BuiltInProfile.values())
                    .forEach(each -> table.append("| ").append(values.getOrDefault(each, "")));
            table.append("|\n");
        });
        return table.toString();
    }

    private static void forEachLeaf(String path, JsonNode node, BiConsumer<String, String> action) {
        if (node.isValueNode()) {
            action.accept(path, node.asText());
        }
        node.forEachEntry((name, child) -> forEachLeaf(path.isEmpty() ? name : path + "." + name, child, action));
    }

    private static Detection supervised(JsonNode settings, boolean serves) {
        FailureGroup group = new FailureGroup();
        group.setSpec(new ObjectMapper().convertValue(settings, FailureGroupSpec.class));
        group.getSpec().selector = new PodSelector();
        group.getSpec().selector.matchLabels = Map.of("app", "train");
        return PatientTimeouts.fillIn(SpecReader.spec(group).detection(), serves);
    }

    private static Duration longestTimeout(Detection detection) {
        return Duration.ofNanos(LongestTimeout.nanos(
                detection.getHeartbeatIntervalMilliseconds(),
                detection.getTimeoutMilliseconds(),
                detection.getSuspicionTimeoutMilliseconds(),
                detection.getUnresponsiveTimeoutMilliseconds(),
                detection.getRefusedTimeoutMilliseconds()));
    }

    /** Returns the first group of each match in a file of the repository, which must have one. */
    private static List<String> find(String file, String pattern) throws IOException {
        List<String> found = groups(Files.readString(Path.of("..", file)), pattern);
        assertThat(found).as("matches of %s in %s", pattern, file).isNotEmpty();
        return found;
    }

    private static List<String> names(String text) {
        return groups(text, "['\"](\\w+)['\"]");
    }

    private static List<String> groups(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
